// The page that adds or changes a contract.

import { itemHeading } from "../../components/item-page.js";
import { formHeading, returnAfterSave, showForm } from "../../components/page-form.js";
import { choices, locale, t, word } from "../../lib/text.js";
import { call, url } from "../../shell/session.js";
import { minuteOf } from "../schedules/shifts.js";
import { clockText, daysOfWeek } from "../weeks/dates.js";

export const DEFAULT = "default";
const DAY_MINUTES = 24 * 60;
/** These allow day shifts and night shifts alike. */
const ANY_HOURS = { start_minute: 0, end_minute: DAY_MINUTES + 8 * 60 };
/** The form suggests these when a planner first limits the hours. */
const DAY_HOURS = { start_minute: 8 * 60, end_minute: 20 * 60 };
const ANY_MONDAY = "2024-01-01";
const WEEKDAY = new Intl.DateTimeFormat(locale, { weekday: "long", timeZone: "UTC" });

/** @param {Api.NamedContract} contract */
export const contractName = ({ id, name }) => (id === DEFAULT ? t("contracts_default") : name);

/** Hours are typed as 7.5, 7,5 or 7:30. @param {string} label @param {string} typed */
function readHours(label, typed) {
  const [, hours, minutes = "0"] = typed.match(/^(\d{1,3}(?:[.,]\d+)?)(?::([0-5]\d))?\s*h?$/) ?? [];
  if (!hours) throw new Error(t("contracts_bad_hours", { label, typed }));
  return Math.round(60 * Number(hours.replace(",", "."))) + Number(minutes);
}

/** @param {number} minutes */
const writeHours = (minutes) => (minutes % 60 ? clockText(minutes).replace(/^0/, "") : String(minutes / 60));

/** The fields that are stored in minutes and typed in hours. */
const CONTRACT_HOURS = /** @type {const} */ (["weekly_minutes_min", "weekly_minutes_max", "rest_minutes_min"]);
const BREAK_HOURS = /** @type {const} */ (["shift_minutes_min", "after_minutes_min", "after_minutes_max"]);

/** @typedef {typeof CONTRACT_HOURS[number] | typeof BREAK_HOURS[number]} HoursName */

/** @template {HoursName} Name @param {readonly Name[]} names @param {Record<Name, number>} stored */
const writeAll = (names, stored) => Object.fromEntries(names.map((name) => [name, writeHours(stored[name])]));

/** @param {readonly HoursName[]} names @param {Record<string, string>} typed */
const readAll = (names, typed) =>
  Object.fromEntries(names.map((name) => [name, readHours(t(`contracts_field.${name}`), typed[name])]));

/** @param {string} name @param {Partial<Field>} [more] @returns {Field} */
const field = (name, more) => ({ name, label: word("contracts_field", name), required: true, ...more });

/** @returns {Field[]} */
function ruleFields() {
  /** @type {Choice[]} */
  const weekdays = daysOfWeek(ANY_MONDAY).map((day, index) => [String(index), WEEKDAY.format(new Date(day))]);
  const when = (/** @type {Json} */ { hasHours }) => hasHours;
  return [
    formHeading("contracts_week"),
    field("weekly_minutes_min", { hint: t("contracts_paid_hint") }),
    field("weekly_minutes_max"),
    field("days_max", { type: "number", min: 1, max: 7 }),
    field("consecutive_days_max", { type: "number", min: 1, max: 14 }),
    field("weekdays", { type: "several", choices: weekdays }),
    formHeading("contracts_shifts"),
    field("shift_minutes", { hint: t("contracts_lengths_hint") }),
    field("rest_minutes_min"),
    field("hasHours", { type: "checkbox", required: false, hint: t("contracts_hours_hint") }),
    field("start", { type: "time", when }),
    field("end", { type: "time", when, fills: ({ start, end }) => ({ endsNextDay: end <= start }) }),
    field("endsNextDay", { type: "checkbox", required: false, when }),
    {
      name: "breaks",
      label: t("breaks_title"),
      hint: t("contracts_breaks_hint"),
      type: "rows",
      addLabel: t("breaks_add"),
      fields: [
        { name: "kind", label: t("breaks_kind"), type: "select", choices: choices("break_kind", ["break", "lunch"]) },
        { name: "minutes", label: t("breaks_minutes"), type: "number", min: 15, max: 720, required: true },
        ...BREAK_HOURS.map((name) => field(name)),
        { name: "is_paid", label: t("breaks_paid"), type: "checkbox" },
      ],
    },
  ];
}

/** @param {Api.ScheduleDailyHours} hours */
function hoursValues(hours) {
  const hasHours = hours.start_minute !== ANY_HOURS.start_minute || hours.end_minute !== ANY_HOURS.end_minute;
  const { start_minute, end_minute } = hasHours ? hours : DAY_HOURS;
  return {
    hasHours,
    start: clockText(start_minute),
    end: clockText(end_minute % DAY_MINUTES),
    endsNextDay: end_minute >= DAY_MINUTES,
  };
}

/** @param {Json} values */
function hoursOf({ hasHours, start, end, endsNextDay }) {
  if (!hasHours) return ANY_HOURS;
  const isOvernight = endsNextDay || end <= start;
  return { start_minute: minuteOf(start), end_minute: minuteOf(end) + (isOvernight ? DAY_MINUTES : 0) };
}

/** @param {Api.WorkContract} rules */
const valuesOf = (rules) => ({
  ...rules,
  ...writeAll(CONTRACT_HOURS, rules),
  weekdays: rules.weekdays.flatMap((isAllowed, index) => (isAllowed ? [String(index)] : [])),
  shift_minutes: rules.shift_minutes.map(writeHours).join("; "),
  ...hoursValues(rules.hours),
  breaks: rules.breaks.map((rule) => ({ ...rule, ...writeAll(BREAK_HOURS, rule) })),
});

/** @param {Json} values */
function rulesOf(values) {
  const lengths = String(values.shift_minutes)
    .split(/[;\sh]+|,\s/)
    .filter(Boolean);
  const weekdays = Array.from({ length: 7 }, (_, index) => values.weekdays.includes(String(index)));
  return {
    ...readAll(CONTRACT_HOURS, values),
    days_max: values.days_max,
    consecutive_days_max: values.consecutive_days_max,
    weekdays: /** @type {Api.WorkContract["weekdays"]} */ (weekdays),
    shift_minutes: lengths.map((typed) => readHours(t("contracts_field.shift_minutes"), typed)),
    hours: hoursOf(values),
    breaks: values.breaks.map((/** @type {Json} */ rule) => ({ ...rule, ...readAll(BREAK_HOURS, rule) })),
  };
}

/** @param {HTMLElement} element @param {Api.NamedContract} contract */
export function showContractForm(element, contract) {
  const back = url("/planning/contracts");
  const nameField = { name: "name", label: t("name"), required: true };
  /** @type {import("../../lib/dialog.js").Question} */
  const question = {
    text: t("contracts_form_text"),
    fields: contract.id === DEFAULT ? ruleFields() : [nameField, ...ruleFields()],
    values: { name: contract.name, ...valuesOf(contract.rules) },
    action: (values) =>
      call("planning/contracts/save", { contract: { ...contract, name: values.name, rules: rulesOf(values) } }),
  };
  element.append(itemHeading(contract.id ? contractName(contract) : t("contracts_add"), back));
  const form = showForm(element, question, { onSaved: () => returnAfterSave(element, back), cancelAddress: back });
  form.element.classList.add("contract-form");
}
