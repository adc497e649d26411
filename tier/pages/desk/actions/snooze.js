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
const LONGEST_MS = 30 * 24 * 60 * MINUTE_MS;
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

/** A typed duration comes first; a bare number is minutes. The value 0 stands for a time that is still to be asked. @param {string} query */
async function times(query) {
  const typed = parseDuration(/^\s*\d+\s*$/.test(query) ? `${query} min` : query);
  if (typed >= MINUTE_MS && typed <= LONGEST_MS) return [after(typed)];
  const daysToMonday = (8 - new Date(now()).getDay()) % 7 || 7;
  const usual = [
    ...USUAL_MINUTES.map((minutes) => after(minutes * MINUTE_MS)),
    choice(t("snooze_tomorrow"), morning(1)),
    choice(t("snooze_monday"), morning(daysToMonday)),
    { label: t("snooze_other"), detail: "", value: 0 },
  ];
  return usual.filter(({ label }) => fold(label).includes(fold(query)));
}

async function askTime() {
  /** @type {number | undefined} */
  let until;
  await ask(t("snooze"), {
    fields: [field("date", { type: "date", required: true }), field("snooze_time", { type: "time", required: true })],
    values: { snooze_time: `0${MORNING_HOUR}:00` },
    verb: t("snooze"),
    action({ date, snooze_time }) {
      const chosen = period({ from: date, from_time: snooze_time }).from ?? 0;
      if (chosen <= now() || chosen > now() + LONGEST_MS) throw new Error(t("snooze_range"));
      until = chosen;
    },
  });
  return until;
}

/** The time at which a snooze is to end; nothing if the agent cancels. */
export async function askSnooze() {
  const until = await pick(t("snooze"), times, () => t("snooze_hint"));
  return until === 0 ? askTime() : until;
}

/** @param {Summary} one @param {number | null} until null ends the snooze */
export const snooze = ({ id }, until) => call("conversations/snooze", { conversation: id, until });
