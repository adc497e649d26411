// A text with blanks, and the help for them.

import { pick } from "../lib/dialog.js";
import { h } from "../lib/dom.js";
import { fold } from "../lib/folding.js";
import { button } from "../lib/ui.js";
import { announce, single } from "./controls.js";
import { variablesOf } from "./kinds.js";
import { t, word } from "./texts.js";

/** @typedef {{label: string, detail: string, value: string}} Blank the value is what the text gets */

const FIXED = ["contact.email", "contact.phone", "contact.id", "message", "channel", "touchpoint", "subject", "page"];
const OF_CALLS = ["data.caller", "data.dialled"];
const MAPS = ["form", "data", "contact.properties"];

/** @param {Flow} flow @returns {Blank[]} */
export function blanksOf(flow) {
  const blanks = [
    { label: `{contact.name|${t("nameless")}}`, detail: t("blank_name") },
    ...variablesOf(flow).map((name) => ({ label: `{vars.${name}}`, detail: word("row_field", "vars") })),
    ...[...FIXED, ...OF_CALLS].map((name) => ({ label: `{${name}}`, detail: word("row_field", name) })),
    ...MAPS.map((name) => ({ label: `{${name}.${t("blank_key")}}`, detail: word("row_field", name) })),
  ];
  return blanks.map((blank) => ({ ...blank, value: blank.label }));
}

/** @param {Blank[]} blanks @param {HTMLInputElement} input */
async function insertBlank(blanks, input) {
  /** @param {string} query */
  const search = async (query) =>
    blanks.filter(({ label, detail }) => fold(`${label} ${detail}`).includes(fold(query)));
  const blank = await pick(t("insert_blank"), search, () => t("blanks_help"));
  if (!blank) return;
  const start = input.selectionStart ?? 0;
  input.setRangeText(blank, start, input.selectionEnd ?? start, "end");
  input.focus();
  // The author types the entry's name over its placeholder.
  const key = blank.indexOf(`.${t("blank_key")}}`);
  if (key >= 0) input.setSelectionRange(start + key + 1, start + blank.length - 1);
  announce(input);
}

/** @param {() => Blank[]} blanks @param {"text" | "textarea"} type @returns {Required<Pick<Field, "control">>} */
export const offering = (blanks, type = "textarea") => ({
  control(one, value) {
    const { element, input, read } = single({ ...one, type }, value);
    const insert = button(t("insert_blank"), () => insertBlank(blanks(), input), { look: "quiet" });
    element.classList.add("has-variables");
    input.after(h("div", "aside", insert));
    return { element, read };
  },
});

/** A text of a flow. @param {FlowEditor} editor @param {"text" | "textarea"} [type] */
export const withBlanks = (editor, type) => offering(() => blanksOf(editor.draft.flow), type);
