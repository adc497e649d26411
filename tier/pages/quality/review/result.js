// The panel of a review that was submitted: its answers, and what the agent and the lead can do about them.

import { ask } from "../../lib/dialog.js";
import { h, patch } from "../../lib/dom.js";
import { field } from "../../lib/form.js";
import { dateTime, t } from "../../lib/text.js";
import { button, facts, once } from "../../lib/ui.js";
import { call } from "../../shell/session.js";
import { percent, verdictTag, written } from "../labels.js";
import { resultOf } from "../scoring.js";
import { answeredQuestions, questionFields } from "./questions.js";
import { runningScore, scoreHeading } from "./score-heading.js";

/** @typedef {(detail: Api.ReviewDetail) => void} Show shows the review after a change */

/** @param {string} title @param {number | null} at @param {string} text */
const statement = (title, at, text) =>
  at !== null && h("section", "statement", h("h3", {}, title), h("small", {}, dateTime(at)), written(text));

/** The summary, the appeal and the decision, in the order in which they were written. @param {Api.ReviewDetail} detail */
function statements({ review, texts }) {
  const scores = { name: review.decided_by_name, first: percent(review.first_score), score: percent(review.score) };
  const decision = t(review.state === "rescored" ? "review_rescored_by" : "review_upheld_by", scores);
  return [
    statement(t("review_submitted_by", { name: review.reviewer_name }), review.submitted_at, texts.summary),
    statement(t("review_acknowledged_by", { name: review.agent_name }), review.acknowledged_at, ""),
    statement(t("review_appealed_by", { name: review.agent_name }), review.appealed_at, texts.appeal),
    statement(decision, review.decided_at, texts.decision),
  ];
}

/** Texts are not kept without their conversation. @param {Api.ReviewRow} review @param {TextKey} label */
const reasonFields = ({ has_conversation }, label) =>
  has_conversation ? [field(label, { name: "text", type: "textarea", required: true })] : [];

/** @param {Api.ReviewRow} review @param {Show} show */
function agentButtons(review, show) {
  const { id, revision } = review;
  const appeal = () =>
    ask(t("review_appeal"), {
      text: t("review_appeal_text"),
      fields: reasonFields(review, "review_appeal_reason"),
      verb: t("review_appeal"),
      action: async ({ text }) => show(await call("quality/reviews/appeal", { id, revision, reason: text })),
    });
  const acknowledge = async () => show(await call("quality/reviews/acknowledge", { id, revision }));
  return [
    h("small", {}, t("review_acknowledge_hint")),
    button(t("review_appeal"), appeal),
    button(t("review_acknowledge"), acknowledge, { look: "primary" }),
  ];
}

/** @param {Api.ReviewDetail} detail @param {Api.ReviewAnswer[] | null} answers none to uphold the score @param {Show} show */
function decide({ review, scorecard }, answers, show) {
  const { id, revision } = review;
  const scores = { first: percent(review.score), score: percent(answers && resultOf(scorecard, answers).score) };
  return ask(t(answers ? "review_rescore" : "review_uphold"), {
    text: t(answers ? "review_rescore_text" : "review_uphold_text", scores),
    fields: reasonFields(review, "review_decision_reason"),
    verb: t("confirm"),
    action: async ({ text }) => show(await call("quality/reviews/decide", { id, revision, answers, note: text })),
  });
}

/** @param {Api.ReviewDetail} detail @param {Show} show */
function rescoringForm(detail, show) {
  const { scorecard, answers } = detail;
  const questions = questionFields(scorecard.questions, answers);
  const heading = h("div", "head", runningScore(scorecard, answers));
  const oninput = () => patch(heading, runningScore(scorecard, questions.readAnswers()));
  const onsubmit = once(() => decide(detail, questions.readAnswers(), show));
  const cancel = button(t("cancel"), () => show(detail));
  const element = h(
    "form",
    { class: "review-panel", "aria-label": t("scorecard"), oninput, onsubmit },
    heading,
    h("div", "review-body", statements(detail), questions.element),
    h("div", "buttons", cancel, h("button", "primary", t("review_save_score"))),
  );
  return { element, focus: questions.focus };
}

/** @param {Api.ReviewDetail} detail @param {Show} show */
export function resultPanel(detail, show) {
  const { review, scorecard, texts, may } = detail;

  function rescore() {
    const form = rescoringForm(detail, show);
    element.replaceWith(form.element);
    form.focus();
  }

  /** @type {HTMLElement} */
  const element = h(
    "section",
    { class: "review-panel", "aria-label": t("scorecard") },
    h("div", "head", scoreHeading(scorecard, review.score, verdictTag(review))),
    h(
      "div",
      { class: "review-body", tabindex: 0, role: "group", "aria-label": t("review_answers") },
      review.state === "to_do" && h("p", "notice calm", t("review_not_submitted", { name: review.reviewer_name })),
      statements(detail),
      texts.comments.length > 0 && h("p", "muted", t("review_comment_count", { count: texts.comments.length })),
      answeredQuestions(detail),
      facts([
        [t("scorecard_version"), review.version],
        [t("sample_seed"), review.seed],
      ]),
    ),
    h(
      "div",
      "buttons",
      may.respond && agentButtons(review, show),
      may.decide && [
        button(t("review_rescore"), rescore),
        button(t("review_uphold"), () => decide(detail, null, show)),
      ],
    ),
  );
  return element;
}
