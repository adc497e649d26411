// The rules of requests for leave and swaps.

import assert from "node:assert/strict";
import { it } from "node:test";
import { company } from "../harness/company.js";
import { assignment } from "../harness/organisation.js";
import { sharedAccount } from "../harness/shared-account.js";
import { runSql } from "../harness/store/sql.js";
import { date, days, draft, ownShifts, ownWeek, publish, publishedCompany, shift } from "./published-week.js";

const account = sharedAccount();
const UNKNOWN = { reason: "UNKNOWN" };
const WRONG_STATE = { code: "request_state_changed" };

/** Makes a request, and returns what identifies it to a planner. */
const ask = async (person, what, input) => ({
  ...(await person.call(`my-week/ask-${what}`, input)),
  agent: person.agent,
});

it("leave changes shifts only when it is approved, and is decided once", async () => {
  const { admin, ana, ben } = await publishedCompany(account);
  await admin.call("planning/leave/enter", { agent: ben.agent, leave: { dates: days(0, 1) } });
  const monday = await ask(ana, "leave", { dates: days(0) });
  const morning = await ask(ana, "leave", { dates: { ...days(1), hours: { start_minute: 0, end_minute: 480 } } });
  assert.deepEqual(await admin.call("planning/leave/review", monday), {
    removed_shifts: [shift(0, 6)],
    shortened_shifts: [],
    absent_colleagues: ["Ben"],
    coverage: null,
  });
  const { shortened_shifts } = await admin.call("planning/leave/review", morning);
  assert.deepEqual(shortened_shifts, [{ before: shift(1, 6), after: shift(1, 8, 6.5) }]);
  await assert.rejects(ben.call("my-week/withdraw-leave", monday), UNKNOWN);
  await assert.rejects(ana.call("planning/leave/approve", monday), { code: "needs_right" });

  const attempts = await Promise.allSettled([1, 2].map(() => admin.call("planning/leave/approve", morning)));
  assert.deepEqual(attempts.map(({ status }) => status).sort(), ["fulfilled", "rejected"]);
  await assert.rejects(ana.call("my-week/withdraw-leave", morning), WRONG_STATE);
  await admin.call("planning/leave/decline", monday);
  assert.deepEqual(await ownShifts(ana), [shift(0, 6), shift(1, 8, 6.5)]);
  const upcoming = await admin.call("planning/requests", { list: "upcoming", search: "ÁN" });
  assert.deepEqual(
    upcoming.leave.map(({ id }) => id),
    [morning.id],
  );
});

it("the kind, the note and the answer of leave and swaps are stored encrypted", async () => {
  const { admin, ana, ben } = await publishedCompany(account);
  const leave = await ask(ana, "leave", { dates: days(5), kind: "sickness", note: "An operation" });
  await admin.call("planning/leave/approve", { ...leave, answer: "Get well after the operation" });
  await draft(admin, ben, [shift(3, 9)]);
  await publish(admin);
  await ask(ana, "swap", { colleague: ben.agent, given: shift(1, 6), taken: shift(3, 9), note: "Before my operation" });

  const { requests } = await ownWeek(ana);
  assert.deepEqual(
    [requests.leave[0].kind, requests.leave[0].note, requests.leave[0].answer, requests.swaps[0].note],
    ["sickness", "An operation", "Get well after the operation", "Before my operation"],
  );
  const rows = ["leave_request", "swap_request"].map((table) => runSql(account.server, `SELECT * FROM ${table}`));
  const inHex = Buffer.from("operation").toString("hex");
  assert.doesNotMatch(rows.join(), new RegExp(`sickness|operation|${inHex}`));
});

it("leave follows the workspace's clock, and has limits", async () => {
  const { admin, agent } = await company(account);
  const ana = await agent("Ana");
  await admin.call("settings/save", { settings: { time_zone: "Asia/Kolkata" } });
  const first = await ask(ana, "leave", { dates: days(0) });
  assert.equal((await ownWeek(ana)).requests.leave[0].starts_at, Date.parse(`${date(0)}T00:00+05:30`));
  const refused = {
    leave_overlaps: days(-1, 1),
    leave_order: days(3, 2),
    leave_past: days(-20),
    leave_length: days(1, 367),
    leave_distant: days(800),
    leave_hours: { ...days(2), hours: { start_minute: 600, end_minute: 2 ** 32 - 1 } },
  };
  for (const [code, dates] of Object.entries(refused)) await assert.rejects(ask(ana, "leave", { dates }), { code });
  for (let day = 1; day < 20; day++) await ask(ana, "leave", { dates: days(day) });
  await assert.rejects(ask(ana, "leave", { dates: days(20) }), { code: "requests_open_full" });
  await ana.call("my-week/withdraw-leave", first);
  await ask(ana, "leave", { dates: days(0) });
});

it("a swap is checked for both people when it is asked for, and again when it is approved", async () => {
  const { admin, ana, ben } = await publishedCompany(account);
  const askBen = (given, taken) => ask(ana, "swap", { colleague: ben.agent, given, taken });
  const breaksRulesOf = (name) => ({ code: "swap_breaks_rules", values: { name } });
  async function giveBen(...periods) {
    await draft(admin, ben, periods);
    await publish(admin);
  }
  // Either would leave too little rest between Monday and Tuesday.
  await assert.rejects(askBen(shift(0, 6), shift(0, 14)), breaksRulesOf("Ana"));
  await assert.rejects(askBen(shift(1, 6), shift(3, 9)), breaksRulesOf("Ben"));
  await assert.rejects(askBen(shift(-20, 6), null), { code: "swap_started" });

  await giveBen(shift(3, 9));
  const swap = await askBen(shift(1, 6), shift(3, 9));
  const approve = () => admin.call("planning/swaps/approve", swap);
  await assert.rejects(askBen(shift(1, 6), shift(3, 9)), { code: "swap_already_asked" });
  await assert.rejects(approve(), WRONG_STATE);
  await assert.rejects(ana.call("my-week/accept-swap", swap), UNKNOWN);
  await ben.call("my-week/accept-swap", swap);

  await giveBen(shift(3, 10));
  await assert.rejects(approve(), { code: "swap_shift_changed" });
  await giveBen(shift(0, 14), shift(3, 9));
  await assert.rejects(approve(), breaksRulesOf("Ben"));
  await giveBen(shift(3, 9));
  await approve();
  assert.deepEqual(await ownShifts(ana), [shift(0, 6), shift(3, 9)]);
  assert.deepEqual(await ownShifts(ben), [shift(1, 6)]);
  await assert.rejects(ana.call("my-week/withdraw-swap", swap), WRONG_STATE);

  await ana.call("my-week/withdraw-swap", await askBen(shift(3, 9), shift(1, 6)));
  await ben.call("my-week/decline-swap", await askBen(shift(3, 9), shift(1, 6)));
  const states = (await ownWeek(ana)).requests.swaps.map(({ state }) => state);
  assert.deepEqual(states, ["declined_by_colleague", "withdrawn", "approved"]);
});

it("a planner reaches only the requests of their own people", async () => {
  const { admin, ana, ben, person, team } = await publishedCompany(account);
  await draft(admin, ben, [shift(3, 9)]);
  await publish(admin);
  const planner = await person("Pia", assignment("planner", "teams", await team("North", [ben])));
  const leave = await ask(ana, "leave", { dates: days(5) });
  const swap = await ask(ana, "swap", { colleague: ben.agent, given: shift(1, 6), taken: shift(3, 9) });
  const { admin: stranger } = await company(account);
  await ben.call("my-week/accept-swap", swap);

  const listed = await planner.call("planning/requests");
  assert.deepEqual([listed.leave.length, listed.swaps.length], [0, 1]);
  for (const caller of [planner, stranger]) {
    await assert.rejects(caller.call("planning/leave/approve", leave), UNKNOWN);
    await assert.rejects(caller.call("planning/leave/approve", { ...leave, agent: ben.agent }), UNKNOWN);
    await assert.rejects(caller.call("planning/leave/enter", { agent: ana.agent, leave: { dates: days(6) } }), UNKNOWN);
  }
  await assert.rejects(stranger.call("planning/swaps/decline", swap), UNKNOWN);
  assert.deepEqual(await planner.call("planning/swaps/review", swap), { outcome: "not_managed" });
  await assert.rejects(planner.call("planning/swaps/approve", swap), { code: "swap_not_managed" });
  await planner.call("planning/swaps/decline", swap);
});

it("past leave is deleted with the reporting data", async () => {
  const firm = await company(account);
  const { agent } = await firm.agent("Ana");
  const enter = (dates) => firm.admin.call("planning/leave/enter", { agent, leave: { dates } });
  await enter(days(-200));
  const kept = await enter(days(-150, -30));
  await firm.admin.call("settings/save", { settings: { retention_days: 90, facts_retention_days: 90 } });

  await firm.settle();
  const { leave } = await firm.admin.call("planning/requests", { list: "decided" });
  assert.deepEqual(
    leave.map(({ id }) => id),
    [kept.id],
  );
});
