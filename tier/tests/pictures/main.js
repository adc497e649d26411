// Takes the manual's pictures from `centralita try`. It needs Chromium and pngquant.
//
//   npm run pictures -- [--folder FOLDER] [NAME…]

import { join } from "node:path";
import { parseArgs } from "node:util";
import { closePages, newPage, see } from "../harness/browser/chromium.js";
import { cleanUp, folder, freeAddress, onPath, ROOT, start } from "../harness/processes.js";
import { ADHERENCE } from "./adherence.js";
import { ADMINISTRATION } from "./administration.js";
import { BROWSER_PHONE } from "./calls/browser.js";
import { PROMPTS } from "./calls/prompts.js";
import { RECORDING } from "./calls/recording.js";
import { DESK } from "./desk.js";
import { FLOWS } from "./flows.js";
import { FORECASTS } from "./forecasts.js";
import { DESK_ASSISTANCE } from "./knowledge/desk.js";
import { HELP_CENTRE } from "./knowledge/help-centre.js";
import { INSIGHTS } from "./knowledge/insights.js";
import { LIBRARY } from "./knowledge/library.js";
import { MODELS } from "./knowledge/models.js";
import { MY_WEEK } from "./my-week.js";
import { QUALITY } from "./quality.js";
import { SCHEDULES } from "./schedules.js";
import { DESKTOP, saveScreenshots } from "./screenshots.js";
import { SUPERVISION } from "./supervision.js";
import { WHAT_IF } from "./what-if.js";

/**
 * @typedef {import("playwright-core").Page} Page
 * @typedef {object} Picture
 * @property {string} path the page to open first
 * @property {(page: Page) => Promise<unknown>} steps they end when the page is ready for its screenshot
 * @property {(page: Page) => Promise<unknown>} [after] removes what would disturb later pictures
 * @property {{width?: number, height?: number}} [size] the window's size, where it differs from `DESKTOP`
 * @property {boolean} [hasVariants] makes NAME-light, NAME-dark and NAME-phone instead of NAME
 */

/** Each picture can be taken alone. The desk's come first, because their conversations fill the lists of the others. */
const PICTURES = {
  ...DESK,
  ...RECORDING,
  ...SUPERVISION,
  ...ADHERENCE,
  ...FORECASTS,
  ...SCHEDULES,
  ...FLOWS,
  ...ADMINISTRATION,
  ...WHAT_IF,
  ...QUALITY,
  ...MY_WEEK,
  ...INSIGHTS,
  ...HELP_CENTRE,
  ...MODELS,
  ...PROMPTS,
  ...LIBRARY,
  ...DESK_ASSISTANCE,
  ...BROWSER_PHONE,
};
const STEP_TIMEOUT_MS = Number(process.env.PATIENCE_MS ?? 20_000);

function readArguments() {
  const options = { folder: { type: "string", default: join(ROOT, "docs/pictures") } };
  const { values, positionals } = parseArgs({ options, allowPositionals: true });
  const all = Object.keys(PICTURES);
  const unknown = positionals.find((name) => !all.includes(name));
  if (unknown) throw new Error(`There is no picture "${unknown}". Choose from: ${all.join(", ")}.`);
  const names = positionals.length ? all.filter((name) => positionals.includes(name)) : all;
  return { names, target: values.folder };
}

/** Starts the example company, and returns a page on which its administrator is signed in. */
async function openExample() {
  const server = await start(["try", "--web", await freeAddress()], { TMPDIR: folder() });
  const link = await server.link();
  const flags = ["--use-fake-device-for-media-stream", "--use-fake-ui-for-media-stream"];
  const page = await newPage({ baseURL: new URL(link).origin, flags });
  // An unsent draft makes the browser ask before it leaves a page.
  page.on("dialog", (question) => question.accept());
  await page.goto(link);
  await see(page.frameLocator("[title=Agent]"), "Diego");
  page.context().setDefaultTimeout(STEP_TIMEOUT_MS);
  return page;
}

/** @param {Page} page @param {Picture} picture @param {string} stem the file's path without its extension */
async function take(page, { path, steps, after, size, hasVariants }, stem) {
  await page.setViewportSize({ ...DESKTOP, ...size });
  await page.goto(path);
  await steps(page);
  await saveScreenshots(page, stem, { hasVariants });
  await after?.(page);
}

const { names, target } = readArguments();
if (!onPath("pngquant")) throw new Error("Install pngquant, which compresses the pictures.");
try {
  const page = await openExample();
  for (const name of names) {
    try {
      await take(page, PICTURES[name], join(target, name));
      console.log(`${name}: saved`);
    } catch (error) {
      console.error(`${name}: FAILED: ${error.message}`);
      process.exitCode = 1;
    }
  }
  await closePages();
} finally {
  await cleanUp();
}
