// The forecast and the schedule against what happened, in Live and in reports.

import assert from "node:assert/strict";
import { before, describe, it } from "node:test";
import { assertAccessible, needsBrowser, press, see } from "../harness/browser/chromium.js";
import { eventuallyEqual } from "../harness/browser/eventually.js";
import { blankPage } from "../harness/browser/navigation.js";
import { company } from "../harness/company.js";
import { assignment, withOrganisation } from "../harness/organisation.js";
import { reportingClient } from "../harness/reports/api-client.js";
import { settleWith } from "../harness/settle.js";
import { sharedAccount } from "../harness/shared-account.js";
import { runSql } from "../harness/store/sql.js";
import { finished } from "./jobs.js";
import { addCalls, MINUTE_MS } from "./past-calls.js";

const QUARTER_MS = 15 * MINUTE_MS;
const DAY_MS = 86_400_000;
/** As in workforce/src/adherence/due.rs. */
const COUNTING_DELAY_MS = 1000;
const dateAt = (time) => new Date(time).toISOString().slice(0, 10);
/** A day of an earlier week. */
const DAY = dateAt(Date.now() - 9 * DAY_MS);
const PERIOD = { from: DAY, to: DAY, zone: "UTC" };
const at = (clock) => Date.parse(`${DAY}T${clock}Z`);
const between = (start, end) => ({ start: at(start), end: at(end) });
const minutes = (...counts) => counts.map((count) => count * MINUTE_MS);
const MORNING = {
  period: between("09:00", "13:00"),
  breaks: [{ period: between("11:00", "11:30"), kind: "break", is_paid: true }],
};
const HOUR_AGO = Math.floor(Date.now() / QUARTER_MS - 4) * QUARTER_MS;
const CURRENT_SHIFT = { period: { start: HOUR_AGO, end: HOUR_AGO + 12 * QUARTER_MS }, breaks: [] };

const adherenceBy = (grouping, measures = ["adherence"]) => ({
  data_set: "adherence",
  measures,
  groupings: [grouping],
});

describe("the day against its plan", () => {
  const account = sharedAccount();
  let firm, ana, ben, cleo, ofNorth, ofBilling;

  const sql = (statement) => runSql(account.server, statement);

  /** Waits until the days that have changed are counted again. */
  const recounted = () =>
    settleWith({ domains: [firm.domain], notBefore: Date.now() + COUNTING_DELAY_MS }, account.web);

  /** A report on the day has these values for these names. */
  async function expectReport(reader, report, expected) {
    const [{ answer }] = (await reader.call("reports/ask", { reports: [report], period: PERIOD })).results;
    assert.deepEqual(Object.fromEntries(answer.rows.map(({ keys, values }) => [keys[0].name, values])), expected);
  }

  /** Without an end, the status is the agent's current one. */
  function recordStatus({ agent }, { start, end = null }, { online = 1, reason = "", productive = 0, gap = 0 } = {}) {
    if (!end) sql(`DELETE FROM presence WHERE agent = '${agent}' AND number > 0`);
    sql(`INSERT INTO presence (agent, number, domain, online, intent, reason, is_productive, has_gap, began_at, ended_at)
      VALUES ('${agent}', ${start - 2 * HOUR_AGO}, '${firm.domain}', ${online}, '${reason ? "unavailable" : "available"}',
        '${reason}', ${productive}, ${gap}, ${start}, ${end})`);
  }

  async function publish(people, shift) {
    const week = dateAt(shift.period.start);
    for (const { agent } of people) {
      await firm.admin.call("planning/schedules/save", {
        week,
        agent,
        version: 0,
        shifts: [{ ...shift, is_locked: false }],
      });
    }
    const { version } = await firm.admin.call("planning/schedules/changes", { week });
    await firm.admin.call("planning/schedules/publish", { week, version });
  }

  /** Support expects 10 calls at 09:00 and 10 at 09:30. */
  async function forecast(week) {
    const days = Array.from({ length: 28 }, (_, index) => dateAt(at("00:00") - (index + 1) * DAY_MS));
    const content = btoa(["start,calls", ...days.flatMap((day) => [`${day} 09:00,10`, `${day} 09:30,10`])].join("\n"));
    await firm.admin.call("planning/imports/add", { queue: firm.support, channel: "voice", name: "old.csv", content });
    await finished(firm.admin, await firm.admin.call("planning/forecasts/make", { week }));
  }

  before(async () => {
    firm = withOrganisation(account, await company(account));
    [ana, ben, cleo] = [await firm.agent("Ana"), await firm.agent("Ben"), await firm.agent("Cleo", [firm.billing])];
    const north = await firm.team("North", [ana]);
    sql(`UPDATE team_change SET since = 0 WHERE team = '${north}'`);
    ofNorth = await firm.person("Nora", assignment("planner", "teams", north));
    ofBilling = await firm.person("Bill", assignment("planner", "queues", firm.billing));

    recordStatus(ana, between("00:00", "09:30"), { online: 0 });
    recordStatus(ana, between("09:30", "11:04"));
    recordStatus(ana, between("11:04", "12:00"), { reason: "lunch" });
    recordStatus(ana, between("12:00", "13:56"), { reason: "training", productive: 1 });
    recordStatus(ben, between("09:00", "10:00"), { reason: "wrap_up" });
    recordStatus(ben, between("10:00", "12:00"), { online: 0, gap: 1 });
    recordStatus(cleo, { start: at("00:00") - DAY_MS, end: at("00:00") + 3 * DAY_MS }, { online: 0 });
    await publish([ana, ben, cleo], MORNING);
    await forecast(dateAt(Date.now()));

    recordStatus(ana, { start: HOUR_AGO + QUARTER_MS }, { reason: "lunch" });
    recordStatus(ben, { start: HOUR_AGO }, { online: 0, gap: 1 });
    recordStatus(cleo, { start: HOUR_AGO });
    await publish([ana, ben, cleo], CURRENT_SHIFT);
    await recounted();
  });

  it("reports count adherence and conformance, and an unknown status is not absence", async () => {
    const times = ["scheduled_ms", "out_of_adherence_ms", "planned_work_ms", "worked_ms", "unknown_status_ms"];
    await expectReport(firm.admin, adherenceBy("agent", ["adherence", "conformance", ...times]), {
      Ana: [0.75, 1, ...minutes(240, 60, 210, 210, 0)],
      Ben: [1, 1, ...minutes(60, 0, 60, 60, 180)],
      Cleo: [0.125, 0, ...minutes(240, 210, 210, 0, 0)],
    });
    await expectReport(ofNorth, adherenceBy("team"), { North: [0.75] });
    await expectReport(ofBilling, adherenceBy("agent"), { Cleo: [0.125] });
    await expectReport(ben, adherenceBy("agent"), { Ben: [1] });

    const { secret } = await firm.admin.call("report-keys/create", { name: "Payroll" });
    const report = await reportingClient(account.web, secret).get("dashboards/planning-dashboard", PERIOD);
    assert.match(JSON.stringify(report), /0\.125/);
    // The order gives the lines the same colours as in Today's plan.
    assert.equal(JSON.stringify(report).match(/(forecast|actual)_volume/)[0], "forecast_volume");
  });

  it("reports compare the forecast with what arrived, and follow its manual changes", async () => {
    addCalls(account, firm.domain, { queue: firm.support, count: 25, from: at("09:00") });
    await forecast(DAY);
    await recounted();
    const measures = ["forecast_volume", "actual_volume", "actual_to_forecast", "forecast_error"];
    const report = { data_set: "forecasts", measures, groupings: ["queue"] };
    await expectReport(firm.admin, report, { Support: [20, 25, 1.25, 0.6] });
    await expectReport(ofBilling, report, {});
    const change = { days: [DAY], note: "Sale", adjustment: { kind: "percent", value: 25 } };
    await firm.admin.call("planning/forecasts/add-change", change);
    await recounted();
    await expectReport(firm.admin, report, { Support: [25, 25, 1, 0.8] });
  });

  it("an agent's day lists its exceptions, for those who may see that agent", async () => {
    const request = { agent: ana.agent, date: DAY };
    assert.deepEqual((await ofNorth.call("planning/adherence/day", request)).day.exceptions, [
      { period: between("09:00", "09:30"), kind: "absent", reasons: [] },
      { period: between("11:30", "12:00"), kind: "away", reasons: ["lunch"] },
      { period: between("13:00", "13:56"), kind: "working_outside_shift", reasons: [] },
    ]);
    await assert.rejects(ofBilling.call("planning/adherence/day", request), { status: 404 });
    await assert.rejects(ben.call("planning/adherence/day", request), { status: 403 });
    await assert.rejects(ofNorth.call("planning/adherence/day", { ...request, date: "soon" }), { status: 400 });
  });

  it("viewers share one calculation of today, and each sees their own area", async () => {
    const today = (viewer, selection) => viewer.call("planning/adherence/today", selection);
    const counts = ({ staff }) => [
      staff.scheduled_now,
      staff.working_now,
      staff.unknown_now,
      staff.out_of_adherence_now,
    ];
    const [whole, north, billing] = [await today(firm.admin), await today(ofNorth), await today(ofBilling)];
    // The instance empties its caches once, ten seconds after the set-up's command has left the store.
    assert.ok(north.as_of === whole.as_of || north.as_of === billing.as_of, "each viewer got a calculation");
    assert.deepEqual(counts(whole), [3, 1, 1, 1]);
    assert.deepEqual(counts(north), [1, 0, 0, 1]);
    assert.deepEqual(counts(billing), [1, 1, 0, 0]);
    const [{ exception }] = whole.staff.out_of_adherence;
    assert.equal(exception.period.start, Math.max(HOUR_AGO + QUARTER_MS, Date.parse(whole.date)));
    assert.equal(Math.round(whole.volume.queues[0].forecast), 20);

    const outsideArea = await today(ofBilling, { queue: firm.support });
    assert.deepEqual([outsideArea.volume, outsideArea.staff], [null, null]);
    const { admin: neighbour } = await company(account);
    assert.equal((await today(neighbour)).staff, null);
    await assert.rejects(neighbour.call("planning/adherence/day", { agent: ana.agent }), { status: 404 });
  });

  it("Live shows who is missing, and today's chart and differences agree with its figures", needsBrowser, async () => {
    const page = await firm.admin.page("/live");
    await press(page, "Today’s plan");
    await see(page, "Away during working time: Lunch");
    await see(page, "The status of 1 scheduled agent is unknown");
    await assertAccessible(page);
    await page.getByLabel("Queue", { exact: true }).selectOption({ label: "Billing" });
    await see(page, "No agent is out of adherence");

    const today = await firm.admin.call("planning/adherence/today");
    today.volume.actual = [8];
    Object.assign(today.volume.queues[0], { actual: 8, forecast_so_far: 0.7 });
    await page.route(/api\/planning\/adherence\/today/, (route) => route.fulfill({ json: today }));
    await page.getByLabel("Queue", { exact: true }).selectOption("");
    await see(page, "+700%");
    const card = page.locator(".week-card").first();
    await press(card, "Show as table");
    await card.getByRole("cell", { name: "8", exact: true }).first().waitFor();
  });

  it("a supervisor opens an agent's day from a report", needsBrowser, async () => {
    const page = await blankPage(account.web, firm.admin);
    await page.goto(`${account.web}/reports/adherence?${new URLSearchParams({ domain: firm.domain, ...PERIOD })}`);
    const noTime = page.getByRole("link", { name: "0:00:00", exact: true }).first();
    await eventuallyEqual(() => noTime.evaluate((link) => getComputedStyle(link).textDecorationLine), "underline");
    await page.getByRole("link", { name: "75.0%" }).first().click();
    await see(page, "09:00–09:30");
    await assertAccessible(page);
    await press(page, "Next day");
    await see(page, "No published shift on this day");
  });

  it("a user's shifts count only until the user is disabled", async () => {
    await firm.admin.call("people/disable", { people: [ana.id, cleo.id] });
    sql(`UPDATE staff SET disabled_at = ${at("10:00")} WHERE id = '${cleo.id}'`);
    // A new forecast has the day counted again.
    await forecast(DAY);
    await recounted();
    await expectReport(firm.admin, adherenceBy("agent", ["scheduled_ms", "out_of_adherence_ms"]), {
      Ana: minutes(240, 60),
      Ben: minutes(60, 0),
      Cleo: minutes(60, 60),
    });
    const { name } = await firm.admin.call("planning/adherence/day", { agent: cleo.agent, date: DAY });
    assert.equal(name, "Cleo", "the report's link still opens the day");
  });
});
