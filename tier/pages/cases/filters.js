// Adding a condition to a list's filter, and the buttons that show and remove conditions.

import { pickCompany } from "../contacts/company-dialogs.js";
import { customFieldChoices, customFieldText, definedFields } from "../lib/custom-fields.js";
import { h } from "../lib/dom.js";
import { icon } from "../lib/icons.js";
import { language, span, t, word } from "../lib/text.js";
import { caseStateName } from "../shell/case-labels.js";
import { CHANNELS, named } from "../shell/labels.js";
import { has, readsContacts, teamChoices, teamName } from "../shell/rights.js";
import { call, directory } from "../shell/session.js";
import { queueName, STATES } from "./case-row.js";
import { askDay, askPriority, pickChoice, pickOwner, pickQueue } from "./pickers.js";

const DUE_WITHIN_MINUTES = [0, 60, 4 * 60, 24 * 60, 7 * 24 * 60];
const DAYS = [1, 3, 7, 14, 30, 90];
const SILENT_HOURS = [1, 4, 24, 3 * 24, 7 * 24, 30 * 24];
const HOUR_MS = 3_600_000;

/** @param {number} count */
const daysText = (count) => t("backlog_days", { count });

/** @param {number} at */
const dayText = (at) => new Date(at).toLocaleDateString(language, { dateStyle: "medium" });

/** @typedef {Partial<Api.CaseFilter>} Filter */

/**
 * @typedef {object} Condition
 * @property {keyof Filter} name
 * @property {string} label
 * @property {(label: string) => Promise<Json>} ask it resolves with `undefined` if the user cancels
 * @property {(value: Json) => string} [text] a condition without it is only on or off
 * @property {boolean} [isList] a case must have any of its values
 * @property {string} [field] the name of its typed field
 * @property {boolean} [isHidden] the workspace does not use it
 */

/** The names of the agents and companies that filters have named. @type {Map<string, string>} */
const names = new Map();

/** @param {Filter} filter */
export async function loadNames({ owners = [], company }) {
  if (owners.some((id) => id && !names.has(id))) {
    for (const id of owners) names.set(id, id);
    for (const { id, name } of await call("agents")) names.set(id, name);
  }
  if (company && !names.has(company)) {
    const found = await call("companies/get", { id: company }).catch(() => undefined);
    if (found) names.set(company, found.name);
  }
}

/** @param {number} minutes */
const dueText = (minutes) =>
  minutes ? t("backlog_due_within", { time: span(minutes * 60_000) }) : t("backlog_view.overdue");

/** @param {Json[]} values @param {(value: Json) => string} text @returns {Pick<Condition, "ask" | "text">} */
function among(values, text) {
  /** @type {[Json, string][]} */
  const offered = values.map((value) => [value, text(value)]);
  return { ask: (label) => pickChoice(label, offered), text };
}

/** @param {Api.CustomField} definition @returns {Condition} */
const fieldCondition = (definition) => ({
  name: "fields",
  field: definition.name,
  label: definition.label,
  ask: (label) => pickChoice(label, customFieldChoices(definition)),
  text: (value) => customFieldText(definition, value),
});

/** A field that was deleted must stay removable. @param {string} name @returns {Condition} */
const deletedFieldCondition = (name) => ({
  name: "fields",
  field: name,
  label: name,
  isHidden: true,
  ...among([], String),
});

/** @param {Filter} filter @returns {Condition[]} */
function conditions(filter) {
  const { tags } = directory.domain.settings;
  const teams = has("conversations.view") ? teamChoices("conversations.view") : [];
  const fields = definedFields(directory.fields, "case").filter((one) => customFieldChoices(one).length > 0);
  const deletedFields = Object.keys(filter.fields ?? {}).filter((name) => !fields.some((one) => one.name === name));
  return [
    { name: "states", label: t("backlog_state"), isList: true, ...among(STATES, caseStateName) },
    { name: "queues", label: t("queue"), isList: true, ask: pickQueue, text: (id) => queueName(id) || "–" },
    {
      name: "owners",
      label: t("backlog_owner"),
      isList: true,
      ask: pickOwner,
      text: (id) => (id ? (names.get(id) ?? "…") : t("customer_case_no_owner")),
    },
    {
      name: "teams",
      label: t("agent_team"),
      isList: true,
      isHidden: !teams.length,
      ask: (label) => pickChoice(label, teams),
      text: (id) => teamName(id) || "–",
    },
    { name: "channels", label: t("channel"), isList: true, ...among(CHANNELS, (name) => word("channel", name)) },
    {
      name: "priority_min",
      label: t("backlog_priority_min"),
      ask: () => askPriority("backlog_priority_min"),
      text: String,
    },
    {
      name: "due_within_minutes",
      label: t("backlog_due"),
      isHidden: !directory.has_sla_policies,
      ...among(DUE_WITHIN_MINUTES, dueText),
    },
    {
      name: "company",
      label: t("company"),
      isHidden: !directory.has_companies || !readsContacts(),
      ask: async (label) => (await pickCompany(label, false))?.id,
      text: (id) => names.get(id) ?? "…",
    },
    {
      name: "touchpoints",
      label: t("touchpoint"),
      isList: true,
      ask: (label) => pickChoice(label, named(directory.touchpoints)),
      text: (id) => directory.touchpoints.find((one) => one.id === id)?.name ?? "–",
    },
    { name: "created_within_days", label: t("backlog_created_within"), ...among(DAYS, daysText) },
    { name: "older_than_days", label: t("backlog_older_than"), ...among(DAYS, daysText) },
    {
      name: "created_from",
      label: t("backlog_created_from"),
      ask: () => askDay("backlog_created_from"),
      text: dayText,
    },
    {
      name: "created_until",
      label: t("backlog_created_until"),
      ask: () => askDay("backlog_created_until"),
      text: dayText,
    },
    {
      name: "last_message_by",
      label: t("backlog_last_message_by"),
      ...among(["customer", "agent"], (side) => word("author", side)),
    },
    {
      name: "silent_for_hours",
      label: t("backlog_silent_for"),
      ...among(SILENT_HOURS, (hours) => span(hours * HOUR_MS)),
    },
    { name: "tag", label: t("tag"), isHidden: !tags.length, ...among(tags, String) },
    ...fields.map(fieldCondition),
    ...deletedFields.map(deletedFieldCondition),
    { name: "is_waiting", label: t("backlog_only_waiting"), ask: async () => true },
    { name: "is_in_inbox", label: t("backlog_view.inbox"), isHidden: !directory.agent, ask: async () => true },
    { name: "is_followed", label: t("backlog_view.followed"), ask: async () => true },
    {
      name: "removal",
      label: t("backlog_state"),
      isHidden: true,
      ...among([], (removal) => word("backlog_view", removal)),
    },
    { name: "is_mine", label: t("backlog_only_mine"), isHidden: !directory.agent, ask: async () => true },
  ];
}

/** @param {Json} filter @param {Condition} condition @returns {Json[]} */
function valuesOf(filter, { name, field }) {
  const value = field ? filter.fields?.[field] : filter[name];
  return value === undefined ? [] : [value].flat();
}

/** @param {Filter} filter @param {Condition} condition @param {Json[]} values @returns {Filter} */
function withValues(filter, { name, field, isList }, values) {
  if (!field) return { ...filter, [name]: isList ? [...new Set(values)] : values.at(-1) };
  const fields = Object.entries({ ...filter.fields, [field]: values.at(-1) }).filter(([, value]) => value);
  return { ...filter, fields: Object.fromEntries(fields) };
}

/** The filter with one more condition, or nothing if the user cancels. @param {Filter} filter */
export async function addCondition(filter) {
  /** @type {[Condition, string][]} */
  const offered = conditions(filter)
    .filter(({ isHidden }) => !isHidden)
    .map((one) => [one, one.label]);
  const condition = await pickChoice(t("backlog_filter_by"), offered);
  const value = await condition?.ask(condition.label);
  if (!condition || value === undefined) return undefined;
  // A list of every state is narrowed to the chosen one.
  const former = valuesOf(filter, condition);
  const isEveryState = condition.name === "states" && former.length === STATES.length;
  return withValues(filter, condition, isEveryState ? [value] : [...former, value]);
}

/** @param {Filter} filter @param {(filter: Filter) => unknown} onchange */
export function conditionButtons(filter, onchange) {
  /** @param {Condition} condition @param {Json} value */
  function removable(condition, value) {
    const text = condition.text ? `${condition.label}: ${condition.text(value)}` : condition.label;
    const others = valuesOf(filter, condition).filter((other) => other !== value);
    const onclick = () => onchange(withValues(filter, condition, others));
    const attributes = { type: "button", class: "active", "aria-label": `${t("remove")} ${text}`, onclick };
    return h("button", attributes, h("span", "clip", text), icon("close"));
  }

  return conditions(filter).flatMap((one) => valuesOf(filter, one).map((value) => removable(one, value)));
}
