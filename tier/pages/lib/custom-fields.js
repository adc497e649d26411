// Typed fields of cases, contacts and companies, in forms and as text.

import { fields } from "./form.js";
import { addTexts, locale, t } from "./text.js";

await addTexts("customers");

const DECIMAL_MARK = new Intl.NumberFormat(locale).format(1.5).charAt(1);
const day = new Intl.DateTimeFormat(locale, { dateStyle: "medium", timeZone: "UTC" });

/** @param {Api.CustomField[] | undefined} fields @param {Api.CustomFieldEntity} entity */
export const definedFields = (fields, entity) => (fields ?? []).filter((field) => field.entity === entity);

/** Its name in a form, which no other field of that form has. @param {Api.CustomField} definition */
const inputName = ({ name }) => `custom.${name}`;

/** @param {string} value */
const isDate = (value) => /^\d{4}-\d\d-\d\d$/.test(value) && !Number.isNaN(Date.parse(value));

/** The values of a choice or yes/no field, and none for other types. @param {Api.CustomField} definition @returns {Choice[]} */
export function customFieldChoices(definition) {
  const values = definition.kind === "yes_no" ? ["yes", "no"] : definition.choices;
  return values.map((value) => [value, customFieldText(definition, value)]);
}

/** @param {Api.CustomField} definition @param {string} value @returns {Partial<Field>} */
function inputType(definition, value) {
  if (definition.kind === "choice" || definition.kind === "yes_no")
    return { type: "select", choices: [["", "–"], ...customFieldChoices(definition)] };
  // A date picker would drop a value from before the field was defined. Numbers are read by the server.
  return { type: definition.kind === "date" && (!value || isDate(value)) ? "date" : "text" };
}

/**
 * The fields for `ask`, `form` or `fields`, already filled with their values.
 * @param {Api.CustomField[]} definitions @param {Partial<Fields>} values @returns {Field[]}
 */
export const customFieldInputs = (definitions, values = {}) =>
  definitions.map((definition) => {
    const value = values[definition.name] ?? "";
    const plain = { name: inputName(definition), label: definition.label, ...inputType(definition, value) };
    function control() {
      const { element, read } = fields([plain], { [plain.name]: value });
      return { element, read: () => read()[plain.name] };
    }
    return { ...plain, control };
  });

/**
 * The values by their fields' names. A field that was left empty has an empty text.
 * @param {Api.CustomField[]} definitions @param {Json} form the values that the form has read @returns {Fields}
 */
export const readCustomFields = (definitions, form) =>
  Object.fromEntries(definitions.map((definition) => [definition.name, form[inputName(definition)] ?? ""]));

/** A stored value as its reader would write it. @param {Api.CustomField} definition @param {string | undefined} value */
export function customFieldText({ kind }, value = "") {
  if (kind === "yes_no" && (value === "yes" || value === "no")) return t(`field_value.${value}`);
  if (kind === "date" && isDate(value)) return day.format(new Date(value));
  // Digits are neither grouped nor rounded, because many numbers are those of orders or invoices.
  if (kind === "number" && /^-?\d+\.\d+$/.test(value)) return value.replace(".", DECIMAL_MARK);
  return value;
}

/** The labels and texts of the fields that have a value. @param {Api.CustomField[]} definitions @param {Partial<Fields>} values @returns {[string, string][]} */
export const customFieldFacts = (definitions, values) =>
  definitions.filter(({ name }) => values[name]).map((one) => [one.label, customFieldText(one, values[one.name])]);
