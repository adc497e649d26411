// Forecasts and the staffing need. The crate `planning` tests the methods themselves.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { after, afterEach, before, it } from "node:test";
import { assertAccessible, closePages, fill, needsBrowser, press, see, submit } from "../harness/browser/chromium.js";
import { company, setUp } from "../harness/company.js";
import { assignment, withOrganisation } from "../harness/organisation.js";
import { cleanUp, folder, freeAddress, newStore, serve } from "../harness/processes.js";
import { runSql } from "../harness/store/sql.js";
import { finished } from "./jobs.js";

const DAY_MS = 86_400_000;
const MONDAY_MS = Date.now() - (((new Date().getUTCDay() + 6) % 7) + 14) * DAY_MS;
/** A date, counted from the Monday of a week that has passed. */
const day = (offset) => new Date(MONDAY_MS + offset * DAY_MS).toISOString().slice(0, 10);
const week = day(0);
const EARLIER_DAYS = Array.from({ length: 21 }, (_, index) => day(index - 21));

let account;
let place;

before(async () => {
  place = { address: await freeAddress(), data: folder(), store: await newStore({ isMigrated: true }) };
  const server = await serve(place);
  account = await setUp(server.web, await server.link());
});
afterEach(closePages);
after(cleanUp);

/** Each day has the same calls at 09:00 and at 09:30. */
function historyFile(calls, days = EARLIER_DAYS) {
  const rows = days.flatMap((date) => [`${date} 09:00,${calls},300`, `${date} 09:30,${calls},300`]);
  return Buffer.from(["start,calls,aht", ...rows].join("\n"));
}

const importHistory = (user, queue, file, channel = "voice") =>
  user.call("planning/imports/add", { queue, channel, name: "old.csv", content: file.toString("base64") });

const run = async (user, name, request = { week }) => finished(user, await user.call(`planning/${name}`, request));

async function makeForecast(user, request = { week }) {
  assert.equal((await run(user, "forecasts/make", request)).failure, null);
  return user.call("planning/forecasts/week", request);
}

async function calculateNeed(user) {
  assert.equal((await run(user, "staffing/calculate")).failure, null);
  return user.call("planning/staffing/week", { week });
}

const dailyTotals = ({ days }) => days.map(({ forecast }) => Math.round(forecast));

/** Stores four calls of two minutes at 10:20 on each day. */
function recordCalls({ domain }, queue, days, { origin = "inbound", outcome = "completed" } = {}) {
  const rows = days.flatMap((date) => {
    const at = Date.parse(`${date}T10:20Z`);
    const values = `1, '${domain}', '${queue}', 'voice', '${origin}', '${outcome}', ${at}, ${at}, ${at + 120_000}`;
    return Array.from({ length: 4 }, () => `('${randomUUID()}', ${values})`);
  });
  const columns = "conversation, part, domain, queue, channel, origin, outcome, waiting_at, answered_at, ended_at";
  runSql(place, `INSERT INTO leg (${columns}) VALUES ${rows.join()}`);
}

it("a forecast counts each day's facts once, and takes a day without records as missing", async () => {
  const firm = await company(account);
  assert.equal((await run(firm.admin, "forecasts/make")).failure.code, "forecast_no_history");
  recordCalls(firm, firm.support, [...EARLIER_DAYS.slice(0, 15), ...EARLIER_DAYS.slice(19), day(1)]);
  recordCalls(firm, firm.billing, [day(-1)], { origin: "outbound" });
  recordCalls(firm, firm.billing, [day(-1)], { outcome: "overflow" });

  const { rows, days } = await makeForecast(firm.admin);
  assert.deepEqual(rows.map(dailyTotals), [[4, 4, 4, 4, 4, 4, 4]]);
  assert.equal(rows[0].summary.history_days, 17);
  assert.equal(Math.round(rows[0].days[0].handling_s), 480);
  assert.deepEqual(days[0].actual, []);
  assert.equal(days[1].quarters[days[1].actual.indexOf(4)].minute, 10 * 60 + 15);

  recordCalls(firm, firm.support, [day(-1), day(-2)]);
  assert.deepEqual((await makeForecast(firm.admin)).days, days);
});

it("holidays, marked days and manual changes shape a forecast, and changes survive a new one", async () => {
  const { admin, support, agent } = await company(account);
  await importHistory(admin, support, historyFile(50));
  const newer = await importHistory(admin, support, historyFile(10));
  await admin.call("Admin/SetSchedule", { name: "Office", schedule: { zone: "UTC", dates: [{ date: day(2) }] } });
  await admin.call("Admin/ChangeQueue", { queue: support, hours: { schedule: "Office" }, mask: ["hours"] });
  await admin.call("planning/marked-days/save", { day: day(3), kind: "closed", name: "Move" });
  const change = (more) => admin.call("planning/forecasts/add-change", { days: [week], note: "Sale", ...more });
  const { id } = await change({ adjustment: { kind: "percent", value: 50 } });
  const evening = { days: [day(1)], from_minute: 1200, adjustment: { kind: "total", value: 8 } };
  await change({ ...evening, queue: support, channel: "voice" });
  await assert.rejects(change(evening), { code: "forecast_change_total" });
  await assert.rejects(change({ days: [week, day(7)] }), { code: "forecast_change_days" });
  await assert.rejects(change({ adjustment: { kind: "percent", value: -101 } }), { code: "forecast_change_amount" });

  const totals = async () => dailyTotals((await makeForecast(admin)).rows[0]);
  assert.deepEqual(await totals(), [30, 28, 0, 0, 20, 20, 20]);
  await agent("Ana", [support]);
  const [ana] = (await admin.call("planning/schedules/week", { week })).rows;
  assert.equal(ana.owed.min, 21 * 60, "both closed days lower the hours that she owes");
  const { csv } = await admin.call("planning/forecasts/export", { week, separator: "semicolon" });
  assert.ok(csv.includes(`\n${day(1)} 20:00;"Support";"voice";0,5;0;300;\r`), csv);

  await admin.call("planning/imports/remove", { id: newer.id });
  await admin.call("planning/forecasts/remove-change", { id });
  await admin.call("planning/marked-days/remove", { day: day(3) });
  assert.equal((await admin.call("planning/forecasts/week", { week })).is_out_of_date, true);
  assert.deepEqual(await totals(), [100, 108, 0, 100, 100, 100, 100]);
});

it("days are those of the workspace's time zone, also when the clocks change", async () => {
  const { admin, support } = await company(account);
  await admin.call("settings/save", { settings: { time_zone: "Europe/Madrid" } });
  await importHistory(admin, support, historyFile(2));
  const request = { week: "2099-10-25" };
  const sunday = (await makeForecast(admin, request)).days[6];
  assert.equal(sunday.forecast.length, 100);
  assert.equal(sunday.quarters[sunday.forecast.findIndex((calls) => calls > 0.5)].at, Date.parse("2099-10-25T08:00Z"));
  await run(admin, "staffing/calculate", request);
  assert.equal((await admin.call("planning/staffing/week", request)).days[6].need.agents.length, 100);

  await admin.call("settings/save", { settings: { time_zone: "Asia/Kolkata" } });
  assert.deepEqual((await admin.call("planning/forecasts/week", request)).rows, []);
});

it("queues that share agents need fewer, and the need says when it is out of date", async () => {
  const firm = await company(account);
  const { admin, support, billing } = firm;
  assert.equal((await run(admin, "staffing/calculate")).failure.code, "staffing_no_forecast");
  await firm.agent("Ana", [support, billing]);
  for (const queue of [support, billing]) await importHistory(admin, queue, historyFile(6));
  await makeForecast(admin);
  const save = (queue, settings) => admin.call("planning/staffing/save-settings", { queue, settings });
  await assert.rejects(save("", { shrinkage_percent: 100 }), { code: "staffing_setting_range" });
  await save("", { shrinkage_percent: 50 });

  // For 80 % in 20 s, Erlang C needs three agents for a load of one, and four for a load of two.
  const atQuarterToTen = ({ days }) => days[0].need.erlang[39];
  const together = await calculateNeed(admin);
  assert.equal(atQuarterToTen(together), 4);
  assert.equal(together.rows[0].days[0].with_shrinkage, 2 * together.rows[0].days[0].agents);
  assert.ok(together.rows[0].replays[0].service_level > 0.75);

  const isOutOfDate = async () => (await admin.call("planning/staffing/week", { week })).is_out_of_date;
  await makeForecast(admin);
  assert.equal(await isOutOfDate(), false);
  await save(billing, { shrinkage_percent: 0 });
  assert.equal(await isOutOfDate(), true);
  assert.equal(atQuarterToTen(await calculateNeed(admin)), 6);
  assert.equal(await isOutOfDate(), false);
});

it("a large file is imported, and e-mail is not left for a night without arrivals", async () => {
  const { admin, support } = await company(account);
  await importHistory(admin, support, Buffer.concat([historyFile(20), Buffer.alloc(300_000, " ")]), "email");
  await makeForecast(admin);
  const { quarters, need } = (await calculateNeed(admin)).days[1];
  const staffedMinutes = quarters.filter((_, index) => need.agents[index]).map(({ minute }) => minute);
  assert.deepEqual(staffedMinutes, [540, 555, 570, 585]);
});

it("a planner of one queue sees and changes only that, and another workspace nothing", async () => {
  const firm = withOrganisation(account, await company(account));
  const { admin, support, billing } = firm;
  const planner = await firm.person("Pia", assignment("planner", "queues", billing));
  const file = await importHistory(admin, support, historyFile(2));
  const change = await admin.call("planning/forecasts/add-change", { queue: support, days: [week], note: "Secret" });
  await importHistory(planner, billing, historyFile(2), "email");
  await makeForecast(planner);
  assert.equal((await admin.call("planning/forecasts/week", { week })).rows.length, 1);

  await makeForecast(admin);
  await calculateNeed(admin);
  for (const name of ["forecasts/week", "forecasts/export", "staffing/week", "staffing/export", "imports"]) {
    const answer = JSON.stringify(await planner.call(`planning/${name}`, { week }));
    assert.match(answer, new RegExp(`${billing}|Billing`), name);
    assert.doesNotMatch(answer, new RegExp(`${support}|Support|Secret`), name);
  }
  const changes = ["forecasts/add-change", "marked-days/save", "marked-days/remove", "staffing/save-settings"];
  for (const name of changes) await assert.rejects(planner.call(`planning/${name}`), { status: 403 }, name);
  for (const user of [planner, (await company(account)).admin]) {
    for (const name of [...changes, "imports/add", "forecasts/week"]) {
      await assert.rejects(user.call(`planning/${name}`, { week, queue: support }), { status: 404 }, name);
    }
    await assert.rejects(user.call("planning/imports/remove", { id: file.id }), { status: 404 });
    await assert.rejects(user.call("planning/forecasts/remove-change", change), { status: 404 });
  }
});

it("a planner imports history, changes the forecast and calculates the need", needsBrowser, async () => {
  const { admin } = await company(account);
  const page = await admin.page("/planning/forecasts");
  const follow = (name) => page.getByRole("link", { name, exact: true }).click();
  const upload = (buffer) => page.getByLabel("File").setInputFiles({ name: "old.csv", mimeType: "text/csv", buffer });
  await follow("Imported history");
  await press(page, "Import a file");
  await upload(Buffer.from(`start,calls\n${week} 09:00,many`));
  await see(page, "Line 2: 'many' cannot be read as a number");
  await upload(historyFile(5, EARLIER_DAYS.toSpliced(3, 2)));
  await see(page, "2 days, which count as unknown");
  await press(page, "Import");
  await page.getByRole("cell", { name: "old.csv" }).waitFor();
  await follow("Back");

  await press(page, "Make the forecast");
  await follow("Add a change");
  await page.getByLabel("Monday").check();
  await fill(page, { "Only part of the day": true });
  await fill(page, { From: "06:00", Until: "12:00" });
  await fill(page, { Percentage: "100", Note: "<b>Sale</b>" });
  await press(page, "Save");
  await see(page, "70 before manual changes");
  await see(page, "<b>Sale</b>");

  await follow("Staffing");
  await press(page, "Calculate the need");
  await see(page, "80% in 20 s");
  await follow("Forecast");
  await press(page, "Remove");
  await submit(page, {}, "Remove");
  await follow("Staffing");
  await see(page, "These figures are out of date");
  await press(page, /Mon/);
  await see(page, "By quarter hour");
  assert.equal(await page.getByText("Corrected by replay: Erlang C").count(), 0);
  await assertAccessible(page);
  await follow("Targets and shrinkage");
  await see(page.getByRole("row", { name: "Support" }), "8 h");
});
