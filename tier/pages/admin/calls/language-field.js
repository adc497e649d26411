// The choice of a language, among the same ones that flows offer.

import { optional } from "../../components/editable-table.js";
import { compare } from "../../components/searchable-choices.js";
import { languageName, OFFERED_LANGUAGES } from "../../flows/languages/names.js";
import { field } from "../../lib/form.js";

/** @param {Partial<Field>} more @param {string} [none] the label of the empty choice */
export function languageField(more, none) {
  /** @type {Choice[]} */
  const choices = OFFERED_LANGUAGES.map((code) => [code, languageName(code)]);
  choices.sort(([, one], [, other]) => compare(one, other));
  return field("prompt_language", { name: "language", ...optional(choices, none), ...more });
}
