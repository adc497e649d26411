// A stand-in for Zendesk's ticketing API, with one account and one confidential OAuth client.

import { randomUUID } from "node:crypto";
import { Answer, route, service, tokens } from "./mock-service.js";
import { NOT_FOUND, zendeskAccount } from "./zendesk-account.js";

const KEY_LIFE_MS = 2 * 3_600_000;
const PAGE_MAX = 100;
const STATUSES = ["new", "open", "pending", "hold", "solved", "closed"];
const TERM = /(?:(\w+)([:<]))?(?:"([^"]*)"|(\S+))/g;

const path = (pattern) => new RegExp(`^/api/v2/${pattern}(?:\\.json)?$`);
const shown = ({ audits, comments, ...ticket }) => structuredClone(ticket);
const digits = (number) => `${number}`.replace(/\D/g, "");

/** A page of a list, which is oldest first unless the query says otherwise. Only `page[size]` gives cursors. */
function page(name, all, query) {
  const size = query.get("page[size]");
  const isReversed = size ? query.get("sort")?.startsWith("-") : query.get("sort_order") === "desc";
  const from = Number(atob(query.get("page[after]") ?? ""));
  const to = from + Math.min(size ?? query.get("per_page") ?? PAGE_MAX, PAGE_MAX);
  const rest = size ? { meta: { has_more: to < all.length, after_cursor: btoa(to) } } : { count: all.length };
  return { [name]: (isReversed ? all.toReversed() : all).slice(from, to), ...rest };
}

/** Zendesk's search is loose: a word finds all that contains it, and repeated keywords are alternatives. */
function search(records, query) {
  const fits = (record, [, keyword, sign, quoted, bare]) => {
    const value = (quoted ?? bare).toLowerCase();
    const contains = (field) => `${record[field] ?? ""}`.toLowerCase().includes(value.replace(/\*$/, ""));
    if (!keyword) return ["name", "email", "phone", "subject"].some(contains);
    if (keyword === "email") return contains("email") || contains("other_emails");
    if (keyword === "phone") return record.phone && digits(record.phone).endsWith(digits(value));
    if (keyword === "status" && sign === "<") return STATUSES.slice(0, STATUSES.indexOf(value)).includes(record.status);
    const field = { type: "result_type", requester: "requester_id" }[keyword] ?? keyword;
    return `${record[field]}`.toLowerCase() === value;
  };
  const terms = [...query.matchAll(TERM)];
  const alternatives = (term) => terms.filter((other) => other === term || (term[1] && other[1] === term[1]));
  return records.filter((record) => terms.every((term) => alternatives(term).some((one) => fits(record, one))));
}

export async function zendesk() {
  const account = zendeskAccount();
  const client = { id: "centralita", secret: `secret-${randomUUID()}` };
  const access = tokens(1800);
  const keys = new Map();

  function grant({ body = {} }) {
    const refuse = (status, error) => new Answer(status, { error, error_description: error.replaceAll("_", " ") });
    if (body.grant_type !== "client_credentials") return refuse(400, "unsupported_grant_type");
    if (body.client_id !== client.id || body.client_secret !== client.secret) return refuse(401, "invalid_client");
    if (!body.scope) return refuse(400, "invalid_scope");
    if (body.expires_in < 300 || body.expires_in > 172_800) return refuse(400, "invalid_request");
    // An old client's token expires only if the request says so (justeat/ZendeskApiClient#339).
    const expires_in = Number(body.expires_in) || (mockMessagingProvider.isOldClient ? undefined : access.lifeS);
    const access_token = access.issue();
    if (!expires_in) mockMessagingProvider.endlessTokens.push(access_token);
    return { access_token, token_type: "bearer", scope: body.scope, expires_in };
  }

  function ticketOf({ body }) {
    if (!body?.ticket)
      throw new Answer(400, { error: "ParameterMissing", description: "Parameter ticket is required" });
    return body.ticket;
  }

  function create(request) {
    const key = request.headers["idempotency-key"];
    if (key?.length > 255) return new Answer(400, { error: "InvalidIdempotencyKey" });
    const known = keys.get(key);
    if (known?.until > Date.now())
      return known.text === request.text
        ? new Answer(201, known.answer, { "x-idempotency-lookup": "hit" })
        : new Answer(400, { error: "IdempotentRequestError", description: "Request parameters don't match the key" });
    const { ticket, audit } = account.create(ticketOf(request));
    const answer = { ticket: shown(ticket), audit };
    if (key) keys.set(key, { text: request.text, answer, until: Date.now() + KEY_LIFE_MS });
    return new Answer(201, answer, key && { "x-idempotency-lookup": "miss" });
  }

  function update(request, id) {
    const { ticket, audit } = account.update(id, ticketOf(request));
    return { ticket: shown(ticket), audit };
  }

  const addTags = ({ body: { tags, ...more } }, id) => ({
    tags: account.update(id, { ...more, tags: [...account.ticket(id).tags, ...tags] }).ticket.tags,
  });
  const tickets = (query, keep) => page("tickets", account.tickets.filter(keep).map(shown), query);
  const byExternalId = ({ query }) =>
    tickets(query, ({ external_id }) => !query.has("external_id") || external_id === query.get("external_id"));
  const user = (id) => account.users.find((one) => one.id === Number(id));
  function users({ query }) {
    const outsideId = query.get("external_id")?.toLowerCase();
    const withId = () => account.users.filter(({ external_id }) => external_id?.toLowerCase() === outsideId);
    // The search finds a new user only after some minutes.
    const searchable = account.users.filter(({ isIndexed = true }) => isIndexed);
    return page("users", outsideId ? withId() : search(searchable, query.get("query") ?? ""), query);
  }
  const usersByRole = ({ query }) =>
    page(
      "users",
      account.users.filter(({ role }) => !query.has("role[]") || query.getAll("role[]").includes(role)),
      query,
    );
  function identities({ query }, id) {
    const { email, other_emails = [] } = user(id);
    const all = [email, ...other_emails].filter(Boolean).map((value) => ({ type: "email", value, verified: true }));
    return page("identities", all, query);
  }
  // New tickets take minutes to be found: here, those made through the API never are.
  const indexed = () => [
    ...account.users.map((one) => ({ ...one, result_type: "user" })),
    ...account.tickets.filter((one) => one.isIndexed).map((one) => ({ ...shown(one), result_type: "ticket" })),
  ];
  const routes = [
    ["POST", path("tickets"), create],
    ["GET", path("tickets"), byExternalId],
    ["GET", path("tickets/(\\d+)"), (_, id) => ({ ticket: shown(account.ticket(id)) })],
    ["PUT", path("tickets/(\\d+)"), update],
    ["PUT", path("tickets/(\\d+)/tags"), addTags],
    [
      "GET",
      path("tickets/(\\d+)/(comments|audits)"),
      ({ query }, id, list) => page(list, account.ticket(id)[list], query),
    ],
    ["GET", path("(groups|brands)"), ({ query }, list) => page(list, account[list], query)],
    ["GET", path("ticket_forms"), () => ({ ticket_forms: account.ticket_forms })],
    ["GET", path("users"), usersByRole],
    ["POST", path("users"), ({ body }) => new Answer(201, { user: account.createUser(body.user) })],
    ["GET", path("users/me"), () => ({ user: account.me })],
    ["GET", path("users/search"), users],
    ["GET", path("users/(\\d+)/identities"), identities],
    ["GET", path("users/(\\d+)"), (_, id) => (user(id) ? { user: user(id) } : NOT_FOUND)],
    [
      "GET",
      path("users/(\\d+)/tickets/requested"),
      ({ query }, id) => tickets(query, (one) => one.requester_id === Number(id)),
    ],
    ["GET", path("search"), ({ query }) => page("results", search(indexed(), query.get("query") ?? ""), query)],
  ];

  function serve(request) {
    if (request.method === "POST" && request.path === "/oauth/tokens") return grant(request);
    if (!request.path.startsWith("/api/")) return new Answer(404, "<html>The page does not exist</html>");
    if (!access.admit(request))
      return new Answer(401, { error: "invalid_token", error_description: "The access token is expired or invalid." });
    if (!mockMessagingProvider.hasSupportPlan) return new Answer(403, { error: "SupportProductInactive" });
    return route(routes, request, new Answer(404, { error: "InvalidEndpoint", description: "Not found" }));
  }

  const busy = (seconds) => new Answer(429, "Number of allowed API requests exceeded", { "retry-after": seconds });
  const mockMessagingProvider = await service({ serve, busy, tokens: access });
  return Object.assign(mockMessagingProvider, account, {
    client,
    /** Whether the client was made before 30 April 2026. */
    isOldClient: false,
    endlessTokens: [],
    hasSupportPlan: true,
    /** As if two hours had passed. */
    forgetKeys: () => keys.clear(),
    /** A ticket from before the test. */
    addTicket: (fields) =>
      Object.assign(account.create({ comment: { body: "Help" }, ...fields }).ticket, { isIndexed: true }),
    connection: {
      service: "zendesk",
      settings: { address: mockMessagingProvider.url, client_id: client.id },
      credentials: { client_secret: client.secret },
    },
  });
}
