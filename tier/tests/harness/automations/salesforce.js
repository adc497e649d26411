// A stand-in for Salesforce's REST API, with one org and one external client app.

import { randomUUID } from "node:crypto";
import { Answer, route, service, tokens } from "./mock-service.js";
import { EXTERNAL_ID, NOT_FOUND, refusal, salesforceOrg, TRIAGE } from "./salesforce-org.js";
import { parseSoql } from "./soql.js";

export { EXTERNAL_ID, refusal, TRIAGE };

const path = (pattern) => new RegExp(`^/services/data/v\\d\\d\\.0/${pattern}/?$`);
const CASE_BY_FIELD = path("sobjects/Case/([^/]+)/([^/]+)");

export async function salesforce() {
  const org = salesforceOrg();
  const client = { id: `3MVG9${randomUUID()}`, secret: `secret-${randomUUID()}` };
  const access = tokens(7200);
  const cases = org.records.Case;
  const queries = [];

  /** The answer does not say how long the token lasts. */
  function grant({ headers, body = {} }) {
    const refuse = (error, error_description) => new Answer(400, { error, error_description });
    const isForm = headers["content-type"]?.startsWith("application/x-www-form-urlencoded");
    if (!isForm || body.grant_type !== "client_credentials")
      return refuse("unsupported_grant_type", "grant type not supported");
    if (body.scope) return refuse("invalid_request", "scope parameter not supported");
    const isBasic = headers.authorization === `Basic ${btoa(`${client.id}:${client.secret}`)}`;
    if (!isBasic && body.client_id !== client.id) return refuse("invalid_client_id", "client identifier invalid");
    if (!isBasic && body.client_secret !== client.secret) return refuse("invalid_client", "invalid client credentials");
    if (!mockMessagingProvider.hasRunAsUser) return refuse("invalid_grant", "no client credentials user enabled");
    const instance_url = mockMessagingProvider.instanceUrl;
    return { access_token: access.issue(), instance_url, token_type: "Bearer", issued_at: `${Date.now()}` };
  }

  function query(request) {
    try {
      queries.push(parseSoql(request.query.get("q") ?? ""));
    } catch (error) {
      return refusal(400, "MALFORMED_QUERY", error.message);
    }
    const usage = { "sforce-limit-info": `api-usage=${mockMessagingProvider.requests.length}/100000` };
    return new Answer(200, org.select(queries.at(-1)), usage);
  }

  /** The case with this external id, if there is one. */
  function caseBy(field, value) {
    if (field !== "Id" && !org.objects.Case[field]?.externalId)
      throw refusal(404, "NOT_FOUND", `Provided external ID field does not exist or is not accessible: ${field}`);
    const found = cases.filter((one) => one[field] === value);
    const addresses = found.map(({ Id }) => `/services/data/v68.0/sobjects/Case/${Id}`);
    if (found.length > 1) throw new Answer(300, addresses);
    return found[0];
  }

  /** The assignment rule runs at every write, unless the request says no. */
  function fieldsOf({ body, headers }) {
    if (!body) throw refusal(400, "JSON_PARSER_ERROR", "The HTTP entity body is required");
    const isAssigned = headers["sforce-auto-assign"]?.toUpperCase() !== "FALSE";
    return { ...org.checked("Case", body), ...(isAssigned && { OwnerId: TRIAGE }) };
  }

  function upsert(request, field, value) {
    const known = caseBy(field, value);
    const fields = fieldsOf(request);
    if (field in fields)
      return refusal(400, "INVALID_FIELD", `The ${field} field should not be specified in the sobject data.`);
    if (!known && (field === "Id" || request.query.get("updateOnly") === "true")) return NOT_FOUND;
    const { Id: id } = known ? org.change(known, fields) : org.add("Case", { ...fields, [field]: value });
    return new Answer(known ? 200 : 201, { id, success: true, errors: [], created: !known });
  }

  function update(request, id) {
    const known = caseBy("Id", id);
    return known ? org.change(known, fieldsOf(request)) && new Answer(204) : NOT_FOUND;
  }

  function read(field, value) {
    const { versions, ...fields } = caseBy(field, value) ?? {};
    return versions ? { attributes: { type: "Case" }, ...fields } : NOT_FOUND;
  }

  const routes = [
    ["GET", path("query"), query],
    [
      "GET",
      path("limits"),
      () => ({ DailyApiRequests: { Max: 100_000, Remaining: 100_000 - mockMessagingProvider.requests.length } }),
    ],
    ["GET", path("sobjects/(Account|Contact|Case)/describe"), (_, object) => org.describe(object)],
    ["GET", path("sobjects/Case/(\\w+)"), (_, id) => read("Id", id)],
    ["GET", CASE_BY_FIELD, (_, field, value) => read(field, value)],
    ["PATCH", path("sobjects/Case/(\\w+)"), update],
    ["PATCH", CASE_BY_FIELD, upsert],
  ];

  function serve(request) {
    if (request.method === "POST" && request.path === "/services/oauth2/token") return grant(request);
    if (!request.path.startsWith("/services/")) return new Answer(404, "<html>URL No Longer Exists</html>");
    if (!access.admit(request)) return refusal(401, "INVALID_SESSION_ID", "Session expired or invalid");
    return route(routes, request, NOT_FOUND);
  }

  // Its limit is a 403, which does not say how long to wait.
  const busy = () => refusal(403, "REQUEST_LIMIT_EXCEEDED", "TotalRequests Limit exceeded.");
  const mockMessagingProvider = await service({ serve, busy, tokens: access });
  return Object.assign(mockMessagingProvider, {
    client,
    cases,
    /** Every query that could be parsed, as `parseSoql` gives it. */
    queries,
    /** The fields of each object, which a test may change. */
    objects: org.objects,
    hasRunAsUser: true,
    instanceUrl: mockMessagingProvider.url,
    /** Adds an Account, a Contact or a Case. */
    add: org.add,
    connection: {
      service: "salesforce",
      settings: { address: mockMessagingProvider.url, client_id: client.id, external_id_field: EXTERNAL_ID },
      credentials: { client_secret: client.secret },
    },
  });
}
