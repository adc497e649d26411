// The top of a review's panel: its scorecard and its score.

import { h } from "../../lib/dom.js";
import { t } from "../../lib/text.js";
import { percent, verdictTag } from "../labels.js";
import { isAnswered, resultOf } from "../scoring.js";

/** @param {Api.Scorecard} scorecard @param {number | null} score @param {Child} remark */
export const scoreHeading = ({ name, pass_mark }, score, remark) => [
  h("div", "about", h("h2", "clip", name), h("small", {}, t("review_pass_mark", { mark: percent(pass_mark) }))),
  h("div", { class: "review-score", role: "status" }, h("strong", {}, percent(score)), remark),
];

/** The same while questions are being answered. @param {Api.Scorecard} scorecard @param {Api.ReviewAnswer[]} answers */
export function runningScore(scorecard, answers) {
  const result = resultOf(scorecard, answers);
  const answered = answers.filter(isAnswered).length;
  const isSettled = answered === answers.length || result.has_critical_failure;
  const progress = h("small", {}, t("review_progress", { answered, total: answers.length }));
  return scoreHeading(scorecard, result.score, (isSettled && verdictTag(result)) || progress);
}
