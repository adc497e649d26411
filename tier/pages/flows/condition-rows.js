// Conditions as rows of field, operator and value: written as CEL, and read back from it.

import { CHANNELS } from "../shell/labels.js";
import { fieldIn, valuesIn } from "./case-variables.js";
import { choices, t, word } from "./texts.js";

/**
 * @typedef {object} Row
 * @property {string} field
 * @property {string} key an entry of a map, or a queue
 * @property {string} operator
 * @property {string} value
 * @property {string[]} [values] for an operator that takes several
 *
 * @typedef {{join: "all" | "any", rows: Row[]}} Rows
 * @typedef {"text" | "choice" | "number" | "list" | "map" | "entry" | "opening" | "figure"} Sort an entry is a fixed one of `data`; the last two are a named queue's
 * @typedef {Record<string, Sort>} Sorts the fields that rows can test
 *
 * @typedef {object} Vocabulary
 * @property {Sorts} sorts
 * @property {(field: string) => string} labelOf
 * @property {(field: string, key?: string) => Choice[]} valuesOf none for a value that is typed
 */

/** @type {Vocabulary} */
export const OF_FLOWS = {
  sorts: {
    message: "text",
    vars: "map",
    form: "map",
    "data.caller": "entry",
    "data.dialled": "entry",
    data: "map",
    "contact.properties": "map",
    "case.fields": "map",
    "company.name": "text",
    "company.fields": "map",
    channel: "choice",
    "contact.name": "text",
    "contact.email": "text",
    "contact.phone": "text",
    "contact.id": "text",
    touchpoint: "text",
    subject: "text",
    page: "text",
    "queue.open": "opening",
    "queue.available": "figure",
    "queue.waiting": "figure",
    "queue.wait_s": "figure",
  },
  labelOf: (field) => word("row_field", field),
  valuesOf: (field, key) => (field === "channel" ? choices("channel", CHANNELS) : valuesIn(field, key)),
};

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
const NEGATIONS = {
  is_not: "is",
  lacks: "contains",
  empty: "filled",
  closed: "open",
  none_of: "one_of",
  has_not: "has",
};
const TEXT_OPERATORS = ["contains", "lacks", "is", "is_not", "starts", "ends", "filled", "empty"];
const JOINS = { all: " && ", any: " || " };
const LITERAL = /"(?:[^"\\]|\\.)*"/g;

/** @type {Record<Sort, string[]>} */
export const OPERATORS = {
  text: TEXT_OPERATORS,
  choice: ["is", "is_not", "one_of", "none_of"],
  number: Object.keys(COMPARISONS),
  list: ["has", "has_not"],
  map: [...TEXT_OPERATORS, ...Object.keys(COMPARISONS)],
  entry: TEXT_OPERATORS,
  opening: ["open", "closed"],
  figure: Object.keys(COMPARISONS),
};

/** @param {Sort} sort */
export const isOfQueue = (sort) => sort === "opening" || sort === "figure";

/** @param {Sort} sort */
export const hasKey = (sort) => sort === "map" || isOfQueue(sort);

/** A typed field is shown by its label. @param {string} field @param {string} key */
export const keyLabel = (field, key) => fieldIn(field, key)?.label ?? key;

/** @param {string} operator */
export function valueKind(operator) {
  if (operator in COMPARISONS) return "number";
  if (operator === "one_of" || operator === "none_of") return "several";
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

/** @type {Record<Sort, (row: Row) => string>} */
const TESTS = {
  text: ({ field, operator, value }) => TEXT_TESTS[operator](field, quoted(value)),
  choice: ({ field, operator, value, values = [] }) =>
    operator === "is" ? `${field} == ${quoted(value)}` : `${field} in [${values.map(quoted).join(", ")}]`,
  number: ({ field, operator, value }) => `${field} ${COMPARISONS[operator]} ${Math.round(Number(value))}`,
  list: ({ field, value }) => `${quoted(value)} in ${field}`,
  map: entryTest,
  entry: (row) => entryTest({ ...row, field: "data", key: row.field.slice("data.".length) }),
  opening: queueTest,
  figure: queueTest,
};

/** @param {Row} row @param {Sorts} sorts */
function writeRow(row, sorts) {
  const test = TESTS[sorts[row.field]];
  return row.operator in NEGATIONS ? `!(${test({ ...row, operator: NEGATIONS[row.operator] })})` : test(row);
}

/** @param {Rows} condition @param {Vocabulary} vocabulary */
export function writeRows({ join, rows }, { sorts } = OF_FLOWS) {
  const tests = rows.map((row) => writeRow(row, sorts));
  return tests.length === 1 ? tests[0] : tests.map((test) => `(${test})`).join(JOINS[join]);
}

/** CEL has escapes that JSON lacks; rows write none of those. @param {string} literal @returns {string} */
function unquoted(literal) {
  try {
    return JSON.parse(literal);
  } catch {
    return "";
  }
}

/** The row that writes exactly this source. @param {string} source @param {Sorts} sorts @returns {Row | undefined} */
function readRow(source, sorts) {
  const texts = (source.match(LITERAL) ?? []).map(unquoted);
  const operands = {
    text: { value: texts.at(-1) ?? "" },
    number: { value: String(Number(source.split(" ").at(-1))) },
    several: { value: "", values: texts },
    none: { value: "" },
  };
  const candidates = Object.entries(sorts).flatMap(([field, sort]) => {
    const key = hasKey(sort) ? (texts[field === "queue.wait_s" ? 1 : 0] ?? "") : "";
    return OPERATORS[sort].map((operator) => ({ field, key, operator, ...operands[valueKind(operator)] }));
  });
  return candidates.find((row) => writeRow(row, sorts) === source);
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

/**
 * Nothing for an expression that rows would not write in just this way.
 * @param {string} source @param {Vocabulary} vocabulary @returns {Rows | undefined}
 */
export function readRows(source, vocabulary = OF_FLOWS) {
  const only = readRow(source, vocabulary.sorts);
  if (only) return { join: "all", rows: [only] };
  const rows = groups(source).flatMap((part) => readRow(part, vocabulary.sorts) ?? []);
  const join = /** @type {const} */ (["all", "any"]).find((join) => writeRows({ join, rows }, vocabulary) === source);
  return join && { join, rows };
}

/** @param {Row} row @param {Vocabulary} vocabulary */
function describeRow({ field, key, operator, value, values = [] }, { sorts, labelOf, valuesOf }) {
  const name = isOfQueue(sorts[field]) ? `${labelOf(field)} (${key})` : keyLabel(field, key) || labelOf(field);
  const labels = new Map(valuesOf(field, key));
  const cited = (/** @type {string} */ one) => `“${labels.get(one) ?? one}”`;
  const shown = { text: cited(value), number: value, several: values.map(cited).join(", "), none: "" };
  return `${name} ${word("operator", operator)} ${shown[valueKind(operator)]}`.trim();
}

/** A condition in words, if rows can show it. @param {string} source @param {Vocabulary} vocabulary */
export function describeCondition(source, vocabulary = OF_FLOWS) {
  const condition = readRows(source, vocabulary);
  const rows = condition?.rows.map((row) => describeRow(row, vocabulary));
  return rows?.join(` ${t(condition?.join === "all" ? "and" : "or")} `) ?? source;
}
