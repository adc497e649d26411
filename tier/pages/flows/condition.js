// The control for a condition: rows where they can show it, and else its text.

import { searchable } from "../components/searchable-choices.js";
import { focus, h } from "../lib/dom.js";
import { fields } from "../lib/form.js";
import { button, toast } from "../lib/ui.js";
import { fieldsIn, isSetUp } from "./case-variables.js";
import { hasKey, isOfQueue, keyLabel, OF_FLOWS, OPERATORS, readRows, valueKind, writeRows } from "./condition-rows.js";
import { announce, list, single } from "./controls.js";
import { choices, field, t } from "./texts.js";

/**
 * @typedef {import("./condition-rows.js").Row} Row
 * @typedef {object} Offer
 * @property {string[]} offered the fields of a new row
 * @property {(field: string) => string[]} keysOf none for a key that is typed
 * @property {Row} firstRow
 * @property {string} expressionHint
 * @property {string} [whenEmpty] the meaning of no rows, if a condition may have none
 * @typedef {import("./condition-rows.js").Vocabulary & Offer} Terms
 */

/** Several of some choices. The chooser's keys and tags change it without an input, so it tells the form. @type {Required<Field>["control"]} */
export function several(one, values) {
  const { element, read } = fields([searchable({ ...one, type: "several", control: undefined })], {
    [one.name]: values,
  });
  const control = { element: /** @type {HTMLElement} */ (element.firstElementChild), read: () => read()[one.name] };
  for (const type of ["click", "keyup"]) control.element.addEventListener(type, () => announce(control.element));
  return control;
}

/** @param {Terms} terms @param {Row} row */
function valuePart({ sorts, valuesOf }, row) {
  const kind = valueKind(row.operator);
  const known = valuesOf(row.field, row.key);
  if (kind === "none") return undefined;
  if (kind === "several") return several(field("value", { choices: known }), row.values);
  if (kind === "text")
    return single(
      field("value", known.length ? { type: "select", choices: known } : { placeholder: t("value") }),
      row.value,
    );
  const number = single(field("value", { type: "number", required: true }), row.value);
  if (sorts[row.field] === "map") number.input.step = "any";
  return number;
}

/** @param {Terms} terms @param {Row} row */
function rowParts(terms, row) {
  const sort = terms.sorts[row.field];
  const keys = terms.keysOf(row.field);
  /** @type {Partial<Field>} */
  const key = keys.length
    ? { type: "select", choices: keys.map((name) => [name, keyLabel(row.field, name)]) }
    : { placeholder: t("entry") };
  /** @type {Choice[]} */
  const offered = [...new Set([...terms.offered, row.field])].map((name) => [name, terms.labelOf(name)]);
  return {
    field: single(field("field", { type: "select", choices: offered }), row.field),
    key: hasKey(sort) ? single(field(isOfQueue(sort) ? "queue" : "entry", key), row.key) : undefined,
    operator: single(
      field("operator", { type: "select", choices: choices("operator", OPERATORS[sort]) }),
      row.operator,
    ),
    value: valuePart(terms, { ...row, key: row.key || keys[0] }),
  };
}

/** A row after its field or its operator has changed. @param {Terms} terms @param {Row} row @param {Row} previous @returns {Row} */
function fitted({ sorts }, row, previous) {
  const isSameField = row.field === previous.field;
  const operators = OPERATORS[sorts[row.field]];
  const operator = operators.includes(row.operator) ? row.operator : operators[0];
  const key = isSameField || (isOfQueue(sorts[row.field]) && isOfQueue(sorts[previous.field])) ? row.key : "";
  const values = isSameField ? (row.values ?? [row.value].filter(Boolean)) : [];
  const [text = ""] = values;
  const number = Number.isFinite(Number(text)) ? Number(text) : 0;
  return { field: row.field, key, operator, value: valueKind(operator) === "number" ? String(number) : text, values };
}

/** @param {Terms} terms @param {Row} first */
function rowControl(terms, first) {
  const element = h("div", "rule");
  let shown = first;
  let parts = rowParts(terms, shown);
  /** @returns {Row} */
  function read() {
    const value = parts.value?.read() ?? "";
    const operand = Array.isArray(value) ? { value: "", values: value } : { value: String(value) };
    return { field: parts.field.read(), key: parts.key?.read() ?? "", operator: parts.operator.read(), ...operand };
  }
  const show = () => element.replaceChildren(...Object.values(parts).flatMap((part) => part?.element ?? []));
  element.onchange = ({ target }) => {
    const changed = /** @type {const} */ (["field", "key", "operator"]).find((name) => parts[name]?.input === target);
    if (!changed || (changed === "key" && !fieldsIn(shown.field).length)) return;
    // Each typed field has its own values.
    shown = changed === "key" ? { ...read(), value: "" } : fitted(terms, read(), shown);
    parts = rowParts(terms, shown);
    show();
    parts[changed]?.input.focus();
  };
  show();
  return { element, read };
}

/** @param {Terms} terms @param {import("./condition-rows.js").Rows} condition */
function asRows(terms, { join, rows }) {
  const { firstRow, whenEmpty } = terms;
  const control = list({ add: t("add_row"), fresh: () => firstRow, entry: (row) => rowControl(terms, row) });
  const { element, read } = fields(
    [
      field("when", { name: "rows", control, hint: whenEmpty }),
      field("join", { type: "select", choices: choices("join", ["all", "any"]), when: ({ rows }) => rows.length > 1 }),
    ],
    { join, rows: rows.length || whenEmpty ? rows : [firstRow] },
  );
  return { element, read: () => writeRows(read(), terms) };
}

/** @param {Terms} terms @returns {Partial<Field>} */
export const conditionIn = (terms) => ({
  control(_, first) {
    const element = h("div", "condition");
    /** It stays as it is until the author changes something. @type {string} */
    let source = first;
    let read = () => source;

    /** @param {import("./condition-rows.js").Rows} [rows] */
    function show(rows) {
      const control = rows
        ? asRows(terms, rows)
        : single(field("expression", { type: "textarea", hint: terms.expressionHint }), source);
      const toggle = button(t(rows ? "as_text" : "as_rows"), () => change(!rows), { look: "quiet" });
      read = control.read;
      element.replaceChildren(control.element, toggle);
    }

    /** @param {boolean} wantsRows */
    function change(wantsRows) {
      const rows = wantsRows ? readRows(source, terms) : undefined;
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
    show(readRows(source, terms));
    return { element, read: () => source };
  },
});

/** @param {FlowEditor} editor @param {string} name */
function keysOf({ names, draft }, name) {
  if (isOfQueue(OF_FLOWS.sorts[name])) return names.queues;
  if (fieldsIn(name).length) return fieldsIn(name).map((one) => one.name);
  // A sub-flow may set further variables.
  const knowsAll = !draft.flow.steps.some(({ kind }) => kind === "sub_flow");
  return name === "vars" && knowsAll ? draft.variables : [];
}

/** A flow's condition. @param {FlowEditor} editor */
export const condition = (editor) =>
  conditionIn({
    ...OF_FLOWS,
    offered: Object.keys(OF_FLOWS.sorts).filter(isSetUp),
    keysOf: (name) => keysOf(editor, name),
    expressionHint: t("expression_hint"),
    firstRow: { field: "message", key: "", operator: "contains", value: "" },
  });
