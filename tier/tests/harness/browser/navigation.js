// Reaching the staff's screens with few loads of the page.

import { newPage } from "./chromium.js";

/** A signed-in page that has loaded nothing yet, for a test that first adds a route or whose address has a query. */
export async function blankPage(web, { cookie }, options) {
  const page = await newPage(options);
  await page.context().addCookies([{ name: "centralita", value: cookie.split("=")[1], url: web }]);
  return page;
}

export const follow = (page, name) => page.getByRole("link", { name }).first().click();

/** A user with many screens finds History under the tab Cases. */
export async function openHistory(page) {
  await page.getByRole("navigation", { name: "Screens" }).getByRole("link", { name: "Cases" }).click();
  await page.getByRole("link", { name: "History", exact: true }).click();
}

/** Does what a link to this path would do. The screen is drawn anew, and reads its data again. */
export const goTo = (page, path, query = {}) =>
  page.evaluate(
    ([path, query]) => {
      const domain = new URLSearchParams(location.search).get("domain");
      history.pushState(null, "", `${path}?${new URLSearchParams({ domain, ...query })}`);
      dispatchEvent(new PopStateEvent("popstate"));
    },
    [path, query],
  );

/** Draws the screen anew from nothing but its address. */
export const redraw = (page) => page.evaluate(() => dispatchEvent(new PopStateEvent("popstate")));
