// Saves screenshots as PNG files with a palette. They must be small, because the program embeds them.

import { execFileSync } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";

export const DESKTOP = { width: 1440, height: 860 };
const PHONE = { width: 390, height: 780 };
/** Charts and diagrams are drawn again after a change of size. */
const REDRAW_MS = 400;

/** If a dialog is open, the screenshot is cropped to it. */
async function screenshot(page) {
  const dialog = page.locator("dialog[open]");
  if (!(await dialog.count())) return page.screenshot();
  // The page would show behind round corners, and along an edge that lies between two pixels.
  await dialog.evaluate(({ style }) => {
    style.borderRadius = "0";
    style.boxShadow = "0 0 0 2px var(--surface)";
  });
  return dialog.screenshot();
}

async function save(page, file) {
  await page.waitForTimeout(REDRAW_MS);
  const input = await screenshot(page);
  writeFileSync(file, execFileSync("pngquant", ["--nofs", "--strip", "-"], { input }));
}

/** Saves STEM.png, or with variants STEM-light.png, STEM-dark.png and STEM-phone.png. */
export async function saveScreenshots(page, stem, { hasVariants }) {
  mkdirSync(dirname(stem), { recursive: true });
  await page.mouse.move(0, 0);
  if (!hasVariants) return save(page, `${stem}.png`);

  const size = page.viewportSize();
  await save(page, `${stem}-light.png`);
  await page.emulateMedia({ colorScheme: "dark" });
  await save(page, `${stem}-dark.png`).finally(() => page.emulateMedia({ colorScheme: "light" }));
  await page.setViewportSize(PHONE);
  await save(page, `${stem}-phone.png`);
  await page.setViewportSize(size);
}
