// The texts of flows. They lie apart from the staff's, so that a word such as "open" can have another translation here.

import { fill, language, texts } from "../lib/text.js";

/** @type {{flows: Fields}[]} */
const [editor, content, speech] = await Promise.all(
  ["editor", "content", "speech"].map((name) => import(`../texts/${language}/flows/${name}.js`)),
);

/** @type {Fields} */
const own = { ...editor.flows, ...content.flows, ...speech.flows };

/** More of the staff's texts load later, so they are looked up each time. @param {string} key */
const find = (key) => [own, texts.staff].find((known) => Object.hasOwn(known, key))?.[key];

/** @param {FlowTextKey} key @param {Record<string, unknown>} [values] */
export const t = (key, values) => fill(find(key) ?? key, values);

/** The text for a value from the server or from a file. @param {string} group @param {string} value */
export const word = (group, value, otherwise = value) => find(`${group}.${value}`) ?? otherwise;

/** @param {string} group @param {string[]} values @returns {Choice[]} */
export const choices = (group, values) => values.map((value) => [value, word(group, value)]);

/** A field whose label is the text of its name. @param {FlowTextKey} name @param {Partial<Field>} [more] @returns {Field} */
export const field = (name, more) => ({ name, label: t(name), ...more });

/** The label of a field of the file. @param {string} name */
export const labelOf = (name) => find(name) ?? name;

/** @param {Api.FlowOutcome} outcome */
export const outcomeText = ({ ending, destination }) =>
  [word("run_ending", ending), destination].filter(Boolean).join(": ");
