// The live view: its socket, its calls and its page.

import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { ANSWERS, botServer, chatWith, newBot } from "../harness/bots/bots.js";
import { button, fill, needsBrowser, newPage, press, see, submit } from "../harness/browser/chromium.js";
import { assertUsable, focused } from "../harness/browser/desk.js";
import { eventually, eventuallyEqual } from "../harness/browser/eventually.js";
import { modulesAt } from "../harness/browser/modules.js";
import { blankPage, openHistory } from "../harness/browser/navigation.js";
import { assertKeepsTyping, saveForm } from "../harness/browser/page-form.js";
import { company } from "../harness/company.js";
import { chatVisitor } from "../harness/flows.js";
import { addQueues, eachOf } from "../harness/people.js";
import { until } from "../harness/processes.js";
import { addMadeUpAgents, setTarget, watcher } from "../harness/reports/live.js";
import { sharedAccount } from "../harness/shared-account.js";

const account = sharedAccount();
const watch = (firm, user = firm.admin, wish = undefined) => watcher(account.web, firm.domain, user, wish);
const names = (rows) => rows.map(({ name }) => name).sort();
const offeredIn = (firm, queue) => ({ to_queue: { ...firm.offered.to_queue, queues: [queue] } });

async function bind(firm, user, queues) {
  const { id, agent, email } = user;
  await firm.admin.call("users/save", { user: { id, agent, email, name: "Sam", role: "supervisor", queues } });
}

/** Each customer writes when the previous is routed. */
async function arrive(firm, app, ...customers) {
  for (const name of customers) {
    await app.begin(name, `I am ${name}`);
    await firm.settle();
  }
}

describe("the live view's snapshot", () => {
  it("has the core's places and the service level, and sends only what changes", async () => {
    const firm = await company(account, { weights: [{ channel: "CHANNEL_DIGITAL_CONNECT", points: 40 }] });
    await setTarget(firm, firm.support, 80, 600_000);
    const ana = await firm.agent("Ana");
    const ben = await firm.agent("Ben", [firm.billing]);
    const desk = await ana.desk();
    const seen = watch(firm);
    const places = () => seen.row("agents", ana.agent)?.load?.places.digital_connect;
    await until(() => places() === 2 && seen.row("agents", ben.agent).presence === "available");
    await arrive(firm, await firm.app({}, firm.offered), "Carla", "Diego", "Elena");
    await until(() => desk.work.length === 2);
    await desk.say(desk.work[0].id, "An answer");

    const isAfterAnswer = ({ queued, working, held_unanswered }) =>
      `${queued} ${working} ${held_unanswered}` === "1 2 1";
    const load = await until(() => seen.rows("loads").find(isAfterAnswer));
    assert.deepEqual([load.in_inbox, load.unanswered], [0, 2]);
    const newsSoFar = seen.news.length;
    const service = () => seen.row("queues", firm.support).service.find(({ minutes }) => minutes === 15);
    await until(() => places() === 0 && service()?.counted === 2);
    assert.equal(service().in_time, 2);
    await until(() => seen.rows("queue_tallies").some((one) => one.arrived === 3 && one.answered === 2));
    await until(() => seen.rows("curves")[0]?.arrived.reduce((total, count) => total + count) === 3);

    await desk.command("Transfer", { conversation: desk.work[0].routing, target: { queue: firm.billing } });
    const { agent, handled, replied } = await until(() => seen.rows("agent_tallies").find((one) => one.handled));
    assert.deepEqual([agent, handled, replied], [ana.agent, 1, 1]);
    await until(() => seen.rows("queue_tallies").some((one) => one.answered === 3));
    await firm.admin.call("Supervisor/SetPresence", { agent: ana.agent, intent: { unavailable: { reason: "lunch" } } });
    await until(() => seen.row("agents", ana.agent).presence === "unavailable:lunch");
    const later = seen.news.slice(newsSoFar).flatMap(({ agents }) => Object.keys(agents ?? {}));
    assert.deepEqual([...new Set(later)], [ana.agent]);
    await until(() => Object.entries(seen.news.at(-1)).every(([name, part]) => name === "status" || !part));
  });

  it("lists what a query lists, under each filter and page", async () => {
    const firm = await company(account);
    await firm.admin.call("settings/save", { settings: { tags: ["VIP"] } });
    const ana = await firm.agent("Ana Núñez");
    const desk = await ana.desk();
    await arrive(firm, await firm.app({}, firm.offered), "Carla");
    const { id } = await until(() => desk.work[0]);
    await desk.say(id, "An answer");
    await ana.call("conversations/tag", { conversation: id, add: ["VIP"] });
    const bulk = await firm.app({}, { simplified: { queues: [firm.billing] } });
    await eachOf(Array.from({ length: 101 }), (_, at) => bulk.begin(`Bulk ${at}`, "Hello"));
    const seen = watch(firm);
    await until(() => seen.rows("loads").some((one) => one.in_inbox === 101));
    await seen.wish({ list: {} });
    for (const [filter, count] of [
      [{ after: seen.outline.next }, 102],
      [{}, 102],
      [{ queue: firm.billing }, 101],
      [{ agent: ana.agent }, 1],
      [{ tag: "VIP" }, 1],
      [{ waiting: true }, 101],
      [{ channel: "chat" }, 0],
      [{ search: "nunez an" }, 1],
      [{ search: "carla", queue: firm.billing }, 0],
    ]) {
      await seen.wish({ list: filter });
      const { rows, next } = (await firm.admin.call("live", { filter })).conversations;
      const ids = rows.map((row) => row.id);
      assert.deepEqual(seen.outline, { ids, next, count }, JSON.stringify(filter));
      assert.deepEqual(names(seen.rows("conversations")), names(rows));
    }
    await seen.wish({ list: { search: "x".repeat(5000) } });
    assert.equal(seen.list_problem.reason, "INVALID");
  });

  it("is cut to a supervisor's queues, and follows the rights and the session", async () => {
    const firm = await company(account);
    const [ana, sam] = [await firm.agent("Ana"), await firm.agent("Sam", [], "supervisor")];
    const ben = await firm.agent("Ben", [firm.billing]);
    await bind(firm, sam, [firm.support]);
    await arrive(firm, await firm.app(), "Carla");
    const other = await firm.app({}, { simplified: { queues: [firm.billing] } });
    await arrive(firm, other, "Xenia");
    const [all, own, agents] = [watch(firm), watch(firm, sam, { list: { within: [] } }), watch(firm, ana)];
    await until(() => all.rows("conversations").length === 2 && own.rows("queue_tallies").length);
    assert.deepEqual(names(own.rows("conversations")), ["Carla"]);
    for (const foreign of [firm.billing, ben.agent, other.touchpoint, "Xenia"]) {
      assert.ok(JSON.stringify(all.news).includes(foreign), foreign);
      assert.ok(!JSON.stringify(own.news).includes(foreign), foreign);
    }
    assert.equal((await until(() => agents.refused)).code, "needs_right");
    assert.deepEqual(agents.news, []);

    await bind(firm, sam, [firm.billing]);
    await until(() => String(names(own.rows("conversations"))) === "Xenia");
    assert.deepEqual(names(own.rows("agents")), ["Ben"]);
    await firm.admin.call("users/sign-out", { id: sam.id });
    assert.equal((await until(() => own.refused)).reason, "UNAUTHENTICATED");
  });

  it("counts the customers in flows and with bots", async () => {
    const firm = await company(account);
    const visitor = await chatVisitor(await chatWith(firm, await newBot(firm, {}, { answers: ANSWERS })));
    await visitor.ask("when do you open");
    const seen = watch(firm, firm.admin, {});
    const { customers, with_bot } = await until(() => seen.rows("flows")[0]);
    assert.deepEqual([customers, with_bot], [1, 1]);
    assert.deepEqual([seen.rows("loads"), seen.rows("conversations")], [[], []]);
    await firm.admin.call("conversations/leave-flow", { id: await visitor.conversation() });
    await until(() => !seen.rows("flows").length && seen.rows("loads")[0]?.queued === 1);
  });
});

describe("a supervisor's calls", () => {
  it("move agents within the supervised queues alone, and are audited", async () => {
    const firm = await company(account);
    const spare = (await addQueues(firm.admin, 1)).get("Orders 1");
    const [ana, sam] = [
      await firm.agent("Ana", [firm.support, firm.billing]),
      await firm.agent("Sam", [], "supervisor"),
    ];
    const ben = await firm.agent("Ben", [firm.billing]);
    await bind(firm, sam, [firm.support, spare]);
    await sam.call("agents/join", { agent: ana.agent, queues: [spare] });
    await sam.call("agents/leave", { agent: ana.agent, queues: [firm.support] });
    const [last] = (await firm.admin.call("audit")).rows;
    assert.deepEqual([last.action, last.actor, last.outcome], ["agents/leave", sam.email, "OK"]);

    const forbidden = { reason: "FORBIDDEN" };
    await assert.rejects(sam.call("agents/leave", { agent: ana.agent, queues: [firm.billing] }), forbidden);
    await assert.rejects(sam.call("agents/join", { agent: ben.agent, queues: [spare] }), forbidden);
    await assert.rejects(ana.call("agents/join", { agent: ana.agent, queues: [firm.support] }), forbidden);
    await assert.rejects(sam.call("agents/join", { queues: [spare] }), { reason: "UNKNOWN" });
    const { agents } = await firm.admin.call("Admin/ListAgents");
    const queues = agents.map(({ settings }) => settings.queues.toSorted());
    assert.deepEqual(queues, [[firm.billing, spare], [], [firm.billing]]);
  });

  it("keep a layout for each user, and refuse one that makes no sense", async () => {
    const firm = await company(account);
    const sam = await firm.agent("Sam", [], "supervisor");
    const first = await sam.call("live/layout");
    const widgets = [{ kind: "agents", width: "half", height: "tall" }];
    await sam.call("live/save-layout", { widgets });
    await assert.rejects(sam.call("live/save-layout", { widgets: [...widgets, ...widgets] }), { code: "widget_twice" });
    const crossed = { away_ms: { warning: 2, critical: 1 } };
    await assert.rejects(sam.call("live/save-layout", crossed), { code: "thresholds_crossed" });
    assert.deepEqual(await sam.call("live/layout"), { ...first, widgets });
    assert.deepEqual(await firm.admin.call("live/layout"), first);
  });
});

describe("the live view's page", needsBrowser, () => {
  const widget = (page, name) => page.getByRole("region", { name, exact: true });
  const row = (page, list, name) => widget(page, list).getByRole("row", { name });
  const firstCells = (page, list) =>
    widget(page, list).locator("td:first-child :is(a, button):not(.case-number)").allTextContents();
  const lists = (page, list, ...wanted) => eventuallyEqual(() => firstCells(page, list), wanted);
  const open = (page, firm, path) => page.goto(`${account.web}${path}?domain=${firm.domain}`);

  it("shows the queue in trouble first, also on a phone, and fixes it", async () => {
    const firm = await company(account);
    const trade = (await addQueues(firm.admin, 58)).get("Trade 5");
    await firm.admin.call("live/save-layout", { thresholds: { waiting: { warning: 1, critical: 3 }, wait_ms: {} } });
    await arrive(firm, await firm.app({}, offeredIn(firm, trade)), "Carla", "Diego", "Elena");
    await arrive(firm, await firm.app(), "Fabio");
    const ana = await (await firm.agent("Ana")).desk();
    const page = await firm.admin.page("/live", { viewport: { width: 390, height: 740 } });
    await lists(page, "Queues", "Trade 5", "Support");
    await row(page, "Queues", /^Trade 5 Critical No agents available Waiting 3 /).waitFor();
    const burning = button(widget(page, "Needs attention"), /^Critical: Trade 5 No agents available · 3 waiting/);
    const { y, height } = await burning.boundingBox();
    assert.ok(y + height < 740, `it ends at ${y + height}`);
    await assertUsable(page);

    await page.setViewportSize({ width: 1440, height: 860 });
    await press(row(page, "Queues", "Trade 5"), "Pause");
    await submit(page, {}, "Pause");
    await row(page, "Queues", /^Trade 5 Critical Paused/).waitFor();
    await press(widget(page, "Needs attention"), /Trade 5 Paused/);
    await page.getByRole("menuitem", { name: "Add an agent" }).click();
    await press(page, /^Ana Can take/);
    await see(row(page, "Agents", "Ana"), "Trade 5");
    await press(row(page, "Queues", "Trade 5"), "Resume");
    await until(() => ana.work.length === 3);
    await press(page, "58 quiet queues");
    await row(page, "Queues", /^Orders 1 /).waitFor();
    await press(row(page, "Agents", "Ana"), "Change queues");
    await page.getByRole("dialog").getByLabel("Support").click();
    await assertUsable(page);
    await submit(page, { Billing: true });
    await row(page, "Agents", /Ana.* Billing/)
      .filter({ hasNotText: "Support" })
      .waitFor();
  });

  it("leads from an agent to her conversations, keeps its filter, and tells who is full", async () => {
    const firm = await company(account, { weights: [{ channel: "CHANNEL_DIGITAL_CONNECT", points: 100 }] });
    await (await firm.agent("Ana Ruiz")).desk();
    await arrive(firm, await firm.app({}, firm.offered), "Carla", "Diego");
    await (await firm.agent("Ben", [firm.billing])).desk();
    const page = await firm.admin.page("/live");
    await see(widget(page, "Spare capacity"), "2 available, 1 at capacity");
    await press(row(page, "Conversations", "Diego"), "Transfer");
    await button(page, "Support 1 available, spare capacity: 0").waitFor();
    const anchor = await button(row(page, "Conversations", "Diego"), "Transfer").boundingBox();
    const popover = await page.getByRole("dialog").boundingBox();
    assert.ok(Math.abs(popover.x + popover.width - anchor.x - anchor.width) < 2, "it opens at its button");
    const targets = async () => (await page.locator(".picks small").allTextContents()).slice(0, 2);
    await eventuallyEqual(targets, ["Can take 1, handling 0", "At capacity, handling 1"]);
    await page.keyboard.press("Escape");

    await press(widget(page, "Agents"), "Ana Ruiz");
    await lists(page, "Conversations", "Carla");
    await fill(page, { Queue: "Support" });
    await page.getByRole("link", { name: "Carla" }).click();
    await press(page, "Back");
    await page.reload();
    await lists(page, "Conversations", "Carla");
    await lists(page, "Queues", "Support");
    await see(widget(page, "Spare capacity"), "1 available, 1 at capacity");
    await press(page, "Clear filters");
    await lists(page, "Conversations", "Carla", "Diego");
    await fill(page, { Search: "ruiz" });
    await lists(page, "Conversations", "Carla");
    await lists(page, "Agents", "Ana Ruiz");
  });

  it("draws only the visible ones of 5,000 agents, and reaches the last and her actions by keyboard", async () => {
    const firm = await company(account);
    const zoe = await firm.agent("Zoe");
    const desk = await zoe.desk();
    const page = await blankPage(account.web, firm.admin, { viewport: { width: 1366, height: 768 } });
    await addMadeUpAgents(page, 4999);
    await open(page, firm, "/live");
    const teams = page.locator("[data-kind=teams]");
    const cells = teams.locator(".agent-cell");
    await see(teams, "Signed in 5,000");
    const { y, height } = await teams.boundingBox();
    assert.ok(y + height <= 768, `the grid ends at ${y + height}`);
    assert.ok((await cells.count()) < 150);
    await see(page, "something to report: Backlog, In flows, Touchpoints");

    await cells.first().press("End");
    await page.keyboard.press("Enter");
    await fill(page.locator("dialog"), { "Status: Zoe": "Lunch" });
    await until(() => desk.presence === "unavailable:lunch");
    await page.keyboard.press("Escape");
    await focused(cells.filter({ hasText: /Zoe.*Lunch/ }));
    await press(teams, "Not available 1");
    await press(teams, "Compact");
    await button(teams, /^Zoe, Lunch for/).waitFor();
    await eventuallyEqual(() => cells.count(), 1);
  });

  it("counts work from the inbox against its channel's target", async () => {
    const firm = await company(account);
    await setTarget(firm, firm.support, 80, 600_000);
    const targets = { digital_connect: { percent: 95, within_ms: 1000 } };
    await firm.admin.call("queues/save-channel-targets", { queue: firm.support, targets });
    await arrive(firm, await firm.app(), "Carla");
    const lateAt = Date.now() + 1100;
    const desk = await (await firm.agent("Ana")).desk();
    const page = await firm.admin.page("/live");
    await until(() => Date.now() > lateAt);
    await desk.command("Assign", { conversation: (await firm.live())[0].routing });
    await row(page, "Queues", /^Support Critical.* 0% Critical Target 95%/).waitFor();
    const tile = widget(page, "Service level, 15 min");
    await see(tile, "Last hour 0%");
    await fill(page, { Channel: "Chat" });
    await see(tile, "Target 80% in 10 min");
    await see(tile, "Last hour –");
  });

  it("keeps rows in place under the pointer and the focus", async () => {
    const firm = await company(account);
    await arrive(firm, await firm.app(), "Carla", "Diego", "Elena");
    const close = async () =>
      firm.admin.call("Supervisor/ForceClose", { conversation: (await firm.live())[0].routing });
    const page = await firm.admin.page("/live");
    await row(page, "Queues", /^Support 3/).waitFor();
    const diego = row(page, "Conversations", "Diego");
    await diego.hover();
    const place = await diego.boundingBox();
    await close();
    await see(row(page, "Conversations", "Carla"), "No longer listed");
    assert.deepEqual(await diego.boundingBox(), place);
    await page.mouse.move(0, 0);
    await lists(page, "Conversations", "Diego", "Elena");

    await page.getByLabel("Select Elena").press("Tab");
    await close();
    await see(diego, "No longer listed");
    await focused(page.getByRole("link", { name: "Elena" }));
    await page.keyboard.press("Alt+K");
    await lists(page, "Conversations", "Elena");
    await openHistory(page);
    await see(page, /^2 conversations$/);
    await fill(page, { Queue: "Billing" });
    await see(page, /^0 conversations$/);
  });

  it("is arranged by keyboard, and saves that with its thresholds", async () => {
    const firm = await company(account);
    await arrive(firm, await firm.app(), "Carla");
    const page = await firm.admin.page("/live");
    const saved = () => firm.admin.call("live/layout");
    await press(page, "Edit layout");
    await button(widget(page, "Queues"), "Move earlier").focus();
    for (let presses = 0; presses < 6; presses++) await page.keyboard.press("Enter");
    await focused(button(widget(page, "Queues"), "Move earlier"));
    await fill(widget(page, "Queues"), { Width: "¾ wide", Height: "Tall" });
    await press(widget(page, "Touchpoints"), "Remove");
    await press(widget(page, "Waiting"), "Remove");
    await assertUsable(page);
    await press(page, "Add a widget");
    await page.getByRole("menuitem", { name: "Waiting" }).press("Enter");
    await widget(page, "Unanswered").locator(".grip").dragTo(widget(page, "Spare capacity"));
    await see(page, "Unanswered: place 3 of 12");
    await press(page, "Done");
    await press(page, "Thresholds");
    const waiting = page.getByRole("group", { name: "Waiting conversations" });
    await focused(waiting.getByLabel("Warning"));
    await assertUsable(page);
    await assertKeepsTyping(waiting.getByLabel("Critical"), "1");
    await press(page, "Save");
    await see(page, "Waiting conversations: lower the warning");
    await fill(waiting, { Warning: "" });
    await saveForm(page);
    const { thresholds, widgets } = await saved();
    assert.deepEqual([thresholds.waiting.critical, widgets[0].width, widgets[0].height], [1, "three_quarters", "tall"]);

    await row(page, "Queues", /^Support Critical/).waitFor();
    await eventually(async () => {
      const titles = await page.locator(".widget h2").allTextContents();
      assert.deepEqual([titles[0], titles.at(-1), titles.length], ["Queues", "Waiting", 12]);
    });
    await press(row(page, "Queues", "Support"), "More");
    await page.getByRole("menuitem", { name: "Thresholds of this queue" }).click();
    await see(page, "Thresholds: Support");
    await page.reload();
    await fill(waiting, { Warning: "1", Critical: "9" });
    await saveForm(page);
    await row(page, "Queues", /^Support Warning/).waitFor();
    await press(page, "Edit layout");
    await press(page, "Restore the default");
    await submit(page, {}, "Restore the default");
    const restored = await saved();
    assert.deepEqual([restored.widgets.length, Object.keys(restored.own_thresholds)], [13, [firm.support]]);
  });

  it("on the wallboard has no customers and no controls, and tells when it is stale", async () => {
    const firm = await company(account);
    const app = await firm.app();
    await arrive(firm, app, "Carla");
    const page = await blankPage(account.web, firm.admin);
    const lines = [];
    let [received, isCut] = ["", false];
    await page.routeWebSocket(/live\/socket/, (line) => {
      if (isCut) return line.close();
      lines.push(line);
      line.connectToServer().onMessage((message) => {
        received += message;
        line.send(message);
      });
    });
    await firm.admin.call("live/save-layout", {
      widgets: [{ kind: "waiting" }, { kind: "queues" }, { kind: "conversations" }],
    });
    await open(page, firm, "/live/wall");
    await row(page, "Queues", /^Support 1/).waitFor();
    assert.equal(await page.locator(":is(a, button, input, select):visible").count(), 0);
    await assertUsable(page);

    isCut = true;
    await lines[0].close();
    await see(page, "These figures are from");
    await arrive(firm, app, "Diego");
    isCut = false;
    await row(page, "Queues", /^Support 2/).waitFor();
    await page.getByText("These figures are from").waitFor({ state: "detached" });
    assert.doesNotMatch(received, /Carla|Diego/);

    await page.keyboard.press("Enter");
    const paused = await addQueues(firm.admin, 12);
    paused.delete("Billing");
    await eachOf([...paused.values()], (queue) => firm.admin.call("Supervisor/PauseQueue", { queue, paused: true }));
    const queues = widget(page, "Queues");
    await see(queues, /^1 quiet queue/);
    await see(queues, "Page 1 of 2");
    const shown = queues.locator("tbody tr");
    const [last, frame] = [await shown.last().boundingBox(), await queues.boundingBox()];
    assert.ok(last.y + last.height <= frame.y + frame.height, "the last queue is cut off");
    const onFirstPage = await shown.count();
    await page.keyboard.press("ArrowRight");
    await eventuallyEqual(() => shown.count(), 13 - onFirstPage);

    await page.keyboard.press("Escape");
    await lists(page, "Conversations", "Carla", "Diego");
    await press(page, "Wallboard");
    await page.locator(":fullscreen .wallboard").waitFor();
    await page.evaluate(() => document.exitFullscreen());
    await button(page, "Wallboard").waitFor();
  });

  it("gives a television a link that needs no sign-in, turns its pages, and ends when it is revoked", async () => {
    const firm = await company(account);
    await (await firm.agent("Ana", [firm.billing])).desk();
    await arrive(firm, await firm.app({}, firm.offered), "Carla");
    const page = await firm.admin.page("/live/links");
    await fill(page, { Name: "Second floor", "Show agents’ names": true });
    await press(page, "Create link");
    const link = await page.locator("code").textContent();

    const television = await newPage({ viewport: { width: 1920, height: 1080 } });
    const requested = [];
    television.on("request", (request) => requested.push(request.url()));
    await television.clock.install();
    await television.goto(link);
    await see(widget(television, "Needs attention"), "No agents available");
    await eventually(async () => {
      await television.clock.runFor(3000);
      assert.ok(await widget(television, "Agents").getByText("Ana").isVisible());
    });
    const modules = await modulesAt(requested);
    assert.ok(modules.includes("live/television.js"));
    assert.doesNotMatch([...requested, ...modules].join(), /session\.js|\/api\//);

    await press(page, "Revoke");
    await submit(page, {}, "Revoke");
    await see(page, "There are no wallboard links yet.");
    await see(television, "This wallboard link does not work");
    assert.equal(await television.getByRole("region").count(), 0);
  });

  // The last, since it stops the cluster.
  it("names a failing touchpoint, and goes on without the cluster", async () => {
    const firm = await company(account);
    // The tier sends nothing to a private address.
    const { url } = await botServer(() => ({}));
    const app = await firm.app({ webhook: url.replace("127.0.0.1", "localhost") }, firm.offered);
    await (await firm.agent("Ana")).desk();
    await arrive(firm, app, "Carla");
    const page = await firm.admin.page("/live");
    await see(
      widget(page, "Touchpoints").getByRole("listitem").filter({ hasText: "Failing" }),
      "The address is private",
    );
    await see(widget(page, "Needs attention"), "The address is private");
    await see(widget(page, "Spare capacity"), "1 available");
    await account.cluster.node.stop();
    await see(page, "Spare capacity is unavailable");
    await see(widget(page, "Spare capacity"), "Not known");
    await lists(page, "Conversations", "Carla");
  });
});
