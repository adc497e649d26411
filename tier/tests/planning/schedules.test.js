// Contracts and the planners' side of schedules. The crate `planning` tests the scheduler itself.

import assert from "node:assert/strict";
import { it } from "node:test";
import { assertAccessible, fill, needsBrowser, press, see } from "../harness/browser/chromium.js";
import { eventually, eventuallyEqual } from "../harness/browser/eventually.js";
import { company } from "../harness/company.js";
import { assignment, withOrganisation } from "../harness/organisation.js";
import { sharedAccount } from "../harness/shared-account.js";
import { finished } from "./jobs.js";

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
const MONDAY_MS = Date.now() + (14 - ((new Date().getUTCDay() + 6) % 7)) * DAY_MS;
/** A date, counted from the Monday of the week after next. */
const day = (offset) => new Date(MONDAY_MS + offset * DAY_MS).toISOString().slice(0, 10);
const week = day(0);

const account = sharedAccount();

function shift(offset, from, to, more) {
  const [start, end] = [from, to].map((hour) => Date.parse(day(offset)) + hour * HOUR_MS);
  return { period: { start, end }, ...more };
}

const schedules = (user, name, request) => user.call(`planning/schedules/${name}`, { week, ...request });
const rowsOf = async (user, filter) => (await schedules(user, "week", filter)).rows;
const namesOf = async (user, filter) => (await rowsOf(user, filter)).map(({ member }) => member.name);
const draftOf = async (user, { agent }) => (await rowsOf(user)).find(({ member }) => member.agent === agent).draft;

async function save(user, person, shifts) {
  const { version } = await draftOf(user, person);
  return schedules(user, "save", { agent: person.agent, version, shifts });
}

/** Generates, publishes or discards the week as it is now. */
async function confirm(user, name, request) {
  const { version } = await schedules(user, "changes", request);
  return schedules(user, name, { version, ...request });
}

async function generate(user, request) {
  const { id, failure } = await finished(user, await confirm(user, "generate", request));
  assert.equal(failure, null);
  return schedules(user, "outcome", { id });
}

async function companyOfTwo() {
  const firm = withOrganisation(account, await company(account));
  return Object.assign(firm, { ana: await firm.agent("Ana"), bruno: await firm.agent("Brúno") });
}

/** Support gets a few calls from 10:00 to 16:00 on every day. */
async function calculateNeed({ admin, support }, monday = week) {
  const times = [10, 11, 12, 13, 14, 15].flatMap((hour) => [`${hour}:00`, `${hour}:30`]);
  const rows = Array.from({ length: 14 }, (_, index) => times.map((time) => `${day(index - 35)} ${time},1,120`));
  const content = Buffer.from(["start,calls,aht", ...rows.flat()].join("\n")).toString("base64");
  await admin.call("planning/imports/add", { queue: support, channel: "voice", name: "old.csv", content });
  for (const name of ["forecasts/make", "staffing/calculate"])
    assert.equal((await finished(admin, await admin.call(`planning/${name}`, { week: monday }))).failure, null);
}

it("a contract is checked, keeps its first editor's change, and stays while it is in use", async () => {
  const { admin, ana } = await companyOfTwo();
  const saveContract = (contract) => admin.call("planning/contracts/save", { contract });
  const [standard] = (await admin.call("planning/contracts")).contracts;
  await saveContract(standard);
  await assert.rejects(saveContract(standard), { code: "contract_changed" });
  await assert.rejects(admin.call("planning/contracts/delete", standard), { code: "contract_is_default" });
  await assert.rejects(saveContract({ name: "Short", rules: { days_max: 2 } }), { code: "contract_hours_unreachable" });

  const { id } = await saveContract({ name: "Short", rules: { weekly_minutes_min: 0 } });
  await assert.rejects(saveContract({ name: "short" }), { code: "contract_name_taken" });
  await admin.call("planning/contracts/assign", { agents: [ana.agent], contract: id });
  assert.deepEqual((await save(admin, ana, [shift(0, 9, 17)])).violations, []);
  await assert.rejects(admin.call("planning/contracts/delete", { id }), { code: "contract_in_use" });
  await admin.call("planning/contracts/assign", { agents: [ana.agent], contract: "default" });
  await admin.call("planning/contracts/delete", { id });
  assert.deepEqual(await namesOf(admin, { only: "violations" }), ["Ana"]);
});

it("an edit may break rules, but must be possible and must not overwrite another", async () => {
  const { admin, ana, bruno } = await companyOfTwo();
  await schedules(admin, "save", { week: day(-1), agent: ana.agent, shifts: [shift(-1, 22, 30)] });
  const row = await save(admin, ana, [shift(0, 9, 17)]);
  assert.deepEqual(
    row.violations.map(({ code }) => code),
    ["short_rest", "too_few_hours"],
  );
  const monday = await schedules(admin, "coverage", { first_day: week });
  assert.deepEqual(
    [5.75, 6, 9].map((hour) => monday[4 * hour].scheduled),
    [1, 0, 1],
  );

  const strayBreak = shift(0, 7, 8, { kind: "lunch", is_paid: false });
  for (const [code, ...shifts] of [
    ["shift_length", shift(0, 9, 34)],
    ["shift_other_week", shift(7, 9, 17)],
    ["shifts_overlap", shift(0, 9, 17), shift(0, 16, 20)],
    ["shift_breaks", shift(0, 9, 17, { breaks: [strayBreak] })],
  ])
    await assert.rejects(save(admin, ana, shifts), { code });
  await assert.rejects(schedules(admin, "save", { week: day(400), agent: ana.agent }), { code: "schedule_too_far" });

  const edits = [1, 2, 3].map((offset) =>
    schedules(admin, "save", { agent: bruno.agent, shifts: [shift(offset, 9, 17)] }),
  );
  const refusals = (await Promise.allSettled(edits)).flatMap(({ reason }) => reason?.code ?? []);
  assert.deepEqual(refusals, ["schedule_person_changed", "schedule_person_changed"]);
  assert.deepEqual(await namesOf(admin, { search: "BRUN", page: 9 }), ["Brúno"]);
});

it("publishing takes only what the planner saw, and discarding returns to it", async () => {
  const { admin, ana } = await companyOfTwo();
  await save(admin, ana, [shift(0, 9, 17)]);
  await confirm(admin, "discard");
  assert.deepEqual(await namesOf(admin, { only: "violations" }), []);

  const { draft } = await save(admin, ana, [shift(0, 9, 17), shift(1, 9, 17), shift(2, 9, 17)]);
  await assert.rejects(schedules(admin, "publish", { version: 0 }), { code: "schedule_changed" });
  await confirm(admin, "publish");
  assert.deepEqual(await namesOf(admin, { only: "unpublished" }), []);

  await save(admin, ana, [shift(0, 9, 17), shift(1, 8, 16), shift(3, 9, 17), shift(4, 9, 17)]);
  const { shifts_added, shifts_changed, shifts_removed } = await schedules(admin, "changes");
  assert.deepEqual([shifts_added, shifts_changed, shifts_removed], [2, 1, 1]);
  await confirm(admin, "discard");
  assert.deepEqual((await draftOf(admin, ana)).shifts, draft.shifts);
});

it("generating keeps locks, edits and unseen changes, and skips people who are left out", async () => {
  const firm = await companyOfTwo();
  const { admin, ana, bruno } = firm;
  await assert.rejects(generate(admin), { code: "schedule_no_need" });
  await calculateNeed(firm);
  await firm.agent("Cleo", [firm.billing]);
  const { draft } = await save(admin, ana, [shift(0, 2, 10, { is_locked: true })]);
  assert.deepEqual(await generate(admin), { scheduled: 1, kept: 1, not_needed: 1 });
  assert.equal((await generate(admin, { replaces_edits: true, version: 0 })).kept, 2);
  assert.deepEqual(await draftOf(admin, ana), draft);

  await admin.call("planning/contracts/assign", { agents: [bruno.agent], is_left_out: true });
  await generate(admin, { replaces_edits: true });
  const { shifts } = await draftOf(admin, ana);
  assert.deepEqual([shifts.length, shifts[0]], [5, draft.shifts[0]]);
  assert.deepEqual(await namesOf(admin), ["Ana", "Cleo"]);
  assert.deepEqual(await namesOf(admin, { only: "violations" }), []);
});

it("generating asks for a current need in its people's queues, and leaves a closed day free", async () => {
  const firm = await companyOfTwo();
  const { admin, ana } = firm;
  const planner = await firm.person("Pia", assignment("planner", "queues", firm.billing));
  await calculateNeed(firm);
  await assert.rejects(generate(planner), { code: "schedule_no_need" });

  await admin.call("planning/marked-days/save", { day: day(2), kind: "closed", name: "Move" });
  assert.equal(await schedules(admin, "preparation"), "old_forecast");
  await finished(admin, await admin.call("planning/forecasts/make", { week }));
  assert.equal(await schedules(admin, "preparation"), "old_need");
  await assert.rejects(generate(admin), { code: "schedule_old_need" });
  await generate(admin, { accepts_old_need: true });
  assert.deepEqual(await namesOf(admin, { only: "violations" }), []);
  assert.equal((await save(admin, ana, [shift(2, 9, 17)])).violations[0].code, "closed_day");
});

it("requested leave shows in the schedule, and its review has the hours that would be missing", async () => {
  const firm = await companyOfTwo();
  const { admin, ana } = firm;
  await calculateNeed(firm);
  await save(admin, ana, [shift(0, 11, 14)]);
  const { id } = await ana.call("my-week/ask-leave", { dates: { first_day: week, last_day: week } });
  assert.deepEqual((await rowsOf(admin))[0].requested_leave, [shift(0, 0, 24).period]);
  const { coverage } = await admin.call("planning/leave/review", { id, agent: ana.agent });
  assert.equal(Math.round(coverage.missing_hours_after - coverage.missing_hours_before), 3);
});

it("generating leaves the past days of a published week as they are", async () => {
  const firm = await companyOfTwo();
  const past = { week: day(-21) };
  await calculateNeed(firm, past.week);
  await schedules(firm.admin, "save", { ...past, agent: firm.ana.agent, shifts: [shift(-21, 2, 10)] });
  await confirm(firm.admin, "publish", past);
  await generate(firm.admin, { ...past, replaces_edits: true });
  assert.equal((await schedules(firm.admin, "changes", past)).people_changed, 0);
});

it("a team's planner reaches only its members, and people who have gone leave the schedule", async () => {
  const firm = await companyOfTwo();
  const { admin, ana, bruno } = firm;
  const planner = await firm.person("Pia", assignment("planner", "teams", await firm.team("Early", [ana])));
  await calculateNeed(firm);
  const { draft } = await save(admin, bruno, [shift(0, 9, 17)]);
  assert.deepEqual(await namesOf(planner), ["Ana"]);
  for (const outsider of [planner, (await company(account)).admin]) {
    await assert.rejects(schedules(outsider, "save", { agent: bruno.agent, ...draft }), { status: 404 });
    await assert.rejects(outsider.call("planning/contracts/assign", { agents: [bruno.agent] }), { status: 404 });
    await assert.rejects(schedules(outsider, "coverage", { first_day: week, queue: firm.support }), { status: 404 });
  }
  await assert.rejects(planner.call("planning/contracts/save", {}), { code: "contract_shared" });
  await assert.rejects(rowsOf(ana), { status: 403 });
  await generate(planner, { replaces_edits: true });
  await confirm(planner, "publish");
  assert.deepEqual(await draftOf(admin, bruno), draft);
  assert.deepEqual(await namesOf(admin, { only: "unpublished" }), ["Brúno"]);

  await firm.change(bruno.id, { disabled: true });
  assert.deepEqual(await namesOf(admin), ["Ana"]);
});

it("a planner assigns a contract, then generates, edits and publishes a week", needsBrowser, async () => {
  const firm = await companyOfTwo();
  const { admin, ana } = firm;
  const page = await admin.page("/planning/contracts/new");
  const dialog = page.getByRole("dialog");
  await fill(page, { Name: "Mornings", "Shift lengths in hours": "4" });
  await fill(page, { "Only at certain times of day": true });
  await fill(page, { "Maximum days a week": "7", "Maximum days in a row": "7", "Earliest start": "10:00" });
  await fill(page, { "Minimum hours a week": "28", "Latest end": "14:00" });
  await press(page, "Save");
  await page.getByRole("checkbox", { name: "Ana" }).check();
  await press(page, "Assign a contract");
  await fill(dialog, { Contract: "Mornings" });
  await press(dialog, "Save");
  await see(page.getByRole("row", { name: "Ana" }), "Mornings");

  await page.getByRole("link", { name: "Schedule", exact: true }).click();
  await see(page, "Go to the forecast");
  await calculateNeed(firm);
  await press(page, "Next week");
  await press(page, "Generate the schedule");
  await see(page, "Scheduled 2 people.");
  await see(page, "The hours here leave out breaks");
  await page.locator(".schedule-day").first().click();
  const row = page.getByRole("group", { name: "Ana" });
  const bar = row.locator("[data-part=shift]");
  await bar.press("Delete");
  const isEdited = async () => (await draftOf(admin, ana)).is_edited;
  await eventuallyEqual(isEdited, true);
  await press(page, "Undo");
  await eventuallyEqual(isEdited, false);

  const { x, y, width } = await bar.boundingBox();
  const figures = page.locator(".coverage-figures");
  const before = await figures.textContent();
  await page.mouse.move(x + width, y + 5);
  await page.mouse.down();
  await page.mouse.move(x + 1.25 * width, y + 5, { steps: 2 });
  await see(row, "10:00–15:00");
  await eventually(async () => assert.notEqual(await figures.textContent(), before));
  await page.mouse.up();
  await see(row, "ends later than the contract allows");
  await see(row, /must last 4\sh/);

  for (const key of ["ArrowLeft", "ArrowLeft", "ArrowLeft", "Control+z"]) await bar.press(key);
  await row.getByRole("button", { name: "Break, 11:30" }).press("ArrowRight");
  await bar.press("l");
  const breaks = [shift(0, 11.75, 12, { kind: "break", is_paid: true })];
  const locked = shift(0, 9.5, 14.5, { breaks, is_locked: true });
  await eventuallyEqual(async () => (await draftOf(admin, ana)).shifts[0], locked);
  await assertAccessible(page);

  await save(admin, ana, [shift(0, 11, 15)]);
  await bar.press("Delete");
  await see(page, "Another user has changed the week of Ana");
  await row.getByRole("button", { name: "11:00–15:00" }).click();
  await fill(dialog, { Start: "22:00", End: "02:00" });
  await press(dialog, "Save");
  await press(page, "Publish");
  await see(dialog, "Rules are broken for 1 person");
  await press(dialog, "Publish anyway");
  await see(page, "Published:");
  assert.deepEqual((await draftOf(admin, ana)).shifts[0].period, shift(0, 22, 26).period);
});
