// Cases that come from another system, by the API and as CSV.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { saveRule } from "../harness/automations/rules.js";
import {
  agentAtDesk,
  calendarTime,
  caseOf,
  DAY_MS,
  settledCase,
  simulatedMailbox,
  threadOf,
} from "../harness/cases/company.js";
import { company, setUp } from "../harness/company.js";
import { parts } from "../harness/imports.js";
import { cleanUp, ROOT, serve } from "../harness/processes.js";

const SAMPLE = readFileSync(join(ROOT, "tier/web/services/src/imports/samples/cases.csv"), "utf8");

describe("an import", () => {
  let [firm, touchpoint] = [];
  before(async () => {
    const server = await serve();
    firm = await company(await setUp(server.web, await server.link()));
    touchpoint = await simulatedMailbox(firm);
    const field = { entity: "case", label: "Product", kind: "choice", choices: ["Road bike", "Helmet"] };
    await firm.admin.call("fields/save", { field });
  });
  after(cleanUp);

  async function rowsOf(step, kind, content) {
    const rows = [];
    for await (const part of parts(firm.admin.call, `imports/${step}`, kind, content)) rows.push(...part.rows);
    return rows;
  }
  const outcomes = (rows) => rows.map(({ outcome, cause }) => cause?.message ?? outcome);
  const states = ["open", "pending", "on_hold", "solved", "closed"];
  const find = async (search) => (await firm.admin.call("cases", { filter: { search, states } })).rows;

  it("by the API keeps dates and messages, triggers nothing, and can be repeated", async () => {
    const { admin } = firm;
    await admin.call("sla-policies/save", { policy: { name: "Standard", first_reply: calendarTime(DAY_MS) } });
    const created_at = Date.now() - 9 * DAY_MS;
    const messages = [{ sent_at: created_at, author: "customer", text: "My helmet is too small" }];
    const old = { external_id: "ZD-1", subject: "Helmet", customer_email: "ida@example.com", created_at, messages };
    const cases = [
      { ...old, state: "open", fields: { Product: "helmet" } },
      { ...old, external_id: "" },
    ];
    const [{ stored }, refused] = await admin.call("cases/import", { touchpoint, cases });
    assert.match(refused.problem, /id/);
    const [repeated] = await admin.call("cases/import", { touchpoint, cases });
    assert.deepEqual(repeated.stored, { ...stored, is_new: false, added_messages: 0 });

    const [row] = await find("ZD-1");
    assert.deepEqual(
      [row.id, row.subject, row.created_at, row.due_at, row.fields],
      [stored.id, "Helmet", created_at, created_at + DAY_MS, { product: "Helmet" }],
    );
    assert.deepEqual(await firm.live(), []);
    const texts = async () =>
      (await threadOf(firm, row.id)).map(({ text, event, sent_at }) => [event || text, sent_at]);
    assert.deepEqual(await texts(), [["My helmet is too small", created_at]]);

    const ana = await agentAtDesk(firm, "Ana");
    await ana.desk.say(await ana.take(row.id), "We will send a larger one");
    const taken = await caseOf(firm, row.id);
    assert.deepEqual([taken.owner, taken.due_at, taken.conversations.length], [ana.agent, null, 2]);
  });

  it("of the sample file previews, stores, and then changes nothing", async () => {
    assert.deepEqual(outcomes(await rowsOf("preview", "cases", SAMPLE)), ["new", "new", "new"]);
    assert.deepEqual(await find("4711"), []);
    await rowsOf("apply", "cases", SAMPLE);
    const [row] = await find("4711");
    assert.deepEqual([row.subject, row.state, row.queue], ["Wrong invoice", "closed", firm.support]);
    assert.deepEqual(
      (await threadOf(firm, row.id)).map(({ author, sent_at }) => [author, new Date(sent_at).toISOString()]),
      [
        ["customer", "2026-03-02T09:14:00.000Z"],
        ["agent", "2026-03-02T11:40:00.000Z"],
      ],
    );
    const later = `${SAMPLE}4712,,open,,tom.baker@example.com,2026-03-03 16:02,,,,2026-03-04 08:00,note,Ask the workshop\n`;
    assert.deepEqual(outcomes(await rowsOf("apply", "cases", later)), [
      "unchanged",
      "unchanged",
      "unchanged",
      "changed",
    ]);
    assert.equal((await threadOf(firm, (await find("4712"))[0].id)).at(-1).kind, "note");

    const [owned] = await find("4712");
    const solved = `id,state,email,created\n4712,solved,tom.baker@example.com,2026-03-03 16:02\n`;
    assert.deepEqual(outcomes(await rowsOf("apply", "cases", solved)), ["changed"]);
    const [{ state, subject, priority }] = await find("4712");
    assert.deepEqual([state, subject, priority], ["closed", owned.subject, owned.priority]);
  });

  it("names the cause of each row that it refuses, and does without an owner who has left", async () => {
    const table = [
      ["1;Abierto;a@example.com;25/03/2026 9:15;;gone@example.com;", /^new$/],
      ["1;Abierto;b@example.com;25/03/2026 9:15;;;", /another customer/],
      ["2;Abierto;a@example.com;3/4/2026;;;", /year first/],
      ["3;waiting;a@example.com;2026-03-04;;;", /no state/],
      ["4;open;a@example.com;2026-03-04;Sales;;", /no queue 'Sales'/],
      ["5;open;a@example.com;2026-03-04;;;Lock", /^new$/],
      ["7;open;;2026-03-04;;;", /no customer/],
      ["6;open;a@example.com;2999-03-04;;;", /future/],
    ];
    const lines = [
      "Ticket ID;Estado;Requester email;Created at;Group;Assignee;field:Product",
      ...table.map(([line]) => line),
    ];
    const rows = await rowsOf("apply", "cases", `${lines.join("\r\n")}\r\n`);
    assert.equal(rows.length, table.length);
    for (const [at, outcome] of outcomes(rows).entries()) assert.match(outcome, table[at][1]);
    assert.match(rows[0].notes[0].message, /no owner/);
    assert.match(rows[5].notes[0].message, /'Lock' does not fit Product/);
  });

  it("runs no rule for the time that a case has spent in its state elsewhere", async () => {
    const trigger = { kind: "time_passed", state: "pending", after_s: 1 };
    const rule = await saveRule(firm, trigger, [{ kind: "state", state: "solved", reminder_s: 0 }]);
    const cases = [{ external_id: "ZD-2", state: "pending", customer_name: "Uma", created_at: Date.now() - 1_000 }];
    const [{ stored }] = await firm.admin.call("cases/import", { touchpoint, cases });
    assert.equal((await settledCase(firm, stored.id)).state, "pending");
    await firm.admin.call("rules/delete", { id: rule });
  });

  it("takes a message without an author for the request only if it began the case", async () => {
    const refused = "a message has no author: write customer, agent or note";
    const [early, late] = ["2026-03-04 09:00", "2026-03-04 11:00"];
    for (const [id, columns, first, second, expected, stored] of [
      ["70", "created,sent", `${early},`, `${early},${late}`, ["new", refused], [["customer", "Request"]]],
      ["71", "created", early, early, ["new", refused], [["customer", "Request"]]],
      ["72", "sent", early, late, [refused, refused], []],
    ]) {
      const row = (times, text) => `${id},open,a@example.com,${times},${text}`;
      const file = [`id,state,email,${columns},text`, row(first, "Request"), row(second, "Remark")].join("\n");
      assert.deepEqual(outcomes(await rowsOf("apply", "cases", file)), expected, columns);
      assert.equal(outcomes(await rowsOf("apply", "cases", file))[1], refused, `${columns}, repeated`);
      const threads = await Promise.all((await find(id)).map((found) => threadOf(firm, found.id)));
      const messages = threads.flat().map(({ author, text }) => [author, text]);
      assert.deepEqual(messages, stored, columns);
    }
  });

  it("of contacts reads typed fields and creates companies, and its export comes back unchanged", async () => {
    await firm.admin.call("fields/save", { field: { entity: "contact", label: "Renewal", kind: "date" } });
    const file =
      "email,company_name,field:Renewal\nx@example.com,Acme,25/12/2026\ny@example.com,ACME,soon\nz@example.com,acme,\n";
    assert.deepEqual(outcomes(await rowsOf("apply", "contacts", file)), [
      "new",
      "'Renewal' needs a date, such as 2026-12-25",
      "new",
    ]);
    const { rows } = await firm.admin.call("companies");
    assert.deepEqual(
      rows.map(({ name }) => name),
      ["Acme"],
    );
    const exported = await (await firm.admin.download("contacts")).text();
    assert.match(exported, /x@example.com,.*,Acme,2026-12-25/);
    assert.deepEqual(new Set(outcomes(await rowsOf("preview", "contacts", exported))), new Set(["unchanged"]));
  });
});
