// The REST API's imports of companies, contacts and cases.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { before, describe, it } from "node:test";
import { runsOf, saveRule } from "../harness/automations/rules.js";
import { agentAtDesk, DAY_MS, settledCase, simulatedMailbox, threadOf } from "../harness/cases/company.js";
import { company } from "../harness/company.js";
import { sharedAccount } from "../harness/shared-account.js";
import { runSql } from "../harness/store/sql.js";
import { importedCase, newKey } from "./rest-api.js";

const daysAgo = (days) => new Date(Math.floor(Date.now() / DAY_MS - days) * DAY_MS).toISOString();
const message = (external_id, more) => ({
  external_id,
  kind: "customer",
  text: "Hello",
  sent_at: daysAgo(400),
  ...more,
});

describe("an import through the REST API", () => {
  const account = sharedAccount();
  let [firm, api, mailbox, ana] = [];
  before(async () => {
    firm = await company(account);
    [api, mailbox] = [await newKey(account.web, firm), await simulatedMailbox(firm)];
    ana = await agentAtDesk(firm, "Ana");
    const field = { entity: "case", label: "Product", kind: "choice", choices: ["Road bike", "Helmet"] };
    await firm.admin.call("fields/save", { field });
  });

  const ticket = (more) => importedCase(mailbox, { created_at: daysAgo(400), messages: [message("1")], ...more });
  const importOne = async (kind, record, more) =>
    (await api.post(`/imports/${kind}`, { [kind]: [record], ...more })).data[0];
  const caseOf = ({ id }) => api.get(`/cases/${id}`);

  async function assertRunsNoRule(work) {
    await firm.settle();
    const rules = [];
    for (const trigger of ["started", "message", "state_changed", "field_changed"])
      rules.push(await saveRule(firm, trigger, [{ kind: "note", text: "A rule has run." }]));
    await work();
    await firm.settle();
    assert.deepEqual(await runsOf(firm), []);
    for (const id of rules) await firm.admin.call("rules/delete", { id });
  }

  it("keeps long texts, HTML, files, tags, ratings and people in copy, and reports what does not fit", async () => {
    const [long, file] = [
      "A long quoted history. ".repeat(3_000).trim(),
      await api.upload("invoice.txt", "Invoice 17"),
    ];
    const given = ticket({
      fields: { Product: "Tricycle", Colour: "Red" },
      tags: ["not_listed", "x".repeat(41)],
      cc: ["Boss@Example.com", "help@centre.test", "no address"],
      rating: { score: 5, comment: "Quick" },
      messages: [
        message("1", { text: long, file_ids: [file.id], missing_files: ["gone.pdf"] }),
        message("2", { author_name: "The boss", author_email: "boss@example.com", html: "<b>Hello</b>" }),
        message("3", { kind: "note" }),
      ],
    });
    const preview = await importOne("cases", given, { dry_run: true });
    assert.deepEqual([preview.outcome, preview.id, preview.new_message_ids], ["created", null, ["1", "2", "3"]]);
    const result = await importOne("cases", given);
    assert.equal(result.warnings.length, 4, `${result.warnings}`);
    const stored = await caseOf(result);
    assert.deepEqual([stored.tags, stored.fields], [["not_listed"], {}]);

    const [first, second, note, rating, leftovers] = await threadOf(firm, result.id);
    const download = async (path) => (await api.send("GET", `/conversations/${result.id}/messages/${path}`)).text;
    assert.deepEqual(
      first.files.map(({ name, missing }) => `${name} ${missing ?? ""}`.trim()),
      ["invoice.txt", "gone.pdf lost", "message.txt"],
    );
    assert.deepEqual([await download("1/files/0"), await download("1/files/2")], ["Invoice 17", long]);
    assert.deepEqual([second.envelope.from, second.envelope.from_name], ["boss@example.com", "The boss"]);
    assert.deepEqual([await download("2/html"), note.kind], ["<b>Hello</b>", "note"]);
    assert.deepEqual([rating.rating, rating.text], [5, "Quick"]);
    assert.match(leftovers.text, /^Colour: Red; Product: Tricycle; tags: x{41}; Cc: no address$/);

    const again = await importOne("cases", given);
    assert.deepEqual([again.outcome, again.new_message_ids], ["unchanged", []]);
    const conversation = await ana.take(result.id);
    await ana.desk.say(conversation, "We have one");
    assert.deepEqual((await threadOf(firm, result.id)).findLast(({ envelope }) => envelope).envelope.cc, [
      "boss@example.com",
    ]);
    await ana.leave(result.id, { state: "pending" });
  });

  it("takes a customer by any address, and refuses only the case that has none", async () => {
    const { id: contact_id } = await api.post("/contacts", { name: "Uma" });
    const table = [
      [{ customer_phone: "+34 600 111 222", customer_name: "A caller" }, "created"],
      [{ customer_name: "Deleted user" }, "created"],
      [{ contact_id }, "created"],
      [{ contact_id, customer_email: "no address" }, "created"],
      [{ customer_email: "no address", customer_name: "Eva" }, "refused"],
      [{ contact_id: "unknown" }, "refused"],
      [{}, "refused"],
    ];
    const cases = table.map(([customer]) => ticket({ customer_email: undefined, ...customer }));
    const outcomes = async () => (await api.post("/imports/cases", { cases })).data.map(({ outcome }) => outcome);
    const expected = table.map(([, outcome]) => outcome);
    assert.deepEqual(await outcomes(), expected);
    assert.deepEqual(
      await outcomes(),
      expected.map((one) => one.replace("created", "unchanged")),
    );
  });

  it("updates a case outside the reports, unless it was worked on here", async () => {
    const facts = () => runSql(account.server, "SELECT COUNT(*) FROM solution UNION ALL SELECT COUNT(*) FROM tagging");
    const table = [
      ["nothing", () => {}, "updated"],
      ["a priority", ({ id }) => api.patch(`/cases/${id}`, { priority: 3 }), "kept"],
      ["an owner", ({ id }) => firm.admin.call("cases/update", { id, update: { owner: "" } }), "kept"],
      ["a queue", ({ id }) => api.patch(`/cases/${id}`, { queue_id: firm.billing, agent_id: ana.agent }), "kept"],
      ["a note", ({ id }) => api.post(`/cases/${id}/messages`, { kind: "note", text: "Called her" }), "kept"],
      ["a reply", ({ id }) => api.post(`/cases/${id}/messages`, { kind: "message", text: "Sorry" }), "kept"],
    ];
    for (const [name, work, outcome] of table) {
      const given = ticket({ agent_id: ana.agent, tags: ["old"], fields: { Product: "Helmet" } });
      const created = await importOne("cases", given);
      given.messages.push(message("2", { kind: "note" }));
      assert.equal((await importOne("cases", given)).outcome, "updated", name);
      await work(created);
      await firm.settle();
      const factsBefore = facts();
      const changes = { state: "closed", subject: "Bell", agent_id: undefined, tags: ["new"], fields: {} };
      const later = { ...given, ...changes, state_changed_at: daysAgo(1), messages: [message("3")] };
      const result = await importOne("cases", later);
      assert.deepEqual([result.outcome, result.new_message_ids], [outcome, ["3"]], name);
      assert.equal(/the customer has written there/.test(result.warnings), outcome === "kept", name);
      const { state, subject, agent_id, tags, fields, state_changed_at } = await caseOf(result);
      if (outcome === "kept") assert.deepEqual([state === "closed", subject], [false, "Helmet"], name);
      else
        assert.deepEqual(
          [state, subject, agent_id, tags, fields, state_changed_at],
          ["closed", "Bell", null, ["new"], {}, daysAgo(1)],
        );
      assert.deepEqual([(await importOne("cases", later)).outcome, facts()], ["unchanged", factsBefore], name);
    }
  });

  it("updates a case that has lost its owner or its queue without anybody's work", async () => {
    const [leaver, absentee] = [await firm.agent("Lea"), await firm.agent("Abe")];
    const absence = { absent_from: Date.now() - DAY_MS, absent_until: Date.now() + DAY_MS, deputy: ana.agent };
    const { id: queue_id } = await firm.admin.call("Admin/CreateQueue", { settings: { name: "Repairs" } });
    const table = [
      [{ state: "pending", agent_id: leaver.agent }, "open", [firm.support], /'Lea' is disabled or deleted/],
      [{ state: "pending", queue_id }, "open", [firm.support], /'Repairs' is disabled or deleted/],
      [{ state: "solved", queue_id }, "open", [firm.support], /'Repairs' is disabled or deleted/],
      [{ state: "pending", agent_id: absentee.agent }, "open", [ana.agent], /^$/],
      [{ state: "open", agent_id: absentee.agent }, "closed", [], /^$/],
    ].map(([values, ...expected]) => [ticket(values), ...expected]);
    for (const [given] of table) await importOne("cases", given);
    await api.patch(`/people/${leaver.id}`, { disabled: true });
    await firm.admin.call("absence/save", { user: absentee.id, absence });
    await firm.admin.call("Admin/DeleteQueue", { id: queue_id });

    await assertRunsNoRule(async () => {
      for (const [given, state, inboxes, warning] of table) {
        const result = await importOne("cases", { ...given, state, messages: [message("2")] });
        const stored = await settledCase(firm, result.id);
        assert.deepEqual([result.outcome, stored.state, stored.inboxes], ["updated", state, inboxes]);
        assert.match(`${result.warnings}`, warning);
      }
    });
  });

  it("brings a customer's late message to an agent, also after work here, and runs no rule", async () => {
    const update = (id, changes) => firm.admin.call("cases/update", { id, update: changes });
    const mergeAway = async (id) => {
      const target = await importOne("cases", ticket({ state: "pending", queue_id: firm.billing }));
      await api.post(`/cases/${id}/merge`, { into_case_id: target.id });
      await update(target.id, { state: "pending" });
      return { target: target.id };
    };
    const snooze = async (id) => {
      await ana.call("conversations/snooze", { conversation: await ana.take(id), until: Date.now() + DAY_MS });
    };
    const solveAtDesk = async (id) => {
      const conversation = await ana.take(id);
      await ana.call("conversations/tag", { conversation, add: ["vip"] });
      await ana.desk.say(conversation, "We have one");
      await ana.leave(id, { state: "solved" });
    };
    await firm.admin.call("settings/save", { settings: { tags: ["vip"] } });
    const leaver = await firm.agent("Lou");
    const { id: queue } = await firm.admin.call("Admin/CreateQueue", { settings: { name: "Returns" } });
    const answered = [message("2"), message("3", { kind: "agent", sent_at: daysAgo(399) })];
    const table = [
      ["paused", (id) => update(id, { state: "on_hold" }), {}, "open", [firm.support]],
      ["solved", solveAtDesk, {}, "open", [ana.agent]],
      ["closed", (id) => update(id, { state: "closed" }), {}, "open", [firm.support]],
      ["owner left", (id) => update(id, { state: "solved", owner: leaver.agent }), {}, "open", [firm.support]],
      ["queue deleted", (id) => update(id, { state: "solved", queue }), {}, "open", [firm.support]],
      ["merged", mergeAway, {}, "open", [firm.billing]],
      ["snoozed", snooze, {}, "open", []],
      ["open there", (id) => update(id, { state: "solved" }), { messages: answered }, "open", [firm.support]],
      ["done there", (id) => update(id, { state: "solved" }), { messages: answered, state: "solved" }, "solved", []],
      ["spam", (id) => update(id, { removal: "spam" }), {}, "closed", []],
    ];
    const [ids, tickets] = [{}, {}];
    for (const [name, work] of table) {
      tickets[name] = ticket();
      const { id } = await importOne("cases", tickets[name]);
      ids[name] = (await work(id))?.target ?? id;
    }
    await api.patch(`/people/${leaver.id}`, { disabled: true });
    await firm.admin.call("Admin/DeleteQueue", { id: queue });

    await assertRunsNoRule(async () => {
      for (const [name, , there, state, inboxes] of table) {
        const given = { ...tickets[name], messages: [message("2")], ...there };
        const { outcome, warnings } = await importOne("cases", given);
        const stored = await settledCase(firm, ids[name]);
        assert.deepEqual([outcome, stored.state, stored.inboxes], ["kept", state, inboxes], name);
        assert.match(warnings.at(-1), state === "open" ? /open for an agent/ : /no agent is told/, name);
        await importOne("cases", given);
        if (state !== "open") continue;
        const thread = (await threadOf(firm, ids[name])).map(({ event, text }) => event || text);
        const end = ["import_late_message", ...given.messages.map(({ text }) => text)];
        assert.deepEqual(thread.slice(thread.indexOf(end[0])), end, name);
      }
    });
    assert.deepEqual((await caseOf({ id: ids.solved })).tags, ["vip"]);
    const { latest } = await settledCase(firm, ids.snoozed);
    assert.deepEqual([latest.snoozed_until, latest.waits_since > 0], [null, true]);
    await ana.leave(ids.snoozed, { state: "pending" });
    await solveAtDesk(ids.solved);
  });

  it("of a single case leaves the state of one that was worked on here", async () => {
    const given = ticket();
    const { id } = await api.post("/cases/import", given);
    await api.patch(`/cases/${id}`, { state: "pending" });
    const { state, import_warnings } = await api.post("/cases/import", {
      ...given,
      messages: [message(undefined, { text: "Well?" })],
    });
    assert.equal(state, "pending");
    assert.match(`${import_warnings}`, /no agent is told/);
  });

  it("of a single case keeps the values that it leaves out, and one of whole cases follows a new customer", async () => {
    const given = ticket();
    await api.post("/cases/import", { ...given, agent_id: ana.agent, priority: 5, fields: { Product: "Helmet" } });
    const { state, agent_id, priority, fields } = await api.post("/cases/import", { ...given, state: "pending" });
    assert.deepEqual([state, agent_id, priority, fields], ["pending", ana.agent, 5, { product: "Helmet" }]);

    const { import_warnings } = await api.post("/cases/import", ticket({ fields: { Product: "Tricycle" } }));
    assert.match(`${import_warnings}`, /'Tricycle' does not fit Product/);

    const forwarded = { ...given, customer_email: "writer@example.com" };
    assert.equal((await api.send("POST", "/cases/import", forwarded)).code, "conflict");
    assert.equal((await importOne("cases", { ...forwarded, created_at: daysAgo(2) })).outcome, "refused");
    const { id, contact_id } = await caseOf(await importOne("cases", forwarded));
    assert.equal((await api.get(`/contacts/${contact_id}`)).addresses[0].value, "writer@example.com");
    await api.post(`/cases/${id}/messages`, { kind: "message", text: "Sorry" });
    assert.deepEqual((await threadOf(firm, id)).findLast(({ envelope }) => envelope).envelope.to, [
      "writer@example.com",
    ]);
  });

  it("keeps old numbers, finds a case whose number was taken, and links related ones", async () => {
    const first = await caseOf(await importOne("cases", ticket()));
    const { last_case_number } = (await api.send("PUT", "/imports/case-numbers", { last_case_number: 50_000 })).body;
    const old = (number, more) =>
      importOne("cases", ticket({ number, external_id: `${number}`, state: "closed", ...more }));
    const [kept, clash] = [await old(40_000), await old(first.number, { linked_external_ids: ["40000", "7"] })];
    const numbers = [last_case_number, (await caseOf(kept)).number, (await caseOf(clash)).number];
    assert.deepEqual(numbers, [50_000, 40_000, 50_001]);
    assert.match(clash.warnings[0], /another case has the number/);
    const found = await firm.admin.call("cases", { filter: { search: `#${first.number}` } });
    assert.deepEqual(
      found.rows.map(({ id }) => id),
      [first.id, clash.id],
    );
    assert.deepEqual(
      (await firm.admin.call("cases/get", { id: kept.id })).linked.map(({ id }) => id),
      [clash.id],
    );
  });

  it("gives no unsolved case to a person who has left", async () => {
    const leaver = await firm.agent("Leo");
    await api.patch(`/people/${leaver.id}`, { disabled: true });
    for (const [state, owner] of [
      ["pending", null],
      ["closed", leaver.agent],
    ]) {
      const result = await importOne("cases", ticket({ state, agent_id: leaver.agent }));
      assert.deepEqual([(await caseOf(result)).agent_id, result.warnings.length], [owner, owner ? 0 : 1]);
    }
  });

  it("of companies merges none by a guess, and keeps what was changed here", async () => {
    const existing = await api.post("/companies", { name: "Acme", email_domains: ["acme.test"] });
    const acme = { source_id: "c1", name: "Acme", email_domains: ["acme.example", "not a domain"] };
    const namesake = { source_id: "c2", name: "ACME", email_domains: ["acme.test"] };
    const [first, second] = [await importOne("companies", acme), await importOne("companies", namesake)];
    assert.deepEqual([first.id, first.warnings.length, second.warnings.length], [existing.id, 1, 2]);
    assert.equal((await api.get(`/companies/${second.id}`)).name, "ACME (c2)");
    assert.equal((await importOne("companies", namesake)).outcome, "unchanged");

    await api.patch(`/companies/${existing.id}`, { name: "Acme Ltd" });
    await importOne("companies", { source_id: "c1", name: "Acme Inc" });
    assert.deepEqual(await api.get(`/companies/${existing.id}`), { ...existing, name: "Acme Ltd" });
    await api.delete(`/companies/${second.id}`);
    assert.equal((await importOne("companies", namesake)).outcome, "kept");
  });

  it("of contacts follows later changes, shares no phone, and brings back nobody who was erased", async () => {
    const { id: company_id } = await importOne("companies", { source_id: "c3", name: randomUUID() });
    const ida = {
      source_id: "u1",
      name: "Ida",
      emails: ["ida@example.com"],
      phones: ["+34600333444"],
      company_source_id: "c3",
    };
    const { id } = await importOne("contacts", ida);
    const partner = await importOne("contacts", { source_id: "u2", name: "Olaf", phones: ida.phones });
    assert.deepEqual([partner.outcome, partner.id === id, partner.warnings.length], ["created", false, 1]);
    assert.equal((await importOne("contacts", ida)).outcome, "unchanged");

    await api.patch(`/contacts/${id}`, { name: "Ida Berg" });
    const later = await importOne("contacts", {
      ...ida,
      name: "Ida Lund",
      emails: ["lund@example.com"],
      fields: { plan: "Basic" },
    });
    assert.deepEqual(later.warnings, ["the name has another value here, which stays"]);
    const stored = await api.get(`/contacts/${id}`);
    assert.deepEqual(
      [stored.name, stored.company_id, stored.fields, stored.addresses.map(({ value }) => value)],
      ["Ida Berg", company_id, { plan: "Basic" }, ["lund@example.com", "+34600333444"]],
    );

    const given = ticket({ contact_source_id: "u1", customer_email: "lund@example.com" });
    const imported = await caseOf(await importOne("cases", given));
    assert.deepEqual([imported.contact_id, imported.company_id], [id, company_id]);
    const counts = await api.get("/imports");
    await api.delete(`/contacts/${id}`);
    assert.deepEqual(
      [(await importOne("contacts", ida)).outcome, (await importOne("cases", given)).outcome],
      ["kept", "kept"],
    );
    assert.deepEqual(await api.get("/imports"), { ...counts, contacts: counts.contacts - 1, cases: counts.cases - 1 });
  });
});
