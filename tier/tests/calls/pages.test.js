// Calls on the staff's screens, with the simulated phone. A number that ends in 486 is busy, one in 404 is wrong, and
// one in 408 rings on; all others answer.

import assert from "node:assert/strict";
import { after, afterEach, before, describe, it } from "node:test";
import {
  button,
  closePages,
  fill,
  idle,
  log,
  needsBrowser,
  press,
  see,
  submit,
  write,
} from "../harness/browser/chromium.js";
import { assertUsable, automatic, choose, focused } from "../harness/browser/desk.js";
import { eventuallyEqual } from "../harness/browser/eventually.js";
import { company, PASSWORD, post, signIn, socket, user } from "../harness/company.js";
import { example, withoutAudio } from "../harness/example.js";
import { flowOf, publish, step } from "../harness/flows.js";
import { cleanUp, until } from "../harness/processes.js";
import { agentAt, simulatedLine } from "../harness/voice/company.js";

const SHOP_LINE = "touch_1_7";
const UNANSWERING = "+12025550408";
const CALLER = "+12025550142";

const bar = (page, name = "Call") => page.getByRole("region", { name, exact: true });
const offers = (page) => page.getByRole("region", { name: "Offers" });
const head = (page) => page.locator(".head");
const dialog = (page) => page.getByRole("dialog");
const follow = (page, name) => page.getByRole("link", { name, exact: true }).click();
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
  await eventuallyEqual(() => page.evaluate(() => window.glimpsed), true);
}

const isEmpty = (locator) => eventuallyEqual(() => locator.textContent(), "");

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

  /** Ana with her phone, and Carla's conversation open. Her calls have no wrap-up. */
  async function withCarla({ phone = "204", settings, options } = {}) {
    const firm = await newCompany(settings);
    await simulatedLine(firm, firm.billing);
    const app = await firm.app({}, automatic(firm.support));
    const agent = await agentAt(firm, "Ana", phone);
    const ana = await agent.page("/desk", options);
    const number = `+3462200000${++customers}`;
    await app.begin("Carla", "Please call me", { customer: { id: number, name: "Carla", phone: number } });
    return { firm, ana, number };
  }

  it("a call from a chat leaves the chat usable, and both link to each other", async () => {
    const firm = await newCompany();
    const chat = await firm.chat({}, automatic(firm.support));
    const ana = await (await firm.agent("Ana", [firm.support], "supervisor")).page();
    const visitor = await chat.visitor();
    const received = [];
    const hear = ({ messages = [] }) => received.push(...messages);
    socket(`${chat.url}/socket`, {}, () => [{ ticket: visitor.ticket }], hear);
    await visitor.call("send", { id: "first", text: "Hello" });
    await button(ana, "Transfer").waitFor();
    await idle(ana);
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
    await until(() => received.some(({ text }) => text === "Here is the link"));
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
    await see(ana, "Your next call may not ring until you finish the wrap-up.");
    await fill(ana, { Disposition: "Solved", Notes: "A new card" });
    await press(ana, "Finish wrap-up");
    await see(log(ana), "Here is the link");
    await button(ana, /^Call, .*Answered$/).waitFor();

    await firm.settle();
    await follow(ana, "History");
    await ana
      .getByRole("row", { name: /\+34611000002.*Outbound.*Answered.*Solved/ })
      .getByRole("link", { name: /^Visitor/ })
      .click();
    await press(ana, "Related conversation");
    await see(dialog(ana), "Here is the link");
  });

  it("one key calls a contact's one number; busy and wrong numbers say what to do, and give way to a new call", async () => {
    const { firm, ana } = await withCarla();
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
    await ana.keyboard.press("Escape");

    const wrapUp = { settings: { wrap_up_max_ms: 300_000 }, mask: ["wrap_up_max_ms"] };
    await firm.admin.call("Admin/ChangeQueue", { queue: firm.billing, ...wrapUp });
    await choose(ana, "Call another number");
    await submit(ana, { "Other number": "611000486" }, "Call");
    await button(bar(ana), "Wrap up").waitFor();
    await press(head(ana), "Call");
    await see(bar(ana), /On a call with .Carla/);
    await eventuallyEqual(() => bar(ana).locator(".call-row").count(), 1);
  });

  it("an agent who cannot call is told why: a phone that no line may dial, too few points, or a busy phone", async () => {
    const weights = [{ channel: "CHANNEL_DIGITAL_CONNECT", points: 60 }];
    const { ana, number } = await withCarla({ phone: "301", settings: { weights, overdraft: false } });
    await see(bar(ana), /no line may dial .301/);
    await press(ana, "Change your phone");
    await submit(ana, { "Your phone": "2486" });
    await isEmpty(bar(ana));

    await glimpse(ana, "needs 51 points, and you have 40 free", () => press(ana, "Call"));
    await press(ana, "Solve");
    await press(ana, "Finish wrap-up");
    await see(ana, "Nothing is assigned to you");

    await follow(ana, "Contacts");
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

  it("the bar fits a phone, in Spanish", async () => {
    const { ana } = await withCarla({ options: { locale: "es-ES", viewport: { width: 390, height: 780 } } });
    await ana.getByRole("option", { name: "Carla" }).click();
    await press(ana, "Llamar");
    await see(bar(ana, "Llamada"), /En llamada con .Carla/);
    await assertUsable(ana);
    await glimpse(ana, "Llamada terminada", () => press(ana, "Colgar"));
  });

  /** The shop's line leads to a queue of one agent's alone, with her name. She is a supervisor too. */
  async function atShopLine(name, phone) {
    const { web, admin } = shop;
    const create = async (kind, settings) => (await admin.call(`Admin/Create${kind}`, { settings })).id;
    const queue = await create("Queue", { name });
    const agent = await create("Agent", { name, queues: [queue] });
    const to_queue = { queues: [queue], accept: { manual: { ring_ms: 120_000 } } };
    const settings = { address: "Shop phone (simulated)", channel: "CHANNEL_VOICE", to_queue };
    await admin.call("Admin/UpdateTouchpoint", { touchpoint: SHOP_LINE, settings });
    const email = `${agent}@example.com`;
    await admin.call("users/save", { user: { name, email, role: "supervisor", agent }, password: PASSWORD });
    await admin.call("Supervisor/SetPresence", { agent, intent: { available: {} } });
    const person = user({ web, cookie: await signIn(web, "password", { email, password: PASSWORD }) }, "dom_1");
    await person.call("phones/save", { phone });
    return person.page();
  }

  const phone = (number, act) => post(`${shop.web}/try/call`, { number, act });
  const phoneIs = (number, state) => until(async () => (await phone(number)).state === state);
  const customer = (act) => phone(CALLER, act);

  it("an incoming call waits for the phone, one answered there opens at the desk, and a callback is marked", async () => {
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

    // Saving the account reloads the page.
    await press(eva, "Account");
    await fill(dialog(eva), { "Your phone": "41408" });
    await Promise.all([eva.waitForEvent("load"), press(eva, "Save")]);
    await see(offers(eva), "Pick up your phone");
    await customer("hang_up");
    await eva.locator(".offer").waitFor({ state: "detached" });

    await phoneIs(CALLER, "idle");
    await customer("call");
    await phoneIs("41408", "ringing");
    await phone("41408", "pick_up");
    await see(bar(eva), /On a call with/);
    await see(log(eva), "Eva and the customer were connected");
    await see(head(eva), "Caller ID, not verified");
    await see(eva.locator(".former"), "Abandoned");
    await follow(eva, "Live");
    await eva.getByRole("row", { name: /\+12025550142.*Talking/ }).waitFor();

    await press(eva, "Transfer call");
    await dialog(eva).getByRole("searchbox").fill("Ben");
    await glimpse(eva, "has been transferred", () => press(dialog(eva), /^Ben/));
    await isEmpty(bar(eva));
    await customer("hang_up");

    const { admin } = shop;
    const callback = { attempts: 1, retry_after_ms: 600_000, dial_ms: 120_000, expires_after_ms: 3_600_000 };
    await admin.call("Admin/ChangeDomain", { settings: { callback }, mask: ["callback"] });
    const flow = await publish(shop, flowOf([step("back", "callback")], { fallback_queue: "Eva" }));
    const settings = { is_enabled: true, prefixes: ["+", "4"], ring_s: 120, flow };
    await admin.call("entrances/save", {
      touchpoint: SHOP_LINE,
      channel: "voice",
      connector: "simulated_phone",
      settings,
    });
    await phoneIs(UNANSWERING, "idle");
    await phone(UNANSWERING, "call");
    await see(offers(eva), "Callback");
    await press(eva, "Answer");
    await phoneIs("41408", "ringing");
    await phone("41408", "pick_up");
    await see(offers(eva), "Ringing the customer");
    await glimpse(eva, "The callback did not reach", () => phone(UNANSWERING, "hang_up"));
  });
});
