// The questions of a scorecard: to answer, or with their answers to read.

import { focus, h } from "../../lib/dom.js";
import { t } from "../../lib/text.js";
import { iconButton } from "../../lib/ui.js";
import { answerTag, answerText, written } from "../labels.js";
import { NOTE_LENGTH_MAX } from "./transcript.js";

const NOT_APPLICABLE = "-";

/** @param {Api.ScorecardQuestion[]} questions @param {Child[]} elements one for each question */
export const withSections = (questions, elements) =>
  questions.map(({ section }, at) => [
    section && section !== questions[at - 1]?.section && h("h3", {}, section),
    elements[at],
  ]);

/** @param {Api.ScorecardQuestion} question */
const marks = ({ is_critical, weight }) =>
  h(
    "span",
    "tags",
    is_critical && h("span", { class: "tag warm", title: t("question_critical_hint") }, t("question_critical")),
    weight > 0 && h("small", {}, t("question_weight_is", { weight })),
  );

/** Each value is also the key that chooses it. @param {Api.ScorecardQuestion} question @returns {Choice[]} */
function optionsOf({ points_max, allows_not_applicable }) {
  /** @type {Choice[]} */
  const options =
    points_max === 1
      ? [
          ["1", t("review_yes")],
          ["0", t("review_no")],
        ]
      : Array.from({ length: points_max + 1 }, (_, points) => [`${points}`, `${points}`]);
  return allows_not_applicable ? [...options, [NOT_APPLICABLE, t("review_not_applicable")]] : options;
}

/** @param {string} text */
function noteField(text) {
  const label = t("review_note");
  const input = h("textarea", { rows: 1, maxlength: NOTE_LENGTH_MAX, "aria-label": label, hidden: !text, value: text });
  input.onblur = () => input.toggleAttribute("hidden", !input.value.trim());
  const add = iconButton("edit", t("review_add_note"), () => {
    input.hidden = false;
    input.focus();
  });
  return { input, add };
}

/**
 * @param {Api.ScorecardQuestion} question @param {number} at @param {Api.ReviewAnswer} answer
 * @param {string | undefined} note absent if none can be written
 */
function questionField(question, at, answer, note) {
  const chosen = answer.is_not_applicable ? NOT_APPLICABLE : `${answer.points}`;
  const options = optionsOf(question).map(([value, label]) => {
    const radio = h("input", { type: "radio", name: `answer-${at}`, value, checked: value === chosen, required: true });
    return { radio, element: h("label", {}, radio, h("span", {}, label)) };
  });
  const notes = note === undefined ? undefined : noteField(note);
  const element = h(
    "fieldset",
    "question",
    h("legend", {}, question.text),
    question.guidance && h("small", "written", question.guidance),
    h(
      "div",
      "bar",
      h(
        "div",
        "answers",
        options.map((option) => option.element),
      ),
      marks(question),
      notes?.add,
    ),
    notes?.input,
  );
  const radios = options.map(({ radio }) => radio);
  /** @returns {Api.ReviewAnswer} */
  function read() {
    const value = radios.find(({ checked }) => checked)?.value;
    const is_not_applicable = value === NOT_APPLICABLE;
    return { points: value === undefined || is_not_applicable ? null : Number(value), is_not_applicable };
  }
  return { element, radios, read, readNote: () => notes?.input.value.trim() ?? "" };
}

/**
 * A digit or a minus sign answers the question that has the focus, and moves on to the next.
 * @param {Api.ScorecardQuestion[]} questions @param {Api.ReviewAnswer[]} answers
 * @param {string[]} [notes] absent if none can be written
 */
export function questionFields(questions, answers, notes) {
  const all = questions.map((question, at) => questionField(question, at, answers[at], notes && (notes[at] ?? "")));

  /** @param {number} at */
  function focusQuestion(at) {
    const radios = all[at]?.radios ?? [];
    focus(radios.find(({ checked }) => checked) ?? radios[0]);
  }

  /** @param {KeyboardEvent} event */
  function onkeydown(event) {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const at = all.findIndex(({ radios }) => radios.some((radio) => radio === event.target));
    // Enter would submit the form, which cannot be taken back.
    if (at >= 0 && event.key === "Enter") event.preventDefault();
    const radio = all[at]?.radios.find(({ value }) => value === event.key);
    if (!radio) return;
    event.preventDefault();
    radio.click();
    focusQuestion(Math.min(at + 1, all.length - 1));
  }

  const elements = all.map(({ element }) => element);
  return {
    element: h("div", { class: "questions", onkeydown }, withSections(questions, elements)),
    readAnswers: () => all.map(({ read }) => read()),
    readNotes: () => all.map(({ readNote }) => readNote()),
    /** Goes to the first question that has no answer, or else to the first. */
    focus() {
      const open = all.findIndex(({ radios }) => !radios.some(({ checked }) => checked));
      focusQuestion(Math.max(open, 0));
    },
  };
}

/** @param {Api.ReviewDetail} detail */
export function answeredQuestions({ scorecard: { questions }, answers, first_answers, texts }) {
  const elements = questions.map((question, at) => {
    const first = first_answers[at] && answerText(question, first_answers[at]);
    const isChanged = first && first !== answerText(question, answers[at]);
    return h(
      "div",
      "question",
      h("strong", {}, question.text),
      question.guidance && h("small", "written", question.guidance),
      h(
        "div",
        "bar",
        h(
          "span",
          "tags grow",
          answerTag(question, answers[at]),
          isChanged && h("small", {}, t("review_first_answer", { answer: first })),
        ),
        marks(question),
      ),
      texts.notes[at] && h("div", "review-comment", written(texts.notes[at])),
    );
  });
  return h("div", "questions", withSections(questions, elements));
}
