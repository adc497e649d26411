// The screens of reports: over a call log whose figures the test counts itself, and over real conversations.

import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, afterEach, before, describe, it } from "node:test";
import {
  assertAccessible,
  button,
  closePages,
  fill,
  idle,
  log,
  needsBrowser,
  press,
  see,
  submit,
} from "../harness/browser/chromium.js";
import { assertUsable, choose, focused } from "../harness/browser/desk.js";
import { eventuallyEqual, eventuallyMatch } from "../harness/browser/eventually.js";
import { blankPage } from "../harness/browser/navigation.js";
import { assertKeepsTyping, pageForm, saveForm } from "../harness/browser/page-form.js";
import { company, setUp } from "../harness/company.js";
import { example } from "../harness/example.js";
import { cleanUp, folder, freeAddress, serve, until } from "../harness/processes.js";

const QUEUES = ["Billing", "Sales", "<b>Support</b>"];
const INBOUND = "Inbound conversations";
const AGENTS = 120;
const WEEK = { from: "2026-03-09", to: "2026-03-15" };

/** Two weeks from Monday 2 March. The second has more calls and longer waits, and its Wednesday has none. */
const CALLS = Array.from({ length: 14 }, (_, at) => at + 2).flatMap((day) => {
  const count = day === 11 ? 0 : day < 9 ? 30 : 42;
  return Array.from({ length: count }, (_, at) => ({
    date: `2026-03-${String(day).padStart(2, "0")}`,
    arrival: 9 * 3600 + at * 600,
    queue: QUEUES[at % 3],
    wait: day < 9 ? 10 : at,
    agent: at % 7 === 6 ? "" : `Agent ${(day * 42 + at) % AGENTS}`,
  }));
});
const inWeek = CALLS.filter(({ date }) => date >= WEEK.from);
const inBilling = inWeek.filter(({ queue }) => queue === "Billing");
const serviceLevel = (calls) =>
  `${((100 * calls.filter(({ agent, wait }) => agent && wait <= 20).length) / calls.length).toFixed(1)}%`;

function callLog() {
  const path = join(folder(), "calls.csv");
  const line = ({ date, arrival, queue, wait, agent }) =>
    [date, arrival, queue, 0, wait, agent ? "AGENT" : "HANG", agent ? 100 : 0, agent].join();
  writeFileSync(
    path,
    ["date,arrival_s,type,priority,queue_s,outcome,service_s,agent", ...CALLS.map(line), ""].join("\n"),
  );
  return path;
}

const tile = (page, name) => page.getByRole("region", { name, exact: true });
const figure = (page, name) => page.locator(".key-figure", { has: page.getByText(name, { exact: true }) }).first();
const reads = (locator, text) => locator.filter({ hasText: text }).waitFor();
const shows = (page, name, value) => reads(figure(page, name).locator("strong"), new RegExp(`^${value}$`));
const heading = (page, name) => page.getByRole("heading", { name, exact: true, level: 1 }).waitFor();
const follow = (page, name) => page.getByRole("link", { name }).first().click();
const lines = (scope) => scope.locator("tbody tr");
const hasLines = (scope, count, hasText) => eventuallyEqual(() => lines(scope).filter({ hasText }).count(), count);
const inAddress = (page, name) => new URL(page.url()).searchParams.get(name);
const addressHas = (page, name, value) => eventuallyEqual(() => inAddress(page, name), value);

async function download(page, values) {
  const arriving = page.waitForEvent("download");
  await press(page, "Download");
  await submit(page, values, "Download");
  const file = await arriving;
  return { name: file.suggestedFilename(), text: readFileSync(await file.path(), "utf8") };
}

async function filter(page, dimension, name) {
  await press(page.getByRole("search"), dimension);
  await submit(page, { [name]: true }, "Apply");
}

describe("the screens of reports", needsBrowser, () => {
  let shop;
  before(async () => {
    shop = await example(["--history", callLog()]);
    await shop.report("queues", WEEK);
  });
  afterEach(closePages);
  after(cleanUp);

  async function inTheWeek(path, query) {
    const page = await blankPage(shop.web, shop.admin);
    await page.goto(`${shop.web}${path}?${new URLSearchParams({ domain: "dom_1", ...WEEK, ...query })}`);
    return page;
  }

  it("a dashboard opens on the log's days, compares, keeps its choices in the address, and opens rows", async () => {
    const page = await shop.admin.page("/reports");
    await see(page, "Call log of");
    await assertUsable(page);
    await follow(page, /^Overview/);
    await shows(page, INBOUND, CALLS.length);
    await fill(page, { "First day": WEEK.from });
    await shows(page, "Service level", serviceLevel(inWeek));
    await reads(figure(page, INBOUND).locator(".change.up:not(.better, .worse)"), "20%");
    await reads(figure(page, "Service level").locator(".change.down"), "worse");
    await reads(figure(page, "Service level").locator(".target-missed:has(svg)"), "Target 80% missed");
    await shows(page, "CSAT", "–");
    await assertUsable(page);

    await filter(page, "Queue", "Billing");
    await shows(page, INBOUND, inBilling.length);
    await page.reload();
    await shows(page, "Service level", serviceLevel(inBilling));
    await follow(page, /^Queues$/);
    await heading(page, "Queues");
    await shows(page, INBOUND, inBilling.length);
    await press(page, "Remove the filter: Queue");
    await shows(page, INBOUND, inWeek.length);

    await figure(page, "Service level").click();
    await see(page, "answered and abandoned segments");
    await page.getByRole("columnheader", { name: "Within target" }).waitFor();
    await page.goBack();
    await figure(page, "Inbound abandonment rate").click();
    const abandoned = inWeek.filter(({ agent }) => !agent).length;
    await see(page, `only the abandoned segments. Inbound abandoned: ${abandoned}`);
    await hasLines(page, abandoned);
    await page.goBack();

    // The calls until 10:00 UTC on Monday are Sunday's in Honolulu.
    await press(page, "UTC");
    await page.getByRole("dialog").getByRole("searchbox").fill("honolulu");
    await page.keyboard.press("Enter");
    await shows(page, INBOUND, inWeek.length - 6);
    await fill(page, { Period: "Yesterday" });
    await see(page, "No data for this period");
  });

  it("a typed day counts when it is finished, and a zone is found by today's name", async () => {
    const page = await inTheWeek("/reports/overview");
    await shows(page, INBOUND, inWeek.length);
    const [first, last] = ["First day", "Last day"].map((label) => page.getByLabel(label));
    const daysInAddress = () => [inAddress(page, "from"), inAddress(page, "to")];
    async function assertDays(...days) {
      await eventuallyEqual(async () => [await first.inputValue(), await last.inputValue()], days);
      await eventuallyEqual(daysInAddress, days);
    }
    async function type(field, digits) {
      await field.blur();
      await field.click({ position: { x: 16, y: 16 } });
      await page.keyboard.type(digits);
    }

    await type(last, "12182026");
    await idle(page);
    assert.deepEqual(daysInAddress(), [WEEK.from, WEEK.to]);
    await page.keyboard.press("Enter");
    await assertDays(WEEK.from, "2026-12-18");
    await type(last, "031026");
    await last.blur();
    await see(page, "a four-digit year");
    await assertDays(WEEK.from, "2026-12-18");
    await type(last, "03012026");
    await last.blur();
    await see(page, "cannot be before the first day");
    await assertDays(WEEK.from, "2026-12-18");

    // The answer to the first day arrives while the last is half typed.
    let release;
    const isHalfTyped = new Promise((resolve) => (release = resolve));
    await page.route("**/api/reports/ask*", (route) => isHalfTyped.then(() => route.continue()), { times: 1 });
    await type(first, "03022026");
    await last.click({ position: { x: 16, y: 16 } });
    await addressHas(page, "from", "2026-03-02");
    await page.keyboard.type("031");
    release();
    await shows(page, INBOUND, CALLS.length);
    await page.keyboard.type("02026\n");
    await assertDays("2026-03-02", "2026-03-10");
    await see(page, "Nothing to compare with");
    assert.doesNotMatch(await figure(page, INBOUND).textContent(), /from 0/);

    // A picker changes the value without a key.
    await first.fill("2026-03-12");
    await see(page, "The last day has moved");
    await assertDays("2026-03-12", "2026-03-12");

    await type(first, "03132026");
    await last.click({ position: { x: 16, y: 16 } });
    await addressHas(page, "to", "2026-03-13");
    await focused(last);

    for (const [city, zone] of [
      ["kolk", "Asia/Kolkata"],
      ["tel aviv", "Asia/Tel_Aviv"],
    ]) {
      await page.getByTitle("Time zone").click();
      await page.getByRole("dialog").getByRole("searchbox").fill(city);
      await page.keyboard.press("Enter");
      await addressHas(page, "zone", zone);
      await see(page, "Figures as of");
      await shows(page, INBOUND, 42);
    }
  });

  it("a chart has gaps, a table, a keyboard and a zoom, and its points open their rows", async () => {
    const page = await inTheWeek("/reports/overview");
    const level = tile(page, "Service level");
    await reads(lines(level).nth(2), /11 Mar 2026030–/);
    await see(level, "Service level (right axis)");
    await see(level, "Target 80%");
    await eventuallyEqual(() => level.locator(".bars rect").count(), 6);
    await eventuallyEqual(() => level.locator("path.target").count(), 1);
    await eventuallyEqual(async () => (await level.locator("path.line").getAttribute("d")).match(/M/g).length, 2);
    await press(level, "Show as table");
    await button(level, serviceLevel(inWeek)).first().waitFor();

    const arrivals = tile(page, INBOUND);
    await arrivals.getByRole("application").press("Home");
    await page.keyboard.press("ArrowRight");
    await reads(
      arrivals.locator(".tip"),
      /10 Mar 2026Inbound conversations 42.*3 Mar 2026 30Conversations that a customer/,
    );
    await page.keyboard.press("Enter");
    await heading(page, "Inbound conversations: 42");
    await hasLines(page, 42);
    await see(page, "From the call log");
    await assertAccessible(page);

    await page.goBack();
    await tile(page, "Inbound by weekday and hour").locator("rect.heat").nth(9).click({ force: true });
    await heading(page, "Inbound conversations: 6");
    await see(page, "Weekday: Monday");
    await hasLines(page, 6);

    await page.goBack();
    await idle(page);
    const days = arrivals.locator("g > .dot:not(.ringed)");
    await days.nth(3).hover({ force: true });
    await page.mouse.down();
    await days.nth(6).hover({ force: true });
    await page.mouse.up();
    await see(arrivals, /Zoomed in: .*12 Mar 2026 to .*15 Mar 2026/);
    await eventuallyEqual(() => days.count(), 4);
    await press(arrivals, "Reset zoom");
    await focused(arrivals.getByRole("application"));
    await eventuallyEqual(() => days.count(), 7);

    for (const key of ["End", "+", "ArrowLeft", "ArrowLeft", "ArrowLeft"]) await page.keyboard.press(key);
    await see(arrivals, /Zoomed in: .*12 Mar 2026 to .*14 Mar 2026/);
    await page.keyboard.press("Enter");
    await hasLines(page.locator(".row-list"), 42, "12 Mar 2026");
  });

  it("a chart draws no zero for a row that a ranking left out, but does draw a rate of zero", async () => {
    const report = { data_set: "legs", groupings: ["weekday"], chart: "bars" };
    const ranking = { measure: "inbound", rising: false, top: 2 };
    const firstHour = { dimension: "hour_of_day", values: ["9"] };
    const tiles = [
      { title: "Busiest", report: { ...report, measures: ["inbound"], ranking } },
      { title: "Rate", report: { ...report, measures: ["abandonment"], filters: [firstHour] } },
    ];
    const content = { kind: "dashboard", tiles };
    const { id } = await shop.admin.call("reports/save", { name: "Zeros", span: "last_7_days", content });
    const page = await inTheWeek(`/reports/${id}`);
    await hasLines(tile(page, "Busiest"), 5, /–$/);
    await hasLines(tile(page, "Rate"), 6, /day0(\.0)?%$/);
    await shop.admin.call("reports/delete", { id });
  });

  it("a partial week is named by its counted days, and is compared with the same days before", async () => {
    const page = await inTheWeek("/reports/new-report", { from: "2026-03-10", to: "2026-03-16" });
    await fill(page, { "Grouping 1": "Week", "Service level": true });
    await page.locator("path.partial").waitFor({ state: "attached" });
    await fill(page, { "Grouping 2": "Queue" });
    const billing = lines(page.locator(".answer-table")).filter({ hasText: "Billing" });
    await reads(billing.locator("th"), /^10\s?–\s?15 Mar 2026 6 days$/);
    const [inbound, level] = await billing.locator("td").all();
    await reads(inbound, /^70up by 16.7%$/);
    await eventuallyMatch(() => inbound.getAttribute("title"), /^3\s?–\s?8 Mar 2026: 60/);
    await reads(level.locator(".change.down"), "worse");
  });

  it("a pivot table has true subtotals, a target and a custom measure, which are saved with it", async (test) => {
    const page = await shop.admin.page("/reports/new-report");
    await fill(page, { "Search measures": "service lev", "Service level": true });
    await idle(page);
    assert.equal(await page.getByLabel("Answered", { exact: true }).count(), 0);
    await press(page, `Remove ${INBOUND}`);
    await fill(page, { "Grouping 1": "Queue", "Grouping 2": "Week", "Grouping 3": "Weekday" });
    await press(page, "Pivot table");
    await press(page, "Set targets");
    await submit(page, { "Service level (%)": "62.5" }, "Apply");

    await press(page, "Add a custom measure");
    await fill(page, { Name: "Work per call", Formula: "handling_ms /", Format: "Duration" });
    await press(page, "Apply");
    await reads(page.getByRole("dialog").getByRole("alert"), "formula");
    await press(page, "Insert a measure");
    await page.keyboard.type("volume answered\n");
    await focused(page.getByLabel("Formula", { exact: true }));
    await submit(page, {}, "Apply");
    await press(page, "Save");
    await submit(page, { Name: "Weeks" });
    await heading(page, "Weeks");
    const id = new URL(page.url()).pathname.split("/").at(-1);
    test.after(() => shop.admin.call("reports/delete", { id }));

    const ofBilling = CALLS.filter(({ queue }) => queue === "Billing");
    const onMondays = ofBilling.filter(({ date }) => new Date(date).getUTCDay() === 1);
    const subtotal = lines(page).filter({ hasText: /Billing.*Subtotal/ });
    await reads(subtotal.locator("td").first(), `${serviceLevel(onMondays)} Target 62.5% missed`);
    await reads(subtotal.locator(".line-total").first(), serviceLevel(ofBilling));
    await reads(subtotal.locator("td").last(), /^1:40$/);
    await reads(page.locator("tfoot .line-total").first(), serviceLevel(CALLS));
    await see(page, "Target 62.5% met");
    await see(page, "Targets: Service level 62.5%");
    await assertUsable(page);
    await subtotal.getByRole("link").first().click();
    await hasLines(page.locator(".row-list"), onMondays.length);
  });

  it("a table sorts, searches, turns pages and prints whole, and Back returns to its cell", async () => {
    const page = await inTheWeek("/reports/agents-dashboard");
    const agents = tile(page, "Agents");
    const names = [...new Set(inWeek.map(({ agent }) => agent))].filter(Boolean);
    await see(agents, `1–10 of ${names.length}`);
    await press(agents, "Agent");
    await press(agents, "Next page");
    const eleventh = names.sort(new Intl.Collator("en", { numeric: true }).compare)[10];
    await reads(lines(agents).first().locator("th"), new RegExp(`^${eleventh}$`));
    const cell = lines(agents).first().getByRole("link").first();
    await lines(agents).nth(1).getByRole("link").first().press("ArrowUp");
    await focused(cell);
    await page.keyboard.press("Enter");
    await hasLines(page.locator(".row-list"), inWeek.filter(({ agent }) => agent === eleventh).length);
    await follow(page, "Back");
    await focused(cell);
    await see(agents, "11–20 of");
    await eventuallyEqual(() => page.locator(".screen").evaluate(({ scrollTop }) => scrollTop > 0), true);

    await page.evaluate(() => dispatchEvent(new Event("beforeprint")));
    await page.emulateMedia({ media: "print" });
    await hasLines(agents.getByRole("table").first(), names.length);
    await see(page, /15 Mar 2026 · UTC/);
    await button(page, "Print").waitFor({ state: "hidden" });
    await page.emulateMedia({ media: "screen" });
    await page.evaluate(() => dispatchEvent(new Event("afterprint")));
    await see(agents, "11–20 of");

    await agents.getByRole("searchbox").fill("agent 117");
    await hasLines(agents, 1);
    await page.setViewportSize({ width: 390, height: 780 });
    const fits = ({ scrollWidth, clientWidth }) => scrollWidth <= clientWidth;
    for (const part of ["html", ".screen"]) await eventuallyEqual(() => page.locator(part).evaluate(fits), true);
  });

  it("a list turns its pages by cursor, and copies and files have what the screen has", async (test) => {
    const page = await inTheWeek("/reports/contacts", { order: "oldest" });
    await reads(lines(page).first(), "9 Mar 2026");
    await filter(page, "Queue", "Billing");
    await hasLines(page, 50, "Billing");
    await fill(page, { Order: "Newest first" });
    await reads(lines(page).first(), "15 Mar 2026");
    await press(page, "Next page");
    await hasLines(page, inBilling.length - 50);
    await reads(lines(page).last(), "9 Mar 2026");
    await fill(page, { Order: "Oldest first" });
    await hasLines(page, 50);
    await addressHas(page, "order", "oldest");

    const headings = async () => (await page.getByRole("columnheader").allTextContents()).slice(1);
    const chosen = [...(await headings()).filter((name) => name !== "Queue"), "Priority"];
    await press(page, "Columns");
    await submit(page, { Queue: false, Priority: true }, "Apply");
    await page.getByRole("columnheader", { name: "Priority" }).waitFor();
    await press(page, "Customise");
    await press(page, "Save");
    await submit(page, { Name: "Priorities" });
    await heading(page, "Priorities");
    const id = new URL(page.url()).pathname.split("/").at(-1);
    test.after(() => shop.admin.call("reports/delete", { id }));
    await hasLines(page, 50);
    await eventuallyEqual(headings, chosen);
    const list = await download(page, { Format: "CSV", Separator: "Tab" });
    const [header, ...rows] = list.text.trim().split(/\r?\n/);
    assert.deepEqual(header.replace(/ \(.*?\)/g, "").split("\t"), chosen);
    assert.equal(rows.length, CALLS.filter(({ queue }) => queue === "Billing").length);

    // The list before its copy still has the week and the queue.
    await page.evaluate(() => history.go(-2));
    await heading(page, "Segments");
    await follow(page, "All reports");
    await follow(page, /^Queue totals/);
    await heading(page, "Queue totals");
    const totals = await download(page, { Separator: "Semicolon, with decimal commas" });
    assert.match(totals.text, new RegExp(`Billing;.*\\b${inBilling.length};`));
    assert.match((await download(page, { Format: "Excel" })).name, /\.xlsx$/);
    await page.getByLabel("Hours counted in wait and reply times").selectOption("business");
    await press(page, "Customise");
    await eventuallyEqual(() => page.getByLabel("Count only business hours").isChecked(), true);
  });

  it("the builder offers what goes together, and a report is saved, scheduled and deleted", async () => {
    const page = await shop.admin.page("/reports");
    await press(page, "New report");
    await eventuallyEqual(() => button(page, "Heat map").isDisabled(), true);
    await fill(page, { "Grouping 1": "Queue", "Service level": true });
    await press(page, "Bars");
    await idle(page);
    assert.ok(await button(page, "Stacked").isDisabled());
    await reads(page.locator(".answer-table tfoot"), serviceLevel(CALLS));
    await see(page, "<b>Support</b>");
    await assertUsable(page);

    await page.reload();
    await fill(page, { "Data set": "Agents" });
    await fill(page, { "Grouping 1": "Channel" });
    await eventuallyEqual(() => page.getByLabel("Occupancy").isDisabled(), true);
    await button(page, "Bars").and(page.locator("[aria-pressed=true]")).waitFor();
    await press(page, "Save");
    await submit(page, { Name: "Answers", "Share with the workspace": true });
    await heading(page, "Answers");
    await reads(page.locator(".answer-table tfoot"), String(CALLS.filter(({ agent }) => agent).length));

    await choose(page, "Send by e-mail…");
    await see(page, "No mail server is set up");
    await assertAccessible(page);
    await assertKeepsTyping(pageForm(page).locator("textarea"), "boss@example.com");
    await saveForm(page, { When: "Every day, for the day before" });
    await focused(page.locator(".schedules"));
    await see(page, "None yet");
    await choose(page, "Edit", "Change or send");
    await heading(page, "By e-mail: Answers");
    await eventuallyEqual(() => pageForm(page).locator("textarea").inputValue(), "boss@example.com");
    await page.goBack();
    await choose(page, "Pause", "Change or send");
    await see(page, "Paused");
    await choose(page, "Delete");
    await submit(page, {}, "Delete");
    await see(page, "that you create or customise");
    assert.deepEqual(await shop.admin.call("reports/schedules"), []);
  });

  it("a schedule is changed at its own address, and shows why its last mail has not left", async () => {
    // Nothing listens there.
    const smtp = `smtp://user:secret@${await freeAddress()}?from=reports@example.com`;
    const server = await serve({ env: { CENTRALITA_SMTP: smtp } });
    const { admin } = await company(await setUp(server.web, await server.link()));
    const plan = { zone: "UTC", addresses: ["boss@example.com"] };
    const { id } = await admin.call("reports/schedule", { report: "tags", plan });
    const page = await admin.page(`/reports/tags/schedules/${id}`);
    await eventuallyEqual(() => pageForm(page).locator("textarea").inputValue(), "boss@example.com");
    await saveForm(page);
    await focused(page.locator(".schedules"));
    await choose(page, "Send it to me now", "Change or send");
    await see(page, "The mail server is not responding");
    await press(page, /^(Waiting|Not sent)/);
    await see(page.getByRole("dialog"), "admin@example.com");
    await server.stop();
  });

  it("an own dashboard has tiles that are added, built, ordered and sized", async () => {
    const page = await shop.admin.page("/reports");
    await press(page, "New dashboard");
    for (const name of ["most abandons", "a new tile"]) {
      await press(page, "Add a tile");
      await page.getByRole("dialog").getByRole("searchbox").fill(name);
      await page.keyboard.press("Enter");
    }
    await fill(page, { Title: "Demand" });
    await press(page, "Done");
    await button(page, "Move earlier: Demand").press("Enter");
    await see(page, "Demand is tile 1 of 2.");
    await focused(button(page, "Move earlier: Demand"));
    await fill(page, { "Width: Demand": "Two thirds" });
    await assertUsable(page);
    await press(page, "Save");
    await submit(page, { Name: "Mine" });
    await heading(page, "Mine");
    const { saved } = await shop.admin.call("reports/library");
    const { id, content } = saved.find(({ name }) => name === "Mine");
    assert.deepEqual(
      content.tiles.map(({ title, width }) => `${title} ${width}`),
      ["Demand two_thirds", "Most abandons half"],
    );

    await press(page, "Edit");
    await reads(tile(page, "Most abandons"), "Billing");
    await tile(page, "Most abandons").getByRole("heading").hover();
    await page.mouse.down();
    await tile(page, "Demand").getByRole("heading").hover();
    // The tile moves a little just before the drop, as it does when a notice above it goes away.
    await tile(page, "Demand").evaluate(({ style }) => style.setProperty("translate", "0 -3rem"));
    await page.mouse.up();
    await see(page, "Most abandons is tile 1 of 2.");
    await press(page, "Cancel");
    await button(page, "Edit").waitFor();
    await shop.admin.call("reports/delete", { id });
    await page.goBack();
    await see(page, "This report was deleted");
  });

  it("a failure can be tried again, and the dictionary speaks Spanish", async () => {
    const page = await shop.admin.page("/reports", { locale: "es" });
    await page.route("**/api/reports/ask*", (route) => route.abort(), { times: 1 });
    await follow(page, /^Resumen/);
    await page.getByRole("alert").getByRole("button").click();
    await shows(page, "Conversaciones entrantes", CALLS.length);
    await follow(page, "Todos los informes");
    await follow(page, "Diccionario de datos");
    await page.getByRole("searchbox").fill("abandonment recibidas");
    await hasLines(page, 1);
    await see(page, "Abandonadas ÷ recibidas.");
    await assertAccessible(page);
  });

  it("a figure leads to its conversation, and an agent has only their own", async () => {
    const firm = await company({ web: shop.web, cookie: shop.admin.cookie });
    const ana = await firm.agent("Ana");
    const desk = await ana.desk();
    await (await firm.app({}, firm.offered)).begin("Carla", "The saddle is torn");
    const { routing } = await until(() => desk.work[0]);
    await desk.command("EndContact", { conversation: routing });
    await desk.command("Complete", { conversation: routing, disposition: "Solved" });
    const ben = await firm.agent("Ben");
    await firm.settle();

    const page = await firm.admin.page("/reports/agents-dashboard");
    await figure(page, "Handled").click();
    await see(page, "Carla");
    await follow(page, "Open");
    await see(log(page), "The saddle is torn");
    await press(page, "Back");
    await heading(page, "Handled: 1");

    const own = await ana.page("/reports/overview");
    await see(own, "Agents see their own figures");
    await follow(own, /^My figures/);
    await shows(own, "Handled", 1);
    assert.equal(await button(own.getByRole("search"), "Agent").count(), 0);
    const reports = [{ data_set: "legs", measures: ["handled"] }];
    assert.deepEqual((await ben.call("reports/ask", { reports })).results[0].answer.totals, [0]);
  });
});
