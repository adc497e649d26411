// Conditions as rows of field, operator and value: written as CEL, and read back from it.

import { t, word } from "./words.js";

/**
 * @typedef {{field: string, key: string, operator: string, value: string}} Row `key` names an entry of a map, or a queue
 * @typedef {{join: "all" | "any", rows: Row[]}} Rows
 */

const TEXTS = [
  "message",
  "contact.name",
  "contact.email",
  "contact.phone",
  "contact.id",
  "touchpoint",
  "subject",
  "page",
];
const MAPS = ["vars", "form", "data", "contact.properties"];
const FIGURES = ["queue.available", "queue.waiting", "queue.wait_s"];
export const FIELDS = ["message", ...MAPS, "channel", ...TEXTS.slice(1), "queue.open", ...FIGURES];

/** @type {Record<string, (text: string, value: string) => string>} */
const TEXT_TESTS = {
  is: (text, value) => `${text}.plain() == ${value}.plain()`,
  contains: (text, value) => `${text}.plain().contains(${value}.plain())`,
  starts: (text, value) => `${text}.plain().startsWith(${value}.plain())`,
  ends: (text, value) => `${text}.plain().endsWith(${value}.plain())`,
  filled: (text) => `${text} != ""`,
};
/** @type {Fields} */
const COMPARISONS = { equals: "==", below: "<", at_most: "<=", above: ">", at_least: ">=" };
/** A negation also holds if the value is missing. @type {Fields} */
const NEGATIONS = { is_not: "is", lacks: "contains", empty: "filled", closed: "open" };
const TEXT_OPERATORS = ["contains", "lacks", "is", "is_not", "starts", "ends", "filled", "empty"];
const JOINS = { all: " && ", any: " || " };
const LITERAL = /"(?:[^"\\]|\\.)*"/g;

/** @param {string} field */
export const isOfQueue = (field) => field.startsWith("queue.");

/** @param {string} field */
export const hasKey = (field) => MAPS.includes(field) || isOfQueue(field);

/** @param {string} field */
export function operatorsOf(field) {
  if (field === "channel") return ["is", "is_not"];
  if (field === "queue.open") return ["open", "closed"];
  if (FIGURES.includes(field)) return Object.keys(COMPARISONS);
  return MAPS.includes(field) ? [...TEXT_OPERATORS, ...Object.keys(COMPARISONS)] : TEXT_OPERATORS;
}

/** @param {string} operator */
export function valueKind(operator) {
  if (operator in COMPARISONS) return "number";
  return ["filled", "empty", "open", "closed"].includes(operator) ? "none" : "text";
}

/** JSON's escapes are CEL's too, but for half a surrogate pair. @param {string} text */
const quoted = (text) => JSON.stringify(text.replace(/\p{Surrogate}/gu, "\ufffd"));

/** @param {Row} row */
function queueTest({ field, key, operator, value }) {
  const queue = `queues[${quoted(key)}]`;
  if (field === "queue.open") return `${queue}.open`;
  const test = `${queue}.${field.slice("queue.".length)} ${COMPARISONS[operator]} ${Math.round(Number(value))}`;
  return field === "queue.wait_s" ? `"wait_s" in ${queue} && ${test}` : test;
}

/** @param {Row} row */
function entryTest({ field, key, operator, value }) {
  const guard = `${quoted(key)} in ${field}`;
  const entry = `${field}[${quoted(key)}]`;
  // Only a variable may be no text.
  const text = field === "vars" ? `string(${entry})` : entry;
  if (operator in TEXT_TESTS) return `${guard} && ${TEXT_TESTS[operator](text, quoted(value))}`;
  const double = String(Number(value)).replace(/^-?\d+$/, "$&.0");
  return `${guard} && ${text} != "" && double(${entry}) ${COMPARISONS[operator]} ${double}`;
}

/** @param {Row} row @returns {string} */
function writeRow(row) {
  const { field, operator, value } = row;
  if (operator in NEGATIONS) return `!(${writeRow({ ...row, operator: NEGATIONS[operator] })})`;
  if (field === "channel") return `channel == ${quoted(value)}`;
  if (isOfQueue(field)) return queueTest(row);
  return MAPS.includes(field) ? entryTest(row) : TEXT_TESTS[operator](field, quoted(value));
}

/** @param {Rows} condition */
export const writeRows = ({ join, rows }) =>
  rows.length === 1 ? writeRow(rows[0]) : rows.map((row) => `(${writeRow(row)})`).join(JOINS[join]);

/** CEL has escapes that JSON lacks; rows write none of those. @param {string} literal @returns {string} */
function unquoted(literal) {
  try {
    return JSON.parse(literal);
  } catch {
    return "";
  }
}

/** The row that writes exactly this source. @param {string} source @returns {Row | undefined} */
function readRow(source) {
  const texts = (source.match(LITERAL) ?? []).map(unquoted);
  const values = { text: texts.at(-1) ?? "", number: String(Number(source.split(" ").at(-1))), none: "" };
  const candidates = FIELDS.flatMap((field) => {
    const key = hasKey(field) ? (texts[field === "queue.wait_s" ? 1 : 0] ?? "") : "";
    return operatorsOf(field).map((operator) => ({ field, key, operator, value: values[valueKind(operator)] }));
  });
  return candidates.find((row) => writeRow(row) === source);
}

/** The contents of the outermost parentheses. @param {string} source */
function groups(source) {
  const bare = source.replace(LITERAL, (literal) => " ".repeat(literal.length));
  const found = [];
  let depth = 0;
  let start = 0;
  for (const { 0: bracket, index } of bare.matchAll(/[()]/g)) {
    if (bracket === "(" && depth++ === 0) start = index + 1;
    if (bracket === ")" && --depth === 0) found.push(source.slice(start, index));
  }
  return found;
}

/** Nothing for an expression that rows would not write in just this way. @param {string} source @returns {Rows | undefined} */
export function readRows(source) {
  const only = readRow(source);
  if (only) return { join: "all", rows: [only] };
  const rows = groups(source).flatMap((part) => readRow(part) ?? []);
  const join = /** @type {const} */ (["all", "any"]).find((join) => writeRows({ join, rows }) === source);
  return join && { join, rows };
}

/** @param {Row} row */
function describeRow({ field, key, operator, value }) {
  const name = isOfQueue(field) ? `${word("row_field", field)} (${key})` : key || word("row_field", field);
  const shown = { text: `“${field === "channel" ? word("channel", value) : value}”`, number: value, none: "" };
  return `${name} ${word("operator", operator)} ${shown[valueKind(operator)]}`.trim();
}

/** A condition in words, if rows can show it. @param {string} source */
export function describeCondition(source) {
  const condition = readRows(source);
  return condition?.rows.map(describeRow).join(` ${t(condition.join === "all" ? "and" : "or")} `) ?? source;
}
