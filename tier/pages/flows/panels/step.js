// The side panel for a step: its settings, exits and problems.

import { h, patch } from "../../lib/dom.js";
import { icon } from "../../lib/icons.js";
import { button, empty, iconButton, once } from "../../lib/ui.js";
import { liveForm, uniqueName } from "../controls.js";
import { chooseTarget, removeSelection, selectionCommands } from "../diagram/commands.js";
import { changeStep } from "../edits.js";
import { aboutKind, colourClass, definitionOf, exitsOf, iconOf, kindOf, variablesSetBy } from "../kinds.js";
import { translationForm } from "../languages/form.js";
import { languageName } from "../languages/names.js";
import { progressText } from "../languages/switcher.js";
import { languagesOf, translatablesOf } from "../languages/translations.js";
import { defaultNextOf, nextOf, silenceExit, stepOf } from "../model.js";
import { noteText, problemText } from "../problems.js";
import { showChipsIn } from "../references/chips.js";
import { followRenames } from "../references/follow.js";
import { field, t, word } from "../texts.js";

/** @param {FlowEditor} editor @param {Step} step @param {import("../kinds.js").Exit} exit */
function exitLine(editor, step, { name, label, isRequired, isOwn }) {
  const byDefault = defaultNextOf(editor.draft.flow, step, name);
  const target = byDefault ? t("by_default", { name: byDefault }) : nextOf(step, name);
  const otherwise = isRequired ? t("connect") : isOwn ? t("as_answered") : word("unconnected", name);
  const onclick = once(() => chooseTarget(editor, { step: step.name, exit: name }));
  return h(
    "button",
    { key: name, class: !target && isRequired ? "way open" : "way", onclick },
    h("span", "clip", label),
    " ",
    h("span", target ? "clip" : "clip muted", target || otherwise),
    icon(target ? "edit" : "plus"),
  );
}

/** @param {FlowEditor} editor @param {string} name */
function sources(editor, name) {
  const { flow } = editor.draft;
  const targetsOf = (/** @type {Step} */ step) => [
    ...Object.values(step.exits),
    defaultNextOf(flow, step, silenceExit(step) ?? ""),
  ];
  const steps = flow.steps.filter((step) => targetsOf(step).includes(name));
  const link = (/** @type {Step} */ step) =>
    h("button", { class: "quiet", onclick: () => editor.goTo(step.name) }, h("span", "clip", step.name));
  return steps.length > 0 && [h("h3", {}, t("reached_from")), h("div", "tags", steps.map(link))];
}

/** They remind the author of a main text that it has translations. @param {FlowEditor} editor @param {Step} step */
function translationLinks(editor, step) {
  const languages = languagesOf(editor.draft.flow.steps).filter((code) => translatablesOf(step, code).length);
  const link = (/** @type {string} */ code) =>
    h(
      "button",
      { key: `language ${code}`, class: "way", onclick: () => editor.showLanguage(code) },
      h("span", "clip", languageName(code)),
      " ",
      h("span", "clip muted", progressText([step], code)),
      icon("edit"),
    );
  return languages.length > 0 && [h("h3", {}, t("translations")), languages.map(link)];
}

/** @param {FlowEditor} editor @returns {FlowPanel} */
function selectionPanel(editor) {
  const buttons = selectionCommands(editor).map(({ label, icon, act }) => button(label, act, { icon }));
  const title = h("h2", {}, t("steps_selected", { count: editor.selection.length }));
  const element = h("div", "stack", title, h("p", "muted", editor.selection.join(", ")), h("div", "tags", buttons));
  return { element, first: () => buttons[0] };
}

/** @param {FlowEditor} editor @returns {FlowPanel} */
export function stepPanel(editor) {
  if (editor.selection.length > 1) return selectionPanel(editor);
  const { draft } = editor;
  const first = stepOf(draft.flow, draft.selected);
  if (!first) return { element: empty("plus", t("no_steps"), t("no_steps_text")) };
  let { name } = first;

  /** @param {Json} values @param {Element} [typedIn] */
  function apply(values, typedIn) {
    draft.change((flow) => {
      changeStep(flow, name, values);
      if (draft.selected === name) draft.selected = values.name;
      name = values.name;
    }, typedIn);
  }

  /** @param {Step} step */
  function settingsForm(step) {
    const taken = () => draft.flow.steps.map((step) => step.name);
    const form = liveForm([field("name", uniqueName(taken)), ...definitionOf(step).fields(editor, step)], step, apply);
    followRenames(editor, form, () => variablesSetBy(stepOf(draft.flow, name) ?? step));
    showChipsIn(form);
    return form;
  }

  const ways = h("div", "ways");
  const problems = h("div", { class: "step-problems", role: "status" });
  const element = h(
    "div",
    "stack",
    h(
      "div",
      `bar ${colourClass(first)}`,
      iconOf(first),
      h("div", "grow", h("h2", {}, editor.language ? name : kindOf(first)), h("small", {}, aboutKind(first))),
      !editor.language && iconButton("bin", t("delete_step"), () => removeSelection(editor)),
    ),
    definitionOf(first).notice?.(editor.names),
    editor.language ? translationForm(editor, first) : [settingsForm(first), ways],
    problems,
  );

  function refresh() {
    const step = stepOf(draft.flow, name);
    if (!step) return;
    const exits = exitsOf(step).map((exit) => exitLine(editor, step, exit));
    patch(
      ways,
      exits.length > 0 && h("h3", {}, t("exits")),
      exits,
      translationLinks(editor, step),
      sources(editor, name),
    );
    // An open exit shows at the exit itself.
    const own = draft.review?.problems.filter((one) => one.step === name && one.code !== "open_exit") ?? [];
    const notes = draft.review?.notes.filter((one) => one.step === name) ?? [];
    const labels = draft.review?.opt_out_labels.filter((one) => one.step === name) ?? [];
    patch(
      problems,
      labels.map((one) => h("p", "remark", t("opt_out_label", one))),
      notes.map((note) => h("p", "remark", noteText(note))),
      own.map((problem) => h("p", "bad", problemText(problem, draft.flow))),
    );
  }

  const firstField = () =>
    element.querySelector(".needs-translation:placeholder-shown") ??
    element.querySelector("input, textarea, .translation button");
  return { element, refresh, first: firstField };
}
