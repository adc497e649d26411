// What the REST API's changes do to people, contacts, conversations and cases, and what the audit log keeps of them.

import assert from "node:assert/strict";
import { after, before, describe, it } from "node:test";
import { saveRule } from "../harness/automations/rules.js";
import { calendarTime, DAY_MS, simulatedMailbox } from "../harness/cases/company.js";
import { setUp } from "../harness/company.js";
import { assign, chatVisitor, flowOf, publish as publishFlow, say } from "../harness/flows.js";
import { assignment } from "../harness/organisation.js";
import { cleanUp, serve, until } from "../harness/processes.js";
import { days, draft, publish, shift } from "../planning/published-week.js";
import { caseOpening, companyWithData, FILE_TEXT, importedCase, newKey, submittedReview } from "./rest-api.js";

describe("the REST API", () => {
  let [server, firm, api] = [];
  before(async () => {
    server = await serve();
    firm = await companyWithData(await setUp(server.web, await server.link()));
    api = firm.api;
  });
  after(cleanUp);

  /** Each change must show in the resource, and leave all else as it was. */
  async function assertChanges(path, ...steps) {
    for (const [changes, sideEffects] of steps) {
      const expected = { ...(await api.get(path)), ...changes, ...sideEffects };
      assert.deepEqual(await api.patch(path, changes), expected);
    }
  }
  const idsAt = async (path) => (await api.all(path)).map(({ id }) => id);
  const messagesOf = ({ conversation_id }) => api.all(`/conversations/${conversation_id}/messages`);
  const keyWith = async (...rights) => newKey(server.web, firm, assignment(await firm.role(rights), "account"));

  it("changes only the given fields of a person", async () => {
    const { id } = await api.post("/people", { name: "Carl", email: "carl@example.com" });
    const planner = { role_id: "planner", scope: "queues", scope_ids: [firm.billing], from_group: false };
    await assertChanges(
      `/people/${id}`,
      [{ queue_ids: [firm.billing], skills: [{ name: "German", level: 2 }], capacity: 60 }],
      [{ team_id: firm.ids.team_id, further_roles: [planner], phone: "204" }],
      [{ role: "supervisor", supervised_queue_ids: [firm.support] }],
      [{ name: "Carl Holm", disabled: true }],
    );
    assert.deepEqual(await idsAt(`/people?disabled=true&queue_id=${firm.billing}&role_id=planner`), [id]);
    assert.deepEqual(await idsAt(`/people?agent_id=${firm.ana.agent_id}`), [firm.ana.id]);
    assert.equal((await api.get(`/teams/${firm.ids.team_id}`)).member_count, 1);
    await assertChanges(
      `/people/${id}`,
      [{ team_id: null, phone: null, capacity: null }, { capacity: 100 }],
      [{ has_desk: false }, { agent_id: null, display_name: null, capacity: null, queue_ids: [], skills: [] }],
    );
    assert.equal((await api.send("POST", "/people", { name: "Carl", email: "carl@example.com" })).code, "conflict");
  });

  it("changes only the given fields of a contact, and leaves nothing of a refused one", async () => {
    const addresses = [{ kind: "phone", value: "+34 600 111 222" }];
    const { id } = await api.post("/contacts", { name: "Dora", addresses, fields: { plan: "Basic", city: "Vigo" } });
    await assertChanges(
      `/contacts/${id}`,
      [{ company_id: firm.ids.company_id, link: "https://crm.example.com/7" }],
      [{ fields: { plan: null, size: "M" } }, { fields: { city: "Vigo", size: "M" } }],
      [{ link: null }],
    );
    assert.deepEqual(await idsAt(`/contacts?company_id=${firm.ids.company_id}&phone=%2B34600111222`), [id]);
    assert.equal((await api.send("POST", "/contacts", { name: "Twin", addresses })).code, "conflict");
    assert.deepEqual((await api.get("/contacts/search?query=Twin")).data, []);

    const add = [{ kind: "email", value: "dora@example.com" }];
    assert.deepEqual((await api.post(`/contacts/${id}/addresses`, { add, remove: addresses })).addresses, add);
  });

  it("shows merged contacts as one", async () => {
    const addresses = [{ kind: "external_id", value: "C-9" }];
    const merged = await api.post("/contacts", { name: "E. Falk", addresses, fields: { plan: "Basic" } });
    const root = await api.post("/contacts", { name: "Eva Falk" });
    await firm.admin.call("contacts/merge", { id: merged.id, into: root.id });
    const expected = { ...root, addresses, fields: { plan: "Basic" } };
    assert.deepEqual(await api.get(`/contacts/${merged.id}`), expected);
    assert.deepEqual(await api.all("/contacts?external_id=C-9"), [expected]);
    assert.ok(!(await idsAt("/contacts")).includes(merged.id));
  });

  it("changes only the given fields of a case", async () => {
    await firm.admin.call("fields/save", { field: { entity: "case", label: "Order", kind: "number" } });
    const { id } = await api.post("/cases/import", importedCase(firm.mailbox, { state: "pending" }));
    await assertChanges(
      `/cases/${id}`,
      [{ agent_id: firm.ana.agent_id, priority: 3, subject: "Larger helmet", fields: { order: "17" } }],
      [{ reopens_at: new Date(Date.now() + DAY_MS).toISOString() }],
      [{ state: "pending", company_id: firm.ids.company_id }],
      [{ reopens_at: null, fields: { order: null } }, { fields: {} }],
      [{ queue_id: firm.billing }, { agent_id: null }],
    );
    assert.deepEqual(await idsAt(`/cases?queue_id=${firm.billing}`), [id]);
    assert.equal((await api.patch(`/cases/${id}`, { state: "closed" })).state, "closed");
    assert.equal((await api.send("PATCH", `/cases/${id}`, { priority: 1 })).code, "conflict");
  });

  it("gives the customer a reply, but no note", async () => {
    const { id, contact_id } = firm.liveConversation;
    const path = `/conversations/${id}/messages`;
    assert.equal((await api.post(path, { kind: "note", text: "A good customer" })).author_name, api.name);
    await api.post(path, { kind: "message", text: "We are on it", author_name: "Shop" });
    const app = firm.customersApp;
    const { id: thread } = await app.call("Start", { customer: { id: `${firm.domain} Bea`, name: "Bea" } });
    const seen = JSON.stringify(await app.call("ListMessages", { thread }));
    assert.deepEqual([seen.includes("We are on it"), seen.includes("A good customer")], [true, false]);
    assert.deepEqual(await idsAt(`/conversations?channel=digital_connect&contact_id=${contact_id}`), [id]);

    const ended = `/conversations/${firm.ids.conversation_id}/messages`;
    assert.equal((await api.send("POST", ended, { kind: "message", text: "Too late" })).code, "conflict");
  });

  it("sends a reply by e-mail", async () => {
    const { id } = await api.post("/cases/import", importedCase(firm.mailbox, { state: "pending" }));
    const { conversation_id: conversation } = await api.patch(`/cases/${id}`, { state: "open" });
    const path = `/conversations/${conversation}/messages`;
    const { number } = await api.post(path, { kind: "message", text: "A larger one is on its way" });
    await firm.settle();
    assert.match((await api.all(path)).find((message) => message.number === number).delivery, /^(sent|delivered)$/);
    assert.equal((await idsAt(`/cases/${id}/conversations`)).length, 2);
  });

  it("gives out a message's file", async () => {
    const path = `/conversations/${firm.ids.conversation_id}/messages`;
    const { number, files } = (await api.all(path)).find(({ files }) => files.length);
    assert.deepEqual([files[0].name, files[0].size_bytes], ["invoice.txt", FILE_TEXT.length]);
    assert.equal((await api.send("GET", `${path}/${number}/files/0`)).text, FILE_TEXT);
    assert.equal((await api.send("GET", `${path}/${number}/files/1`)).code, "not_found");
  });

  it("opens a case that is routed, and whose rules see its fields", async () => {
    const condition = 'case.fields.order == "17" && conversation.priority == 4 && "vip" in conversation.tags';
    await saveRule(firm, "case_created", [{ kind: "note", text: "Seen by a rule" }], { condition });
    const file_ids = [(await api.upload("invoice.txt", FILE_TEXT)).id];
    const given = { priority: 4, tags: ["vip"], fields: { order: "17" } };
    const customer = { customer_email: "gus@example.com", customer_name: "Gus" };
    const opened = await api.post("/cases", caseOpening(firm.mailbox, { ...given, ...customer, file_ids }));
    assert.deepEqual(opened, { ...opened, ...given, subject: "Bell", state: "open", queue_id: firm.support });
    await firm.settle();
    assert.deepEqual(await api.get(`/cases/${opened.id}`), opened);
    assert.equal((await firm.admin.call("cases/get", { id: opened.id })).conversations[0].stage, "inbox");

    const [first, ...others] = await messagesOf(opened);
    assert.deepEqual([first.author, first.author_id, first.text], ["customer", opened.contact_id, "My bell is broken"]);
    assert.deepEqual([first.email.sender, first.email.sender_name], ["gus@example.com", "Gus"]);
    assert.match(first.email.to[0], /@centre.test$/);
    const file = `/conversations/${opened.conversation_id}/messages/${first.number}/files/0`;
    assert.equal((await api.send("GET", file)).text, FILE_TEXT);
    assert.ok(others.some(({ text }) => text === "Seen by a rule"));
  });

  it("gives an opened case to its mailbox's flow, and keeps its priority", async () => {
    const steps = [say("thanks", "We have order {case.fields.order}", "route"), assign("route", "Billing")];
    const settings = { address: "flow@centre.test", flow: await publishFlow(firm, flowOf(steps)), file_types: ["pdf"] };
    const touchpoint = await simulatedMailbox(firm, settings.address);
    await firm.admin.call("entrances/save", { touchpoint, channel: "email", connector: "email_simulated", settings });
    const file_ids = [(await api.upload("bell.exe", "A")).id];
    assert.match((await api.send("POST", "/cases", caseOpening(touchpoint, { file_ids }))).text, /one of pdf/);

    const opened = await api.post("/cases", caseOpening(touchpoint, { priority: 6, fields: { order: "18" } }));
    await firm.settle();
    const { queue_id, priority } = await api.get(`/cases/${opened.id}`);
    const [conversation] = (await firm.admin.call("cases/get", { id: opened.id })).conversations;
    assert.deepEqual([queue_id, priority, conversation.priority], [firm.billing, 6, 6]);
    assert.ok((await messagesOf(opened)).some(({ text }) => text === "We have order 18"));
  });

  it("takes a contact's id as proof of identity, but not a typed address", async () => {
    const addresses = ["hal@example.com", "hal@work.example"].map((value) => ({ kind: "email", value }));
    const contact = await api.post("/contacts", { name: "Hal", addresses });
    const typed = { customer_email: "hal@work.example", customer_name: "Another name" };
    for (const [customer, check] of [
      [typed, "unverified"],
      [{ ...typed, contact_id: contact.id }, undefined],
    ]) {
      const opened = await api.post("/cases", caseOpening(firm.mailbox, customer));
      const { details } = await firm.admin.call("cases/messages", { conversation: opened.conversation_id });
      assert.deepEqual(
        [opened.contact_id, details.reply_to, details.sender_check],
        [contact.id, typed.customer_email, check],
      );
    }
    assert.deepEqual(await api.get(`/contacts/${contact.id}`), contact);

    for (const [given, refusal] of [
      [{ contact_id: contact.id, customer_email: undefined }, /conflict.*choose one/],
      [{ contact_id: contact.id, customer_email: "stranger@example.com" }, /conflict.*choose one/],
      [{ customer_email: undefined }, /invalid_value.*customer is missing/],
      [{ tags: ["unlisted"] }, /invalid_value.*no such tag/],
      [{ touchpoint_id: firm.customersApp.touchpoint }, /invalid_value.*needs a mailbox/],
    ])
      assert.match((await api.send("POST", "/cases", caseOpening(firm.mailbox, given))).text, refusal);
  });

  it("replies with a file in any unsolved case, which keeps its state", async () => {
    const policy = { name: "Replies", first_reply: calendarTime(DAY_MS) };
    await firm.admin.call("sla-policies/save", { policy });
    const customer_email = "ivy@example.com";
    const opened = () => api.post("/cases", caseOpening(firm.mailbox, { customer_email }));
    const paused = async (state) => api.patch(`/cases/${(await opened()).id}`, { state });
    const imported = await api.post("/cases/import", importedCase(firm.mailbox, { customer_email }));
    const live = await opened();
    assert.ok(live.due_at && imported.due_at);
    for (const { id, state } of [live, imported, await paused("pending"), await paused("on_hold")]) {
      await firm.settle();
      const file_ids = [(await api.upload("refund.txt", "Paid")).id];
      const reply = await api.post(`/cases/${id}/messages`, { kind: "message", text: "It was paid", file_ids });
      assert.deepEqual(
        [reply.author_id, reply.email.to, reply.files[0].name],
        [api.id, [customer_email], "refund.txt"],
      );
      await firm.settle();
      assert.match(
        (await messagesOf(reply)).find(({ number }) => number === reply.number).delivery,
        /^(sent|delivered)$/,
      );
      const after = await api.get(`/cases/${id}`);
      assert.deepEqual([after.state, after.due_at], [state, null]);
    }
  });

  it("takes only a note in a solved case, or in one without an address", async () => {
    const nameless = { customer_email: undefined, customer_name: "Jon", customer_phone: "+34600111333" };
    for (const [given, refusal] of [
      [{ state: "solved" }, /conflict.*solved/],
      [nameless, /conflict.*no e-mail address/],
    ]) {
      const path = `/cases/${(await api.post("/cases/import", importedCase(firm.mailbox, given))).id}/messages`;
      assert.match((await api.send("POST", path, { kind: "message", text: "Hello" })).text, refusal);
      assert.equal((await api.post(path, { kind: "note", text: "Hello" })).kind, "note");
    }
  });

  it("gives a message's HTML, and names its author to staff alone", async () => {
    const messages = [{ kind: "customer", text: "Hi", html: "<b>Hi</b>", sent_at: new Date().toISOString() }];
    const imported = await api.post("/cases/import", importedCase(firm.mailbox, { messages }));
    const [{ number, has_html }] = await messagesOf(imported);
    assert.ok(has_html);
    const html = await api.send("GET", `/conversations/${imported.conversation_id}/messages/${number}/html`);
    assert.match(html.text, /<b>Hi<\/b>/);

    const { author_id } = (await messagesOf(firm.ids)).find(({ kind }) => kind === "note");
    assert.equal((await api.get(`/people/${author_id}`)).email, "admin@example.com");

    const visitor = await chatVisitor(await firm.chat());
    await visitor.write("Is anybody there?");
    const file_ids = [(await api.upload("map.txt", "A")).id];
    const path = `/conversations/${await visitor.conversation()}/messages`;
    assert.equal((await api.post(path, { kind: "message", text: "Yes", file_ids })).author_id, api.id);
    const seen = await until(() => visitor.messages.find(({ text }) => text === "Yes"));
    assert.deepEqual([seen.files[0].name, seen.author_id], ["map.txt", undefined]);
  });

  it("merges cases and contacts, also when the request is repeated", async () => {
    const add = () => api.post("/cases/import", importedCase(firm.mailbox));
    const [one, other, third] = [await add(), await add(), await add()];
    for (const _ of ["first", "again"]) {
      assert.equal((await api.post(`/cases/${one.id}/merge`, { into_case_id: other.id })).id, other.id);
      const merged = await api.post(`/contacts/${one.contact_id}/merge`, { into_contact_id: other.contact_id });
      assert.deepEqual([merged.id, merged.addresses.length], [other.contact_id, 2]);
    }
    assert.equal((await idsAt(`/cases/${other.id}/conversations`)).length, 2);
    assert.equal((await api.send("POST", `/cases/${one.id}/merge`, { into_case_id: third.id })).code, "conflict");
    assert.equal(
      (await api.send("POST", `/cases/${third.id}/merge`, { into_case_id: third.id })).code,
      "invalid_value",
    );
  });

  it("redacts a passage or a whole message, and exports a person's data", async () => {
    const file_ids = [(await api.upload("card.txt", "A")).id];
    const opened = await api.post("/cases", caseOpening(firm.mailbox, { text: "My card is 4111 1111", file_ids }));
    const exported = await api.send("GET", `/contacts/${opened.contact_id}/export`);
    assert.match(exported.text, /^PK.*contact\.json.*card\.txt/s);

    const [{ number }] = await messagesOf(opened);
    const path = `/conversations/${opened.conversation_id}/messages/${number}/redact`;
    assert.equal((await api.send("POST", path, { passage: " " })).code, "invalid_value");
    const { text, files, redacted } = await api.post(path, { passage: "4111 1111" });
    assert.match(text, /^My card is \D+$/);
    assert.deepEqual([files.length, redacted], [1, true]);
    assert.deepEqual((await api.post(path, {})).files, []);
  });

  it("lists published shifts, also of a person who has left", async () => {
    const kim = await api.post("/people", { name: "Kim", email: "kim@example.com", queue_ids: [firm.billing] });
    const [ana, leaver] = [{ agent: firm.ana.agent_id }, { agent: kim.agent_id }];
    await draft(firm.admin, ana, [shift(0, 6), shift(1, 6)]);
    await draft(firm.admin, leaver, [shift(0, 6)]);
    await publish(firm.admin);
    await draft(firm.admin, ana, [shift(0, 6), shift(1, 6), shift(2, 6)]);
    await api.patch(`/people/${kim.id}`, { disabled: true });

    const agentsAt = async (query, key = api) => (await key.all(`/shifts${query}`, 1)).map(({ agent_id }) => agent_id);
    assert.deepEqual(await agentsAt(""), [ana.agent, leaver.agent, ana.agent]);
    const tuesday = new Date(shift(1, 6).start).toISOString();
    assert.deepEqual(await agentsAt(`?until=${tuesday}&agent_id=${ana.agent}`), [ana.agent]);
    const ofBilling = await newKey(server.web, firm, assignment("planner", "queues", firm.billing));
    assert.deepEqual(await agentsAt("", ofBilling), [leaver.agent]);
    const [{ starts_at, paid_minutes, breaks }] = await api.all(`/shifts?since=${tuesday}`);
    assert.deepEqual([starts_at, paid_minutes, breaks.filter(({ paid }) => !paid).length], [tuesday, 480, 1]);
  });

  it("shows why an agent is on leave only to a key that manages planning", async () => {
    const agent = firm.ana.agent_id;
    const enter = (day) =>
      firm.admin.call("planning/leave/enter", { agent, leave: { dates: days(day), kind: "sickness", note: "Flu" } });
    await enter(4);
    await firm.admin.call("planning/leave/cancel", { agent, id: (await enter(5)).id });
    const seenBy = async (key, query = "") =>
      (await key.all(`/leave-requests${query}`, 1)).map(({ state, kind, note }) => `${state} ${kind} ${note}`);
    assert.deepEqual(await seenBy(await keyWith("planning.view")), ["approved null null"]);
    assert.deepEqual(await seenBy(api), ["approved sickness Flu", "cancelled sickness Flu"]);
    assert.deepEqual(await seenBy(api, `?since=${new Date(shift(5, 9).start).toISOString()}`), [
      "cancelled sickness Flu",
    ]);
    assert.deepEqual(await seenBy(await newKey(server.web, firm, assignment("planner", "queues", firm.billing))), []);
  });

  it("shows a review with its answers", async () => {
    const id = await submittedReview(firm, firm.ids.team_id);
    const { review, answers, summary } = await (await keyWith("quality.review")).get(`/reviews/${id}`);
    assert.deepEqual([review.state, review.score, review.passed, summary], ["submitted", 63, false, "Friendly"]);
    assert.deepEqual(answers[1], {
      question: "Solves the problem",
      weight: 3,
      points: 2,
      points_max: 4,
      note: "No date",
    });
    assert.deepEqual(await api.all(`/reviews?team_id=${firm.ids.team_id}&state=submitted`), [review]);
    assert.deepEqual(await api.all("/reviews?state=to_do"), []);
  });

  it("logs changes and readings under the key, without customers' data", async () => {
    assert.equal((await firm.admin.call("audit", { actor: api.id })).names[api.id], api.name);
    await firm.settle();
    const rows = [];
    for (let page = { has_more: true }; page.has_more; ) {
      page = await api.get(`/audit-log${page.next_cursor ? `?cursor=${page.next_cursor}` : ""}`);
      rows.push(...page.data.filter(({ actor_id }) => actor_id === api.id));
    }
    const actions = new Set(rows.map(({ action }) => action));
    for (const action of ["people/save", "contacts/create", "cases/update", "conversations/read", "download/file"])
      assert.ok(actions.has(action), action);
    for (const action of ["cases/create", "cases/merge", "contacts/merge", "conversations/redact", "download/person"])
      assert.ok(actions.has(action), action);
    assert.match(JSON.stringify(rows), /planner/);
    assert.doesNotMatch(JSON.stringify(rows), /Dora|dora@|Vigo|600 111|helmet|We are on it|gus@|bell|4111 1111/i);
  });
});
