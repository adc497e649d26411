// The tour's part about forecasts, staffing, schedules, agents' requests and replays. It plans the week after next.

import assert from "node:assert/strict";
import { NOON_ZONE } from "../../harness/reports/company.js";
import { date, days, shift, week } from "../../planning/published-week.js";

const planner =
  ({ admin }, area) =>
  (name, input) =>
    admin.call(`planning/${area}/${name}`, input);

/** Starts a job, and waits for its success. */
async function runJob({ admin }, name, input) {
  const { id } = await admin.call(`planning/${name}`, input);
  await admin.settled("planning/jobs/get", { id }, ({ ended_at }) => ended_at);
  assert.equal((await admin.call("planning/jobs/get", { id })).failure, null);
  return { id };
}

async function forecast(trip) {
  const { firm, admin } = trip;
  const [imports, forecasts] = [planner(trip, "imports"), planner(trip, "forecasts")];
  const queue = firm.support;
  const times = ["10:00", "10:30", "11:00", "11:30"];
  const rows = Array.from({ length: 14 }, (_, day) => times.map((time) => `${date(day - 35)} ${time},1,120`));
  const file = {
    queue,
    channel: "voice",
    name: "old.csv",
    content: btoa(["start,calls,aht", ...rows.flat()].join("\n")),
  };
  await imports("preview", file);
  await imports("add", file);
  await imports("remove", { id: (await imports("add", { ...file, queue: firm.billing })).id });
  await admin.call("planning/imports");

  const mark = { day: date(4), queue, kind: "event", name: "Sale" };
  for (const day of [date(4), date(5)]) await admin.call("planning/marked-days/save", { ...mark, day });
  await admin.call("planning/marked-days/remove", { ...mark, day: date(5) });
  await admin.call("planning/marked-days");

  await forecasts("queues");
  await runJob(trip, "forecasts/make", { week });
  const adjustment = { kind: "percent", value: 20 };
  const change = { queue, channel: "voice", days: [date(1)], from_minute: 600, to_minute: 660, adjustment, note: "Ad" };
  await forecasts("add-change", change);
  await forecasts("remove-change", await forecasts("add-change", { ...change, days: [date(2)] }));
  for (const name of ["week", "export"]) await forecasts(name, { week, queue, channel: "voice" });
}

async function staffing(trip) {
  const call = planner(trip, "staffing");
  const queue = trip.firm.support;
  await call("save-settings", { queue, settings: { target_percent: 80, target_ms: 20_000, shrinkage_percent: 10 } });
  await call("settings");
  await runJob(trip, "staffing/calculate", { week });
  for (const name of ["week", "export"]) await call(name, { week, queue });
}

async function schedule(trip) {
  const { admin, ana, ben } = trip;
  const [contracts, call] = [planner(trip, "contracts"), planner(trip, "schedules")];
  const { id: contract } = await contracts("save", {
    contract: { name: "Part time", rules: { weekly_minutes_min: 0 } },
  });
  await contracts("delete", await contracts("save", { contract: { name: "Spare" } }));
  await contracts("assign", { agents: [ana.agent, ben.agent], contract });
  const wishes = { days_off: [date(6)], preferred_hours: { start_minute: 360, end_minute: 1080 } };
  await ana.call("my-week/save-wishes", wishes);
  await admin.call("planning/contracts");

  const current = async () => ({ week, version: (await call("changes", { week })).version });
  await call("preparation", { week });
  await call("outcome", await runJob(trip, "schedules/generate", await current()));
  await call("discard", await current());
  for (const [{ agent }, periods] of [
    [ana, [shift(0, 6), shift(1, 6)]],
    [ben, [shift(3, 9)]],
  ]) {
    const { version } = (await call("week", { week })).rows.find(({ member }) => member.agent === agent).draft;
    await call("save", { week, agent, version, shifts: periods.map((period) => ({ period, is_locked: true })) });
  }
  await call("publish", await current());
  await call("coverage", { first_day: week, days: 1 });
}

async function swaps(trip) {
  const { ana, ben } = trip;
  const call = planner(trip, "swaps");
  const request = { colleague: ben.agent, given: shift(1, 6), taken: shift(3, 9), note: "Dentist" };
  const ask = async () => ({ ...(await ana.call("my-week/ask-swap", request)), agent: ana.agent });
  await ana.call("my-week/swap-options", { given: request.given });
  await ana.call("my-week/withdraw-swap", await ask());
  await ben.call("my-week/decline-swap", await ask());
  for (const decision of ["decline", "approve"]) {
    const swap = await ask();
    await ben.call("my-week/accept-swap", swap);
    await call("review", swap);
    await call(decision, { ...swap, answer: "Noted" });
  }
}

async function leave(trip) {
  const { admin, ana, ben, kept } = trip;
  const call = planner(trip, "leave");
  const leaveOn = (day) => ({ dates: days(day), kind: "holiday", note: "A wedding" });
  const ask = async (day) => ({ ...(await ana.call("my-week/ask-leave", leaveOn(day))), agent: ana.agent });
  await ana.call("my-week/withdraw-leave", await ask(4));
  await call("decline", await ask(4));
  await call("approve", await ask(5));
  const entered = { agent: ben.agent, leave: leaveOn(6) };
  await call("preview", entered);
  await call("cancel", { ...(await call("enter", entered)), agent: ben.agent });
  kept.pendingLeave = await ask(0);
  await call("review", kept.pendingLeave);
  for (const list of ["waiting", "decided"]) await admin.call("planning/requests", { list });
  await admin.call("planning/requests/people");
}

async function ownWeek({ ana, ben, http, kept }) {
  const { url } = await ana.call("my-week/create-link", { language: "en" });
  await http.note("GET", "/hooks/calendars/en/KEY", await fetch(url));
  await ben.call("my-week/create-link", { language: "en" });
  await ben.call("my-week/revoke-link");
  await ana.call("my-week", { week });
  Object.assign(kept, { week, calendar: new URL(url).pathname });
}

/** Ana had a shift on last week's Monday. */
async function adherence(trip) {
  const { admin, ana } = trip;
  const call = planner(trip, "schedules");
  const monday = date(-21);
  await call("save", { week: monday, agent: ana.agent, shifts: [{ period: shift(-21, 6) }] });
  const { version } = await call("changes", { week: monday });
  await call("publish", { week: monday, version });
  await admin.call("planning/adherence/day", { agent: ana.agent, date: monday });
  await admin.call("planning/adherence/today");
}

async function whatIf(trip) {
  const { firm, admin } = trip;
  const call = planner(trip, "what-if");
  await call("choices");
  const changes = [{ kind: "demand", percent: 20, queues: [firm.support] }];
  const today = new Date().toLocaleDateString("sv", { timeZone: NOON_ZONE });
  const job = await runJob(trip, "what-if/start", { from: today, to: today, zone: NOON_ZONE, changes });
  await call("result", job);
  await call("runs");
  await admin.call("planning/jobs");
  await admin.call("planning/jobs/cancel", job);
}

export async function planning(trip) {
  for (const part of [forecast, staffing, schedule, swaps, leave, ownWeek, adherence, whatIf]) await part(trip);
}
