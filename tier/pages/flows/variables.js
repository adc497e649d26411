// A text field with an “Insert variable” button.

import { pick } from "../lib/dialog.js";
import { h } from "../lib/dom.js";
import { fold } from "../lib/folding.js";
import { button } from "../lib/ui.js";
import { fieldsIn, isSetUp } from "./case-variables.js";
import { announce, single } from "./controls.js";
import { t, word } from "./texts.js";

/** @typedef {{label: string, detail: string, value: string}} Variable the value is what the text gets */

const FIXED = ["contact.email", "contact.phone", "contact.id", "message", "channel", "touchpoint", "subject", "page"];
const OF_CALLS = ["data.caller", "data.dialled"];
const OF_CASES = ["case.number", "company.name"];
const MAPS = ["form", "data", "contact.properties"];

/** @param {string} map */
const fieldVariables = (map) =>
  fieldsIn(map).map(({ name, label }) => ({
    label: `{${map}.${name}}`,
    detail: `${word("row_field", map)}: ${label}`,
  }));

/** @param {string[]} names the flow's own variables @returns {Variable[]} */
function variableChoices(names) {
  const variables = [
    { label: `{contact.name|${t("nameless")}}`, detail: t("contact_name_variable") },
    ...names.map((name) => ({ label: `{vars.${name}}`, detail: word("row_field", "vars") })),
    ...[...FIXED, ...OF_CASES.filter(isSetUp), ...OF_CALLS].map((name) => ({
      label: `{${name}}`,
      detail: word("row_field", name),
    })),
    ...["case.fields", "company.fields"].flatMap(fieldVariables),
    ...MAPS.map((name) => ({ label: `{${name}.${t("variable_key")}}`, detail: word("row_field", name) })),
  ];
  return variables.map((variable) => ({ ...variable, value: variable.label }));
}

/** @param {Variable[]} variables @param {HTMLInputElement} input */
async function insertVariable(variables, input) {
  /** @param {string} query */
  const search = async (query) =>
    variables.filter(({ label, detail }) => fold(`${label} ${detail}`).includes(fold(query)));
  const variable = await pick(t("insert_variable"), search, () => t("variables_help"));
  if (!variable) return;
  const start = input.selectionStart ?? 0;
  input.setRangeText(variable, start, input.selectionEnd ?? start, "end");
  input.focus();
  // The author types the entry's name over its placeholder.
  const key = variable.indexOf(`.${t("variable_key")}}`);
  if (key >= 0) input.setSelectionRange(start + key + 1, start + variable.length - 1);
  announce(input);
}

/** @param {() => Variable[]} variables @param {"text" | "textarea"} type @returns {Required<Pick<Field, "control">>} */
export const offering = (variables, type = "textarea") => ({
  control(one, value) {
    const { element, input, read } = single({ ...one, type }, value);
    const insert = button(t("insert_variable"), () => insertVariable(variables(), input), { look: "quiet" });
    element.classList.add("has-variables");
    input.after(h("div", "aside", insert));
    return { element, read };
  },
});

/** A text of a flow. @param {FlowEditor} editor @param {"text" | "textarea"} [type] */
export const withVariables = (editor, type) => offering(() => variableChoices(editor.draft.variables), type);
