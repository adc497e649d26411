// Who a request comes from, and what they may read.

import { randomBytes } from "node:crypto";
import { Answer } from "../automations/mock-service.js";
import { USER } from "./people.js";

const KEPT_TOKENS = 1000;
const secret = () => randomBytes(20).toString("hex");

export const UNAUTHENTICATED = new Answer(
  401,
  { error: "Couldn't authenticate you" },
  { "www-authenticate": 'Basic realm="Web Password"' },
);
const INVALID_TOKEN = new Answer(401, {
  error: "invalid_token",
  error_description: "The access token provided is expired, revoked, malformed or invalid for other reasons.",
});
const FORBIDDEN = new Answer(403, {
  error: {
    title: "Forbidden",
    message:
      "You do not have access to this page. Please contact the account owner of this help desk for further help.",
  },
});
const RANKS = { anyone: 0, "end-user": 1, agent: 2, admin: 3 };

export function access(zendesk) {
  const credentials = { clientId: "centralita", email: "olivia@acme.example" };
  for (const name of ["token", "agentToken", "endUserToken", "narrowToken", "clientSecret", "apiToken"])
    credentials[name] = secret();
  const basic = Buffer.from(`${credentials.email}/token:${credentials.apiToken}`).toString("base64");
  const lasting = new Map([
    [credentials.token, { id: USER.admin, scopes: ["read"] }],
    [credentials.agentToken, { id: USER.agent, scopes: ["read"] }],
    [credentials.endUserToken, { id: USER.customer, scopes: ["read"] }],
    [credentials.narrowToken, { id: USER.admin, scopes: ["tickets:read"] }],
  ]);
  const issued = new Map();
  return {
    credentials,
    secrets: () => [...lasting.keys(), ...issued.keys(), credentials.clientSecret, credentials.apiToken, basic],
    expire() {
      for (const grant of issued.values()) grant.ends = 0;
    },
    exchange({ grant_type, client_id, client_secret, scope }) {
      const refusal = (status, error, error_description) => new Answer(status, { error, error_description });
      if (grant_type !== "client_credentials")
        return refusal(400, "unsupported_grant_type", "The grant type is not supported.");
      if (client_id !== credentials.clientId || client_secret !== credentials.clientSecret) {
        return refusal(401, "invalid_client", "The client identifier or secret is invalid.");
      }
      if (!scope) return refusal(400, "invalid_scope", "The requested scope is invalid, unknown or malformed.");
      const [token, seconds] = [secret(), zendesk.limits.tokenSeconds];
      issued.set(token, { id: USER.admin, scopes: `${scope}`.split(" "), ends: Date.now() + 1000 * seconds });
      if (issued.size > KEPT_TOKENS) issued.delete(issued.keys().next().value);
      return new Answer(200, { access_token: token, token_type: "bearer", scope, expires_in: seconds });
    },
    /** A wrong bearer token is refused at once, while wrong Basic credentials count as none. */
    caller({ authorization = "" }) {
      const token = authorization.match(/^Bearer (.*)/i)?.[1];
      const owner = authorization === `Basic ${basic}` ? lasting.get(credentials.token) : undefined;
      const grant = owner ?? lasting.get(token) ?? issued.get(token);
      if (token !== undefined && (!grant || grant.ends <= Date.now())) throw INVALID_TOKEN;
      return grant && { ...grant, role: zendesk.account.users.find(grant.id).role };
    },
    require(caller, role, resource) {
      if (!caller && role !== "anyone") throw UNAUTHENTICATED;
      if (!caller) return;
      if (!caller.scopes.includes("read") && !caller.scopes.includes(`${resource}:read`)) {
        const needed = resource ? `${resource}:read, read` : "read";
        throw new Answer(403, {
          error: "Forbidden",
          description: `You are missing the following required scopes: ${needed}`,
        });
      }
      if (RANKS[caller.role] < RANKS[role]) throw FORBIDDEN;
    },
  };
}
