// The main ways in a second browser.

import assert from "node:assert/strict";
import { afterEach, describe, it } from "node:test";
import {
  assertNoErrors,
  control,
  frameAt,
  hasFocus,
  needsFirefox,
  open,
  see,
  withAlt,
} from "../harness/browser/firefox.js";
import { holdTimers, UNDO_MS } from "../harness/browser/timers.js";
import { company, PASSWORD } from "../harness/company.js";
import { sharedAccount } from "../harness/shared-account.js";

const EDITOR = ".composer textarea";

describe("in Firefox", needsFirefox, () => {
  const account = sharedAccount();
  afterEach(assertNoErrors);

  async function signIn(firm, email) {
    const page = await open(`${account.web}/desk?domain=${firm.domain}`);
    await page.locator("[autocomplete=username]").click();
    await page.keyboard.type(email);
    await page.locator("[type=password]").click();
    await page.keyboard.type(`${PASSWORD}\n`);
    await page.waitForSelector("header nav");
    return page;
  }

  it("a visitor writes, an agent answers and ends by keyboard, and the visitor rates", async () => {
    const firm = await company(account);
    const chat = await firm.chat({ rating: {} });
    const ana = await signIn(firm, (await firm.agent("Ana")).email);
    chat.shop.html = chat.line();
    const shop = await open(chat.shop.url);
    await shop.locator(">>> button").click();
    const visitor = await frameAt(shop, chat.url);
    await hasFocus(visitor, EDITOR);
    await shop.keyboard.type("My invoice is wrong\n");

    await control(ana, "button", "Accept").wait();
    await ana.bringToFront();
    await withAlt(ana, "a");
    await hasFocus(ana, EDITOR);
    await see(ana, "My invoice is wrong", "[role=log]");
    await ana.keyboard.type("Which one?\n");
    await see(visitor, "Which one?", "[role=log]");
    await shop.bringToFront();
    await shop.keyboard.type("That of May\n");
    await ana.bringToFront();
    await see(ana, "That of May", "[role=log]");

    const release = await holdTimers(ana, UNDO_MS);
    await withAlt(ana, "w");
    await see(ana, "Undo");
    await release();
    await hasFocus(ana, ".wrap-up select");
    await ana.keyboard.type("Sol");
    await control(ana, "button", "Finish wrap-up").click();
    await see(visitor, "The chat has ended");
    await see(ana, "Ready for the next one");
    await firm.settle();
    const [ended] = (await firm.admin.call("conversations/history")).rows;
    assert.equal(ended.disposition, "Solved");

    await shop.bringToFront();
    await visitor.locator(".stars label:nth-child(4)").click();
    await control(visitor, "button", "Send rating").click();
    await visitor.waitForSelector(".rating > .event", { visible: true });
    await ana.bringToFront();
    await ana.goto(`${account.web}/history/${ended.id}?domain=${firm.domain}`);
    await see(ana, "Rated 4 of 5", "[role=log]");
  });

  it("an administrator opens the lists", async () => {
    const firm = await company(account);
    await firm.agent("Ben");
    await (await firm.app()).begin("Carla", "Where is it?");
    const page = await signIn(firm, "admin@example.com");
    // Firefox reports an error if the first screen is left while its socket is still connecting.
    await see(page, "Carla", "main");
    for (const [link, text] of [
      ["Cases", "All unsolved"],
      ["History", "Nothing matches"],
      ["Administration", "Billing"],
      ["People", "Ben"],
      ["Settings", "Reply target"],
      ["Live", "Carla"],
    ]) {
      await control(page, "link", link).click();
      await see(page, text, "main");
    }
  });
});
