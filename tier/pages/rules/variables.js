// The names that rules can read, as placeholders and as the fields of a condition's rows.

import { compare } from "../components/searchable-choices.js";
import { fieldsIn, isSetUp, valuesIn } from "../flows/case-variables.js";
import { CHANNELS } from "../shell/labels.js";
import { directory } from "../shell/session.js";
import { CASE_STATES, stateChoices } from "./case-names.js";
import { choices, t, word } from "./texts.js";

/** In the order in which people look for them. @type {import("../flows/condition-rows.js").Sorts} */
const SORTS = {
  "conversation.queue": "choice",
  "queue.name": "choice",
  channel: "choice",
  touchpoint: "choice",
  "conversation.tags": "list",
  "case.state": "choice",
  "case.fields": "map",
  "company.name": "text",
  "company.fields": "map",
  "deadline.target": "choice",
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
  "case.number": "text",
  "ticket.id": "text",
  "case.id": "text",
  "queue.waiting": "number",
  "queue.longest_wait_s": "number",
  "queue.available": "number",
};
const DIRECTIONS = ["inbound", "outbound", "external"];
const ENDINGS = [
  "completed",
  "abandoned",
  "closed",
  "expired",
  "automatic",
  "owner_lost",
  "moved",
  "refused",
  "pending",
  "on_hold",
];
const SLA_TARGETS = ["first_reply", "next_reply", "resolution"];
/** The picker starts with these. */
const COMMON_VARIABLES = [
  "contact.name",
  "contact.email",
  "case.number",
  "link",
  "transcript",
  "message",
  "agent.name",
];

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
  "case.state": () => stateChoices(CASE_STATES),
  "deadline.target": () => choices("deadline_target", SLA_TARGETS),
};

/** @type {import("../flows/condition-rows.js").Vocabulary} */
export const OF_RULES = { sorts: SORTS, labelOf, valuesOf: (name, key) => VALUES[name]?.() ?? valuesIn(name, key) };

/** The names that have a value at an event. @param {Api.RuleTerm[]} table @param {Api.RuleEvent} event */
export const namesAt = (table, event) => table.filter(({ events }) => events.includes(event)).map(({ name }) => name);

/** @param {string[]} names @returns {import("../flows/condition.js").Terms} */
export function termsFor(names) {
  const offered = Object.keys(SORTS).filter((name) => names.includes(name) && isSetUp(name));
  const firstRow = { field: offered[0], key: "", operator: "is", value: "" };
  const hints = { whenEmpty: t("condition_hint"), expressionHint: t("expression_hint") };
  return { ...OF_RULES, ...hints, offered, firstRow, keysOf: (name) => fieldsIn(name).map((one) => one.name) };
}

/** @param {string} name */
function placeholderOf(name) {
  if (name === "contact.name") return `{${name}|${t("nameless")}}`;
  return SORTS[name] === "map" ? `{${name}.${t("variable_key")}}` : `{${name}}`;
}

/** @param {string} label @param {string} value */
const variable = (label, value) => ({ label, detail: value, value });

/** A map of typed fields has one for each field. @param {string} name */
function variablesOf(name) {
  const ofFields = fieldsIn(name).map((one) => variable(`${labelOf(name)}: ${one.label}`, `{${name}.${one.name}}`));
  return ofFields.length ? ofFields : [variable(labelOf(name), placeholderOf(name))];
}

/** @param {string[]} names @returns {import("../flows/variables.js").Variable[]} */
export function variablesFor(names) {
  const ordered = new Set([...COMMON_VARIABLES.filter((name) => names.includes(name)), ...names]);
  return [...ordered].filter(isSetUp).flatMap(variablesOf);
}
