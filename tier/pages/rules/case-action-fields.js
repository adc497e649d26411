// The forms of the actions that change a case.

import { matcher, searchable } from "../components/searchable-choices.js";
import { announce, list, seconds, single } from "../flows/controls.js";
import { offering } from "../flows/variables.js";
import { customFieldChoices, definedFields } from "../lib/custom-fields.js";
import { pick } from "../lib/dialog.js";
import { h } from "../lib/dom.js";
import { fold } from "../lib/folding.js";
import { button } from "../lib/ui.js";
import { named } from "../shell/labels.js";
import { directory } from "../shell/session.js";
import { agentName, CASE_STATES, loadAgents, stateChoices } from "./case-names.js";
import { field, t } from "./texts.js";

/** @typedef {import("./action-fields.js").Offer} Offer */

/** A duration of hours or days, in seconds. A bare "5" would be five seconds, so it is refused. @type {Partial<Field>} */
export const longDuration = {
  control(one, value) {
    const control = /** @type {Required<Field>["control"]} */ (seconds.control)(one, value);
    const input = /** @type {HTMLInputElement} */ (control.element.querySelector("input"));
    input.addEventListener("input", () => {
      if (/^\s*[\d.,:]+\s*$/.test(input.value)) input.setCustomValidity(t("unit_needed"));
    });
    return control;
  },
};

async function pickAgent() {
  const agents = named(await loadAgents()).map(([value, label]) => ({ label, detail: "", value }));
  const all = [{ label: t("no_particular_agent"), detail: "", value: "" }, ...agents];
  /** @param {string} query */
  async function search(query) {
    const fits = matcher(query);
    return all.filter(({ label }) => fits(fold(label)));
  }
  return pick(t("choose_agent"), search);
}

/** Agents may be thousands, so one is searched for. @type {Required<Field>["control"]} */
function agentControl({ label }, chosen = "") {
  const name = h("span", { role: "status" });
  const show = () => name.replaceChildren(agentName(chosen) || t("no_particular_agent"));
  async function choose() {
    chosen = (await pickAgent()) ?? chosen;
    show();
    announce(name);
  }
  show();
  const line = h("div", "bar", name, button(t("choose_agent"), choose));
  return { element: h("fieldset", "field", h("legend", {}, label), line), read: () => chosen };
}

/** The rule keeps ids, which outlast a renaming. @returns {Field[]} */
export const assignFields = () => [
  searchable(field("queue", { type: "select", choices: [["", t("leave_unchanged")], ...named(directory.queues)] })),
  field("agent", { control: agentControl }),
];

/** A select for a field with choices, and a text with variables for any other. @param {Offer} offer @param {string} name @param {string} value */
function valueControl(offer, name, value) {
  const definition = definedFields(directory.fields, "case").find((one) => one.name === name);
  const known = definition ? customFieldChoices(definition) : [];
  if (!known.length) return offering(offer.variables, "text").control(field("value"), value);
  return single(field("value", { type: "select", choices: [["", t("clear_field")], ...known] }), value);
}

/** @param {Offer} offer @param {{name: string, value: string}} pair */
function fieldLine(offer, pair) {
  /** @type {Choice[]} */
  const choices = definedFields(directory.fields, "case").map(({ name, label }) => [name, label]);
  const name = single(field("field", { type: "select", choices }), pair.name);
  let value = valueControl(offer, name.read(), pair.value);
  name.input.onchange = () => {
    const previous = value;
    value = valueControl(offer, name.read(), "");
    previous.element.replaceWith(value.element);
  };
  return {
    element: h("div", "fields", name.element, value.element),
    read: () => ({ name: name.read(), value: value.read() }),
  };
}

/** An object keeps only one value for a field. @param {HTMLElement} element a list of lines */
function refuseRepeatedFields(element) {
  const selects = [...element.querySelectorAll(".line")].flatMap((line) => line.querySelector("select") ?? []);
  const names = selects.map(({ value }) => value);
  for (const [at, name] of names.entries())
    selects[at].setCustomValidity(names.indexOf(name) < at ? t("field_repeated") : "");
}

/** @param {Offer} offer @returns {Required<Field>["control"]} */
const fieldValuesControl =
  (offer) =>
  (one, values = {}) => {
    /** @param {Fields[]} pairs */
    function fresh(pairs) {
      const isFree = (/** @type {Api.CustomField} */ { name }) => !pairs.some((pair) => pair.name === name);
      return { name: definedFields(directory.fields, "case").find(isFree)?.name, value: "" };
    }
    const control = list({ add: t("add_field"), fresh, entry: (pair) => fieldLine(offer, pair) });
    const pairs = Object.entries(values).map(([name, value]) => ({ name, value }));
    const { element, read } = control(one, pairs);
    element.addEventListener("change", () => refuseRepeatedFields(element));
    const entries = () => /** @type {Fields[]} */ (read()).map(({ name, value }) => [name, value]);
    return { element, read: () => Object.fromEntries(entries()) };
  };

/** @param {Offer} offer @returns {Field[]} */
export const setFieldsFields = (offer) => [
  field("case_fields", { name: "fields", control: fieldValuesControl(offer), hint: t("set_fields_hint") }),
];

/** @param {Json} values */
const mayRemind = ({ state }) => state === "pending" || state === "on_hold";

/** @returns {Field[]} */
export const stateFields = () => [
  field("case_state", {
    name: "state",
    type: "select",
    choices: stateChoices(CASE_STATES),
    fills: (values) => (mayRemind(values) ? {} : { reminder_s: 0 }),
  }),
  field("reminder_s", { ...longDuration, hint: t("reminder_hint"), when: mayRemind }),
];
