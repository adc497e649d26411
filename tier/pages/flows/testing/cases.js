// A flow's cases: their list with the results, and their expectations.

import { ask } from "../../lib/dialog.js";
import { h, patch } from "../../lib/dom.js";
import { fill } from "../../lib/text.js";
import { button, iconButton, toast } from "../../lib/ui.js";
import { oneOf, pairs } from "../controls.js";
import { exitLabel } from "../kinds.js";
import { freeName, stepOf } from "../model.js";
import { lead } from "../problems.js";
import { choices, field, t, word } from "../texts.js";

/** @param {Api.FlowMismatch} mismatch */
export function mismatchText(mismatch) {
  const endings = mismatch.code === "ending" && {
    expected: word("run_ending", mismatch.expected),
    found: word("run_ending", mismatch.found),
  };
  return fill(word("mismatch", mismatch.code), { ...mismatch, ...endings });
}

/** Asks for a case's name and expectation, and keeps it. @param {FlowEditor} editor @param {Api.FlowCase} one @param {string} [replaced] the name of a case */
function editCase({ draft }, one, replaced) {
  const steps = draft.flow.steps.map(({ name }) => name);
  const endings = choices("run_ending", [
    "assigned",
    "closed",
    "link_sent",
    "callback",
    "voicemail",
    "forwarded",
    "fallback",
    "left",
  ]);
  return ask(t(replaced === undefined ? "save_as_case" : "expectation"), {
    fields: [
      field("name", { required: true }),
      field("ends_at", { name: "step", ...oneOf(steps, t("not_compared")) }),
      field("ending", { type: "select", choices: [["", t("not_compared")], ...endings] }),
      field("says", { type: "lines", hint: t("says_hint") }),
      field("run_variables", { name: "variables", ...pairs("variable", "value", { isTyped: true }) }),
    ],
    values: { name: one.name, ...one.expect },
    action({ name, ending, ...expect }) {
      if (name !== replaced && draft.flow.cases.some((other) => other.name === name))
        throw new Error(t("name_in_use", { name }));
      draft.change(({ cases }) => {
        const at = cases.findIndex((other) => other.name === replaced);
        cases[at < 0 ? cases.length : at] = { ...one, name, expect: { ...expect, ending: ending || null } };
      });
    },
  });
}

/** A case that was opened in the chat is replaced. @param {FlowEditor} editor @param {Api.FlowCase} sample @param {Api.FlowTrial} trial */
export async function saveAsCase(editor, sample, { path, place, outcome, variables }) {
  const { flow } = editor.draft;
  // The case takes the same shares whatever their sizes become.
  const drawn = path.filter((one) => !one.flow && stepOf(flow, one.step)?.kind === "split");
  const isSteady = (/** @type {Api.FlowPassage} */ one) =>
    drawn.every((other) => other.step !== one.step || other.exit === one.exit);
  const pinned = Object.fromEntries(drawn.filter(isSteady).map(({ step, exit }) => [step, exit]));
  const previous = flow.cases.find(({ name }) => name === sample.name);
  const taken = flow.cases.map(({ name }) => name);
  const one = {
    ...sample,
    name: previous?.name ?? freeName(place.step, taken),
    facts: { ...sample.facts, splits: { ...sample.facts.splits, ...pinned } },
    expect: { step: place.step, ending: outcome?.ending ?? null, says: previous?.expect.says ?? [], variables },
  };
  const saved = await editCase(editor, one, previous?.name);
  if (saved) toast(t("case_saved", saved));
}

/** @param {FlowEditor} editor @param {Api.FlowCase} one @param {number} at */
function caseCard(editor, one, at) {
  const { draft } = editor;
  const verdict = draft.review?.tests.cases.find(({ name }) => name === one.name);
  const hasFailed = Boolean(verdict?.mismatches.length);
  function openInChat() {
    editor.sample = one;
    editor.show("test");
  }
  function remove() {
    draft.change(({ cases }) => cases.splice(at, 1));
    toast(t("step_deleted", one));
  }
  return h(
    "div",
    { class: "case", role: "group", "aria-label": one.name, key: one.name },
    h(
      "div",
      "bar",
      h("strong", "grow", one.name),
      verdict && h("span", hasFailed ? "tag bad" : "tag good", t(hasFailed ? "failed" : "passed")),
    ),
    verdict?.mismatches.map((mismatch) => h("p", "bad", mismatchText(mismatch))),
    h(
      "div",
      "bar",
      button(t("open_in_chat"), openInChat),
      button(t("expectation"), () => editCase(editor, one, one.name)),
      iconButton("bin", t("delete"), remove),
    ),
  );
}

/** @param {FlowEditor} editor @returns {FlowPanel} */
export function casesPanel(editor) {
  const element = h("div", { class: "leads", tabindex: -1 });
  function refresh() {
    const { flow, review } = editor.draft;
    const untested = review?.tests.untested ?? [];
    const steps = [...new Set(untested.map(({ step }) => step))];
    /** @param {string} name */
    const exitsAt = (name) =>
      untested.filter(({ step }) => step === name).map(({ exit }) => exitLabel(stepOf(flow, name), exit));
    patch(
      element,
      h("p", "muted", t(flow.cases.length ? "cases_hint" : "no_cases")),
      flow.cases.map((one, at) => caseCard(editor, one, at)),
      steps.length > 0 && h("h3", {}, t("untested", { count: untested.length })),
      steps.map((name) => lead(name, exitsAt(name).join(", "), () => editor.goTo(name))),
    );
  }
  return { element, refresh, first: () => element.querySelector("button") };
}
