// Replays of past days: through the pages' API, on the screens, and with `config plan`.

import assert from "node:assert/strict";
import { before, describe, it } from "node:test";
import { assertAccessible, fill, idle, needsBrowser, press, see } from "../harness/browser/chromium.js";
import { eventuallyEqual } from "../harness/browser/eventually.js";
import { company } from "../harness/company.js";
import { assignment } from "../harness/organisation.js";
import { addQueues } from "../harness/people.js";
import { companyAtWork, NOON_ZONE } from "../harness/reports/company.js";
import { sharedAccount } from "../harness/shared-account.js";
import { runSql } from "../harness/store/sql.js";
import { commandWith } from "../integrations/configuration-files.js";
import { newKey } from "../integrations/rest-api.js";
import { finished } from "./jobs.js";
import { addCalls, companyWithPastCalls, MINUTE_MS, NINE, YESTERDAY } from "./past-calls.js";

const start = (user, request) => user.call("planning/what-if/start", { from: YESTERDAY, to: YESTERDAY, ...request });

async function replay(user, request) {
  const { id, failure } = await finished(user, await start(user, request));
  assert.equal(failure, null);
  const result = await user.call("planning/what-if/result", { id });
  return { id, ...result, total: result.groups[0].series.total };
}

const sideBySide = ({ real, replayed, changed }) => [real, replayed.expected, changed.expected];

describe("a what-if", () => {
  const account = sharedAccount();
  let firm;
  before(async () => {
    firm = await companyWithPastCalls(account);
  });

  it("shows what an absence costs, and that an overflow rule makes up for it", async () => {
    const changes = [{ kind: "remove_agents", agents: [firm.ben] }];
    const { id, total, groups, warnings } = await replay(firm.admin, { changes });
    assert.deepEqual(sideBySide(total.arrived), [32, 32, 32]);
    assert.equal(total.service_level.error, 0);
    assert.ok(total.service_level.changed.expected < 0.5);
    assert.deepEqual(
      groups.map(({ queue }) => queue),
      [null, firm.support, firm.billing],
    );
    assert.equal(groups[0].has_large_error, false);
    assert.deepEqual(warnings, [{ gap: "later_configuration", days: [YESTERDAY] }]);
    const ofSupport = (await firm.admin.call("planning/what-if/result", { id, queue: firm.support })).groups[1];
    assert.equal(ofSupport.series.half_hours.find(({ from }) => from === NINE).arrived.real, 15);

    const rules = [{ after_ms: 5000, add_queue: firm.billing }];
    const helped = await replay(firm.admin, {
      changes,
      settings: [{ kind: "queue", queue: firm.support, policy: { rules } }],
    });
    assert.ok(helped.total.mean_wait_ms.changed.expected < 10_000);
  });

  it("replays a few minutes, with the calls that were under way and with other hours", async () => {
    const schedule = { zone: "UTC", dates: [{ date: YESTERDAY, openings: [{ from_s: 36_000, to_s: 40_000 }] }] };
    const settings = [
      { kind: "hours", name: "From ten", schedule },
      { kind: "queue", queue: firm.support, hours: { schedule: "From ten" } },
    ];
    const { total } = await replay(firm.admin, { times: { from: "09:09", until: "09:21" }, settings });
    assert.deepEqual(sideBySide(total.answered), [6, 6, 0]);
    assert.equal(total.occupancy.real, 0.5);
  });

  it("reads every page of a day, and warns of gaps and of its own error", async () => {
    const from = NINE - 10 * 24 * 60 * MINUTE_MS;
    const day = new Date(from).toISOString().slice(0, 10);
    addCalls(account, firm.domain, { count: 2100, from, everyMs: 0 });
    addCalls(account, firm.domain, { queue: firm.support, agent: firm.ana, count: 1, from });
    runSql(account.server, `UPDATE leg SET has_gap = 1 WHERE waiting_at = ${from}`);
    const { total, groups, warnings, caveats } = await replay(firm.admin, { from: day, to: day });
    assert.equal(total.arrived.real, 2101);
    assert.equal(total.moved_or_closed.real, 2100);
    assert.equal(groups[0].has_large_error, true);
    assert.equal(warnings[0].gap, "lost_events");
    assert.ok(caveats.some(({ code }) => code === "no_presence"));
  });

  it("replays today so far, from the facts of real desks", async () => {
    const { admin, settle } = await companyAtWork(account);
    await settle();
    const today = new Date().toLocaleDateString("sv", { timeZone: NOON_ZONE });
    const { total } = await replay(admin, { from: today, to: today, zone: NOON_ZONE });
    assert.deepEqual(sideBySide(total.arrived), [3, 3, 3]);
    assert.ok(total.answered.replayed.expected >= 2);
    await assert.rejects(start(admin, { settings: [{ kind: "queue", queue: firm.support }] }), {
      values: { what: "queue" },
    });
  });

  it("keeps a limited role within its queues", async () => {
    const planner = await firm.person("Pia", assignment("planner", "queues", firm.billing));
    const { groups } = await replay(planner);
    assert.deepEqual(
      groups.map(({ queue }) => queue),
      [firm.billing],
    );
    assert.deepEqual((await planner.call("planning/what-if/choices")).agents, [[firm.cleo, "Cleo"]]);
    assert.equal((await planner.call("planning/what-if/runs")).length, 1);
    await assert.rejects(start(planner, { changes: [{ kind: "demand", percent: 5, queues: [firm.support] }] }), {
      reason: "FORBIDDEN",
    });
    await assert.rejects(start(planner, { changes: [{ kind: "remove_agents", agents: [firm.ana] }] }), {
      values: { what: "agent" },
    });
  });

  it("replays the latest days that fit, and names the others", async () => {
    const { admin, domain, support } = await company(account);
    await addQueues(admin, 66);
    const everyMs = 24 * 60 * MINUTE_MS;
    const from = NINE - 30 * everyMs;
    const firstDay = new Date(from).toISOString().slice(0, 10);
    addCalls(account, domain, { queue: support, count: 31, from, everyMs });
    const { total, warnings } = await replay(admin, { from: firstDay });
    assert.equal(total.arrived.real, 30);
    assert.deepEqual(warnings.at(-1), { gap: "too_large", days: [firstDay] });
  });

  it("says what is wrong with a question", async () => {
    for (const [request, code] of [
      [{ from: "2020-01-01" }, "what_if_days"],
      [{ from: "2999-01-01", to: "2999-01-01" }, "what_if_days"],
      [{ times: { from: "10:00", until: "09:00" } }, "what_if_times"],
      [
        { settings: [{ kind: "routing", settings: { weights: [{ channel: "CHANNEL_CHAT", points: 101 }] } }] },
        "what_if_refused",
      ],
    ])
      await assert.rejects(start(firm.admin, request), { code });
    const empty = await finished(firm.admin, await start(firm.admin, { from: "2020-01-01", to: "2020-01-01" }));
    assert.equal(empty.failure.code, "what_if_without_conversations");
  });

  it("tries the changes of `config plan`, and names those that it cannot", async () => {
    const config = commandWith(account.web, (await newKey(account.web, firm)).secret);
    const files = {
      "routing.json": { weights: [{ channel: "CHANNEL_CHAT", points: 100 }] },
      "queues.json": [{ name: "Sales" }, { name: "Support", pick: "PICK_POLICY_ROUND_ROBIN" }],
    };
    const { status, said } = await config.plan(files, ["--try-last-week"]);
    assert.equal(status, 0, said);
    assert.match(said, /A replay cannot try these: queues 'Sales'\./);
    assert.match(said, /Billing +Service level \(%\) +100\.0 +100\.0 +5\d\.\d/);
  });

  it("starts from an editor's unsaved values, and is varied under Planning", needsBrowser, async () => {
    const page = await firm.admin.page("/admin/weights");
    await fill(page, { Chat: "100" });
    await press(page, "Try on last week");
    await see(page, /the service level goes from 100.0% to 9\d/);
    await press(page, "Close");
    await idle(page);
    assert.equal(await page.getByLabel("Chat", { exact: true }).inputValue(), "100");

    await page.getByRole("banner").getByRole("link", { name: "Planning" }).click();
    await press(page, "Discard changes");
    await page.getByRole("link", { name: "What if" }).click();
    await page.getByRole("link", { name: "Channel weights: Chat 100", exact: true }).first().click();
    await see(page, "the replay's own error is 0 points");
    await press(page, "Add a change");
    await press(page, /^Channel weights.*at once/);
    await page.getByLabel("Chat", { exact: true }).waitFor();
    await eventuallyEqual(() => page.getByRole("spinbutton", { name: /Chat/ }).count(), 1);
    await press(page, "Cancel");
    await press(page, "Add a change");
    await press(page, /^Staff/);
    await fill(page, { "How many": "50" });
    await page.getByRole("checkbox", { name: "Support" }).check();
    await press(page, "Use this change");
    await press(page, "Replay");
    await see(page, /goes from 100.0% to [0-4]?\d\./);
    await see(page, "Staff: −50 % · Support; Channel weights: Chat 100");
    await fill(page, { Queue: "Billing" });
    await see(page, "Totals: Billing");
    await assertAccessible(page);
  });
});
