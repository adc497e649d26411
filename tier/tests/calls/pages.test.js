// Calls on the staff's screens, with the simulated phone. A number that ends in 486 is busy, one in 404 is wrong, and
// one in 408 rings on; all others answer.

import assert from "node:assert/strict";
import { after, afterEach, before, describe, it } from "node:test";
import { button, closePages, fill, log, needsBrowser, press, see, submit, write } from "../harness/browser/chromium.js";
import { assertUsable, automatic, choose, focused } from "../harness/browser/desk.js";
import { company, meet, PASSWORD, post, signIn, user } from "../harness/company.js";
import { example, withoutAudio } from "../harness/example.js";
import { flowOf, publish, step } from "../harness/flows.js";
import { cleanUp, until } from "../harness/processes.js";
import { simulatedLine } from "../harness/voice/company.js";

const SHOP_LINE = "touch_1_7";
const UNANSWERING = "+12025550408";
const CALLER = "+12025550142";

const bar = (page, name = "Call") => page.getByRole("region", { name, exact: true });
const offers = (page) => page.getByRole("region", { name: "Offers" });
const head = (page) => page.locator(".head");
const dialog = (page) => page.getByRole("dialog");
const opened = (page) => new URL(page.url()).pathname;

/** Waits for a text that shows for some seconds only. The page itself looks, so a stalled test misses nothing. */
async function glimpse(page, text, act) {
  await page.evaluate((wanted) => {
    window.glimpsed = false;
    const observer = new MutationObserver(() => {
      window.glimpsed = document.body.textContent.includes(wanted);
      if (window.glimpsed) observer.disconnect();
    });
    observer.observe(document.body, { subtree: true, childList: true, characterData: true });
  }, text);
  await act();
  await until(() => page.evaluate(() => window.glimpsed));
}

const isEmpty = (locator) => until(async () => (await locator.textContent()) === "");

describe("calls at the desk", needsBrowser, () => {
  let shop;
  let customers = 0;
  before(async () => {
    shop = await example();
    await withoutAudio(shop);
    const handling = { channels: [{ channel: "CHANNEL_VOICE", connect_ms: 300_000 }] };
    await shop.admin.call("Admin/ChangeDomain", { settings: { handling }, mask: ["handling"] });
  });
  afterEach(closePages);
  after(cleanUp);

  const newCompany = (settings) => company({ web: shop.web, cookie: shop.admin.cookie }, settings);

  /** Ana with her phone, and Carla's conversation open. Her calls have no wrap-up, unless she `wraps`. */
  async function withCarla({ phone = "204", wraps, settings, options } = {}) {
    const firm = await newCompany(settings);
    await simulatedLine(firm, wraps ? firm.support : firm.billing);
    const app = await firm.app({}, automatic(firm.support));
    const agent = await firm.agent("Ana");
    await agent.call("phones/save", { phone });
    const ana = await agent.page("/desk", options);
    const number = `+3462200000${++customers}`;
    await app.begin("Carla", "Please call me", { customer: { id: number, name: "Carla", phone: number } });
    return { ana, number };
  }

  it("a call from a chat leaves the chat usable, and both link to each other", async () => {
    const firm = await newCompany();
    const chat = await firm.chat();
    const [visitor, ana] = [await chat.visit(), await (await firm.agent("Ana")).page()];
    await meet(visitor, ana);
    await button(ana, "Transfer").waitFor();
    assert.equal(await button(ana, "Call").count(), 0);
    await simulatedLine(firm, firm.support);
    await see(bar(ana), "your phone is not set");
    const chatPath = opened(ana);

    await press(ana, "Call");
    await fill(dialog(ana), { "Your phone": " 204 " });
    await press(ana, "Save and call");
    await fill(dialog(ana), { Number: "+1 202 555 0100" });
    await press(dialog(ana), "Call");
    await see(dialog(ana), "may not dial +12025550100");
    await assertUsable(ana);
    await submit(ana, { Number: "611 00 00 02" }, "Call");
    await see(bar(ana), /On a call with .Visitor/);
    await see(bar(ana), "Simulated phone");
    await button(ana, "Set your phone").waitFor({ state: "detached" });
    await see(bar(ana).getByRole("timer"), /^\d+:\d\d$/);
    await write(ana, "Here is the link");
    await see(log(visitor), "Here is the link");
    await ana.keyboard.press("Alt+l");
    await see(bar(ana), /is on hold/);
    await assertUsable(ana);
    await press(ana, "Resume");
    await see(bar(ana), /On a call with/);
    await focused(button(ana, "Hold"));
    assert.equal(opened(ana), chatPath);

    await press(ana, "Call notes");
    await see(log(ana), "Ana put the customer on hold");
    await write(ana, "Wants a refund");
    await see(log(ana).locator(".note"), "Wants a refund");
    assert.equal(await button(ana, "Reply").count(), 0);
    await press(ana, "Related conversation");
    await see(log(ana), "Ana called the customer");
    await ana.keyboard.press("Alt+g");
    await press(bar(ana), "Wrap up");
    await see(ana, "Your next call may not ring until you press Complete.");
    await fill(ana, { Disposition: "Solved" });
    await press(ana, "Complete");
    await see(log(ana), "Here is the link");
    await button(ana, /^Call, .*Answered$/).waitFor();

    const ended = async () => (await firm.admin.call("conversations/history")).rows;
    await until(async () => (await ended()).some(({ disposition }) => disposition === "Solved"));
    const history = await firm.admin.page("/history");
    await history
      .getByRole("row", { name: /\+34611000002.*Outbound.*Answered.*Solved/ })
      .getByRole("link", { name: /^Visitor/ })
      .click();
    await press(history, "Related conversation");
    await see(dialog(history), "Here is the link");
  });

  it("one key calls a contact's one number; busy and wrong numbers say what to do", async () => {
    const { ana } = await withCarla();
    await button(ana, "Call").waitFor();
    await ana.keyboard.press("Alt+c");
    await see(bar(ana), /On a call with .Carla/);
    await ana.reload();
    await glimpse(ana, "Call ended", () => press(ana, "Hang up"));

    await choose(ana, "Call another number");
    await submit(ana, { "Other number": "611000404" }, "Call");
    await see(bar(ana), "This number does not exist");
    await press(ana, "Call again");
    await submit(ana, { "Other number": "611000486" }, "Call");
    await see(bar(ana), /Call .Carla. again in a few minutes/);
    await button(ana, "Call again").waitFor();
    await assertUsable(ana);
    await press(ana, "Dismiss");
    await focused(ana.locator("main"));
    await isEmpty(bar(ana));
    await ana.keyboard.press("?");
    await see(dialog(ana), "Alt+G");
  });

  it("a new call takes the place of one that waits for its wrap-up", async () => {
    const { ana } = await withCarla({ wraps: true });
    await choose(ana, "Call another number");
    await submit(ana, { "Other number": "611000486" }, "Call");
    await button(bar(ana), "Wrap up").waitFor();
    await press(head(ana), "Call");
    await see(bar(ana), /On a call with .Carla/);
    assert.equal(await bar(ana).locator(".call-row").count(), 1);
    await press(ana, "Hang up");
  });

  it("an agent without room is told the points, and one whose phone is busy can change it", async () => {
    const weights = [{ channel: "CHANNEL_DIGITAL_CONNECT", points: 60 }];
    const { ana, number } = await withCarla({ phone: "2486", settings: { weights, overdraft: false } });
    await glimpse(ana, "needs 51 points, and you have 40 free", () => press(ana, "Call"));
    await press(ana, "Solve");
    await press(ana, "Complete");
    await see(ana, "Nothing is assigned to you");

    await ana.getByRole("link", { name: "Contacts" }).click();
    await ana.getByText("Nothing is assigned to you").waitFor({ state: "hidden" });
    await ana.getByRole("searchbox").fill(number);
    await ana.getByRole("link", { name: "Carla" }).click();
    await press(ana, "Call");
    await see(bar(ana), "Check that 2486 is your phone");
    await press(ana, "Change your phone");
    await submit(ana, { "Your phone": "2408" });
    await press(ana, "Call again");
    await see(bar(ana), "Your phone is ringing");
    await glimpse(ana, "Call cancelled", () => press(ana, "Hang up"));
  });

  it("an agent whose phone no line may dial is told so, until she changes it", async () => {
    const { ana } = await withCarla({ phone: "301" });
    await see(bar(ana), /no line may dial .301/);
    await press(ana, "Change your phone");
    await submit(ana, { "Your phone": "204" });
    await isEmpty(bar(ana));
  });

  it("the bar fits a phone, in Spanish", async () => {
    const { ana } = await withCarla({ options: { locale: "es-ES", viewport: { width: 390, height: 780 } } });
    await ana.getByRole("option", { name: "Carla" }).click();
    await press(ana, "Llamar");
    await see(bar(ana, "Llamada"), /En llamada con .Carla/);
    await assertUsable(ana);
    await glimpse(ana, "Llamada terminada", () => press(ana, "Colgar"));
  });

  /** The shop's line leads to a queue of one agent's alone, with her name. */
  async function atShopLine(name, phone) {
    const { web, admin } = shop;
    const create = async (kind, settings) => (await admin.call(`Admin/Create${kind}`, { settings })).id;
    const queue = await create("Queue", { name });
    const agent = await create("Agent", { name, queues: [queue] });
    const to_queue = { queues: [queue], accept: { manual: { ring_ms: 120_000 } } };
    const settings = { address: "Shop phone (simulated)", channel: "CHANNEL_VOICE", to_queue };
    await admin.call("Admin/UpdateTouchpoint", { touchpoint: SHOP_LINE, settings });
    const email = `${agent}@example.com`;
    await admin.call("users/save", { user: { name, email, role: "agent", agent }, password: PASSWORD });
    await admin.call("Supervisor/SetPresence", { agent, intent: { available: {} } });
    await until(async () => (await admin.call("agents")).some(({ id }) => id === agent));
    const person = user({ web, cookie: await signIn(web, "password", { email, password: PASSWORD }) }, "dom_1");
    await person.call("phones/save", { phone });
    return person.page();
  }

  const phone = (number, act) => post(`${shop.web}/try/call`, { number, act });
  const phoneIs = (number, state) => until(async () => (await phone(number)).state === state);
  const customer = (act) => phone(CALLER, act);

  it("an incoming call waits for the phone, and one answered there opens at the desk", async () => {
    const eva = await atShopLine("Eva", "4408");
    const commands = [];
    eva.on("request", (request) => commands.push(request.url().match(/AgentDesk\/(\w+)/)?.[1]));
    await phoneIs(CALLER, "idle");
    await customer("call");
    await see(offers(eva), CALLER);
    await see(offers(eva), "Caller ID, not verified");
    await assertUsable(eva);
    await press(eva, "Answer");
    await see(offers(eva), "Pick up your phone");
    assert.deepEqual(commands.filter(Boolean), ["Accept"]);
    await eva.reload();
    await see(offers(eva), "Pick up your phone");
    await customer("hang_up");
    await eva.locator(".offer").waitFor({ state: "detached" });

    await press(eva, "Account");
    await fill(dialog(eva), { "Your phone": "41408" });
    await Promise.all([eva.waitForEvent("load"), press(eva, "Save")]);
    await eva.getByLabel("Status").waitFor();
    await phoneIs(CALLER, "idle");
    await customer("call");
    await phoneIs("41408", "ringing");
    await phone("41408", "pick_up");
    await see(bar(eva), /On a call with/);
    await see(log(eva), "Eva and the customer were connected");
    await see(head(eva), "Caller ID, not verified");
    await see(eva.locator(".former"), "Abandoned");
    const live = await shop.admin.page("/live");
    await live.getByRole("row", { name: /\+12025550142.*Talking/ }).waitFor();

    await press(eva, "Transfer call");
    await dialog(eva).getByRole("searchbox").fill("Ben");
    await glimpse(eva, "has been transferred", () => press(dialog(eva), /^Ben/));
    await isEmpty(bar(eva));
    await customer("hang_up");
  });

  it("a callback is marked, and one that its customer declines says so", async () => {
    const { admin } = shop;
    const mia = await atShopLine("Mia", "42408");
    const callback = { attempts: 1, retry_after_ms: 600_000, dial_ms: 120_000, expires_after_ms: 3_600_000 };
    await admin.call("Admin/ChangeDomain", { settings: { callback }, mask: ["callback"] });
    const flow = await publish(shop, flowOf([step("back", "callback")], { fallback_queue: "Mia" }));
    const settings = { is_enabled: true, prefixes: ["+", "4"], ring_s: 120, flow };
    await admin.call("entrances/save", {
      touchpoint: SHOP_LINE,
      channel: "voice",
      connector: "simulated_phone",
      settings,
    });
    await phoneIs(UNANSWERING, "idle");
    await phone(UNANSWERING, "call");
    await see(offers(mia), "Callback");
    await press(mia, "Answer");
    await phoneIs("42408", "ringing");
    await phone("42408", "pick_up");
    await see(offers(mia), "Ringing the customer");
    await glimpse(mia, "The callback did not reach", () => phone(UNANSWERING, "hang_up"));
  });
});
