// Quality reviews: a list for each kind of work, and the reviews and calibrations in them.

import "./assets.js";
import { h } from "../lib/dom.js";
import { t, word } from "../lib/text.js";
import { button } from "../lib/ui.js";
import { adminLink } from "../shell/admin-link.js";
import { countBadge } from "../shell/labels.js";
import { has, hasAny } from "../shell/rights.js";
import { directory, navigate, url } from "../shell/session.js";
import { showComparison } from "./calibration/comparison.js";
import { calibrationList } from "./calibration/list.js";
import { refreshCounts } from "./counts.js";
import { showReview } from "./review/screen.js";
import { filtersInAddress, reviewList } from "./review-list.js";
import { showSample } from "./sample.js";

/**
 * @typedef {object} Tab
 * @property {string} name the second step of its address
 * @property {() => boolean} isAllowed
 * @property {keyof Api.ReviewCounts} [count] what waits there for the user
 * @property {Partial<Api.ReviewFilter>} [filter] absent for the calibrations
 */

/** @type {Tab[]} */
const TABS = [
  {
    name: "to-do",
    isAllowed: () => has("quality.review"),
    count: "to_do",
    filter: { list: "assigned", state: "to_do" },
  },
  {
    name: "appeals",
    isAllowed: () => has("quality.decide_appeals"),
    count: "appeals",
    filter: { list: "appeals" },
  },
  {
    name: "all",
    isAllowed: () => hasAny("quality.review", "quality.decide_appeals", "quality.manage"),
    filter: { list: "all" },
  },
  { name: "calibrations", isAllowed: () => hasAny("quality.review", "quality.manage") },
  {
    name: "own",
    isAllowed: () => has("desk.use") && Boolean(directory.agent),
    count: "to_acknowledge",
    filter: { list: "own" },
  },
];

/** @param {Tab} tab @param {Api.ReviewCounts} counts */
const waitingIn = ({ count }, counts) => (count ? counts[count] : 0);

/** @param {Tab[]} tabs @param {Tab} current @param {Api.ReviewCounts} counts */
const tabLinks = (tabs, current, counts) =>
  tabs.map((tab) =>
    h(
      "a",
      { href: url(`/quality/${tab.name}`), "aria-current": tab === current ? "page" : null },
      word("quality_tab", tab.name),
      waitingIn(tab, counts) > 0 && [" ", countBadge(waitingIn(tab, counts))],
    ),
  );

/** The address of the list from which the sample's page was opened, with its filters. */
function listBeforeSample() {
  const tab = TABS.find(({ name }) => name === new URLSearchParams(location.search).get("tab"));
  return url(tab ? `/quality/${tab.name}` : "/quality", filtersInAddress());
}

/** @type {View} */
export async function view(element, [wanted, id], signal) {
  if (wanted === "sample" && has("quality.review")) return showSample(element, listBeforeSample());
  if (id) return wanted === "calibrations" ? showComparison(element, id) : showReview(element, wanted, id, signal);
  const tabs = TABS.filter(({ isAllowed }) => isAllowed());
  const counts = await refreshCounts();
  if (signal.aborted) return;
  const usual = tabs.find((tab) => waitingIn(tab, counts) > 0) ?? tabs.find(({ name }) => name === "all") ?? tabs[0];
  const current = tabs.find(({ name }) => name === wanted) ?? usual;
  // Help and the way back from a review follow the address.
  if (current.name !== wanted) history.replaceState(null, "", url(`/quality/${current.name}`));

  const list = current.filter ? await reviewList(current.name, current.filter) : await calibrationList();
  const links = h("nav", { class: "quality-tabs", "aria-label": t("quality_screen") }, tabLinks(tabs, current, counts));
  const addSample = () => navigate(url("/quality/sample", { tab: current.name, ...filtersInAddress() }));

  element.append(
    h(
      "div",
      "bar heading",
      h("h1", "grow", t(tabs.length === 1 && current.name === "own" ? "quality_tab.own" : "quality_screen")),
      has("reports.view") && h("a", { class: "button", href: url("/reports/quality-dashboard") }, t("quality_report")),
      adminLink("scorecards", t("scorecards"), "button"),
      has("quality.review") && button(t("sample_draw"), addSample, { icon: "plus", look: "primary", keys: "Alt+N" }),
    ),
    ...(tabs.length > 1 ? [links] : []),
    list.element,
  );
}
