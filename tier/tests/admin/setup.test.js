import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { after, afterEach, describe, it } from "node:test";
import { parseDuration } from "../../pages/lib/duration.js";
import {
  assertAccessible,
  closePages,
  editor,
  fill,
  log,
  needsBrowser,
  newPage,
  press,
  see,
  submit,
  write,
} from "../harness/browser/chromium.js";
import { eventuallyEqual } from "../harness/browser/eventually.js";
import { openHistory } from "../harness/browser/navigation.js";
import { openQueue, pageForm, saveForm } from "../harness/browser/page-form.js";
import { addTouchpoint, openTab, openTouchpoint } from "../harness/browser/touchpoint-page.js";
import { company, meet, PASSWORD, setUp, site, user } from "../harness/company.js";
import { cleanUp, folder, freeAddress, serve, start, until } from "../harness/processes.js";

const go = (page, name) => page.getByRole("link", { name, exact: true }).click();
const row = (page, name) => page.getByRole("row", { name });

async function download(page, name) {
  const [file] = await Promise.all([page.waitForEvent("download"), press(page, name)]);
  return readFileSync(await file.path(), "utf8");
}

it("durations are read as typed", () => {
  for (const typed of ["90", "90s", " 1:30 ", "1m30s", "1,5 min", "1.5 Minutes", "1 minuto 30 seg", "９０"])
    assert.equal(parseDuration(typed), 90_000, typed);
  for (const typed of ["soon", "-5", "1,000", "5 months", "1h30"]) assert.ok(Number.isNaN(parseDuration(typed)), typed);
});

describe("administrators and supervisors", needsBrowser, () => {
  afterEach(closePages);
  after(cleanUp);

  it("an empty account becomes a working contact centre", async () => {
    const [server, shop, page] = [await serve(), await site(), await newPage()];
    async function add(group, values) {
      await page.getByRole("group", { name: group }).getByRole("button", { name: "Add" }).last().click();
      await fill(page, values);
    }
    async function savePage(values = {}) {
      await fill(pageForm(page), values);
      await assertAccessible(page);
      await saveForm(page);
    }
    const nextStep = (step) => page.locator("[aria-current=step]").getByText(step);
    await page.goto(await server.link());
    await fill(page, { Company: "Example", "Your name": "Admin", "E-mail": "admin@example.com", Password: "short" });
    await press(page, "Create");
    await see(page, "needs at least 10");
    await assertAccessible(page);
    await fill(page, { Password: PASSWORD });
    await press(page, "Create");

    await nextStep("Create a queue").waitFor();
    await assertAccessible(page);
    await nextStep("Create a queue").click();
    await saveForm(page, { Name: "Overflow" });
    await nextStep("Add agents to it").waitFor();
    await go(page, "Opening hours");
    await press(page, "New opening hours");
    await fill(pageForm(page), {
      Name: "Always",
      "Time zone": "Europe/Madrid",
      Sat: true,
      Sun: true,
      From: "00:00",
      Until: "00:00",
    });
    await add("Special dates", { Date: "2040-01-06" });
    await savePage();
    await go(page, "Queues");
    await press(page, "New queue");
    await savePage({
      Name: "Sales",
      "Wrap-up time": "1:30",
      Dispositions: " Sold \n\nLost\n",
      "Opening hours": "Always",
    });
    await see(page, "This queue has no members yet.");
    await go(page, "Waiting rules");
    await add("Rules", { "After waiting": "10 min", Action: "Add a queue", Queue: "Overflow" });
    await add("Conditions", { Value: "1" });
    await savePage();
    await go(page, "Targets");
    await saveForm(page, { "Answered within": "20" });
    await go(page, "Queues");
    await nextStep("Add agents to it").click();
    await press(page, "New person");
    await add("Skills", { Skill: "es", "Level, 1 to 100": "80" });
    await saveForm(page, { Name: "Ana", "E-mail": "Ana@Example.com", Password: PASSWORD, Sales: true });
    await nextStep("Add a touchpoint").waitFor();
    await go(page, "Templates");
    await press(page, "New template");
    await savePage({ Name: "Hello", Text: "This is {{agent}}" });
    await go(page, "Channel weights");
    await fill(page, { Chat: "33" });
    await press(page, "Save");
    // The template's "Saved" may still be shown, and a form asks before it is left unsaved.
    await page.locator("[data-busy]").waitFor({ state: "detached" });
    await see(page, "Saved");
    await go(page, "Settings");
    await fill(page, { Country: "es", "Conversation retention, in days": "30" });
    await press(page, "Save");
    await submit(page, {}, "Delete");
    await go(page, "Touchpoints");
    await addTouchpoint(page, "App", { Name: "Rider", Routing: "Send to the inbox", Sales: true });
    await openTab(page, "Install");
    await press(page, "New secrets");
    await press(page, "Create");
    await see(page, /^app_/);
    await press(page, "Finish");
    await addTouchpoint(page, "Chat", { Name: "Site", Overflow: true });
    await add("Pre-chat form", { Field: "language" });
    await add("Routes", { Field: "language", Value: "Español", Queue: "Sales", Skill: "es" });
    await savePage({ "Allowed sites": `${shop.url}/`, Greeting: "Buenas" });
    const line = await page.locator("code").first().textContent();
    await assertAccessible(page);

    // Saving a form again changes nothing.
    await openTouchpoint(page, "Site");
    await saveForm(page);
    await go(page, "Queues");
    await openQueue(page, "Sales", "Waiting rules");
    await saveForm(page);
    await go(page.getByRole("navigation", { name: "Queue", exact: true }), "General");
    await page.getByLabel("Wrap-up time").waitFor();
    await saveForm(page);
    await go(page, "Opening hours");
    await go(page, "Always");
    await saveForm(page);
    await go(page, "People");
    await press(row(page, "Ana"), "Edit");
    await saveForm(page);
    await page.getByRole("link", { name: "Test your first chat" }).waitFor();
    const { call } = user({ web: server.web, cookie: `centralita=${(await page.context().cookies())[0].value}` }, "");
    const { settings, hours, policy } = (await call("Admin/ListQueues")).queues[1];
    assert.deepEqual(
      [settings.wrap_up_max_ms, settings.dispositions, hours.hours.schedule],
      [90_000, ["Sold", "Lost"], "Always"],
    );
    assert.deepEqual(policy.policy, {
      rules: [
        { after_ms: 600_000, when: [{ of: "", measure: "MEASURE_AVAILABLE", below: 1 }], add_queue: "queue_1_1" },
      ],
      target: { within_ms: 20_000, percent: 80 },
    });
    assert.deepEqual((await call("Admin/ListSchedules")).schedules[0].schedule.dates, [
      { date: "2040-01-06", openings: [] },
    ]);

    const ana = await newPage();
    await ana.goto(await server.link());
    await see(ana, "was used or has expired");
    await fill(ana, { "E-mail": "ana@example.com", Password: PASSWORD });
    await press(ana, "Sign in");
    await press(ana, "Become available");
    const visitor = await shop.visit(line);
    await see(visitor, "Buenas");
    await visitor.getByLabel("language").fill("español ");
    await meet(visitor, ana);
    await press(ana, "Templates");
    await press(ana, /^Hello/);
    await editor(ana).press("Enter");
    await see(visitor, "This is Ana");
    const { load, skills } = (await call("Admin/ListAgents")).agents[0];
    assert.deepEqual([load, skills], [33, [{ name: "es", level: 80 }]]);
    await press(page, "Hide this list");
    await page.getByRole("region", { name: "Getting started" }).waitFor({ state: "detached" });
    await press(row(page, "Ana"), "Edit");
    await press(page, "End sessions");
    await ana.getByLabel("Password").waitFor();
    await press(page, "Cancel");
    await press(page, "Account");
    await see(page, "This browser");
    await assertAccessible(page);
    await press(page, "Sign out");
    await page.getByLabel("Password").waitFor();
  });

  it("a supervisor reads along, intervenes, and finds it all in the history", async () => {
    const server = await serve();
    const firm = await company(await setUp(server.web, await server.link()));
    const app = await firm.app({}, firm.offered);
    const ana = await (await firm.agent("Ana")).desk();
    await app.begin("Carla", "First");
    const { id, routing } = await until(() => ana.work[0]);
    const page = await firm.admin.page("/live", { permissions: ["clipboard-read", "clipboard-write"] });
    await fill(page, { "Status: Ana": "Lunch" });
    await until(() => ana.presence === "unavailable:lunch");
    await app.begin("Diego", "Second");
    await press(page, "Today");
    await page
      .getByRole("table", { name: "Queues" })
      .getByRole("row", { name: /^Support .* 1 .* s – 0 0 available 2 1 2 1 0 / })
      .waitFor();
    await assertAccessible(page);
    await press(row(page, "Diego"), "Transfer");
    await press(page, /^Billing Inbox/);
    await press(row(page, /Diego.*In the inbox.*Billing/), "Close conversation");
    await submit(page, { Reason: "Spam" }, "Close conversation");
    await go(page, "Carla");
    await ana.say(id, "An answer\nin two lines");
    await see(log(page), "An answer");
    await press(page, "Copy details");
    await see(page, "Copied");
    const link = (await page.evaluate(() => navigator.clipboard.readText())).match(/http\S+/)[0];
    await ana.command("EndContact", { conversation: routing });
    await ana.command("Complete", { conversation: routing, disposition: "Solved" });
    await see(page, "Solved");
    await assertAccessible(page);

    await openHistory(page);
    const customers = page.locator("td a:not(.case-number)");
    const shows = (names) => eventuallyEqual(async () => String(await customers.allTextContents()), names);
    for (const [label, value, names] of [
      ["Queue", "Billing", "Diego"],
      ["Disposition", "Solved", "Carla"],
      ["Channel", "Chat", ""],
      ["Until", "2020-01-01", ""],
    ]) {
      await fill(page, { [label]: value });
      await shows(names);
      await fill(page, { [label]: label === "Until" ? "" : "All" });
      await shows("Carla,Diego");
    }
    await press(page, "By agent");
    await press(page.getByRole("dialog"), "Ana");
    await shows("Carla");
    await press(page.locator(".history-filters"), "Ana");
    await shows("Carla,Diego");
    await assertAccessible(page);
    await press(page, "By contact");
    await page.keyboard.type("carla\n");
    await shows("Carla");
    assert.match(
      await download(page, "Download CSV"),
      /^\ufeffconversation,.*\r\n.*,Carla,.*,Support,Ana,completed,Solved,\d+,\d+\r\n$/,
    );

    await page.context().clearCookies();
    await page.goto(link);
    await fill(page, { "E-mail": "admin@example.com", Password: PASSWORD });
    await press(page, "Sign in");
    assert.match(await download(page, "Download"), /agent Ana\n {4}An answer\n {4}in two lines/);
    await go(page, "Contacts");
    await page.getByRole("searchbox").fill("carla");
    await go(page, "Carla");
    await see(page, "Previous conversations");
    await assertAccessible(page);
    await press(page, "Erase contact");
    await submit(page, {}, "Erase contact");
    await page.goto(link);
    await see(page, "was erased");
  });

  it("try leads from one link to a conversation, goes on with --keep, and leaves nothing behind", async () => {
    const [TMPDIR, page] = [folder(), await newPage()];
    const [chat, desk] = [
      page.frameLocator("[title=Customer]").frameLocator("iframe"),
      page.frameLocator("[title=Agent]"),
    ];
    const server = await start(["try", "--web", await freeAddress(), "--keep", folder()], { TMPDIR });
    await page.goto(await server.link());
    await write(chat, "When are you open?");
    await see(chat, "Monday to Saturday");
    await write(chat, "What does the warranty cover?");
    await see(chat, "covers the frame for ten years");
    await write(chat, "thanks, that is all wrong and broken");
    await see(chat, "Is your question about “Thanks”?");
    await press(chat, "Talk to a person");
    await press(desk, "Accept");
    await see(desk, "Spoke · Bot");
    await see(desk, "Carla Example");
    assert.equal(await server.stop("SIGINT"), 0);
    const again = await server.again();
    await page.goto(await again.link());
    await write(desk, "Still here");
    await see(chat, "Still here");
    assert.equal(await again.stop("SIGINT"), 0);
    const brief = await start(["try", "--web", await freeAddress()], { TMPDIR });
    assert.equal(await brief.stop("SIGINT"), 0);
    assert.deepEqual(readdirSync(TMPDIR), []);
    assert.doesNotMatch(server.output + again.output + brief.output, /WARN|ERROR/);
  });
});
