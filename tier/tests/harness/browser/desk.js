// Steps at the agent's desk.

import assert from "node:assert/strict";
import { assertAccessible, button, editor, press, see } from "./chromium.js";
import { eventually, eventuallyEqual } from "./eventually.js";
import { pageModule } from "./modules.js";

export const MINE = "Assigned to you";

export const item = (page, list, name) => page.getByRole("listbox", { name: list }).getByRole("option", { name });

export const names = (page, list) => item(page, list).locator("strong").allTextContents();

/** Waits until a list has these rows, in this order. */
export const lists = (page, list, ...wanted) => eventuallyEqual(() => names(page, list), wanted);

export const focused = (locator) => locator.and(locator.page().locator(":focus")).waitFor();

/** A touchpoint's mode in which a queue's offers are accepted automatically. */
export const automatic = (queue) => ({ to_queue: { queues: [queue], accept: { automatic: { confirm_ms: 30_000 } } } });

/** Opens an address as a user, in a page that a test has already given its scripts, routes or listeners. */
export async function goAs(page, { cookie }, address) {
  await page.context().addCookies([{ name: "centralita", value: cookie.split("=")[1], url: new URL(address).origin }]);
  await page.goto(address);
}

/** Customers of an app write one after the other, each when the previous is listed. */
export async function arrive(app, page, list, ...customers) {
  for (const name of customers) {
    await app.begin(name, `I am ${name}`);
    await item(page, list, name).waitFor();
  }
}

export async function open(page, name) {
  await item(page, MINE, name).click();
  await see(page.locator(".head"), name);
  await editor(page).waitFor();
}

export async function choose(page, act, menu = "More") {
  await press(page, menu);
  await page.getByRole("menuitem", { name: act, exact: true }).click();
}

/** Also that each control's name holds its visible label, which axe checks only on request. */
export async function assertUsable(page) {
  await assertAccessible(page);
  const { violations } = await page.evaluate(() =>
    window.axe.run({ runOnly: ["label-content-name-mismatch"], iframes: false }),
  );
  assert.deepEqual(
    violations.flatMap(({ nodes }) => nodes.map(({ html }) => html)),
    [],
  );
}

/** Waits until the page has fetched an address with this part, and gives that address. */
export function fetched(page, part) {
  const all = () => page.evaluate(() => performance.getEntriesByType("resource").map(({ name }) => name));
  return eventually(async () => (await all()).find((address) => address.includes(part)) ?? assert.fail(`no ${part}`));
}

/** Waits until an arrival is news: the window has its desk, and knows the inbox as it was before. */
export async function attentive(page) {
  await page.getByLabel("Status").waitFor();
  const feed = await pageModule(page, "shell/inbox-feed.js");
  await page.waitForFunction(({ inboxFeed }) => inboxFeed.latest, feed);
}

/** Records the pitches that the page plays from now on. The returned function waits for one, or for any. */
export async function listen(page) {
  await attentive(page);
  await page.getByRole("searchbox").click();
  await button(page, "Enable sounds").waitFor({ state: "detached" });
  await page.evaluate(() => {
    window.tones = [];
    OscillatorNode.prototype.stop = function () {
      window.tones.push(this.frequency.value);
    };
  });
  return (pitch) =>
    eventually(async () => {
      const tones = await page.evaluate(() => window.tones.splice(0));
      assert.ok(pitch ? tones.includes(pitch) : tones.length, `no tone ${pitch ?? "at all"}`);
    });
}
