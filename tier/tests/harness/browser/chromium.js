// Chromium. A script error or a breach of a page's policy fails the test.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { countUse } from "../diagnostics/browser-usage.js";
import { coverScreen, watchCoverage } from "../diagnostics/coverage.js";
import { defer, onPath } from "../processes.js";
import { PATIENCE_MS } from "./eventually.js";
import { addLag } from "./network-lag.js";

/** The headless shell takes less processor time than the whole browser. */
const PROGRAMS = ["chromium-headless-shell", "chromium", "google-chrome"];
const executablePath = process.env.CHROMIUM ?? PROGRAMS.map((name) => onPath(name)).find(Boolean);
/** The address bar loads these pages for each profile, which takes four times the processor time of the profile itself. */
const ADDRESS_BAR = ["WebUIOmniboxPopup", "WebUIOmniboxAimPopup", "WebUIOmniboxFullPopup"];
/** Chromium heeds only the last list of disabled features, so ours repeats Playwright's. */
const OF_PLAYWRIGHT = [
  ...["AimEnabled", "AvoidCorsURLLoaderRestartOnRedirect", "AvoidUnnecessaryBeforeUnloadCheckSync"],
  ...["DestroyProfileOnBrowserClose", "HttpsFirstBalancedModeAutoEnable", "HttpsUpgrades", "LensOverlay"],
  ...["MediaRouter", "NetworkTimeServiceQuerying", "OptimizationHints", "PaintHolding", "PreconnectToSearch"],
  ...["SuppressFullscreenFromUnfocusedView", "ThirdPartyStoragePartitioning"],
];
const args = [
  // Names under .test lead to loopback, and no other name leads anywhere.
  "--host-resolver-rules=MAP *.test 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
  "--no-proxy-server",
  // No page lives long enough to gain from the optimising compilers.
  "--js-flags=--max-opt=1",
  // A call's audio stays on loopback, and Chromium announces no name for it on the local network.
  "--allow-loopback-in-peer-connection",
  `--disable-features=${["WebRtcHideLocalIpsWithMdns", ...ADDRESS_BAR, ...OF_PLAYWRIGHT]}`,
];
const AXE = new URL("../../../node_modules/axe-core/axe.min.js", import.meta.url);
/** The only rules of axe whose results depend on the colour scheme. */
const COLOUR_RULES = ["color-contrast", "link-in-text-block"];
/** Without a graphics card, an endless animation keeps a processor busy. */
const PROFILE = { viewport: { width: 1440, height: 860 }, locale: "en-GB", reducedMotion: "reduce" };
/** The marks of pages/lib/activity.js and of the module loader. */
const IS_IDLE = "not(/html/@data-requesting or /html/@data-importing)";
const errors = [];
/** By their further flags. */
const browsers = new Map();

export const needsBrowser = { skip: process.env.SKIP_BROWSER || (!executablePath && "Chromium is not installed") };

/** A page in a browser profile of its own. Pages with the same `flags` share a Chromium. `wrap` may replace its program. */
export async function newPage({ flags = [], wrap = (program) => program, ...options } = {}) {
  let browser = browsers.get(flags.join());
  if (!browser) {
    // It takes a second to load, and half of the files need no browser.
    const { chromium } = await import("playwright-core");
    browser = await chromium.launch({ executablePath: wrap(executablePath), args: [...args, ...flags] });
    browsers.set(flags.join(), browser);
    defer(() => browser.close());
  }
  const context = await browser.newContext({ ...PROFILE, ...options });
  context.setDefaultTimeout(PATIENCE_MS);
  if (process.env.LAG_MS) await context.addInitScript(addLag, Number(process.env.LAG_MS));
  context.on("weberror", (error) => errors.push(error.error().stack));
  context.on(
    "console",
    (line) => /Content Security Policy(?!.*frame-ancestors)/.test(line.text()) && errors.push(line.text()),
  );
  context.on("page", countUse);
  const page = await context.newPage();
  await watchCoverage(page);
  return page;
}

export async function closePages() {
  for (const context of [...browsers.values()].flatMap((browser) => browser.contexts())) await context.close();
  assert.deepEqual(errors.splice(0), []);
}

export const button = (scope, name) => scope.getByRole("button", { name, exact: typeof name === "string" });
/** The same element, once its page has no request or import under way, and it has no action of its own. */
export const whenIdle = (locator) => locator.locator(`xpath=self::*[${IS_IDLE} and not(@data-busy)]`);
/** Waits until a page or a frame has no request or import under way. A socket may still bring news. */
export const idle = (page) => page.locator(`xpath=/html[${IS_IDLE}]`).waitFor({ state: "attached" });
/** A test that holds up a request on purpose clicks `button` instead. */
export const press = (scope, name) => whenIdle(button(scope, name)).click();
export const editor = (scope) => scope.locator(".composer textarea");
export const log = (scope) => scope.getByRole("log");
export const bubbles = (scope) => log(scope).locator(".bubble").allTextContents();

/** Waits for a text. A failure names what the page shows instead. */
export async function see(scope, text) {
  const wanted = scope.getByText(text).filter({ visible: true }).first();
  try {
    await wanted.waitFor();
  } catch (error) {
    const shown = (await wanted.page().locator("body").innerText()).replace(/\s+/g, " ").slice(0, 2000);
    throw new Error(`${error.message}\nThe page shows: ${shown}`, { cause: error });
  }
}

export async function write(scope, text) {
  await editor(scope).fill(text);
  await editor(scope).press("Enter");
}

/** Fills fields by their labels; of several with one label, the last. */
export async function fill(scope, values) {
  for (const [label, value] of Object.entries(values)) {
    const field = scope.getByLabel(label, { exact: true }).filter({ visible: true }).last();
    await whenIdle(field).waitFor();
    if (typeof value === "boolean") await field.setChecked(value);
    else if (await field.evaluate((element) => element.tagName === "SELECT"))
      await field.selectOption({ label: value });
    else await field.fill(value).then(() => field.blur());
  }
}

/** Fills the open dialog, confirms it, and waits until it has closed. */
export async function submit(page, values = {}, verb = "Save") {
  const dialog = page.getByRole("dialog");
  await fill(dialog, values);
  await press(dialog, verb);
  await dialog
    .waitFor({ state: "detached" })
    .catch(async () => assert.fail(await dialog.getByRole("alert").textContent()));
}

/** No finding of axe, in light and in dark; and nothing wider than the window. */
export async function assertAccessible(scope) {
  const page = scope.page?.() ?? scope;
  // A screen that is still loading has no heading yet, which would be a finding.
  await scope.locator("h1").first().waitFor({ state: "attached" });
  await idle(scope);
  await coverScreen(scope);
  if (!(await scope.evaluate(() => "axe" in window))) await scope.evaluate(readFileSync(AXE, "utf8"));
  for (const [colorScheme, runOnly] of [["dark", COLOUR_RULES], ["light"]]) {
    await page.emulateMedia({ colorScheme });
    const options = { iframes: false, resultTypes: ["violations"], runOnly };
    const violations = await scope.evaluate(async (options) => (await window.axe.run(options)).violations, options);
    assert.deepEqual(
      violations.flatMap(({ id, nodes }) =>
        nodes.map((node) => `${colorScheme} ${id} ${node.html} ${node.failureSummary}`),
      ),
      [],
    );
  }
  const overflowing = await scope
    .locator("html, .screen, .thread, dialog .body")
    .evaluateAll((all) => all.filter((one) => one.scrollWidth > one.clientWidth + 1).map((one) => one.className));
  assert.deepEqual(overflowing, []);
}
