// SLA clocks in a running installation. The arithmetic of deadlines has its own tests.

import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import {
  agentAtDesk,
  appCustomer,
  calendarTime,
  caseOf,
  MINUTE_MS,
  settledCase,
  simulatedMailbox,
  threadOf,
} from "../harness/cases/company.js";
import { companyWithClock, HOUR_MS } from "../harness/clock.js";
import { company, setUp } from "../harness/company.js";
import { cleanUp, folder, freeAddress, needsPostgres, postgres, start, until } from "../harness/processes.js";
import { settleWith } from "../harness/settle.js";

const dueAt = ({ deadlines }, target) => deadlines.find((one) => one.target === target)?.due_at;

describe("deadlines", () => {
  let clocked;
  before(async () => {
    clocked = await companyWithClock();
  });
  after(cleanUp);

  /** A workspace of its own, in the installation whose clock the last test moves. */
  const newCompany = () => company({ web: clocked.web, cookie: clocked.admin.cookie });

  it("follow the customer's company, and that company's fields", async () => {
    const firm = await newCompany();
    const { admin } = firm;
    await admin.call("fields/save", { field: { entity: "company", label: "Plan", kind: "choice", choices: ["Gold"] } });
    const addCompany = async (company) => (await admin.call("companies/save", { company })).id;
    const acme = await addCompany({ name: "Acme", domains: ["acme.test"] });
    const globex = { name: "Globex", domains: ["globex.test"] };
    globex.id = await addCompany(globex);
    for (const [name, hours, applies_to] of [
      ["Acme's contract", 1, { companies: [acme] }],
      ["Gold", 2, { company_fields: { plan: "Gold" } }],
      ["Standard", 8, {}],
    ])
      await admin.call("sla-policies/save", {
        policy: { name, applies_to, resolution: calendarTime(hours * HOUR_MS) },
      });

    const created_at = clocked.now();
    const cases = ["a@acme.test", "b@globex.test"].map((email) => ({
      external_id: email,
      customer_email: email,
      created_at,
    }));
    const outcomes = await admin.call("cases/import", { touchpoint: await simulatedMailbox(firm), cases });
    const [ofAcme, ofGlobex] = outcomes.map(({ stored }) => stored.id);
    async function policyAndHours(id) {
      const { policy_name, due_at } = await settledCase(firm, id);
      return [policy_name, (due_at - created_at) / HOUR_MS];
    }
    assert.deepEqual(await policyAndHours(ofAcme), ["Acme's contract", 1]);
    assert.deepEqual(await policyAndHours(ofGlobex), ["Standard", 8]);

    await addCompany({ ...globex, fields: { plan: "gold" } });
    assert.deepEqual(await policyAndHours(ofGlobex), ["Gold", 2]);
    await admin.call("contacts/set-company", { id: (await caseOf(firm, ofAcme)).contact, company: globex.id });
    assert.deepEqual(await policyAndHours(ofAcme), ["Gold", 2]);
  });

  it("of a later policy count from the unanswered request of a case that was only taken", async () => {
    const firm = await newCompany();
    const created_at = clocked.now() - HOUR_MS;
    const messages = [{ sent_at: created_at, author: "customer", text: "Where is my order?" }];
    const cases = [{ external_id: "1", customer_email: "ida@example.com", created_at, messages }];
    const [{ stored }] = await firm.admin.call("cases/import", { touchpoint: await simulatedMailbox(firm), cases });
    await (await agentAtDesk(firm, "Ana")).take(stored.id);
    await firm.admin.call("sla-policies/save", { policy: { name: "Late", first_reply: calendarTime(4 * HOUR_MS) } });
    const timed = await settledCase(firm, stored.id);
    assert.equal(dueAt(timed, "first_reply"), created_at + 4 * HOUR_MS);

    for (const removal of ["deleted", ""])
      await firm.admin.call("cases/update", { id: stored.id, update: { removal } });
    assert.equal(dueAt(await settledCase(firm, stored.id), "first_reply"), created_at + 4 * HOUR_MS);
  });

  it("follow replies, pauses and changes of the policy, and a warning raises the priority", async () => {
    const firm = clocked;
    const policy = {
      name: "Standard",
      first_reply: calendarTime(HOUR_MS),
      next_reply: calendarTime(2 * HOUR_MS),
      resolution: calendarTime(10 * HOUR_MS, ["pending"]),
      warning_priority: 7,
    };
    policy.id = (await firm.admin.call("sla-policies/save", { policy })).id;
    const app = await firm.app({ auto_reply: "Your case is {case.number}." });
    const [ana, carla] = [await agentAtDesk(firm, "Ana"), await appCustomer(firm, app, "Carla")];
    const id = await carla.write("Where is my order?");
    const fresh = await caseOf(firm, id);
    assert.ok(Math.abs(dueAt(fresh, "first_reply") - fresh.created_at - HOUR_MS) < MINUTE_MS);
    assert.equal(dueAt(fresh, "resolution"), fresh.created_at + 10 * HOUR_MS);

    await firm.advance(50 * MINUTE_MS);
    const warned = await caseOf(firm, id);
    assert.deepEqual([warned.priority, warned.latest.priority], [7, 7]);
    await ana.desk.say(await ana.take(id), "Which order is it?");
    await ana.leave(id, { state: "pending" });
    const pending = await caseOf(firm, id);
    assert.deepEqual([pending.due_at, dueAt(pending, "first_reply")], [null, undefined]);

    await firm.advance(20 * HOUR_MS);
    await carla.write("Order 57102");
    const open = await caseOf(firm, id);
    const paused = open.state_since - pending.state_since;
    assert.equal(dueAt(open, "resolution"), fresh.created_at + 10 * HOUR_MS + paused);
    assert.ok(Math.abs(dueAt(open, "next_reply") - open.state_since - 2 * HOUR_MS) < MINUTE_MS);

    await firm.admin.call("sla-policies/save", { policy: { ...policy, resolution: calendarTime(40 * HOUR_MS) } });
    assert.equal(dueAt(await settledCase(firm, id), "resolution"), fresh.created_at + 40 * HOUR_MS);
    const alerts = (await threadOf(firm, id)).filter(({ event }) => event?.startsWith("sla_"));
    assert.deepEqual(
      alerts.map(({ event, name }) => [event, name]),
      [["sla_warning", "first_reply"]],
    );
  });
});

describe("deadlines during crashes", needsPostgres, () => {
  after(cleanUp);

  it("warn once and are missed once, while instances are killed", async (test) => {
    const CASES = 75;
    const node = await start(["serve", "--data", folder(), "--shards", "1", "--listen", await freeAddress()]);
    const [database, data, clock] = [await postgres({ isMigrated: true }), folder(), join(folder(), "clock")];
    const flags = ["--cluster", node.address, "--store", database.url, "--data", data];
    const instance = async () => start(["web", ...flags, "--web", await freeAddress()], { TEST_CLOCK_FILE: clock });
    const first = await instance();
    const firm = await company(await setUp(first.web, await first.link()));
    await firm.admin.call("sla-policies/save", { policy: { name: "Standard", first_reply: calendarTime(HOUR_MS) } });
    const app = await firm.app();
    for (let number = 0; number < CASES; number++) await app.begin(`Customer ${number}`, "Hello");
    const count = async (sql) => Number(await database.sql(`SELECT COUNT(*) FROM ${sql}`));
    await firm.settle();
    assert.equal(await count("conversation WHERE stage = 'inbox'"), CASES);
    const events = () => count("message WHERE kind = 'event'");
    const eventsBefore = await events();

    // A warning and a miss are two events in each thread.
    let instances = [first, await instance()];
    const killedAt = [];
    writeFileSync(clock, `${2 * HOUR_MS}`);
    for (let last = 0; killedAt.length < 4 && last < 2 * CASES; ) {
      await until(async () => (await events()) - eventsBefore > last);
      await Promise.all(instances.map((one) => one.stop("SIGKILL")));
      last = (await events()) - eventsBefore;
      killedAt.push(last);
      instances = await Promise.all([instance(), instance()]);
    }
    test.diagnostic(`killed after ${killedAt.join(", ")} of ${2 * CASES} alerts`);
    await settleWith({ domains: [firm.domain] }, ...instances.map(({ web }) => web));
    assert.equal(await count("support_case WHERE timer_at IS NOT NULL"), 0);
    assert.equal((await events()) - eventsBefore, 2 * CASES);
    assert.equal(await count("(SELECT DISTINCT case_id FROM sla_result WHERE is_met = 0) missed"), CASES);
    assert.equal(await count("sla_result"), CASES);
  });
});
