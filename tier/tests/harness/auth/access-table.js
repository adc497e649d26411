// The tier's table in docs/reference/access.md, which web/tests/web/access_table.rs generates, and a way to try its rows.

import assert from "node:assert/strict";
import { on } from "node:events";
import { readFileSync } from "node:fs";
import WebSocket from "ws";
import { ROOT } from "../processes.js";

const TABLE = readFileSync(`${ROOT}docs/reference/access.md`, "utf8");

export const ROWS = [...TABLE.matchAll(/^\| `(GET|POST) (\S+)` \| (.*) \|$/gm)].map(([, method, path, line]) => {
  const cells = line.split(" | ");
  const [agent, supervisor, administrator, app, audited] = cells.map((cell) => cell === "yes");
  const rights = cells.at(-1).match(/\w+\.\w+/g) ?? [];
  return { method, path, agent, supervisor, administrator, app, audited, rights };
});
export const STAFF_ROWS = ROWS.filter(({ app }) => !app);

/** Without these the calls would wait, or end the walker's session. */
const USUAL_INPUTS = { "/apps/v1/Poll": { after: 1000 }, "/api/me/end-session": { id: "none" } };

/** Asks a socket for the live list or for a conversation, and resolves with its answer or its refusal. */
async function askSocket(url, headers, conversation = "") {
  const socket = new WebSocket(url, { headers });
  const wish = url.includes("/live/") ? { type: "wish", zone: "UTC", list: {} } : { type: "watch", conversation };
  socket.on("open", () => (wish.list || conversation) && socket.send(JSON.stringify(wish)));
  for await (const [bytes] of on(socket, "message", { close: ["close"] })) {
    const { type, problem } = JSON.parse(bytes);
    const isAnswer = ["refused", "changes", "thread"].includes(type) || (type === "directory" && !conversation);
    if (!isAnswer) continue;
    socket.close();
    return { reason: "OK", ...(type === "refused" && problem), text: `${bytes}` };
  }
  assert.fail(`${url} closed without an answer`);
}

/** Makes a function that sends a row's request. It resolves with the refusal, or the reason OK, and the answer's text. */
export const asker =
  (account, ownDomain) =>
  async ({ method, path }, credentials, { web = account.web, domain = ownDomain, input } = {}) => {
    const url = `${web}${path}?${new URLSearchParams({ domain, ...input, filter: JSON.stringify(input?.filter ?? {}) })}`;
    const headers = { origin: web, ...credentials };
    if (path.endsWith("/socket") && web === account.web) return askSocket(url, headers, input?.conversation);
    const body = method === "POST" ? JSON.stringify({ ...USUAL_INPUTS[path], ...input }) : null;
    const response = await fetch(url, { method, headers, body, redirect: "manual" });
    const text = await response.text();
    if (response.headers.get("location")?.startsWith("/sign-in")) return { reason: "UNAUTHENTICATED", text };
    if (text.includes("no such page")) return { reason: "NO_ROUTE", text };
    assert.ok(response.status < 500, `${path}: ${text}`);
    if (response.ok) return { reason: "OK", text };
    return { ...JSON.parse(text), ...(response.status === 403 && { reason: "FORBIDDEN" }), text };
  };

/** No field accepts this value. */
const MISTYPED = [[[{}]]];

/** The fields that a row's request reads: it refuses a wrong type in those, and ignores any others. All, if in doubt. */
async function fieldsReadBy({ method, path }, fields, send) {
  const hasTypes = method === "POST" && path.startsWith("/api/") && path !== "/api/uploads";
  if (!hasTypes) return fields;
  const { message: usual } = await send({});
  const read = [];
  for (;;) {
    const others = fields.filter((field) => !read.includes(field));
    const { message } = await send(Object.fromEntries(others.map((field) => [field, MISTYPED])));
    if (message === usual) return read;
    const refused = others.find((field) => message?.match(/^\w+(?=[:.[])/)?.[0] === field);
    if (!refused) return fields;
    read.push(refused);
  }
}

/**
 * Most requests read few of a walk's fields, or none. This keeps each input that has such a field, and joins all
 * others into one. `send` makes the row's request with an input.
 */
export async function distinctInputs(row, inputs, send) {
  const read = await fieldsReadBy(row, [...new Set(inputs.flatMap(Object.keys))], send);
  const isRead = (input) => read.some((field) => field in input);
  const ignored = inputs.filter((input) => !isRead(input));
  return ignored.length ? [...inputs.filter(isRead), Object.assign({}, ...ignored)] : inputs;
}
