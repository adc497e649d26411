// The editor's keyboard shortcuts, and the help that lists them.

import { dialog } from "../../lib/dialog.js";
import { h } from "../../lib/dom.js";
import { attempt, facts } from "../../lib/ui.js";
import { stepOf } from "../model.js";
import { t } from "../texts.js";
import { chooseExit, chooseTarget, findStep, removeStep } from "./commands.js";
import { neighbour } from "./layout.js";

/** @type {[keys: string, meaning: FlowTextKey][]} */
const KEYS = [
  ["↑ ↓ ← →", "key_move"],
  [t("enter_key"), "key_edit"],
  ["N", "key_next"],
  [t("delete_key"), "delete"],
  ["/", "find_step"],
  ["Esc", "key_graph"],
  ["Ctrl+Z", "undo"],
  ["Ctrl+Y", "redo"],
  ["1 … 9", "key_follow"],
  [t("home_key"), "key_start"],
  ["+ −", "key_zoom"],
  ["Alt+S", "step"],
  ["Alt+O", "flow"],
  ["Alt+T", "test"],
  ["Alt+C", "saved_tests"],
  ["Alt+P", "problems"],
  ["Alt+U", "publish"],
];
const KEYS_IN_SIGHT = 7;

export function keyBar() {
  const list = () => h("div", "key-list", facts(KEYS.map(([keys, meaning]) => [keys, t(meaning)])));
  return h(
    "div",
    "keys",
    h(
      "div",
      "grow",
      KEYS.slice(0, KEYS_IN_SIGHT).map(([keys, meaning]) => h("span", {}, h("kbd", {}, keys), " ", t(meaning))),
    ),
    h("button", { onclick: () => dialog(t("shortcuts"), list()) }, t("all_keys")),
  );
}

/** @param {FlowEditor} editor @param {string} key @returns {(() => unknown) | undefined} */
function graphAction(editor, key) {
  const { graph, draft } = editor;
  const box = graph.boxes.find(({ step }) => step.name === draft.selected);
  if (!box) return key === "n" ? () => chooseTarget(editor, null) : undefined;
  const { step, rows } = box;
  if (key.startsWith("arrow")) return () => editor.goTo((neighbour(graph.boxes, box, key) ?? box).step.name);
  const row = /^[1-9]$/.test(key) && rows[Number(key) - 1];
  if (row && stepOf(draft.flow, row.target)) return () => editor.goTo(row.target);
  if (row) return () => chooseTarget(editor, { step: step.name, exit: row.name });
  return {
    n: () => chooseExit(editor, step),
    delete: () => removeStep(editor, step.name),
    backspace: () => removeStep(editor, step.name),
    home: () => editor.goTo(graph.boxes[0].step.name),
    "/": () => findStep(editor),
    "+": () => graph.zoom(1),
    "-": () => graph.zoom(-1),
  }[key];
}

/** @param {FlowEditor} editor @param {KeyboardEvent} event */
function actionOf(editor, { key: pressed, target, ctrlKey, metaKey, shiftKey, altKey }) {
  const key = pressed.toLowerCase();
  if (altKey || !(target instanceof Element) || document.querySelector("dialog[open]")) return;
  if (key === "escape") return () => editor.leavePanel();
  // A field with text has its own undo.
  if (target.matches("textarea, input:not([type=checkbox])")) return;
  if (!ctrlKey && !metaKey) return editor.graph.element.contains(target) ? graphAction(editor, key) : undefined;
  if (key === "y" || (key === "z" && shiftKey)) return () => editor.moveInHistory("redo");
  return key === "z" ? () => editor.moveInHistory("undo") : undefined;
}

/** @param {FlowEditor} editor @param {AbortSignal} signal */
export function listenToKeys(editor, signal) {
  /** @param {KeyboardEvent} event */
  function onkeydown(event) {
    // A browser that fills in a field sends an event without a key.
    const action = event.key && !event.isComposing && actionOf(editor, event);
    if (!action) return;
    event.preventDefault();
    attempt(action);
  }
  addEventListener("keydown", onkeydown, { signal });
}
