// The triggers: their form, and their sentences.

import { several } from "../flows/condition.js";
import { seconds } from "../flows/controls.js";
import { h } from "../lib/dom.js";
import { fill, number, span } from "../lib/text.js";
import { named } from "../shell/labels.js";
import { directory } from "../shell/session.js";
import { longDuration } from "./case-action-fields.js";
import { CASE_STATES, fieldChoices, fieldLabel, stateChoices, stateName } from "./case-names.js";
import { placedFields } from "./problems.js";
import { choices, field, t, word } from "./texts.js";

const KINDS = [
  "started",
  "assigned",
  "transferred",
  "ended",
  "rated",
  "overdue",
  "delivery_failed",
  "message",
  "case_created",
  "state_changed",
  "field_changed",
  "deadline",
  "time_passed",
  "queue",
  "manual",
];
const DAY_S = 86_400;
const QUEUES_NAMED_MAX = 3;
/** A number of the server has 32 bits. Its check names the setting's own limit. */
const WAITING_MAX = 2 ** 32 - 1;

const FIRST_VALUES = {
  after_s: 300,
  queues: [],
  measure: "waiting",
  waiting: 10,
  longest_wait_s: 120,
  stayed_in: "pending",
  stayed_s: 5 * DAY_S,
};

/** @param {Api.RuleTrigger} trigger */
function valuesOf(trigger) {
  if (trigger.kind === "time_passed")
    return { ...FIRST_VALUES, kind: trigger.kind, stayed_in: trigger.state, stayed_s: trigger.after_s };
  const values = { ...FIRST_VALUES, ...trigger };
  if (trigger.kind === "deadline") return { ...values, moment: trigger.is_missed ? "missed" : "near" };
  return trigger.kind === "queue" ? { ...values, [trigger.measure]: trigger.above } : values;
}

/** @param {Json} values @returns {Api.RuleTrigger} */
function triggerOf({ kind, after_s, queues, measure, waiting, longest_wait_s, ...ofCase }) {
  if (kind === "state_changed") return { kind, state: ofCase.state };
  if (kind === "field_changed") return { kind, field: ofCase.field };
  if (kind === "deadline") return { kind, is_missed: ofCase.moment === "missed" };
  if (kind === "time_passed") return { kind, state: ofCase.stayed_in, after_s: ofCase.stayed_s };
  if (kind === "overdue") return { kind, after_s };
  if (kind !== "queue") return { kind };
  const above = measure === "waiting" ? Math.min(Math.max(Math.round(waiting ?? 0), 0), WAITING_MAX) : longest_wait_s;
  return { kind, queues, measure, above };
}

/** @returns {Field[]} */
const caseTriggerFields = () => [
  field("new_state", {
    name: "state",
    type: "select",
    choices: [["", t("any_case_state")], ...stateChoices(CASE_STATES)],
    when: ({ kind }) => kind === "state_changed",
  }),
  field("field", {
    type: "select",
    choices: [["", t("any_field")], ...fieldChoices()],
    when: ({ kind }) => kind === "field_changed",
  }),
  field("deadline_moment", {
    name: "moment",
    type: "select",
    choices: choices("deadline_moment", ["near", "missed"]),
    when: ({ kind }) => kind === "deadline",
  }),
  field("case_state", {
    name: "stayed_in",
    type: "select",
    choices: stateChoices(CASE_STATES.filter((state) => state !== "closed")),
    when: ({ kind }) => kind === "time_passed",
  }),
  field("stayed_s", { ...longDuration, when: ({ kind }) => kind === "time_passed" }),
];

/** @returns {Field[]} */
const triggerFields = () => [
  field("trigger", { name: "kind", type: "select", choices: choices("trigger", KINDS) }),
  field("after_s", { ...seconds, when: ({ kind }) => kind === "overdue" }),
  ...caseTriggerFields(),
  field("measure", {
    type: "select",
    choices: choices("queue_measure", ["waiting", "longest_wait_s"]),
    when: ({ kind }) => kind === "queue",
  }),
  field("above", {
    name: "waiting",
    type: "number",
    min: 0,
    required: true,
    when: ({ kind, measure }) => kind === "queue" && measure === "waiting",
  }),
  field("longer_than", {
    name: "longest_wait_s",
    ...seconds,
    when: ({ kind, measure }) => kind === "queue" && measure !== "waiting",
  }),
  field("watched_queues", {
    name: "queues",
    control: several,
    choices: named(directory.queues),
    hint: t("watched_queues_hint"),
    when: ({ kind }) => kind === "queue",
  }),
];

/** The form's field for a setting of the trigger. @param {string} name @param {Json} values */
function fieldOf(name, { kind, measure }) {
  if (name === "above") return measure;
  return name === "after_s" && kind === "time_passed" ? "stayed_s" : name;
}

/** @param {Api.RuleTrigger} trigger */
export function triggerForm(trigger) {
  const form = placedFields(triggerFields(), valuesOf(trigger));
  const about = h("small");
  const explain = () => about.replaceChildren(word("about_trigger", form.read().kind));
  explain();
  const element = h("div", { class: "trigger", onchange: explain }, form.element, about);
  return {
    element,
    read: () => triggerOf(form.read()),
    /** @param {string} name */
    placeOf: (name) => form.placeOf(fieldOf(name, form.read())) ?? { element, label: t("trigger") },
  };
}

/** @param {string[]} ids */
function describeQueues(ids) {
  if (!ids.length) return t("in_any_queue");
  if (ids.length > QUEUES_NAMED_MAX) return t("in_one_of_queues", { count: ids.length });
  const names = ids.map((id) => directory.queues.find((queue) => queue.id === id)?.name ?? id);
  return t("in_queues", { names: names.join(` ${t("or")} `) });
}

/** @param {Api.RuleTrigger} trigger */
export function describeTrigger(trigger) {
  if (trigger.kind === "overdue") return t("when_overdue", { time: span(trigger.after_s * 1000, true) });
  if (trigger.kind === "state_changed" && trigger.state) return t("when_state", { state: stateName(trigger.state) });
  if (trigger.kind === "field_changed" && trigger.field) return t("when_field", { name: fieldLabel(trigger.field) });
  if (trigger.kind === "deadline") return word("when_deadline", trigger.is_missed ? "missed" : "near");
  if (trigger.kind === "time_passed")
    return t("when_time_passed", { state: stateName(trigger.state), time: span(trigger.after_s * 1000, true) });
  if (trigger.kind !== "queue") return word("trigger", trigger.kind);
  const above = trigger.measure === "waiting" ? number(trigger.above) : span(trigger.above * 1000, true);
  return fill(word("when_queue", trigger.measure), { above, queues: describeQueues(trigger.queues) });
}
