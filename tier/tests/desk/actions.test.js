// What an agent does with conversations beyond answering them.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { describe, it } from "node:test";
import { bubbles, button, editor, fill, log, needsBrowser, press, see, submit } from "../harness/browser/chromium.js";
import {
  arrive,
  assertUsable,
  automatic,
  choose,
  focused,
  item,
  lists,
  MINE,
  names,
  open,
} from "../harness/browser/desk.js";
import { eventually, eventuallyEqual, eventuallyMatch } from "../harness/browser/eventually.js";
import { holdTimers, UNDO_MS } from "../harness/browser/timers.js";
import { company } from "../harness/company.js";
import { until } from "../harness/processes.js";
import { sharedAccount } from "../harness/shared-account.js";
import { atWork, startChat } from "./set-up.js";

const DAY_MS = 86_400_000;
const dialog = (page) => page.getByRole("dialog");

/** Types into a dialog's search, once it has the focus. */
async function search(page, keys) {
  await focused(dialog(page).getByRole("searchbox"));
  await page.keyboard.type(keys);
}

describe("actions at the desk", needsBrowser, () => {
  const account = sharedAccount();

  it("Solve can be undone, stops when the customer writes, keeps an early disposition, and survives a reload", async () => {
    const { firm, app, ana } = await atWork(account, { farewell_seconds: 600 }, "Carla");
    await choose(ana, "Disposition");
    await submit(ana, { Disposition: "Spam" });
    await see(ana.getByRole("region", { name: "Contact" }), "Spam");
    await holdTimers(ana, UNDO_MS);
    await press(ana, "Solve");
    await button(ana, "Undo").waitFor();
    await assertUsable(ana);
    await ana.keyboard.press("Alt+z");
    await focused(editor(ana));
    await press(ana, "Solve");
    await button(ana, "Undo").waitFor();
    await app.begin("Carla", "One more thing");
    await see(ana, /Not ended: .Carla. has just written/);
    await see(log(ana), "One more thing");
    assert.equal((await firm.live())[0].stage, "assigned");

    await ana.keyboard.press("Alt+w");
    await press(ana, "End now");
    await eventuallyEqual(() => ana.getByLabel("Disposition").inputValue(), "Spam");
    const [{ thread }] = await firm.live();
    await app.call("Send", { thread, id: "bye", text: "Thanks, bye!" });
    await see(log(ana), "Thanks, bye!");
    await press(ana, "Finish wrap-up");
    await see(ana, "Ready for the next one");
    await firm.settle();
    assert.deepEqual(await firm.live(), []);
    const { rows } = await firm.admin.call("conversations/history");
    assert.deepEqual(
      rows.map(({ disposition }) => disposition),
      ["Spam"],
    );

    await arrive(app, ana, MINE, "Diego");
    await press(ana, "Solve");
    await button(ana, "Undo").waitFor();
    await ana.reload();
    await button(ana, "Finish wrap-up").waitFor();
  });

  it("the list has a snoozed chat last until its customer writes, and shows and filters by tags", async () => {
    const firm = await company(account);
    await firm.admin.call("settings/save", { settings: { tags: ["Refund", "Envío", "VIP"] } });
    const ana = await (await firm.agent("Ana")).page();
    const visitor = await startChat(firm, ana, "Hello");
    await arrive(await firm.app({}, automatic(firm.support)), ana, MINE, "Diego");
    const [name] = await names(ana, MINE);
    await choose(ana, "Snooze");
    await search(ana, "45");
    await button(ana, /^For 45 min/).waitFor();
    await assertUsable(ana);
    await ana.keyboard.press("Enter");
    await see(log(ana), "I am Diego");
    await lists(ana, MINE, "Diego", name);
    await see(item(ana, MINE, name), /Snoozed, 4\d min/);
    await visitor.write("Any news?");
    await see(item(ana, MINE, name), "Waiting for you");
    await open(ana, name);
    await see(log(ana), "Ana snoozed it until");

    await choose(ana, "Snooze");
    await press(ana, /^Until a date/);
    await fill(dialog(ana), { Date: "2020-01-01" });
    await press(dialog(ana), "Snooze");
    await see(ana, "Choose a time within the next 30 days");
    await submit(ana, { Date: new Date(Date.now() + 3 * DAY_MS).toISOString().slice(0, 10) }, "Snooze");
    await see(log(ana), "I am Diego");
    await open(ana, name);
    await choose(ana, "Unsnooze");
    await item(ana, MINE, "Snoozed").waitFor({ state: "detached" });

    await editor(ana).press("Alt+x");
    await focused(ana.getByRole("menuitem", { name: "Tags" }));
    await assertUsable(ana);
    await ana.keyboard.press("Enter");
    await search(ana, "envio\nvip\n");
    await assertUsable(ana);
    await ana.keyboard.press("Enter");
    await eventuallyMatch(() => item(ana, MINE, name).textContent(), /(Envío|VIP).*\+1/);
    await focused(editor(ana));
    await choose(ana, "Tags");
    await search(ana, "refund");
    await press(ana.getByRole("dialog"), "Close");
    // A search is no change, so nothing asks whether to discard it.
    await eventuallyEqual(() => ana.locator("dialog h2").allTextContents(), []);
    await choose(ana, "Tags");
    await submit(ana, { Envío: false });
    await eventuallyMatch(() => item(ana, MINE, name).textContent(), /VIP$/);
    await press(ana, "Filters and order");
    await fill(ana, { Tag: "VIP" });
    await lists(ana, MINE, name);
  });

  it("a mentioned agent is told, reads the conversation and answers in a note, and mentions a colleague", async () => {
    const firm = await company(account);
    const [user, ben] = [await firm.agent("Ana"), await firm.agent("Ben Ito", [firm.billing])];
    const [ana, bensDesk] = [await user.page(), await ben.desk()];
    await (await firm.app({}, automatic(firm.billing))).begin("Carla", "I am Carla");
    const { id } = await until(() => bensDesk.work[0]);
    await bensDesk.say(id, "@Ana is it paid?", { note: true, mentions: [user.id] });
    await eventuallyMatch(() => ana.title(), /^\(1\)/);
    await assertUsable(ana);
    await press(ana, /^Mentions/);
    await see(dialog(ana), "@Ana is it paid?");
    await assertUsable(ana);
    await ana.keyboard.press("Enter");
    await see(log(ana), "I am Carla");
    await fill(ana, { Note: "Paid on Monday" });
    await assertUsable(ana);
    await press(ana, "Add note");
    await eventuallyEqual(() => bensDesk.threads[0].messages.at(-1)?.text, "Paid on Monday");
    await eventuallyMatch(() => ana.title(), /^Desk/);
    await press(dialog(ana), "Close");

    await arrive(await firm.app({}, automatic(firm.support)), ana, MINE, "Diego");
    await press(ana, "Note");
    await ana.keyboard.type("Of diego@example.com: @");
    await search(ana, "ben\n");
    await focused(editor(ana));
    await ana.keyboard.type("is it sent?\n");
    const excerpts = async () => (await ben.call("mentions")).map(({ excerpt }) => excerpt);
    await eventuallyEqual(excerpts, ["Of diego@example.com: @Ben Ito is it sent?"]);
  });

  it("a selected passage or a whole message is redacted, and the visitor is blocked", async () => {
    const firm = await company(account);
    const ana = await (await firm.agent("Ana")).page();
    const visitor = await startChat(firm, ana, "4111111111111111 is my card");
    await visitor.write("My PIN is 98-76-54");
    await see(log(ana), "98-76-54");
    await log(ana)
      .getByText("is my card")
      .dblclick({ position: { x: 10, y: 8 } });
    await choose(ana, "Redact the selection");
    await assertUsable(ana);
    await submit(ana, {}, "Redact permanently");
    await see(log(ana), "████ is my card");
    await choose(ana, "Redact a message");
    await search(ana, "pin\n");
    await fill(ana, { "Text to redact": "1234" });
    await press(ana, "Redact permanently");
    await see(ana, "does not contain this text");
    await submit(ana, { "Text to redact": "" }, "Redact permanently");
    await log(ana)
      .getByText(/Redacted by .Ana/)
      .nth(1)
      .waitFor();
    // The list's preview comes apart from the thread.
    await eventually(async () => assert.doesNotMatch(await ana.locator("body").textContent(), /41111111|98-76-54/));

    await choose(ana, "Block the customer");
    await submit(ana, { "Block for": "7 days" }, "Block and end");
    await see(log(ana), "Ana blocked the customer");
    const [{ by, at, until: end }] = await firm.admin.call("contacts/blocked");
    assert.deepEqual([by, Math.round((end - at) / DAY_MS)], ["Ana", 7]);
  });

  it("many conversations are selected, tagged, assigned, transferred, ended and put on hold", async () => {
    const firm = await company(account);
    await firm.admin.call("settings/save", { settings: { tags: ["Outage"] } });
    const ana = await (await firm.agent("Ana")).page();
    const app = await firm.app();
    await arrive(app, ana, "Inbox", "Carla", "Diego", "Emma");
    const act = (name) => choose(ana, name, "Actions");
    await ana.keyboard.press("Alt+b");
    await ana.keyboard.press("x");
    await see(ana, "1 selected");
    for (const key of ["ArrowDown", "Shift+X"]) await ana.keyboard.press(key);
    await see(ana, "2 selected");
    await assertUsable(ana);
    await act("Take");
    await lists(ana, "Inbox", "Emma");

    async function selectMine() {
      await item(ana, MINE).nth(1).press("Control+a");
      await see(ana, "2 selected");
    }
    await selectMine();
    // A selection that is made while an action runs outlasts it.
    let release;
    const held = new Promise((resolve) => {
      release = resolve;
    });
    await ana.route("**/conversations/tag?*", (route) => held.then(() => route.continue()));
    await act("Tags");
    await submit(ana, { Outage: true });
    await selectMine();
    release();
    await item(ana, MINE, "Outage").nth(1).waitFor();
    await see(ana, "2 selected");
    await press(ana, "Clear the selection");

    await item(ana, MINE, "Carla").click({ modifiers: ["Control"] });
    await act("Transfer");
    await press(ana, "Billing Inbox");
    await lists(ana, MINE, "Diego");

    await ana.route("**/cases/take?*", (route) => route.abort(), { times: 1 });
    await item(ana, MINE, "Diego").locator(".selector").click();
    await item(ana, "Inbox", "Emma").locator(".selector").click();
    await act("End and wrap up");
    await fill(dialog(ana), { Disposition: "Spam" });
    await press(dialog(ana), "End and wrap up");
    await see(ana.getByRole("dialog", { name: "Not done: 1 of 2" }), "Emma: The server cannot be reached");
    await press(dialog(ana), "Close");
    await see(ana, "1 selected");
    await act("End and wrap up");
    await submit(ana, { Disposition: "Solved" }, "End and wrap up");
    await see(ana, "Done: 1 of 1");
    await firm.settle();
    assert.equal((await firm.live()).length, 1);
    const { rows } = await firm.admin.call("conversations/history");
    assert.deepEqual(
      rows.map(({ name, disposition }) => `${name} ${disposition}`),
      ["Emma Solved", "Diego Spam"],
    );

    await arrive(app, ana, "Inbox", "Fina", "Gus");
    await item(ana, "Inbox", "Fina").press("Control+a");
    await act("On hold");
    await press(ana, /^Until tomorrow/);
    await see(ana, "Done: 2 of 2");
    await firm.settle();
    const onHold = (await firm.admin.call("cases", { filter: { states: ["on_hold"] } })).rows;
    assert.equal(onHold.filter((row) => row.reminder_at && row.owner_name === "Ana").length, 2);
    await lists(ana, MINE);
  });

  it("a chat has links, images that are enlarged, zoomed, turned and downloaded, emoji and formats", async () => {
    const firm = await company(account);
    const ana = await (await firm.agent("Ana")).page();
    const visitor = await startChat(firm, ana, "`<b>` at www.shop.example/a_(b), or pepe@example.com");
    const targets = () =>
      log(ana)
        .getByRole("link")
        .evaluateAll((links) => links.map(({ href }) => href));
    await eventuallyEqual(targets, ["https://www.shop.example/a_(b)", "mailto:pepe@example.com"]);
    await eventuallyEqual(() => log(ana).locator("code").textContent(), "<b>");

    const buffer = await ana.screenshot();
    for (const name of ["a.png", "b.png"])
      await visitor.call("upload", { id: name[0], file: { name, data: buffer.toString("base64") } });
    await button(ana, "Enlarge a.png").waitFor();
    await press(ana, "Enlarge b.png");
    await see(dialog(ana), "2 of 2");
    const width = async () => (await dialog(ana).getByRole("img").boundingBox()).width;
    await eventually(async () => assert.ok((await width()) > 1000));
    await assertUsable(ana);
    await ana.keyboard.press("+");
    await eventually(async () => assert.ok((await width()) > 1500));
    for (const key of ["0", "ArrowLeft"]) await ana.keyboard.press(key);
    await see(dialog(ana), "1 of 2");
    const [download] = await Promise.all([ana.waitForEvent("download"), ana.keyboard.press("d")]);
    assert.deepEqual([download.suggestedFilename(), readFileSync(await download.path())], ["a.png", buffer]);
    await ana.keyboard.press("Escape");
    await focused(button(ana, "Enlarge b.png"));

    await editor(ana).fill("Sent");
    for (const key of ["Control+a", "Control+b", "Space", "Alt+y"]) await ana.keyboard.press(key);
    await search(ana, "camion");
    await assertUsable(ana);
    await ana.keyboard.press("Enter");
    await focused(editor(ana));
    await press(ana, "Emoji");
    await search(ana, "");
    for (const key of ["ArrowDown", "ArrowRight", "ArrowLeft"]) await ana.keyboard.press(key);
    await focused(button(ana, "truck"));
    await ana.keyboard.press("Enter");
    await focused(editor(ana));
    await ana.keyboard.type(" _today_\n");
    await eventuallyEqual(() => visitor.texts().at(-1), "*Sent* 🚚🚚 _today_");
    await eventuallyEqual(async () => (await bubbles(ana)).at(-1), "Sent 🚚🚚 today");
  });
});
