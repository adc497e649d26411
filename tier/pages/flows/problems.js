// The problems of a draft: their sentences, and the list that leads to them.

import { h, patch } from "../lib/dom.js";
import { fill } from "../lib/text.js";
import { empty } from "../lib/ui.js";
import { problemText as ruleProblemText } from "../rules/problems.js";
import { t as ruleText } from "../rules/texts.js";
import { exitLabel, ownExits } from "./kinds.js";
import { nextOf, stepOf } from "./model.js";
import { labelOf, t, word } from "./texts.js";
import { silentSteps } from "./versions/silent-steps.js";

/** The label of a setting; "save" is a button elsewhere. @param {string} name */
export const settingLabel = (name) => (name === "save" ? t("save_values") : labelOf(name));

/** The same for a setting of an action. @param {string} name */
export const actionLabel = (name) => ruleText(/** @type {import("../rules/texts.js").Key} */ (name));

/** A menu needs the exit “Answered” only for its unconnected choices, so one of those is named. @param {Step | undefined} step @param {string} exit */
function exitToName(step, exit) {
  if (step?.kind !== "question" || exit !== "answered") return exit;
  return ownExits(step).find((choice) => !nextOf(step, choice)) ?? exit;
}

/** @param {Api.FlowProblem} problem @param {Flow} flow */
export function problemText(problem, flow) {
  const step = stepOf(flow, problem.step);
  if (step?.kind === "action" && "field" in problem && problem.field in step.action)
    return ruleProblemText({ action: 0, field: problem.field, fault: problem }, actionLabel(problem.field));
  return fill(word("fault", problem.code), {
    ...problem,
    field: "field" in problem && settingLabel(problem.field),
    exit: "exit" in problem && exitLabel(step, exitToName(step, problem.exit)),
  });
}

/** @param {Api.FlowNote} note */
export const noteText = ({ on_call }) => word("on_call", on_call);

/** A button of two lines. @param {string} title @param {Child} detail @param {() => unknown} onclick */
export const lead = (title, detail, onclick) =>
  h("button", { class: "lead", onclick }, h("strong", "clip", title), h("span", "muted", detail));

/** @param {FlowEditor} editor @returns {FlowPanel} */
export function problemsPanel(editor) {
  const element = h("div", "leads");
  /** @param {Api.FlowProblem} problem */
  const item = (problem) =>
    lead(problem.step || t("flow"), problemText(problem, editor.draft.flow), () =>
      problem.step ? editor.open(problem.step, { takesFocus: true }) : editor.show("flow"),
    );
  /** @param {Api.FlowNote} note */
  const noteItem = (note) => lead(note.step, noteText(note), () => editor.open(note.step, { takesFocus: true }));
  /** @param {Api.FlowOptOutLabel} one */
  const labelItem = (one) => lead(one.step, t("opt_out_label", one), () => editor.open(one.step, { takesFocus: true }));
  function refresh() {
    const { review } = editor.draft;
    if (!review) return patch(element, h("p", "none", t("not_checked")));
    patch(
      element,
      review.problems.map(item),
      review.problems.length + silentSteps(review).length === 0 && empty("check", t("no_problems")),
      review.opt_out_labels.length > 0 && h("h3", {}, t("on_sms")),
      review.opt_out_labels.map(labelItem),
      review.notes.length > 0 && h("h3", {}, t("on_calls")),
      review.notes.map(noteItem),
    );
  }
  return { element, refresh, first: () => element.querySelector("button") };
}
