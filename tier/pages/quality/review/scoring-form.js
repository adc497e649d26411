// The panel in which a reviewer scores a conversation.

import { h, patch } from "../../lib/dom.js";
import { t } from "../../lib/text.js";
import { once, toast } from "../../lib/ui.js";
import { call, navigate, url } from "../../shell/session.js";
import { percent } from "../labels.js";
import { Draft } from "./draft.js";
import { questionFields } from "./questions.js";
import { runningScore } from "./score-heading.js";
import { editComments } from "./transcript.js";

/** The server's limit. */
const SUMMARY_LENGTH_MAX = 4000;

/** The address at which the reviewer goes on. @param {Api.ReviewRow} submitted @param {string} tab */
async function nextAddress({ id, calibration }, tab) {
  if (calibration) return url(`/quality/calibrations/${calibration}`);
  if (tab !== "to-do") return url(`/quality/${tab}/${id}`);
  const { rows } = await call("quality/reviews", { filter: { list: "assigned", state: "to_do" } });
  return url(rows.length ? `/quality/to-do/${rows[0].id}` : "/quality/to-do");
}

/** @param {Api.ReviewDetail} detail @param {HTMLElement} transcript @param {string} tab @param {AbortSignal} signal */
export function scoringForm({ review, scorecard, answers, texts }, transcript, tab, signal) {
  // Texts are not kept without their conversation.
  const keepsTexts = review.has_conversation;
  const questions = questionFields(scorecard.questions, answers, keepsTexts ? texts.notes : undefined);
  const readComments = editComments(transcript, texts.comments);
  const summary = h("textarea", { id: "review-summary", rows: 3, maxlength: SUMMARY_LENGTH_MAX, value: texts.summary });
  const heading = h("div", "head", runningScore(scorecard, answers));
  const status = h("small", { role: "status" });
  const read = () => ({
    answers: questions.readAnswers(),
    notes: questions.readNotes(),
    summary: summary.value.trim(),
    comments: readComments(),
  });
  const draft = new Draft(review, read, status, signal);

  function oninput() {
    patch(heading, runningScore(scorecard, questions.readAnswers()));
    draft.noteChange();
  }

  async function submit() {
    const submitted = (await draft.submit()).review;
    toast(t("review_submitted", { name: review.agent_name, score: percent(submitted.score) }));
    const address = await nextAddress(submitted, tab);
    if (!signal.aborted) navigate(address);
  }

  transcript.oninput = oninput;
  const submitLabel = t("review_submit");
  const element = h(
    "form",
    { class: "review-panel", "aria-label": t("scorecard"), oninput, onsubmit: once(submit) },
    heading,
    h(
      "div",
      { class: "review-body", tabindex: -1, "aria-keyshortcuts": "Alt+J", onfocus: focusByKeyboard },
      review.calibration && h("p", "notice calm", t("calibration_blind")),
      questions.element,
      keepsTexts && h("div", "field", h("label", { for: summary.id }, t("review_summary")), summary),
      h("small", "keys-hint", t("review_keys")),
    ),
    h(
      "div",
      "buttons",
      status,
      h("button", { class: "primary", title: `${submitLabel} (Alt+S)`, "aria-keyshortcuts": "Alt+S" }, submitLabel),
    ),
  );

  /** The shortcut leads on to a question, and a click on the background does not. @param {FocusEvent} event */
  function focusByKeyboard({ target }) {
    if (target instanceof Element && !target.matches(":active")) questions.focus();
  }

  return { element, draft, focus: questions.focus };
}
