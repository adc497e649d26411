// The texts and styles of automations. Missing texts come from flows, since both have conditions and variables.

import * as ofFlows from "../flows/texts.js";
import { addStyles } from "../lib/styles.js";
import { fill, language } from "../lib/text.js";
import { isInMacros } from "./macros.js";

/** @type {[{rules: Fields}, unknown]} */
const [{ rules }] = await Promise.all([import(`../texts/${language}/automations/rules.js`), addStyles("admin/rules")]);

/** @typedef {FlowTextKey | keyof typeof import("../texts/en/automations/rules.js").rules} Key */

/** The section of macros has its own wording for some texts. @param {Key} key @param {Record<string, unknown>} [values] */
export function t(key, values) {
  const ofMacros = isInMacros() ? rules[`macros.${key}`] : undefined;
  return fill(ofMacros ?? rules[key] ?? ofFlows.labelOf(key), values);
}

/** The text for a value from the server. @param {string} group @param {string} value */
export const word = (group, value, otherwise = value) =>
  rules[`${group}.${value}`] ?? ofFlows.word(group, value, otherwise);

/** @param {string} group @param {string[]} values @returns {Choice[]} */
export const choices = (group, values) => values.map((value) => [value, word(group, value)]);

/** A field whose label is the text of its name. @param {Key} name @param {Partial<Field>} [more] @returns {Field} */
export const field = (name, more) => ({ name, label: t(name), ...more });
