// The names that rules can read, as placeholders and as the fields of a condition's rows.

import { compare } from "../admin/components/searchable-choices.js";
import { readRows } from "../flows/condition-rows.js";
import { CHANNELS } from "../shell/labels.js";
import { directory } from "../shell/session.js";
import { choices, t, word } from "./texts.js";

/** In the order in which people look for them. @type {import("../flows/condition-rows.js").Sorts} */
const SORTS = {
  "conversation.queue": "choice",
  "queue.name": "choice",
  channel: "choice",
  touchpoint: "choice",
  "conversation.tags": "list",
  disposition: "choice",
  "rating.score": "number",
  "rating.comment": "text",
  failure: "text",
  "conversation.priority": "number",
  "conversation.direction": "choice",
  "conversation.ending": "choice",
  "conversation.wait_s": "number",
  "conversation.duration_s": "number",
  "contact.name": "text",
  "contact.email": "text",
  "contact.phone": "text",
  "contact.id": "text",
  "contact.properties": "map",
  "agent.name": "text",
  "agent.email": "text",
  subject: "text",
  message: "text",
  transcript: "text",
  notes: "text",
  page: "text",
  form: "map",
  data: "map",
  vars: "map",
  "ticket.id": "text",
  "case.id": "text",
  "queue.waiting": "number",
  "queue.longest_wait_s": "number",
  "queue.available": "number",
};
const DIRECTIONS = ["inbound", "outbound", "external"];
const ENDINGS = ["completed", "abandoned", "closed", "expired", "automatic", "owner_lost", "moved", "refused"];
/** The picker starts with these. */
const COMMON_VARIABLES = ["contact.name", "contact.email", "link", "transcript", "message", "agent.name"];

/** @param {string} name */
const labelOf = (name) => word("name", name, word("row_field", name));

/** @param {string[]} names @returns {Choice[]} */
const asChoices = (names) => [...new Set(names)].sort(compare).map((name) => [name, name]);

/** @param {Resource[]} resources */
const present = (resources) => resources.filter(({ deleted }) => !deleted);

const queueNames = () => asChoices(present(directory.queues).map(({ name }) => name));

/** @type {Record<string, () => Choice[]>} */
const VALUES = {
  "conversation.queue": queueNames,
  "queue.name": queueNames,
  channel: () => choices("channel", CHANNELS),
  touchpoint: () => asChoices(present(directory.touchpoints).map(({ name }) => name)),
  "conversation.tags": () => asChoices(directory.domain.settings.tags),
  disposition: () => asChoices(present(directory.queues).flatMap(({ dispositions }) => dispositions)),
  "conversation.direction": () => choices("conversation_direction", DIRECTIONS),
  "conversation.ending": () => choices("ending", ENDINGS),
};

/** @type {import("../flows/condition-rows.js").Vocabulary} */
export const OF_RULES = { sorts: SORTS, labelOf, valuesOf: (name) => VALUES[name]?.() ?? [] };

/** Conditions hold names, which may have been deleted since. @param {string} condition */
export function deletedValues(condition) {
  const rows = readRows(condition, OF_RULES)?.rows ?? [];
  const gone = rows.flatMap(({ field, value, values = [value] }) =>
    field in VALUES ? values.filter((one) => one && !VALUES[field]().some(([known]) => known === one)) : [],
  );
  return [...new Set(gone)];
}

/** The names that have a value at an event. @param {Api.RuleTerm[]} table @param {Api.RuleEvent} event */
export const namesAt = (table, event) => table.filter(({ events }) => events.includes(event)).map(({ name }) => name);

/** @param {string[]} names @returns {import("../flows/condition.js").Terms} */
export function termsFor(names) {
  const offered = Object.keys(SORTS).filter((name) => names.includes(name));
  const firstRow = { field: offered[0], key: "", operator: "is", value: "" };
  const hints = { whenEmpty: t("condition_hint"), expressionHint: t("expression_hint") };
  return { ...OF_RULES, ...hints, offered, firstRow, keysOf: () => [] };
}

/** @param {string} name */
function placeholderOf(name) {
  if (name === "contact.name") return `{${name}|${t("nameless")}}`;
  return SORTS[name] === "map" ? `{${name}.${t("variable_key")}}` : `{${name}}`;
}

/** @param {string[]} names @returns {import("../flows/variables.js").Variable[]} */
export function variablesFor(names) {
  const ordered = new Set([...COMMON_VARIABLES.filter((name) => names.includes(name)), ...names]);
  return [...ordered].map((name) => ({
    label: labelOf(name),
    detail: placeholderOf(name),
    value: placeholderOf(name),
  }));
}
