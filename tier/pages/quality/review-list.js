// A list of reviews. Its filters are in the URL, so a link or a reload keeps them.

import { searchable } from "../components/searchable-choices.js";
import { h } from "../lib/dom.js";
import { field, fields } from "../lib/form.js";
import { choices, dateTime, t, word } from "../lib/text.js";
import { attempt, table } from "../lib/ui.js";
import { anyOf, channel, named } from "../shell/labels.js";
import { call, directory, url } from "../shell/session.js";
import { agentChoices, percent, sortedChoices, stateTag, verdictTag } from "./labels.js";
import { pagedList } from "./paged-list.js";

const FILTERS = ["state", "team", "agent", "queue", "scorecard"];
const STATES = ["to_do", "submitted", "acknowledged", "appealed", "upheld", "rescored"];

/** @returns {Fields} */
export function filtersInAddress() {
  const query = [...new URLSearchParams(location.search)];
  return Object.fromEntries(query.filter(([name]) => FILTERS.includes(name)));
}

/** @param {() => unknown} onchange */
async function filterBar(onchange) {
  const [teams, agents, scorecards] = await Promise.all([
    call("quality/teams"),
    agentChoices(),
    call("quality/scorecards"),
  ]);
  const filters = fields(
    [
      field("review_state", { name: "state", ...anyOf(choices("review_state", STATES)) }),
      field("agent_team", { name: "team", ...anyOf(sortedChoices(teams)), when: () => teams.length > 1 }),
      searchable(field("agent", anyOf(agents))),
      field("queue", anyOf(named(directory.queues))),
      field("scorecard", anyOf(named(scorecards))),
    ],
    filtersInAddress(),
  );
  function apply() {
    const chosen = Object.entries(filters.read()).filter(([, value]) => value);
    history.replaceState(null, "", url(location.pathname, Object.fromEntries(chosen)));
    return onchange();
  }
  return h("search", { class: "filters", oninput: () => attempt(apply) }, filters.element);
}

/** @param {Api.ReviewRow} review */
const scoreCell = (review) =>
  review.score !== null && h("span", "tags", h("b", "score", percent(review.score)), verdictTag(review));

/** @param {string} tab @param {Api.ReviewRow[]} rows */
function reviewTable(tab, rows) {
  /** @param {Api.ReviewRow} review @param {string} label */
  const link = ({ id }, label) => h("a", { href: url(`/quality/${tab}/${id}`, filtersInAddress()) }, label);
  /** @param {Api.ReviewRow} review */
  const kind = (review) => (review.calibration ? h("span", "tag", t("calibration")) : stateTag(review));
  /** @type {[string, (review: Api.ReviewRow) => Child, string?][]} */
  const columns =
    tab === "own"
      ? [[t("review_conversation_ended"), (review) => link(review, dateTime(review.ended_at))]]
      : [
          [t("agent"), (review) => link(review, review.agent_name || t("agent"))],
          [t("review_conversation_ended"), (review) => dateTime(review.ended_at)],
        ];
  columns.push(
    [t("channel"), (review) => channel(review.channel)],
    [t("queue"), (review) => review.queue_name],
    [t("scorecard"), (review) => review.scorecard_name],
  );
  if (tab !== "to-do") columns.push([t("reviewer"), (review) => review.reviewer_name]);
  columns.push([t("review_state"), kind]);
  if (tab !== "to-do") columns.push([t("review_score"), scoreCell]);
  const none = Object.keys(filtersInAddress()).length ? t("no_match") : word("quality_none", tab);
  return table(word("quality_tab", tab), rows, columns, none);
}

/** @param {string} tab @param {Partial<Api.ReviewFilter>} filter */
export async function reviewList(tab, filter) {
  const [list, filters] = await Promise.all([
    pagedList(
      (before) => call("quality/reviews", { filter: { ...filtersInAddress(), ...filter, before } }),
      (rows) => reviewTable(tab, rows),
    ),
    tab === "all" && filterBar(() => reload()),
  ]);
  /** @type {() => Promise<void>} */
  const reload = list.reload;
  return { element: h("div", "stack", filters, list.element) };
}
