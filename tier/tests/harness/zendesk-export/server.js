// The API's server: it records requests, limits their rate and finds their route.

import { createServer } from "node:http";
import { Answer } from "../automations/mock-service.js";
import { listen } from "../processes.js";
import { exportRoutes } from "./exports.js";
import { redirect } from "./files.js";
import { helpCentreRoutes } from "./help-centre-routes.js";
import { supportRoutes } from "./routes.js";
import { faultSource, keepLast, send } from "./sending.js";

const NO_ENDPOINT = new Answer(404, { error: "InvalidEndpoint", description: "Not found" });
const LONGEST_BODY = 65_536;
/** A request that arrives so soon after a 429 may have been sent before the client could read it. */
const IN_FLIGHT_MS = 250;

/** A window of a rate limit. `take` gives the seconds to wait, or 0 if the request may pass. */
function rateWindow(zendesk, name, seen) {
  let [ends, used, refusedAt, retryAt] = [0, 0, 0, 0];
  const secondsLeft = () => Math.max(1, Math.ceil((ends - Date.now()) / 1000));
  return {
    secondsLeft,
    remaining: () => Math.max(0, zendesk.limits[name] - used),
    take() {
      const time = Date.now();
      if (time > refusedAt + IN_FLIGHT_MS && time < retryAt) seen.early++;
      if (time >= ends) [ends, used] = [time + zendesk.limits.windowMs, 0];
      if (++used <= zendesk.limits[name]) return 0;
      if (time >= retryAt) [refusedAt, retryAt] = [time, time + 1000 * secondsLeft()];
      // Seconds are rounded up, so a later refusal can name an earlier moment than the first.
      retryAt = Math.min(retryAt, time + 1000 * secondsLeft());
      seen.limited++;
      return secondsLeft();
    },
  };
}

async function tokenRequest(incoming) {
  let text = "";
  for await (const chunk of incoming) text = (text + chunk).slice(0, LONGEST_BODY);
  if (!incoming.headers["content-type"]?.includes("json")) return Object.fromEntries(new URLSearchParams(text));
  try {
    return JSON.parse(text) ?? {};
  } catch {
    return {};
  }
}

export async function startServer(zendesk, guard) {
  const seen = { count: 0, methods: {}, paths: {}, writes: [], limited: 0, early: 0, faults: 0, requests: [] };
  const routes = [
    ...supportRoutes(zendesk.account),
    ...exportRoutes(zendesk),
    ...helpCentreRoutes(zendesk.account),
  ].map(([pattern, role, resource, serve]) => ({
    pattern: new RegExp(`^/api/v2/${pattern}(?:\\.json)?$`),
    role,
    resource,
    serve,
  }));
  const [all, exports] = [rateWindow(zendesk, "requests", seen), rateWindow(zendesk, "exports", seen)];
  const nextFault = faultSource(zendesk, 0);
  const planned = [];

  function limit(path, headers) {
    const isExport = path.startsWith("/api/v2/incremental/");
    const wait = all.take() || (isExport && exports.take());
    const total = zendesk.limits.requests;
    if (Number.isFinite(total)) {
      Object.assign(headers, { "x-rate-limit": total, "x-rate-limit-remaining": all.remaining() });
      Object.assign(headers, {
        "ratelimit-limit": total,
        "ratelimit-remaining": all.remaining(),
        "ratelimit-reset": all.secondsLeft(),
      });
    }
    if (isExport && Number.isFinite(zendesk.limits.exports)) {
      headers["zendesk-ratelimit-incremental-exports"] =
        `total=${zendesk.limits.exports}; remaining=${exports.remaining()}; resets=${exports.secondsLeft()}`;
    }
    if (!wait) return;
    const description = "Number of allowed API requests per minute exceeded";
    throw new Answer(429, { error: "APIRateLimitExceeded", description }, { "retry-after": wait });
  }

  async function answer(incoming, { method, path, query }, headers) {
    if (zendesk.unknownSubdomain) {
      const message = "There is no help desk configured at this address.";
      return new Answer(404, { error: { title: `No help desk at ${incoming.headers.host}`, message } });
    }
    if (method === "POST" && path === "/oauth/tokens") return guard.exchange(await tokenRequest(incoming));
    if (method !== "GET") return NO_ENDPOINT;
    const caller = guard.caller(incoming.headers);
    const [, ticketFile, articleFile] =
      path.match(/^\/attachments\/token\/(\w+)|^\/hc\/article_attachments\/(\d+)/) ?? [];
    if (ticketFile || articleFile) return redirect(zendesk, ticketFile ?? `a${articleFile}`, caller);
    limit(path, headers);
    const route = routes.find(({ pattern }) => pattern.test(path));
    if (!route) return NO_ENDPOINT;
    guard.require(caller, route.role, route.resource);
    const link = (changes) => {
      const kept = Object.entries(changes).filter(([, value]) => value !== undefined);
      const rest = [...query].filter(([name]) => !(name in changes));
      return `${zendesk.url}${path}?${new URLSearchParams([...rest, ...kept])}`;
    };
    const includes = (name) => query.get("include")?.split(",").includes(name);
    return new Answer(200, route.serve({ query, caller, link, includes }, ...path.match(route.pattern).slice(1)));
  }

  const server = createServer(async (incoming, response) => {
    const { pathname: path, searchParams: query } = new URL(`${zendesk.url}${incoming.url}`);
    const { method } = incoming;
    const request = { number: ++seen.count, method, path, query, headers: incoming.headers };
    const shape = path.replace(/\/t?\d[\dx]*/g, "/N");
    seen.methods[method] = (seen.methods[method] ?? 0) + 1;
    seen.paths[shape] = (seen.paths[shape] ?? 0) + 1;
    keepLast(seen.requests, request);
    if (method !== "GET" && !(method === "POST" && path === "/oauth/tokens")) keepLast(seen.writes, request);
    const asked = await zendesk.onRequest?.(request);
    const headers = { "x-zendesk-api-version": "v2" };
    const result = await answer(incoming, request, headers).catch((thrown) => {
      if (thrown instanceof Answer) return thrown;
      if (thrown.code === "ECONNRESET") return NO_ENDPOINT;
      throw thrown;
    });
    // A 429 is never spoilt, since the client could then not know that it has to wait.
    const chosen = typeof asked === "string" || (asked >= 500 && asked <= 503) ? asked : undefined;
    const fault = result.status === 429 ? undefined : (chosen ?? planned.shift() ?? nextFault());
    if (fault) seen.faults++;
    request.outcome = fault ?? result.status;
    send(response, { ...result, headers: { ...headers, ...result.headers } }, fault);
  });
  server.keepAliveTimeout = 120_000;
  return { url: `http://127.0.0.1:${await listen(server)}`, seen, failNext: (...faults) => planned.push(...faults) };
}
