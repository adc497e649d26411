// A company's own service, which rules call. The Standard Webhooks library checks each call's signature.

import { randomUUID } from "node:crypto";
import { Webhook } from "standardwebhooks";
import { Answer, service, tokens } from "./mock-service.js";

const USER = "centralita";
const basic = (secret) => `Basic ${btoa(`${USER}:${secret}`)}`;

/** `auth` is none, header, bearer, basic or oauth. It refuses every call until it has its `signingSecret`. */
export async function receiver(auth = "none") {
  const secret = `secret-${randomUUID()}`;
  const access = tokens(3600);
  const calls = [];
  const admits = {
    none: () => true,
    header: ({ headers }) => headers["x-api-key"] === secret,
    bearer: ({ headers }) => headers.authorization === `Bearer ${secret}`,
    basic: ({ headers }) => headers.authorization === basic(secret),
    oauth: access.admit,
  }[auth];

  /** A token server must take HTTP Basic, with both parts form-encoded, and need not take the body (RFC 6749, 2.3.1). */
  function clientOf({ authorization }, body) {
    if (!authorization) return mockMessagingProvider.takesSecretInBody ? [body.client_id, body.client_secret] : [];
    if (body.client_secret) throw new Answer(400, { error: "invalid_request" });
    const parts = atob(authorization.replace("Basic ", "")).split(":");
    return parts.map((part) => new URLSearchParams(`part=${part}`).get("part"));
  }

  function grant({ headers, body = {} }) {
    if (body.grant_type !== "client_credentials") return new Answer(400, { error: "unsupported_grant_type" });
    const [id, given] = clientOf(headers, body);
    if (id !== USER || given !== mockMessagingProvider.secret) return new Answer(401, { error: "invalid_client" });
    if (body.scope !== "events") return new Answer(400, { error: "invalid_scope" });
    return { access_token: access.issue(), token_type: "Bearer", expires_in: access.lifeS };
  }

  function serve(request) {
    if (request.path === "/oauth/token") return grant(request);
    if (!admits(request)) return new Answer(401, { error: "unauthorized" });
    try {
      new Webhook(mockMessagingProvider.signingSecret).verify(request.text, request.headers);
    } catch (error) {
      return new Answer(400, { error: `signature: ${error.message}` });
    }
    const id = request.headers["webhook-id"];
    if (!calls.some((call) => call.id === id)) calls.push({ id, ...request });
    return mockMessagingProvider.answer(request);
  }

  const busy = (seconds) => new Answer(429, "Too Many Requests", { "retry-after": seconds });
  const mockMessagingProvider = await service({ serve, busy, tokens: access });
  const signIn = {
    none: {},
    header: { settings: { header: "X-Api-Key" }, credentials: { secret } },
    bearer: { credentials: { secret } },
    basic: { settings: { user: USER }, credentials: { secret } },
    oauth: {
      settings: { token_url: `${mockMessagingProvider.url}/oauth/token`, client_id: USER, scope: "events" },
      credentials: { client_secret: secret },
    },
  }[auth];
  return Object.assign(mockMessagingProvider, {
    secret,
    takesSecretInBody: true,
    signingSecret: undefined,
    /** The requests that it took, each `webhook-id` once. */
    calls,
    answer: () => ({ received: true }),
    connection: {
      service: "http",
      settings: { address: `${mockMessagingProvider.url}/hooks`, auth, ...signIn.settings },
      credentials: { ...signIn.credentials },
    },
  });
}
