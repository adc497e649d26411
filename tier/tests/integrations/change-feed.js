// A copy that is kept by the feed of changes, and every kind of change that must reach it.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { agentAtDesk, simulatedMailbox } from "../harness/cases/company.js";
import { caseOpening, importedCase } from "./rest-api.js";

/** `get` reads a path of the REST API. */
export function copyKeptBy(get, limit = 100) {
  const copy = {
    records: new Map(),
    cursor: "",
    async readPage() {
      const page = await get(`/changes?limit=${limit}${copy.cursor && `&cursor=${copy.cursor}`}`);
      for (const change of page.data) {
        if (change.action === "saved") copy.records.set(`${change.kind} ${change.id}`, change[change.kind]);
        else copy.records.delete(`${change.kind} ${change.id}`);
      }
      copy.cursor = page.next_cursor;
      return page;
    },
    /** Returns the changes that it has applied. */
    async catchUp() {
      const changes = [];
      for (let page = { has_more: true }; page.has_more; changes.push(...page.data)) page = await copy.readPage();
      return changes;
    },
  };
  return copy;
}

/** Compares a copy with the API's lists. Those leave out the conversations of spam, which the copy may keep. */
export async function assertEqualsStore({ records }, api, message) {
  const lists = [
    ["company", "/companies"],
    ["contact", "/contacts"],
    ["case", "/cases"],
    ["conversation", "/conversations"],
    ["conversation", "/conversations?list=ended"],
  ];
  const stored = new Map();
  for (const [kind, path] of lists) for (const row of await api.all(path)) stored.set(`${kind} ${row.id}`, row);
  for (const [key, { id }] of records) {
    if (!key.startsWith("conversation") || stored.has(key)) continue;
    const { status, body } = await api.send("GET", `/conversations/${id}`);
    if (status === 200) stored.set(key, body);
  }
  assert.deepEqual(Object.fromEntries(records), Object.fromEntries(stored), message);
}

/** Makes each kind of change by itself, so that no other one can list its records for it. */
export async function assertEachChangeArrives(firm, api) {
  const { admin } = firm;
  await admin.call("settings/save", { settings: { tags: ["vip"] } });
  const [mailbox, app] = [await simulatedMailbox(firm, `${randomUUID()}@centre.test`), await firm.app()];
  const newCase = (more) => api.post("/cases/import", importedCase(mailbox, more));
  const address = [{ kind: "email", value: `${randomUUID()}@example.com` }];
  const [first, second, third] = [await newCase(), await newCase(), await newCase({ state: "closed" })];
  const ana = await agentAtDesk(firm, "Ana");
  const copy = copyKeptBy(api.get, 2);
  await copy.catchUp();
  await assertEqualsStore(copy, api, "the records that existed");

  const [contact, conversation] = [`/contacts/${first.contact_id}`, `/conversations/${first.conversation_id}`];
  const note = { kind: "note", text: "Her card ends in 4242" };
  const tag = (changes) => api.post(`${conversation}/tags`, changes);
  const mark = (removal) => admin.call("cases/update", { id: second.id, update: { removal } });
  let [company, message] = [];
  const steps = [
    ["a new company", "saved company", async () => (company = await api.post("/companies", { name: randomUUID() }))],
    [
      "its domains",
      "saved company",
      () => api.patch(`/companies/${company.id}`, { email_domains: [`${company.id}.test`] }),
    ],
    ["a contact's company", "saved contact", () => api.patch(contact, { company_id: company.id })],
    ["its name", "saved contact", () => api.patch(contact, { name: "Ida" })],
    ["its fields", "saved contact", () => api.patch(contact, { fields: { plan: "Basic" } })],
    ["a new address", "saved contact", () => api.post(`${contact}/addresses`, { add: address })],
    ["a removed address", "saved contact", () => api.post(`${contact}/addresses`, { remove: address })],
    ["a deleted company", "deleted company", () => api.delete(`/companies/${company.id}`)],
    ["a new tag", "saved case", () => tag({ add: ["vip"] })],
    ["a removed tag", "saved conversation", () => tag({ remove: ["vip"] })],
    ["a priority", "saved case", () => api.patch(`/cases/${first.id}`, { priority: 7 })],
    ["a note", "saved conversation", () => api.post(`${conversation}/messages`, note)],
    ["a chat", "saved conversation", () => app.begin("Bea", "Hello")],
    ["an opened case", "saved case", () => api.post("/cases", caseOpening(mailbox))],
    ["a taken case", "saved conversation", () => ana.take(first.id)],
    ["a late note", "saved conversation", async () => (message = await api.post(`${conversation}/messages`, note))],
    ["a redaction", "saved conversation", () => api.post(`${conversation}/messages/${message.number}/redact`, {})],
    ["a solved case", "saved case", () => ana.leave(first.id, { state: "solved" })],
    ["spam", "deleted case", () => mark("spam")],
    ["a restored case", "saved case", () => mark("")],
    ["merged contacts", "merged contact", () => api.post(`${contact}/merge`, { into_contact_id: third.contact_id })],
    ["split contacts", "saved contact", () => admin.call("contacts/split", { id: first.contact_id })],
    ["merged cases", "merged case", () => api.post(`/cases/${second.id}/merge`, { into_case_id: first.id })],
    ["an erasure", "deleted conversation", () => api.delete(`/contacts/${third.contact_id}`)],
  ];
  for (const [name, expected, change] of steps) {
    await change();
    await firm.settle();
    const listed = (await copy.catchUp()).map(({ action, kind }) => `${action} ${kind}`);
    assert.ok(listed.includes(expected), `${name}: ${listed}`);
    await assertEqualsStore(copy, api, name);
  }
  assert.deepEqual(await copy.catchUp(), []);
  return { copy, mailbox };
}
