// One calibration: its reviewers' answers side by side.

import { ask } from "../../lib/dialog.js";
import { h } from "../../lib/dom.js";
import { dateTime, t } from "../../lib/text.js";
import { button, iconButton } from "../../lib/ui.js";
import { has } from "../../shell/rights.js";
import { call, navigate, url } from "../../shell/session.js";
import { refreshCountsQuietly } from "../counts.js";
import { answerTag, percent, written } from "../labels.js";
import { showComments, transcriptOf } from "../review/transcript.js";
import { calibrationProgress, calibrationState } from "./list.js";

/** @param {Api.ScorecardQuestion} question @param {Api.QuestionSpread} spread */
function agreement({ points_max }, { is_agreed, lowest, highest }) {
  if (is_agreed) return h("span", "tag good", t("calibration_agreed"));
  const hasRange = points_max > 1 && lowest !== highest;
  return h("span", "tag warm", hasRange ? t("calibration_range", { lowest, highest }) : t("calibration_differs"));
}

/** @param {Api.CalibrationDetail} detail @param {Api.CalibrationEntry[]} entries those that were submitted */
function comparisonTable({ scorecard, questions, score_spread, own_review }, entries) {
  /** @param {string} title @param {Child} spread @param {(entry: Api.CalibrationEntry) => Child} cell */
  function row(title, spread, cell, look = "") {
    const cells = entries.map((entry) => h("td", { "data-label": entry.reviewer_name }, cell(entry)));
    return h("tr", look, h("td", {}, title), h("td", { "data-label": t("calibration_spread") }, spread), cells);
  }
  const titles = [t("scorecard_question"), t("calibration_spread"), ...entries.map((entry) => entry.reviewer_name)];
  const questionRows = scorecard.questions.map((question, at) =>
    row(
      question.text,
      agreement(question, questions[at]),
      ({ answers, texts }) => [answerTag(question, answers[at]), written(texts.notes[at])],
      questions[at].is_agreed ? "" : "differs",
    ),
  );
  const spread = score_spread !== null && t("calibration_score_spread", { count: score_spread });
  const hasSummaries = entries.some(({ texts }) => texts.summary);
  // A reader who takes no part has no transcript here, below whose messages the comments would be.
  const listsComments = !own_review && entries.some(({ texts }) => texts.comments.length);
  const head = titles.map((title) => h("th", { scope: "col" }, title));
  const body = [
    row(t("review_score"), spread, ({ score }) => h("b", "score", percent(score))),
    questionRows,
    hasSummaries && row(t("review_summary"), "", ({ texts }) => written(texts.summary)),
    listsComments && row(t("calibration_comments"), "", ({ texts }) => texts.comments.map(({ text }) => written(text))),
  ];
  const label = t("calibration_comparison");
  return h(
    "div",
    { class: "card comparison", tabindex: 0, role: "group", "aria-label": label },
    h("table", { "aria-label": label }, h("thead", {}, h("tr", {}, head)), h("tbody", {}, body)),
  );
}

/** The conversation with all reviewers' comments. It is read through the user's own review. @param {Api.CalibrationDetail} detail */
async function commentedTranscript({ own_review, entries }) {
  if (!own_review) return null;
  const transcript = await transcriptOf((await call("quality/reviews/get", { id: own_review })).review);
  for (const { texts, reviewer_name } of entries) showComments(transcript, texts.comments, reviewer_name);
  return [h("h2", {}, t("conversation")), h("div", "card middle calibration-transcript", transcript)];
}

/** @param {Api.CalibrationRow} calibration */
function managerButtons({ id, closed_at }) {
  const close = () =>
    ask(t("calibration_close"), {
      text: t("calibration_close_text"),
      verb: t("calibration_close"),
      action: () => call("quality/calibrations/close", { id }).then(() => navigate(url(location.pathname))),
    });
  const remove = () =>
    ask(t("delete"), {
      text: t("calibration_delete_text"),
      verb: t("delete"),
      danger: true,
      action: () => call("quality/calibrations/delete", { id }).then(() => navigate(url("/quality/calibrations"))),
    });
  return [closed_at === null && button(t("calibration_close"), close), iconButton("bin", t("delete"), remove)];
}

/** @param {Api.CalibrationDetail} detail */
function hiddenNotice({ own_review }) {
  if (!own_review) return h("p", "notice calm", t("calibration_hidden"));
  const start = button(t("calibration_score"), () => navigate(url(`/quality/to-do/${own_review}`)), {
    look: "primary",
  });
  return h("p", "notice calm", t("calibration_blind"), start);
}

/** @param {HTMLElement} element @param {string} id */
export async function showComparison(element, id) {
  const detail = await call("quality/calibrations/get", { id });
  const { calibration, entries, is_revealed } = detail;
  refreshCountsQuietly();
  const submitted = entries.filter(({ is_submitted }) => is_submitted);
  const awaited = entries.filter(({ is_submitted }) => !is_submitted).map(({ reviewer_name }) => reviewer_name);
  const canCompare = is_revealed && submitted.length > 0;
  const about = [calibration.scorecard_name, dateTime(calibration.created_at), calibrationProgress(calibration)];
  const openInHistory = () => navigate(url(`/history/${calibration.conversation}`));
  const content = h(
    "div",
    "stack",
    h(
      "div",
      "bar calibration-heading",
      iconButton("back", t("back"), () => navigate(url("/quality/calibrations"))),
      h(
        "div",
        "about",
        h("h1", {}, t("calibration_of", { name: calibration.agent_name })),
        h("p", "tags muted", calibrationState(calibration), about.join(" · ")),
      ),
      has("conversations.view") && !detail.own_review && iconButton("history", t("review_in_history"), openInHistory),
      has("quality.manage") && managerButtons(calibration),
    ),
    !is_revealed && hiddenNotice(detail),
    awaited.length > 0 && h("p", "muted", t("calibration_awaited", { names: awaited.join(", ") })),
    is_revealed && !canCompare && h("p", "card none", t("calibration_empty")),
    canCompare && [comparisonTable(detail, submitted), await commentedTranscript(detail)],
  );
  element.append(content);
}
