import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import {
  assertAccessible,
  bubbles,
  button,
  editor,
  fill,
  idle,
  log,
  needsBrowser,
  press,
  see,
  submit,
  write,
} from "../harness/browser/chromium.js";
import { arrive, assertUsable, focused, item, lists, MINE } from "../harness/browser/desk.js";
import { eventually, eventuallyEqual, eventuallyMatch } from "../harness/browser/eventually.js";
import { company, meet, relay } from "../harness/company.js";
import { python, until } from "../harness/processes.js";
import { sharedAccount } from "../harness/shared-account.js";
import { atWork, visit, watchPeriod } from "./set-up.js";

const MINUTE_MS = 60_000;

describe("the desk", needsBrowser, () => {
  const account = sharedAccount();

  it("a visitor is offered, answered, transferred and wrapped up, and comes back", async () => {
    const firm = await company(account);
    const ana = await (await firm.agent("Ana")).page();
    const ben = await (await firm.agent("Ben", [firm.billing])).page();
    const visitor = await (await firm.chat({ rating: {} })).visit();
    await write(visitor, "My invoice is wrong");
    await see(ana, /Visitor \d+/);
    await eventuallyMatch(() => ana.getByRole("timer").textContent(), /min/);
    await press(ana, "Accept");
    await write(ana, "*Ben* knows _more_");
    await see(log(visitor).locator(".bubble strong"), "Ben");
    await see(log(ana), "Read");

    const popover = ana.getByRole("dialog");
    await press(ana, "Transfer");
    await button(popover, /^Billing 1 available/).waitFor();
    // A click outside closes it.
    await ana.mouse.click(5, 400);
    await popover.waitFor({ state: "detached" });
    await press(ana, "Transfer");
    await popover.getByLabel("Note").fill("Charged twice");
    await assertUsable(ana);
    await press(popover, /^Ben/);
    await see(ben, "From Ana");
    await see(ben.getByRole("region", { name: "Offers" }), "Note: Charged twice");
    await press(ben, "Accept");
    await see(ben.locator(".message.note"), "Charged twice");
    await see(ana, "Ben has this conversation now");
    await press(ana, "Next");

    await write(ben, "Refunded");
    await press(ben, "End");
    await see(visitor, "The chat has ended");
    await eventuallyEqual(() => bubbles(visitor), ["My invoice is wrong", "Ben knows more", "Refunded"]);
    await visitor.getByRole("radio", { name: "5 of 5" }).press("ArrowLeft");
    await visitor.getByLabel("Comment").fill("Quick <b>help</b>");
    await press(visitor, "Send rating");
    await see(log(ben), "Rated 4 of 5");
    await see(log(ben), "Quick <b>help</b>");
    await fill(ben, { Disposition: "Solved", Notes: "Refund of 20" });
    await assertUsable(ben);
    await press(ben, "Finish wrap-up");
    await see(ben, "Ready for the next one");

    await meet(visitor, ana, "One more thing");
    await eventuallyEqual(
      () => ana.locator(".case-part .bubble").allTextContents(),
      ["My invoice is wrong", "Ben knows more", "Charged twice", "Refunded", "Refund of 20"],
    );
  });

  it("filters list a queue that arrives after the screen, and keep their choice", async () => {
    const firm = await company(account);
    const page = await (await firm.agent("Sam", [firm.support], "supervisor")).page();
    await press(page, "Filters and order");
    for (const screen of ["Desk", "Live", "History"]) {
      if (screen !== "Desk") await page.getByRole("link", { name: screen, exact: true }).click();
      await fill(page, { Queue: "Billing" });
      await firm.admin.call("Admin/CreateQueue", { settings: { name: `After ${screen}` } });
      const select = page.getByLabel("Queue", { exact: true });
      await select.locator("option", { hasText: `After ${screen}` }).waitFor({ state: "attached" });
      assert.equal(await select.inputValue(), firm.billing);
    }
  });

  it("an inbox conversation is found, previewed, assigned and sent back", async () => {
    const firm = await company(account);
    const app = await firm.app({ routes: [{ field: "plan", value: "plus", priority: 7 }] });
    const ana = await (await firm.agent("Ana")).page("/desk", { timezoneId: "UTC" });
    const askedPeriod = watchPeriod(ana, "cases");
    await app.begin("Carla", "Where is it?", {
      data: { plan: "Plus" },
      earlier: [{ author: "bot", text: "I cannot help" }],
    });
    await app.begin("José Núñez", "Otra talla");
    const shows = (...names) => lists(ana, "Inbox", ...names);
    await shows("Carla", "José Núñez");
    await ana.getByRole("searchbox").fill("nunez");
    await shows("José Núñez");
    await ana.getByRole("searchbox").fill("");
    await shows("Carla", "José Núñez");
    await press(ana, "Filters and order");
    await fill(ana, { Queue: "Billing" });
    await shows();

    const minutes = (await firm.live()).map(({ started_at }) => started_at - (started_at % MINUTE_MS));
    const [from, last] = minutes.map((ms) => new Date(ms).toISOString().slice(0, 16).split("T"));
    await fill(ana, { From: from[0], "From time": from[1], Until: last[0], "Until time": last[1] });
    await eventuallyEqual(askedPeriod, [minutes[0], minutes[1] + MINUTE_MS]);
    await fill(ana, { Channel: "App", Order: "Newest first", Queue: "Support" });
    await shows("José Núñez", "Carla");
    await item(ana, "Inbox", "Carla").click();
    await see(log(ana), "I cannot help");
    await see(ana, "Writing a reply takes it to your desk");
    await assertUsable(ana);
    await press(ana, "Take");
    await item(ana, MINE, "Carla").waitFor();
    await press(ana, "Return to inbox");
    await shows("José Núñez", "Carla");

    await firm.admin.call("settings/save", { settings: { preview: false, priority_numbers: true } });
    await see(ana.getByRole("img", { name: "Priority 7" }), "7");
    await item(ana, "Inbox", "José").click();
    await see(ana, "Take the case to read it");
    await ana.getByText("Otra talla").waitFor({ state: "detached" });
    await press(ana, "Take");
    await see(log(ana), "Otra talla");
  });

  it("an agent who assigns or answers too late learns who has the conversation, and keeps the draft", async () => {
    const firm = await company(account);
    const app = await firm.app();
    const ana = await (await firm.agent("Ana")).page();
    const ben = await firm.agent("Ben");
    const bensDesk = await ben.desk();
    const hold = (address) => new Promise((resolve) => ana.route(address, resolve, { times: 1 }));
    const [assigning, sending] = [hold("**/cases/take?*"), hold("**/send?*")];
    await arrive(app, ana, "Inbox", "Carla");
    const thread = await app.begin("Diego", "Hello");
    await firm.settle();
    const [carla, diego] = await firm.live();

    await item(ana, "Inbox", "Carla").click();
    await press(ana, "Take");
    const lateAssignment = await assigning;
    await bensDesk.command("Assign", { conversation: carla.routing });
    await firm.settle();
    await lateAssignment.continue();
    await see(ana, "Ben has this conversation now");
    assert.equal(await editor(ana).isVisible(), false);

    await item(ana, "Inbox", "Diego").click();
    await press(ana, "Take");
    await write(ana, "Too late");
    const lateAnswer = await sending;
    await firm.admin.call("Supervisor/Transfer", { conversation: diego.routing, target: { agent: ben.agent } });
    await until(() => bensDesk.work.length === 2);
    await lateAnswer.continue();
    await see(ana, "Not sent. Ben has this conversation now.");
    await ana.reload();
    await see(ana, "Your draft is kept");
    await eventuallyEqual(() => editor(ana).inputValue(), "Too late");
    await bensDesk.say(diego.id, "Ben here");
    const { messages } = await app.call("ListMessages", { thread });
    assert.deepEqual(messages.map(({ text }) => text).filter(Boolean), ["Hello", "Ben here"]);
  });

  it("a wrap-up that is ended from outside keeps its note, and opens no other customer", async () => {
    const { firm, ana } = await atWork(account, {}, "Carla", "Diego");
    await press(ana, "Solve");
    await ana.getByLabel("Notes").fill("Half a note");
    const { id, routing } = (await firm.live())[0];
    await firm.admin.call("Supervisor/ForceClose", { conversation: routing });
    const transcript = async () => (await firm.admin.download("transcript", { conversation: id })).text();
    // The page sends the note when it hears of the end.
    await eventuallyMatch(transcript, /Half a note/);
    await see(ana, "This case is solved.");
    await see(ana.locator(".head"), "Carla");
    await focused(ana.locator(".stage"));
  });

  it("a call that another service starts takes notes, but no replies", async () => {
    const firm = await company(account);
    const { id } = await firm.admin.call("Admin/CreateTouchpoint", {
      settings: { address: "Line", channel: "CHANNEL_VOICE", ...firm.offered },
    });
    const source = `
import grpc, sys, time, uuid
pb, services = grpc.protos_and_services("centralita/v1/routing.proto")
mutation = {"request_id": str(uuid.UUID(int=time.time_ns() // 10**6 << 80 | 7 << 76 | 2 << 62))}
call = pb.StartRequest(mutation=mutation, touchpoint=sys.argv[2], customer="+442079460001")
channel = grpc.secure_channel(sys.argv[1], grpc.ssl_channel_credentials(open(sys.argv[3], "rb").read()))
print(services.RoutingStub(channel).Start(call, metadata=[("authorization", "Bearer " + open(sys.argv[4]).read())]))`;
    const { node, file } = account.cluster;
    await python(source, [node.address, id, file("ca.crt"), file("token")]).printed(/conv_/);
    const ana = await (await firm.agent("Ana")).page();
    await press(ana, "Accept");
    await write(ana, "Asks for a quote");
    await see(ana.getByRole("region", { name: "Contact" }), "Asks for a quote");
    await item(ana, MINE, "+442079460001").waitFor();
    assert.equal(await button(ana, "Reply").count(), 0);
  });

  it("a second window asks, the first one stays quiet, and a user who loses the desk is told so", async () => {
    const firm = await company(account);
    const ana = await firm.agent("Ana");
    const first = await ana.page();
    await first.getByLabel("Status").waitFor();
    const second = await ana.page();
    await see(second, "Your desk is open in another window");
    await first.reload();
    await (await (await firm.chat()).visitor()).call("send", { id: "1", text: "Hello" });
    await button(first, "Accept").waitFor();
    await idle(second);
    assert.equal(await button(second, "Accept").count(), 0);
    await press(second, "Continue here");
    await see(first, "Your desk has moved to another window");
    await second.reload();
    await button(second, "Accept").waitFor();
    assert.equal(await button(first, "Accept").count(), 0);
    await press(second, "Accept");
    await see(log(second), "Hello");

    await second.close();
    await firm.admin.call("users/save", {
      user: { id: ana.id, email: ana.email, name: "Ana", role: "agent", agent: "" },
    });
    await see(first, "You have no desk yet");
    await assertUsable(first);
  });

  it("a second window pages through a long inbox, counts the first one's work, and assigns nothing", async () => {
    const firm = await company(account);
    const [app, ana] = [await firm.app(), await firm.agent("Ana")];
    await ana.desk();
    await (await firm.app({}, firm.offered)).begin("Carla", "Hello");
    for (let from = 0; from < 120; from += 10)
      await Promise.all(Array.from({ length: 10 }, (_, at) => app.begin(`Customer ${from + at}`, "Hello")));
    const second = await ana.page();
    await see(second, "Your desk is open in another window");
    await see(second, "Your conversations are in the window where your desk is open");
    await second.getByRole("heading", { name: "Assigned to you 1" }).waitFor();
    await second.getByRole("heading", { name: "Inbox 120" }).waitFor();
    await press(second, "Next page");
    await button(second, "First page").waitFor();
    assert.equal(await second.locator(".lists .scroll").evaluate(({ scrollTop }) => scrollTop), 0);

    await item(second, "Inbox").first().click();
    await press(second, "Take");
    await see(second, "Your desk is not active in this window");
  });

  it("a cut of 20 s in the middle of writing loses and doubles nothing", async () => {
    const firm = await company(account);
    const line = await relay(account.web);
    const ana = await (await firm.agent("Ana")).page("/desk", { via: line.url });
    const visitor = await (await firm.chat()).visit("", line.url);
    await meet(visitor, ana, "v1");
    // This one is stored, but its answer is lost.
    line.drops = (direction) => direction === "down";
    await write(visitor, "v2");
    await until(async () => (await firm.live())[0].preview === "v2");
    line.drops = () => true;
    const cut = sleep(20_000);
    for (const [side, text] of [
      [ana, "a1"],
      [visitor, "v3"],
      [ana, "a2"],
    ])
      await write(side, text);
    await editor(ana).fill("a3, half");
    await cut;
    await Promise.all([see(ana, "Reconnecting"), see(visitor, "Reconnecting")]);
    await until(async () => !(await firm.admin.call("agents"))[0].online);
    line.drops = () => false;
    await ana.keyboard.type(" and whole\n");
    await until(async () => (await bubbles(ana)).length >= 6 && (await bubbles(visitor)).length >= 6, 90);
    await eventually(async () => assert.deepEqual(await bubbles(visitor), await bubbles(ana)));
    const seen = await bubbles(ana);
    assert.deepEqual(
      ["v", "a"].map((side) => seen.filter((text) => text[0] === side)),
      [
        ["v1", "v2", "v3"],
        ["a1", "a2", "a3, half and whole"],
      ],
    );
  });

  it("everything works by keyboard, the focus is never lost, ? lists the keys, and Ctrl+K finds the rest", async () => {
    const firm = await company(account);
    await firm.admin.call("templates/save", {
      template: { name: "Shipped", texts: [{ text: "{{agent}}: order {{order}} is out" }] },
    });
    const [app, chat] = [await firm.app(), await firm.chat()];
    for (const name of ["Carla", "Diego"]) await app.begin(name, `I am ${name}`);
    const ana = await (await firm.agent("Ana")).page();
    const search = ana.getByRole("dialog").getByRole("searchbox");
    async function keys(sequence, then) {
      for (const key of sequence) await (/^[A-Z]/.test(key) ? ana.keyboard.press(key) : ana.keyboard.type(key));
      await focused(then);
    }
    await item(ana, "Inbox", "Diego").waitFor();
    await keys(["Alt+b", "ArrowDown"], item(ana, "Inbox", "Diego"));
    await eventuallyEqual(() => ana.locator("[role=option][tabindex='0']").count(), 1);
    await keys(["Enter"], button(ana, "Take"));
    await keys(["Enter"], editor(ana));
    await keys(["/"], search);
    await keys(["ship\n"], ana.getByLabel("order", { exact: true }));
    await keys(["42\n"], editor(ana));
    await keys(["Enter", "Alt+o", "a note\n"], editor(ana));
    await eventuallyEqual(() => bubbles(ana), ["I am Diego", "Ana: order 42 is out", "a note"]);

    await (await chat.visitor()).call("send", { id: "1", text: "Next please" });
    await button(ana, "Accept").waitFor();
    await ana.keyboard.press("Alt+a");
    await see(log(ana), "Next please");
    await keys(["Alt+t"], search);
    await ana.keyboard.type("billing\n");
    await see(log(ana), "I am Diego");
    await keys(["Alt+w"], ana.getByLabel("Disposition"));
    await keys(["ArrowDown", "Tab", "done", "Tab", "Enter"], ana.locator(".lists"));
    await firm.settle();
    assert.equal((await firm.admin.call("conversations/history")).rows[0].disposition, "Solved");

    const rejectedVisitor = await chat.visitor();
    await rejectedVisitor.call("send", { id: "1", text: "Not now" });
    await button(ana, "Reject").waitFor();
    await keys(["Alt+r"], search);
    const rejected = ana.waitForResponse("**/Reject?*");
    await keys(["skills\n"], ana.locator(".lists"));
    assert.deepEqual(
      [(await rejected).status(), (await rejected).request().postDataJSON().reason],
      [200, "wrong-skill"],
    );
    // The offer's buttons lie on the way back, until the desk has heard of its end.
    await button(ana, "Reject").waitFor({ state: "detached" });
    await keys(["Shift+Tab", "Shift+Tab"], ana.getByLabel("Status"));
    await ana.keyboard.type("l");
    await see(ana, "You are not receiving conversations");
    await rejectedVisitor.call("end");
    await firm.settle();
    await press(ana, "Become available");
    await see(ana, "Ready for the next one");

    const shortcuts = ana.getByRole("dialog", { name: "Keyboard shortcuts" });
    await ana.keyboard.press("?");
    await see(shortcuts, "Alt+W");
    await assertUsable(ana);
    await ana.keyboard.press("Escape");
    await ana.getByRole("searchbox").press("?");
    await eventuallyEqual(() => ana.getByRole("searchbox").inputValue(), "?");
    await ana.keyboard.press("Alt+h");
    await press(shortcuts, "Close");
    await press(ana, "Account");
    await press(ana, "Keyboard shortcuts");
    await shortcuts.waitFor();
    while (await ana.locator("dialog[open]").count()) await ana.keyboard.press("Escape");

    async function run(command) {
      await ana.keyboard.press("Control+k");
      await ana.getByRole("dialog").getByRole("searchbox").fill(command);
      await ana.keyboard.press("Enter");
    }
    await (await firm.app({}, firm.offered)).begin("Emma", "Hello");
    await button(ana, "Accept").waitFor();
    await run("acce");
    await see(log(ana), "Hello");
    await run("HIST");
    await ana.waitForURL(/\/history/);
    await run("#1042");
    await ana.waitForURL(/\/cases\/1042/);
  });

  it("a typed address is a suggestion; contacts are made, merged, split and written to", async () => {
    const firm = await company(account);
    await firm.admin.call("settings/save", { settings: { contact_link: "https://crm.example.com/{id}" } });
    const app = await firm.app();
    const ana = await (await firm.agent("Ana")).page("/contacts");
    await press(ana, "New contact");
    await submit(ana, { Name: "Hana", "E-mail": "hana@example.com", "Customer ID": "H/1" });
    await press(ana, "New conversation");
    await submit(ana, { Subject: "Recall" }, "Start");
    await write(ana, "Please call us");
    await see(log(ana), "Please call us");
    await idle(ana);
    await firm.settle();
    const { updates } = await app.call("Poll");
    assert.ok(updates.some((one) => one.customer_id === "H/1" && one.message.text === "Please call us"));

    const visitor = await visit(await firm.chat({ form: [{ name: "email" }] }));
    await visitor.write("Hello", { form: { email: "Hana@Example.com" } });
    await press(ana, "Accept");
    await see(log(ana), "Hello");
    const card = ana.getByRole("region", { name: "Contact" });
    await see(card, /Visitor /);
    await press(card, "Confirm");
    await submit(ana, {}, "Merge");
    await eventuallyEqual(
      () => card.getByRole("link", { name: "Open customer record" }).getAttribute("href"),
      "https://crm.example.com/H%2F1",
    );
    await write(ana, "Welcome");
    await eventuallyEqual(visitor.texts, ["Hello", "Welcome"]);
    await press(card, "Split");
    await see(card.getByRole("heading"), /Visitor /);
  });

  it("it loads in one round trip and under 200 kB, also in Spanish on a phone", async (t) => {
    const firm = await company(account);
    await (await firm.app()).begin("Carla", "Hola");
    const ana = await (await firm.agent("Ana")).page("/desk", {
      locale: "es-ES",
      viewport: { width: 390, height: 780 },
    });
    await item(ana, "Bandeja", "Carla").waitFor();
    await assertAccessible(ana);
    const files = await ana.evaluate(() =>
      performance
        .getEntries()
        .filter((one) => one.transferSize)
        .map((one) => one.toJSON()),
    );
    const named = await ana.locator("link, script[src]").evaluateAll((all) => all.map((one) => one.href ?? one.src));
    assert.deepEqual(
      files.filter(({ name }) => /\.(js|css)$/.test(name) && !named.includes(name)),
      [],
    );
    await item(ana, "Bandeja", "Carla").click();
    await press(ana, "Tomar");
    await write(ana, "Buenas");
    await assertAccessible(ana);
    const bytes = files.reduce((sum, { transferSize }) => sum + transferSize, 0);
    t.diagnostic(`${bytes} bytes in ${files.length} requests`);
    assert.ok(bytes < 200_000);
  });
});
