// The control for a condition: rows where they can show it, and else its text.

import { focus, h } from "../lib/dom.js";
import { fields } from "../lib/form.js";
import { button, toast } from "../lib/ui.js";
import { CHANNELS } from "../shell/labels.js";
import { list, single } from "./controls.js";
import { variablesOf } from "./kinds.js";
import { FIELDS, hasKey, isOfQueue, operatorsOf, readRows, valueKind, writeRows } from "./rows.js";
import { choices, field, t } from "./words.js";

/** @typedef {import("./rows.js").Row} Row */

export const TEXT_CHANNELS = CHANNELS.filter((channel) => channel !== "voice");

/** @type {Row} */
const FIRST_ROW = { field: "message", key: "", operator: "contains", value: "" };

/** The keys to choose from; none for a key that is typed. @param {FlowEditor} editor @param {string} name */
function keysOf({ names, draft }, name) {
  if (isOfQueue(name)) return names.queues;
  // A sub-flow may set further variables.
  const knowsAll = !draft.flow.steps.some(({ kind }) => kind === "sub_flow");
  return name === "vars" && knowsAll ? variablesOf(draft.flow) : [];
}

/** @param {FlowEditor} editor @param {Row} row */
function rowParts(editor, row) {
  const keys = keysOf(editor, row.field);
  /** @type {Partial<Field>} */
  const key = keys.length ? { type: "select", choices: keys.map((name) => [name, name]) } : { placeholder: t("entry") };
  const kind = valueKind(row.operator);
  /** @type {Partial<Field>} */
  const typed = kind === "number" ? { type: "number", required: true } : { placeholder: t("value") };
  /** @type {Partial<Field>} */
  const value = row.field === "channel" ? { type: "select", choices: choices("channel", TEXT_CHANNELS) } : typed;
  const operators = choices("operator", operatorsOf(row.field));
  const parts = {
    field: single(field("field", { type: "select", choices: choices("row_field", FIELDS) }), row.field),
    key: hasKey(row.field) ? single(field(isOfQueue(row.field) ? "queue" : "entry", key), row.key) : undefined,
    operator: single(field("operator", { type: "select", choices: operators }), row.operator),
    value: kind === "none" ? undefined : single(field("value", value), row.value),
  };
  if (kind === "number" && !isOfQueue(row.field)) parts.value?.input.setAttribute("step", "any");
  return parts;
}

/** A row after its field or its operator has changed. @param {Row} row @param {Row} former @returns {Row} */
function fitted(row, former) {
  const isSameField = row.field === former.field;
  const operator = operatorsOf(row.field).includes(row.operator) ? row.operator : operatorsOf(row.field)[0];
  const key = isSameField || (isOfQueue(row.field) && isOfQueue(former.field)) ? row.key : "";
  const text = isSameField ? row.value : "";
  const number = Number.isFinite(Number(text)) ? Number(text) : 0;
  return { ...row, key, operator, value: valueKind(operator) === "number" ? String(number) : text };
}

/** @param {FlowEditor} editor @param {Row} first */
function rowControl(editor, first) {
  const element = h("div", "rule");
  let shown = first;
  let parts = rowParts(editor, shown);
  const read = () => ({
    field: parts.field.read(),
    key: parts.key?.read() ?? "",
    operator: parts.operator.read(),
    value: String(parts.value?.read() ?? ""),
  });
  const show = () => element.replaceChildren(...Object.values(parts).flatMap((part) => part?.element ?? []));
  element.onchange = ({ target }) => {
    const changed = /** @type {const} */ (["field", "operator"]).find((name) => parts[name].input === target);
    if (!changed) return;
    shown = fitted(read(), shown);
    parts = rowParts(editor, shown);
    show();
    parts[changed].input.focus();
  };
  show();
  return { element, read };
}

/** @param {FlowEditor} editor @param {import("./rows.js").Rows} condition */
function asRows(editor, { join, rows }) {
  const control = list({ add: t("add_row"), fresh: () => FIRST_ROW, entry: (row) => rowControl(editor, row) });
  const { element, read } = fields(
    [
      field("when", { name: "rows", control }),
      field("join", { type: "select", choices: choices("join", ["all", "any"]), when: ({ rows }) => rows.length > 1 }),
    ],
    { join, rows: rows.length ? rows : [FIRST_ROW] },
  );
  return { element, read: () => writeRows(read()) };
}

/** @param {FlowEditor} editor @returns {Partial<Field>} */
export const condition = (editor) => ({
  control(_, first) {
    const element = h("div", "condition");
    /** It stays as it is until the author changes something. @type {string} */
    let source = first;
    let read = () => source;

    /** @param {import("./rows.js").Rows} [rows] */
    function show(rows) {
      const control = rows
        ? asRows(editor, rows)
        : single(field("expression", { type: "textarea", hint: t("expression_hint") }), source);
      const toggle = button(t(rows ? "as_text" : "as_rows"), () => change(!rows), { look: "quiet" });
      read = control.read;
      element.replaceChildren(control.element, toggle);
    }

    /** @param {boolean} wantsRows */
    function change(wantsRows) {
      const rows = wantsRows ? readRows(source) : undefined;
      if (wantsRows && !rows) return toast(t("not_as_rows"));
      show(rows);
      focus(element.querySelector("select, textarea"));
    }

    element.onchange = () => {
      source = read();
    };
    // A row fits its other parts to a select's new value only at the change.
    element.oninput = ({ target }) => {
      if (!(target instanceof HTMLSelectElement)) source = read();
    };
    show(readRows(source));
    return { element, read: () => source };
  },
});
