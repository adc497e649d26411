// The problems of a draft: their sentences, and the list that leads to them.

import { h, patch } from "../lib/dom.js";
import { fill } from "../lib/text.js";
import { empty } from "../lib/ui.js";
import { exitLabel, stepOf } from "./kinds.js";
import { labelOf, t, word } from "./words.js";

/** The label of a setting; "save" is a button elsewhere. @param {string} name */
export const settingLabel = (name) => (name === "save" ? t("save_values") : labelOf(name));

/** @param {Api.FlowProblem} problem @param {Flow} flow */
export const problemText = (problem, flow) =>
  fill(word("fault", problem.code), {
    ...problem,
    field: "field" in problem && settingLabel(problem.field),
    exit: "exit" in problem && exitLabel(stepOf(flow, problem.step), problem.exit),
  });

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
  function refresh() {
    const problems = editor.draft.review?.problems;
    if (!problems) patch(element, h("p", "none", t("not_checked")));
    else patch(element, problems.length ? problems.map(item) : empty("check", t("no_problems")));
  }
  return { element, refresh, first: () => element.querySelector("button") };
}
