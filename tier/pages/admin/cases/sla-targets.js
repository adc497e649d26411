// The three targets of an SLA policy: their controls, and their sentences.

import { h } from "../../lib/dom.js";
import { field, fields } from "../../lib/form.js";
import { choices, t, word } from "../../lib/text.js";

/** @type {Api.SlaTargetKind[]} */
export const TARGET_KINDS = ["first_reply", "next_reply", "resolution"];

const MINUTE_MS = 60_000;
export const HOUR_MS = 60 * MINUTE_MS;

/** Each clock's largest unit comes first. Opening hours have no days, which a reader would take for working days. */
const UNITS = /** @type {const} */ ({
  open_hours: { counts: "opening_hours", ms: HOUR_MS },
  open_minutes: { counts: "opening_hours", ms: MINUTE_MS },
  working_days: { counts: "working_days", ms: 0 },
  calendar_days: { counts: "calendar_time", ms: 24 * HOUR_MS },
  calendar_hours: { counts: "calendar_time", ms: HOUR_MS },
  calendar_minutes: { counts: "calendar_time", ms: MINUTE_MS },
});
/** @typedef {keyof typeof UNITS} Unit */
const UNIT_NAMES = /** @type {Unit[]} */ (Object.keys(UNITS));

/** @type {Record<string, Api.SlaTarget["pauses_in"]>} */
const PAUSES = { both: ["pending", "on_hold"], pending: ["pending"], on_hold: ["on_hold"], never: [] };

/** In the largest unit that gives a whole number. @param {Api.SlaAllowance} allowance @returns {{amount: number, unit: Unit}} */
function inUnits(allowance) {
  if (allowance.counts === "working_days") return { amount: allowance.days, unit: "working_days" };
  const units = UNIT_NAMES.filter((name) => UNITS[name].counts === allowance.counts);
  const unit = units.find((name) => allowance.ms % UNITS[name].ms === 0) ?? units[units.length - 1];
  return { amount: allowance.ms / UNITS[unit].ms, unit };
}

/** @param {number} amount @param {Unit} unit @returns {Api.SlaAllowance} */
function allowanceOf(amount, unit) {
  const { counts, ms } = UNITS[unit];
  return counts === "working_days" ? { counts, days: amount } : { counts, ms: Math.round(amount * ms) };
}

/** @param {Api.SlaTarget} target */
function pauseName({ pauses_in }) {
  return new Set(pauses_in).size > 1 ? "both" : (pauses_in[0] ?? "never");
}

/** @param {Api.SlaPolicy} policy */
export const needsSchedule = (policy) =>
  TARGET_KINDS.some((kind) => policy[kind] && policy[kind].allowance.counts !== "calendar_time");

/** Such as "15 working days, never pauses". @param {Api.SlaTarget} target */
export function describeTarget(target) {
  const { amount, unit } = inUnits(target.allowance);
  return `${t(`sla_amount.${unit}`, { count: amount })}, ${word("sla_pauses", pauseName(target))}`;
}

/** A target without a time is none. @type {Required<Field>["control"]} */
function targetControl({ label, hint }, target) {
  const list = [
    field("sla_within", { name: "amount", type: "number", min: 0, placeholder: t("sla_no_time") }),
    field("sla_unit", { name: "unit", type: "select", choices: choices("sla_unit", UNIT_NAMES) }),
    field("sla_pause", { name: "pause", type: "select", choices: choices("sla_pause", Object.keys(PAUSES)) }),
  ];
  const form = fields(list, target ? { ...inUnits(target.allowance), pause: pauseName(target) } : {});
  const input = /** @type {HTMLInputElement} */ (form.element.querySelector("input"));
  function allowFractions() {
    const isInDays = form.read().unit === "working_days";
    Object.assign(input, isInDays ? { step: "1", min: "1", max: "365" } : { step: "any", min: "0", max: "" });
  }
  function read() {
    const { amount, unit, pause } = form.read();
    return amount === null ? null : { allowance: allowanceOf(amount, unit), pauses_in: PAUSES[pause] };
  }
  allowFractions();
  const parts = [h("legend", {}, label), h("small", {}, hint), form.element];
  return { element: h("fieldset", { class: "field sla-target", onchange: allowFractions }, parts), read };
}

/** @returns {Field[]} */
export const targetFields = () =>
  TARGET_KINDS.map((name) => ({
    name,
    label: word("sla_target_name", name),
    hint: word("sla_target_hint", name),
    control: targetControl,
  }));
