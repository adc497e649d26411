// The labels of scores, answers and states, and the fields that several forms share.

import { compare, searchable } from "../components/searchable-choices.js";
import { h } from "../lib/dom.js";
import { field } from "../lib/form.js";
import { t, word } from "../lib/text.js";
import { named } from "../shell/labels.js";
import { isForTeamsOnly } from "../shell/rights.js";
import { call, directory } from "../shell/session.js";

/** @typedef {Pick<Api.ReviewRow, "score" | "is_passed" | "has_critical_failure">} Result */

/** @type {Fields} */
const STATE_LOOKS = { appealed: "tag warm", to_do: "tag label" };

/** @param {number | null} score */
export const percent = (score) => (score === null ? "–" : t("quality_percent", { score }));

/** @param {Result} result */
export function verdictTag({ score, is_passed, has_critical_failure }) {
  if (score === null) return null;
  if (has_critical_failure) return h("span", "tag bad", t("review_critical_failure"));
  return is_passed ? h("span", "tag good", t("review_passed")) : h("span", "tag warm", t("review_not_passed"));
}

/** @param {Api.ReviewRow} review */
export function stateTag({ state, agent }) {
  const waitsForUser = state === "submitted" && agent === directory.agent;
  if (waitsForUser) return h("span", "tag warm", t("review_waits_for_you"));
  return h("span", STATE_LOOKS[state] ?? "tag", word("review_state", state));
}

/** @param {Api.ScorecardQuestion} question @param {Api.ReviewAnswer} answer */
export function answerText({ points_max }, { points, is_not_applicable }) {
  if (is_not_applicable) return t("review_not_applicable");
  if (points === null) return t("review_unanswered");
  if (points_max === 1) return t(points ? "review_yes" : "review_no");
  return t("review_points", { points, highest: points_max });
}

/** @param {Api.ScorecardQuestion} question @param {Api.ReviewAnswer} answer */
export function answerTag(question, answer) {
  const look = answer.points === question.points_max ? "good" : answer.points === 0 ? "bad" : "";
  return h("span", `tag ${look}`, answerText(question, answer));
}

/** A text that a person wrote, with its line breaks. @param {string} text */
export const written = (text) => text && h("p", { class: "written", dir: "auto" }, text);

/** @param {{id: string, name: string, deleted?: boolean}[]} list */
export const sortedChoices = (list) => named(list).sort(([, one], [, other]) => compare(one, other));

/** The agents whom a filter offers. */
export async function agentChoices() {
  const in_teams_of = isForTeamsOnly("quality.review") ? "quality.review" : null;
  return sortedChoices(await call("agents", { in_teams_of }));
}

/** The choice of a scorecard for new reviews. */
export async function scorecardField() {
  const current = (await call("quality/scorecards")).filter(({ is_archived }) => !is_archived);
  if (!current.length) throw new Error(t("scorecards_all_archived"));
  return field("scorecard", { type: "select", choices: named(current) });
}

/** The choice of a reviewer, which starts at the user. */
export async function reviewerField() {
  const others = sortedChoices(await call("quality/reviewers")).filter(([id]) => id !== directory.user.id);
  return searchable(field("reviewer", { type: "select", choices: [["", t("reviewer_me")], ...others] }));
}
