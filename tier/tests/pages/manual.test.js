import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { HELP_PAGES } from "../../pages/shell/help.js";
import { assertAccessible, needsBrowser } from "../harness/browser/chromium.js";
import { eventuallyMatch } from "../harness/browser/eventually.js";
import { company } from "../harness/company.js";
import { sharedAccount } from "../harness/shared-account.js";

describe("the manual that the program serves", () => {
  const account = sharedAccount();

  it("has every page, heading and image that a screen or another page links to", async () => {
    const links = new Set(["/manual", ...Object.values(HELP_PAGES).map((page) => `/manual/${page}`)]);
    const bodies = new Map();
    for (const link of links) {
      const [path, anchor] = link.split("#");
      if (!bodies.has(path)) {
        const response = await fetch(account.web + path);
        assert.equal(response.status, 200, link);
        bodies.set(path, await response.text());
        for (const [, found] of bodies.get(path).matchAll(/(?:href|src)="(\/manual[^"]*)"/g)) links.add(found);
      }
      if (anchor) assert.ok(bodies.get(path).includes(`id="${decodeURIComponent(anchor)}"`), link);
    }
    assert.ok(bodies.size > 100);
    assert.equal((await fetch(`${account.web}/manual/gone`)).status, 404);
    const moved = await fetch(`${account.web}/manual/administer/voice-calls`);
    assert.deepEqual([moved.status, moved.url], [200, `${account.web}/manual/voice/call-handling`]);
  });

  it("opens from Help, at a page of its own for each screen and section", needsBrowser, async () => {
    const { admin } = await company(account);
    const page = await admin.page("/admin/queues");
    await page.locator("nav a[href^='/admin/audit']").waitFor();
    const paths = await page.locator("nav a").evaluateAll((links) => links.map((link) => link.pathname));
    assert.deepEqual(
      paths.filter((path) => !HELP_PAGES[path]),
      [],
    );

    const opened = page.context().waitForEvent("page");
    await page.getByRole("link", { name: "Help", exact: true }).click();
    const manual = await opened;
    await manual.waitForLoadState();
    await eventuallyMatch(() => manual.locator("h1").textContent(), /queue/i);
    await assertAccessible(manual);
  });
});
