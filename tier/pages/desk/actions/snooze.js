// Snoozing. The conversation stays assigned, at the end of the list, until the snooze ends or the customer writes.

import "../load-styles.js";
import { ask, pick } from "../../lib/dialog.js";
import { parseDuration } from "../../lib/duration.js";
import { fold } from "../../lib/folding.js";
import { field } from "../../lib/form.js";
import { moment, span, t } from "../../lib/text.js";
import { period } from "../../shell/labels.js";
import { call, now } from "../../shell/session.js";

const MINUTE_MS = 60_000;
const DAY_MS = 24 * 60 * MINUTE_MS;
const SNOOZE_DAYS_MAX = 30;
const USUAL_MINUTES = [20, 60, 180];
const MORNING_HOUR = 9;

/** @param {number} days from today */
function morning(days) {
  const day = new Date(now());
  day.setDate(day.getDate() + days);
  return day.setHours(MORNING_HOUR, 0, 0, 0);
}

/** @param {string} label @param {number} until */
const choice = (label, until) => ({ label, detail: moment(until), value: until });

/** @param {number} ms */
const after = (ms) => choice(t("snooze_for", { time: span(ms, true) }), now() + ms);

/**
 * @typedef {object} Question
 * @property {string} title
 * @property {string} hint
 * @property {number} days the most that can be chosen
 * @property {string} [withoutTime] the label of a first choice that has no time
 */

/**
 * A typed duration comes first; a bare number is minutes. The value 0 stands for a time that is still to be asked.
 * @param {string} query @param {Question} question @returns {Promise<{label: string, detail: string, value: number | null}[]>}
 */
async function times(query, { days, withoutTime }) {
  const typed = parseDuration(/^\s*\d+\s*$/.test(query) ? `${query} min` : query);
  if (typed >= MINUTE_MS && typed <= days * DAY_MS) return [after(typed)];
  const daysToMonday = (8 - new Date(now()).getDay()) % 7 || 7;
  const usual = [
    ...(withoutTime ? [{ label: withoutTime, detail: "", value: null }] : []),
    ...USUAL_MINUTES.map((minutes) => after(minutes * MINUTE_MS)),
    choice(t("snooze_tomorrow"), morning(1)),
    choice(t("snooze_monday"), morning(daysToMonday)),
    { label: t("snooze_other"), detail: "", value: 0 },
  ];
  return usual.filter(({ label }) => fold(label).includes(fold(query)));
}

/** @param {Question} question */
async function askDateAndTime({ title, days }) {
  /** @type {number | undefined} */
  let until;
  await ask(title, {
    fields: [field("date", { type: "date", required: true }), field("snooze_time", { type: "time", required: true })],
    values: { snooze_time: `0${MORNING_HOUR}:00` },
    verb: title,
    action({ date, snooze_time }) {
      const chosen = period({ from: date, from_time: snooze_time }).from ?? 0;
      if (chosen <= now() || chosen > now() + days * DAY_MS) throw new Error(t("snooze_range", { days }));
      until = chosen;
    },
  });
  return until;
}

/** A time in the future; null for the choice without a time, and undefined if the agent cancels. @param {Question} question */
export async function askUntil(question) {
  const until = await pick(
    question.title,
    (query) => times(query, question),
    () => question.hint,
  );
  return until === 0 ? askDateAndTime(question) : until;
}

export const askSnooze = () => askUntil({ title: t("snooze"), hint: t("snooze_hint"), days: SNOOZE_DAYS_MAX });

/** @param {Summary} one @param {number | null} until null ends the snooze */
export const snooze = ({ id }, until) => call("conversations/snooze", { conversation: id, until });
