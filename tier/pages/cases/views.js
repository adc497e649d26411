// The views that everybody has, and the list of all views with their counts.

import { arrows, h } from "../lib/dom.js";
import { number, t } from "../lib/text.js";
import { has, isForTeamsOnly } from "../shell/rights.js";
import { directory } from "../shell/session.js";
import { casesUrl, setConditions } from "./address.js";
import { STATES, UNSOLVED } from "./case-row.js";

/** The server counts no further in a list with solved or closed cases. */
const FINISHED_COUNT_MAX = 10_000;

/**
 * @typedef {object} ListView
 * @property {string} id
 * @property {Api.CaseView} [stored] absent for a built-in one
 * @property {string} name
 * @property {"built_in" | "shared" | "own"} group
 * @property {Partial<Api.CaseFilter>} filter
 * @property {Api.CaseOrder} order
 * @property {string[]} [columns] a built-in view has the user's usual ones
 */

/**
 * @param {"inbox" | "followed" | "spam" | "deleted" | "waiting" | "mine" | "due_soon" | "overdue" | "pending" | "on_hold" | "unsolved" | "solved" | "all"} id
 * @param {ListView["filter"]} filter @param {Api.CaseOrder} order @returns {ListView}
 */
const builtIn = (id, filter, order) => ({ id, name: t(`backlog_view.${id}`), group: "built_in", filter, order });

/** @param {Api.CaseView} view @returns {ListView} */
const saved = (view) => ({
  ...view,
  group: view.is_shared ? "shared" : "own",
  filter: setConditions(view.filter),
  stored: view,
});

/** The first is the one that the screen opens with. @param {Api.CaseView[]} savedViews */
export function allViews(savedViews) {
  // The cases of a team have owners, so few of them wait.
  const startsWithAll = isForTeamsOnly("conversations.view") && !directory.agent;
  const unsolved = builtIn("unsolved", {}, "priority");
  const views = [
    startsWithAll && unsolved,
    directory.agent && builtIn("inbox", { is_in_inbox: true }, "priority"),
    builtIn("waiting", { is_waiting: true }, "priority"),
    directory.agent && builtIn("mine", { is_mine: true }, "priority"),
    builtIn("followed", { is_followed: true }, "latest_change"),
    directory.has_sla_policies && builtIn("due_soon", { due_within_minutes: 60 }, "due"),
    directory.has_sla_policies && builtIn("overdue", { due_within_minutes: 0 }, "due"),
    builtIn("pending", { states: ["pending"] }, "longest_in_state"),
    builtIn("on_hold", { states: ["on_hold"] }, "longest_in_state"),
    !startsWithAll && unsolved,
    builtIn("solved", { states: ["solved"] }, "latest_change"),
    builtIn("all", { states: STATES }, "newest"),
    builtIn("spam", { removal: "spam" }, "newest"),
    has("conversations.manage") && builtIn("deleted", { removal: "deleted" }, "newest"),
  ];
  return [...views.flatMap((view) => view || []), ...savedViews.map(saved)];
}

/** The server chooses the order of such a list. @param {ListView["filter"]} filter */
export const hasFinishedCases = ({ states = [], removal }) =>
  Boolean(removal) || states.some((state) => !UNSOLVED.includes(state));

/** @param {number} count @param {ListView["filter"]} filter */
export const countText = (count, filter) =>
  number(count) + (hasFinishedCases(filter) && count >= FINISHED_COUNT_MAX ? "+" : "");

/** @param {ListView[]} views @param {ListView} current @param {Map<string, number>} counts by the views' ids
 * @param {import("../references/marks.js").Marks} marks */
export function viewList(views, current, counts, marks) {
  /** @param {ListView} view */
  function link({ id, name, filter }) {
    const count = counts.get(id);
    const isCurrent = id === current.id;
    const attributes = {
      key: id,
      href: casesUrl({ view: id }),
      title: name,
      tabindex: isCurrent ? 0 : -1,
      "data-item": true,
      "aria-current": isCurrent ? "page" : null,
      "aria-keyshortcuts": isCurrent ? "Alt+J" : null,
    };
    const look = id === "overdue" && count ? "bad" : "";
    return h(
      "a",
      attributes,
      h("span", "grow clip", name),
      marks(id) && h("span", "tag warm", t("backlog_view_broken")),
      " ",
      count != null && h("b", look, countText(count, filter)),
    );
  }

  /** @param {ListView["group"]} name */
  function group(name) {
    const links = views.filter((view) => view.group === name).map(link);
    const heading = name !== "built_in" && h("small", { key: name }, t(`backlog_views.${name}`));
    return links.length > 0 && [heading, links];
  }

  const attributes = { "aria-label": t("backlog_views"), onkeydown: arrows };
  return h("nav", attributes, group("built_in"), group("shared"), group("own"));
}
