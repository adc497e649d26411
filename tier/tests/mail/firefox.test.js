// The editor of e-mails in Firefox, whose editing commands differ from those of Chromium.

import assert from "node:assert/strict";
import { afterEach, describe, it } from "node:test";
import { assertNoErrors, needsFirefox, open, withAlt } from "../harness/browser/firefox.js";
import { company, PASSWORD } from "../harness/company.js";
import { ANA, LOOPBACK, mailServer, needsMail } from "../harness/mail/servers.js";
import { sharedAccount } from "../harness/shared-account.js";

describe("the editor of e-mails in Firefox", { skip: needsFirefox.skip || needsMail.skip }, () => {
  const account = sharedAccount({ args: LOOPBACK });
  afterEach(assertNoErrors);

  it("typing makes links, quotes, indents and lists", async () => {
    const [firm, mail] = [await company(account), await mailServer()];
    await mail.touchpoint(firm);
    const { email } = await firm.agent("Eva");
    const page = await open(`${account.web}/desk?domain=${firm.domain}`);
    const { keyboard } = page;
    async function withControl(key) {
      await keyboard.down("Control");
      await keyboard.press(key);
      await keyboard.up("Control");
    }
    await page.locator("[autocomplete=username]").click();
    await keyboard.type(email);
    await page.locator("[type=password]").click();
    await keyboard.type(`${PASSWORD}\n`);
    await page.waitForSelector("header nav");
    await mail.send({});
    // On a busy machine, a click by the button's accessible name can miss an offer that is on the screen.
    await page.waitForSelector(".offer .primary");
    await withAlt(page, "a");
    await page.locator(".email-editor .rich").click();
    await keyboard.type("See www.shop.test, or help@shop.test\n> Quoted\n\nIndented");
    await withControl("]");
    await keyboard.type("\n\n1. One\nTwo\n\nEnd");
    await withControl("Enter");
    // The second press is "Send now", and does nothing if the time to undo is over.
    await withControl("Enter");
    const [{ text, html }] = await mail.expect(ANA);
    assert.deepEqual(text.split(/[\r\n]+/).slice(0, 6), [
      "See www.shop.test, or help@shop.test",
      "> Quoted",
      "    Indented",
      "1. One",
      "2. Two",
      "End",
    ]);
    assert.deepEqual(html.match(/(?<=">)[^<]*(?=<\/a>)/g), ["www.shop.test", "help@shop.test"]);
  });
});
