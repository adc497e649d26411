// What the desk tells its agent: who waits, who is there, and what has arrived.

import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { button, editor, fill, log, needsBrowser, newPage, press, see, write } from "../harness/browser/chromium.js";
import {
  arrive,
  assertUsable,
  attentive,
  automatic,
  fetched,
  goAs,
  item,
  listen,
  lists,
  MINE,
  names,
  open,
} from "../harness/browser/desk.js";
import { eventually, eventuallyEqual, eventuallyMatch } from "../harness/browser/eventually.js";
import { pageModule } from "../harness/browser/modules.js";
import { holdTimers, TYPING_MS } from "../harness/browser/timers.js";
import { company } from "../harness/company.js";
import { sharedAccount } from "../harness/shared-account.js";
import { atWork } from "./set-up.js";

/** Moves the page's clock, which its marks follow. Each directory sets that clock anew, so their times move too. */
const later = (page, ms) =>
  page.evaluate((ms) => {
    const [{ now }, { parse }] = [Date, JSON];
    Date.now = () => now() + ms;
    JSON.parse = (...input) => {
      const value = parse(...input);
      if (value?.type === "directory") value.directory.now += ms;
      return value;
    };
  }, ms);

describe("a day at the desk", needsBrowser, () => {
  const account = sharedAccount();

  it("the longest wait comes first, is marked past its target, and moves no row under the pointer", async () => {
    const settings = { reply_target_minutes: { digital_connect: 5 } };
    const { firm, app, ana } = await atWork(account, settings, "Carla", "Diego");
    await write(ana, "Hello Carla");
    await lists(ana, MINE, "Diego", "Carla");
    assert.doesNotMatch(await item(ana, MINE, "Carla").textContent(), /Waiting/);

    await app.begin("Carla", "And my parcel?");
    await see(item(ana, MINE, "Carla"), "Waiting for you");
    await item(ana, MINE, "Carla").hover();
    const diego = (await firm.live()).find(({ name }) => name === "Diego");
    await firm.admin.call("conversations/send", { conversation: diego.id, id: "1", text: "Be kind", note: true });
    await item(ana, MINE, "1 unread note").waitFor();
    await open(ana, "Diego");
    await item(ana, MINE, "unread note").waitFor({ state: "detached" });
    await editor(ana).fill("Hello Diego");
    await button(ana, "Send").dispatchEvent("click");
    await item(ana, MINE, /Diego.*Waiting/).waitFor({ state: "detached" });
    assert.deepEqual(await names(ana, MINE), ["Diego", "Carla"]);
    await editor(ana).hover();
    await lists(ana, MINE, "Carla", "Diego");

    await later(ana, 7 * 60_000);
    await item(ana, MINE, /Waiting for you, 7 min.*Past the reply target/).waitFor();
    await assertUsable(ana);
  });

  it("the customer is here with a browser and country, types, sees the agent type but no note, and leaves", async () => {
    const firm = await company(account);
    const ana = await newPage();
    const signs = [];
    ana.on("websocket", (socket) => socket.on("framesent", ({ payload }) => signs.push(JSON.parse(payload).type)));
    await goAs(ana, await firm.agent("Ana"), `${account.web}/desk?domain=${firm.domain}`);
    const visitor = await (await firm.chat({}, automatic(firm.support))).visit();
    await write(visitor, "Hello");
    await see(ana.locator(".head"), "Online");
    const card = ana.getByRole("region", { name: "Contact" });
    await see(card, /Chrom/);
    await see(card, "United Kingdom");
    await holdTimers(ana, TYPING_MS);
    await editor(visitor).press("M");
    await see(ana, "The customer is typing");
    await editor(visitor).press("Enter");
    await ana.getByText("The customer is typing").waitFor({ state: "hidden" });

    await press(ana, "Note");
    await write(ana, "Quiet");
    await see(log(ana), "Quiet");
    assert.equal(signs.includes("typing"), false);
    await press(ana, "Reply");
    await editor(ana).pressSequentially("One moment");
    await eventually(() => assert.ok(signs.includes("typing")));

    await visitor.host.close();
    await later(ana, 2 * 60_000 + 5000);
    await item(ana, MINE, "Left 2 min ago").waitFor();
    await see(ana.locator(".head"), "Left 2 min ago");
  });

  it("three offers move nothing, on a laptop and on a phone", async () => {
    const { firm, ana } = await atWork(account, {}, "Carla");
    const chat = await firm.chat();
    await editor(ana).fill("Half a");
    const places = () => Promise.all([ana.locator(".head"), editor(ana)].map((part) => part.boundingBox()));
    const [LAPTOP, PHONE] = [ana.viewportSize(), { width: 390, height: 780 }];
    await ana.setViewportSize(PHONE);
    const onPhone = await places();
    await ana.setViewportSize(LAPTOP);
    const onLaptop = await places();
    for (const text of ["One", "Two", "Three"]) await (await chat.visitor()).call("send", { id: "1", text });
    await button(ana, "Accept").nth(2).waitFor();
    assert.deepEqual(await places(), onLaptop);
    await assertUsable(ana);
    await ana.setViewportSize(PHONE);
    await see(ana.getByRole("region", { name: "Offers" }), "+2");
    assert.deepEqual(await places(), onPhone);
    await ana.keyboard.type(" word");
    await eventuallyEqual(() => editor(ana).inputValue(), "Half a word");
    await assertUsable(ana);
    await ana.keyboard.press("Alt+a");
    await see(ana.getByRole("region", { name: "Offers" }), "+1");
  });

  it("arrivals in the inbox, automatic work and new messages give a tone and a count, on any screen", async () => {
    const firm = await company(account);
    const app = await firm.app();
    const ana = await (await firm.agent("Ana")).page();
    await see(ana, "The inbox is empty");
    const heard = await listen(ana);
    const titled = (title) => eventuallyEqual(() => ana.title(), `${title} · Centralita`);
    await app.begin("Carla", "Hello");
    await heard();
    await titled("(1) Desk");
    await item(ana, "Inbox", /Carla.*(New|unread)/).click();
    await titled("Desk");
    await press(ana, "Take");
    await write(ana, "One moment");
    await press(ana, "Return to inbox");
    await item(ana, "Inbox", "Carla").waitFor();
    await ana.getByRole("link", { name: "Contacts" }).click();
    for (const text of ["Hello?", "Anyone?"]) await app.begin("Carla", text);
    await titled("(1) Contacts");
    const assigning = await firm.app({}, automatic(firm.support));
    await assigning.begin("Diego", "One");
    await heard(523);
    await ana.getByRole("link", { name: "Desk" }).click();
    await item(ana, "Inbox", "2 unread").waitFor();
    await see(log(ana), "One");

    await assigning.begin("Emma", "Two");
    await item(ana, MINE, "1 unread").filter({ hasText: "Emma" }).waitFor();
    await ana.evaluate(() => window.tones.splice(0));
    await assigning.begin("Emma", "Three");
    await heard(988);
    await item(ana, MINE, "2 unread").click();
    await item(ana, MINE, "unread").waitFor({ state: "detached" });
  });

  it("desktop notifications come on request, only out of sight, and open their conversation", async () => {
    const firm = await company(account);
    const [app, chat] = [await firm.app(), await firm.chat()];
    const ana = await newPage();
    // A headless browser has no desktop, and its pages always have the focus.
    await ana.addInitScript(() => {
      Object.assign(window, { notified: [], answer: "denied", isInFront: true });
      document.hasFocus = () => window.isInFront;
      window.Notification = class {
        static permission = "granted";
        static requestPermission = async () => window.answer;
        constructor(title, { body }) {
          window.notified.push(Object.assign(this, { text: `${title} / ${body}`, close() {} }));
        }
      };
    });
    await goAs(ana, await firm.agent("Ana"), `${account.web}/desk?domain=${firm.domain}`);
    await press(ana, "Account");
    await fill(ana, { "Desktop notifications": true });
    await assertUsable(ana);
    await press(ana, "Save");
    await see(ana, "Your browser is blocking notifications");
    await ana.evaluate(() => Object.assign(window, { answer: "granted" }).answer);
    await Promise.all([ana.waitForEvent("load"), press(ana, "Save")]);
    await attentive(ana);
    // It listens only once its texts and styles have come too.
    await fetched(ana, "/notifications.js");
    await pageModule(ana, "shell/notifications.js");
    await arrive(app, ana, "Inbox", "Carla");
    await ana.evaluate(() => Object.assign(window, { isInFront: false }).isInFront);
    const texts = () => ana.evaluate(() => window.notified.map(({ text }) => text).join("\n"));
    const notified = (wanted) => eventuallyMatch(texts, wanted);

    await app.begin("Diego", "Is it blue?");
    await notified(/^In the inbox: Diego/m);
    const visitor = await chat.visitor();
    await visitor.call("send", { id: "1", text: "Hello" });
    await notified(/^Offer: Visitor \d+ \/ Hello$/m);
    await press(ana, "Accept");
    await write(ana, "Yes?");
    await see(log(ana), "Yes?");
    await visitor.call("send", { id: "2", text: "My order" });
    await notified(/^New message: Visitor \d+ \/ My order$/m);
    assert.doesNotMatch(await texts(), /Carla|Yes\?/);
    await ana.evaluate(() => window.notified[0].onclick());
    await see(log(ana), "Is it blue?");
  });
});
