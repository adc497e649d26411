// The ordered list of a scorecard's questions in its form.

import { focus, h } from "../../lib/dom.js";
import { field, fields } from "../../lib/form.js";
import { t } from "../../lib/text.js";
import { button, iconButton } from "../../lib/ui.js";

/** The server's limits. */
const QUESTIONS_MAX = 50;
const WEIGHT_MAX = 100;
const POINTS_MAX = 10;

/** @type {Api.ScorecardQuestion} */
export const NEW_QUESTION = {
  section: "",
  text: "",
  guidance: "",
  weight: 10,
  points_max: 1,
  allows_not_applicable: false,
  is_critical: false,
};

/** @param {number} highest @returns {Choice} */
const scaleChoice = (highest) => [
  `${highest}`,
  highest === 1 ? t("question_yes_no") : t("question_scale_to", { highest }),
];

function questionFields() {
  const scales = Array.from({ length: POINTS_MAX }, (_, at) => scaleChoice(at + 1));
  return [
    field("scorecard_question", { name: "text", required: true }),
    field("question_section", { name: "section" }),
    field("question_scale", { name: "points_max", type: "select", choices: scales }),
    field("question_weight", { name: "weight", type: "number", min: 0, max: WEIGHT_MAX, required: true }),
    field("question_guidance", { name: "guidance", type: "textarea" }),
    field("question_critical", { name: "is_critical", type: "checkbox" }),
    field("question_may_not_apply", { name: "allows_not_applicable", type: "checkbox" }),
  ];
}

/** Its elements hold the order. @param {Api.ScorecardQuestion[]} first */
export function questionList(first) {
  const list = h("ol", "question-list");
  /** @type {WeakMap<Element, {question: () => Api.ScorecardQuestion, share: HTMLElement}>} */
  const parts = new WeakMap();
  const rows = () => [...list.children].flatMap((row) => parts.get(row) ?? []);
  const read = () => rows().map(({ question }) => question());
  const more = button(t("question_add"), addEmpty, { icon: "plus" });

  /** Shows each question's share of the score, and whether there is room for another. */
  function refresh() {
    const total = read().reduce((sum, { weight }) => sum + weight, 0);
    for (const { question, share } of rows())
      share.textContent = t("question_share", { share: total ? Math.round((100 * question().weight) / total) : 0 });
    more.disabled = list.children.length >= QUESTIONS_MAX;
  }

  /** @param {Element} row */
  function remove(row) {
    row.remove();
    refresh();
    more.focus();
  }

  /** @param {Api.ScorecardQuestion} question */
  function addRow(question) {
    const own = fields(questionFields(), { ...question, points_max: `${question.points_max}` });
    // The neighbour moves instead of the row, so that the pressed button keeps the focus.
    const up = iconButton("down", t("question_up"), () => row.after(row.previousElementSibling ?? ""));
    const down = iconButton("down", t("question_down"), () => row.before(row.nextElementSibling ?? ""));
    up.classList.add("up");
    const share = h("small");
    const bin = iconButton("bin", t("remove"), () => remove(row));
    own.element.append(h("div", "bar", share, up, down, bin));
    /** @type {HTMLElement} */
    const row = h("li", { class: "card", oninput: refresh }, own.element);
    parts.set(row, { question: () => ({ ...own.read(), points_max: Number(own.read().points_max) }), share });
    list.append(row);
    refresh();
    return row;
  }

  function addEmpty() {
    const section = read().at(-1)?.section ?? "";
    focus(addRow({ ...NEW_QUESTION, section }).querySelector("input"));
  }

  /** They take the place of questions that have no text yet. @param {Api.ScorecardQuestion[]} questions */
  function add(questions) {
    for (const row of [...list.children]) if (!parts.get(row)?.question().text) row.remove();
    const [row] = questions.map(addRow);
    focus(row?.querySelector("input"));
  }

  for (const question of first) addRow(question);
  return { element: h("div", "stack", list, h("div", {}, more)), read, add };
}
