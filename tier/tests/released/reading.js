// All that the public routes show of a recorded store. The release reads it when it is recorded, and every later build again.

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { post, request, user } from "../harness/company.js";
import { line, pageData } from "./clients.js";
import { visit } from "./history.js";

const digest = (bytes) => createHash("sha256").update(Buffer.from(bytes)).digest("hex");

export async function downloaded(response) {
  assert.equal(response.status, 200);
  return digest(await response.arrayBuffer());
}

/** The messages, each file with the hash of its bytes. */
async function withFiles(messages, hashOf) {
  for (const message of messages.filter(({ file }) => file && !file.missing))
    message.sha256 = await hashOf(message.number);
  return messages;
}

export async function staffThreads(web, { domain, cookie }, admin, ids) {
  const socket = await line(`${web}/api/socket?domain=${domain}`, { cookie });
  const threads = {};
  for (const [tag, conversation] of ids.entries()) {
    socket.send({ type: "watch", tag, conversation, after: 0 });
    const { messages, details, problem } = await socket.next("thread", (news) => news.tag === tag);
    assert.ifError(problem);
    const hashOf = async (number) => downloaded(await admin.download("file", { conversation, number }));
    threads[conversation] = { details, messages: await withFiles(messages, hashOf) };
  }
  socket.close();
  return threads;
}

export async function visitorThread(web, chat, known) {
  const { url, ticket } = await visit(web, chat, known);
  const socket = await line(`${url}/socket`);
  socket.send({ ticket, thread: "", after: 0 });
  const { thread, messages } = await socket.next("thread");
  socket.close();
  const hashOf = async (number) =>
    downloaded(await request(`${url}/file`, { number }, { authorization: `Bearer ${ticket}` }));
  return { thread, messages: await withFiles(messages, hashOf) };
}

export const appOf =
  (web, { api_key }) =>
  (method, input) =>
    post(`${web}/apps/v1/${method}`, input, { authorization: `Bearer ${api_key}` });

async function appThread(app, thread) {
  const { messages } = await app("ListMessages", { thread });
  const hashOf = async (number) => digest(Buffer.from((await app("GetFile", { thread, number })).data, "base64"));
  return { messages: await withFiles(messages, hashOf) };
}

export const byId = (rows, id = "id") => Object.fromEntries(rows.map((row) => [row[id], row]));

export async function mapValues(object, read) {
  const all = {};
  for (const [name, value] of Object.entries(object)) all[name] = await read(value);
  return all;
}

async function auditLog(admin, before = "") {
  const { rows, next } = await admin.call("audit", { before });
  return next ? [...rows, ...(await auditLog(admin, next))] : rows;
}

/** `known` comes from `writeHistory`. */
export async function readAll(web, known) {
  const [admin, app] = [user({ web, cookie: known.cookie }, known.domain), appOf(web, known.app)];
  const { rows: ended } = await admin.call("conversations/history");
  const ids = [...ended.map(({ id }) => id), ...Object.values(known.conversations)];
  const page = await fetch(`${web}/?domain=${known.domain}`, { headers: { cookie: known.cookie } });
  const entrances = await admin.call("entrances");
  // The feed grows, and the test moves the webhook.
  for (const entrance of entrances) {
    delete entrance.last_position;
    delete entrance.settings.webhook;
    entrance.hook_address = entrance.hook_address.replace(web, "");
  }
  const audit = await auditLog(admin);
  const found = await admin.call("contacts/search", { query: "carla" });
  return {
    domain: pageData(await page.text()).domain,
    users: byId(await admin.call("users")),
    templates: byId(await admin.call("templates")),
    entrances: byId(entrances, "touchpoint"),
    audit: byId(audit),
    ended: byId(ended),
    found: found.map(({ contact }) => contact.id),
    cards: await Promise.all(known.contacts.map((id) => admin.call("contacts/get", { id }))),
    staff: await staffThreads(web, known, admin, ids),
    visitors: await mapValues(known.visitors, (visitor) => visitorThread(web, known.chat, visitor)),
    apps: await mapValues(known.threads, (thread) => appThread(app, thread)),
    updates: (await app("Poll", { after: 0 })).updates,
  };
}

/** Lists that go on after the recording. */
const GROWING = /\.(messages|updates)$/;

/** The places at which `is` lacks something of `was`. Further fields are fine. */
export function losses(was, is, path = "") {
  if (was === null || typeof was !== "object" || is === null || typeof is !== "object")
    return was === is ? [] : [`${path}: was ${JSON.stringify(was)}, is ${JSON.stringify(is)}`];
  if (Array.isArray(was) && is.length > was.length && !GROWING.test(path))
    return [`${path}: had ${was.length} items, has ${is.length}`];
  return Object.entries(was).flatMap(([name, value]) => losses(value, is[name], `${path}.${name}`));
}
