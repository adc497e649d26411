// Commands that add, connect, find and delete steps. The mouse, the keyboard and the side panel share them.

import { pick } from "../../lib/dialog.js";
import { fold } from "../../lib/folding.js";
import { toast } from "../../lib/ui.js";
import { connect, deleteStep, insertStep, targetOf } from "../edits.js";
import { aboutKind, exitLabel, exitsOf, kindOf, palette, summaryOf } from "../kinds.js";
import { freeName, nextOf, stepOf } from "../model.js";
import { t } from "../texts.js";

const PICKS_IN_SIGHT = 12;

/**
 * A label that is the query comes first, then those that have it, and then details that have it.
 * @template Value @param {string} title @param {{label: string, detail: string, value: Value}[]} items
 */
function pickAmong(title, items) {
  /** @param {string} query */
  async function search(query) {
    const wanted = fold(query);
    const exact = items.filter(({ label }) => fold(label) === wanted);
    const named = items.filter(({ label }) => fold(label).includes(wanted));
    const described = items.filter(({ detail }) => fold(detail).includes(wanted));
    return [...new Set([...exact, ...named, ...described])];
  }
  return pick(title, search, () => (items.length > PICKS_IN_SIGHT ? t("type_to_search") : ""));
}

/** @param {FlowEditor} editor */
const stepItems = ({ graph, draft }) =>
  graph.boxes.map(({ step }) => ({
    label: step.name,
    detail: [kindOf(step), summaryOf(step, draft.flow)].filter(Boolean).join(" · "),
    value: step.name,
  }));

/** @param {FlowEditor} editor */
export async function findStep(editor) {
  const name = await pickAmong(t("find_step"), stepItems(editor));
  if (name !== undefined) editor.goTo(name);
}

/** @param {FlowEditor} editor @param {import("../edits.js").Source} source @param {Step} fresh */
function addStep(editor, source, fresh) {
  const taken = editor.draft.flow.steps.map((step) => step.name);
  const name = freeName(kindOf(fresh), taken);
  editor.draft.change((flow) => insertStep(flow, source, { ...fresh, name }));
  editor.open(name, { takesFocus: true });
}

/** Asks where an exit leads: to a new step, to one of the flow, or nowhere. @param {FlowEditor} editor @param {import("../edits.js").Source} source */
export async function chooseTarget(editor, source) {
  const { draft } = editor;
  const previous = targetOf(draft.flow, source);
  /** @param {string | undefined} name */
  function leadTo(name) {
    if (name === undefined) return;
    draft.change((flow) => connect(flow, source, name));
    if (!source) editor.goTo(name);
  }
  const fresh = palette(draft.flow).map((step) => ({
    label: t(previous ? "insert_kind" : "new_kind", { kind: kindOf(step) }),
    detail: aboutKind(step),
    value: () => addStep(editor, source, step),
  }));
  const existing = stepItems(editor).map((item) => ({ ...item, value: () => leadTo(item.value) }));
  const cut = previous && source ? [{ label: t("disconnect"), detail: previous, value: () => leadTo("") }] : [];
  const title = source
    ? t("exit_leads_to", { step: source.step, exit: exitLabel(stepOf(draft.flow, source.step), source.exit) })
    : t("first_step_is");
  const amongExisting = {
    label: t("existing_step"),
    detail: t("existing_hint"),
    value: () => pickAmong(title, stepItems(editor)).then(leadTo),
  };
  const action = await pickAmong(title, existing.length ? [amongExisting, ...fresh, ...cut, ...existing] : fresh);
  await action?.();
}

/** Asks for one of a step's exits, open ones first, and then for its next step. @param {FlowEditor} editor @param {Step} step */
export async function chooseExit(editor, step) {
  const exits = exitsOf(step).map(({ name, label, isRequired, isOwn }) => ({
    label,
    detail: nextOf(step, name) || t("not_connected"),
    value: name,
    isOpen: (isRequired || isOwn) && !nextOf(step, name),
  }));
  if (!exits.length) return toast(t("no_exits"));
  exits.sort((one, other) => Number(other.isOpen) - Number(one.isOpen));
  const exit = exits.length === 1 ? exits[0].value : await pickAmong(t("which_exit", step), exits);
  if (exit !== undefined) await chooseTarget(editor, { step: step.name, exit });
}

/** @param {FlowEditor} editor @param {string} name */
export function removeStep(editor, name) {
  const before = editor.graph.boxes.find(({ step }) => step.name === name)?.parent?.box.step.name;
  editor.draft.change((flow) => deleteStep(flow, name));
  editor.goTo(before ?? editor.draft.selected);
  toast(t("step_deleted", { name }));
}
