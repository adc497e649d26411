// A week's manual changes, and the page that adds one.

import { roundPercent, written } from "../../charts/units.js";
import { itemHeading } from "../../components/item-page.js";
import { returnAfterSave, showForm } from "../../components/page-form.js";
import { ask } from "../../lib/dialog.js";
import { h } from "../../lib/dom.js";
import { field } from "../../lib/form.js";
import { choices, moment, t } from "../../lib/text.js";
import { iconButton, table } from "../../lib/ui.js";
import { call, url } from "../../shell/session.js";
import { clockText, daysOfWeek, longDay, shortDay } from "../weeks/dates.js";
import { section } from "../weeks/parts.js";
import { channelChoices, channelName, managedChoices, mayManage, queueName } from "../weeks/selection.js";

const MINUTES_A_DAY = 1440;

/** @param {Api.ForecastAdjustment} adjustment */
function adjustmentText({ kind, value }) {
  if (kind === "percent") return `${value > 0 ? "+" : ""}${roundPercent(value / 100)}`;
  if (kind === "total") return t("forecast_change_total_text", { count: value });
  return t("forecast_change_aht_text", { time: written(1000 * value, "ms") });
}

/** @param {Api.ManualForecastChange} change */
function timeText({ days, from_minute, to_minute }) {
  const named = days.length === 7 ? t("week_whole") : days.map(shortDay).join(", ");
  return to_minute - from_minute === MINUTES_A_DAY
    ? named
    : `${named}, ${clockText(from_minute)}–${clockText(to_minute)}`;
}

/** @param {import("./overview.js").Shown} shown */
export function changeList({ overview, planned, selection, reload }) {
  const changes = overview.changes
    .filter(({ change }) => !selection.day || change.days.includes(selection.day))
    .filter(({ change }) => !selection.channel || !change.channel || change.channel === selection.channel);

  /** @param {Api.SavedForecastChange} saved */
  async function remove({ id, change }) {
    const action = () => call("planning/forecasts/remove-change", { id });
    if (await ask(t("forecast_change_remove"), { text: change.note, verb: t("remove"), danger: true, action }))
      await reload();
  }

  const href = url("/planning/forecasts/change", selection);
  const add = managedChoices(planned).length > 0 && h("a", { class: "button", href }, t("forecast_change_add"));
  if (!changes.length) return add && section(t("forecast_changes"), add, h("p", "muted", t("forecast_changes_none")));
  const list = table(t("forecast_changes"), changes, [
    [t("forecast_change_when"), ({ change }) => timeText(change)],
    [t("queue"), ({ change }) => queueName(planned, change.queue)],
    [t("channel"), ({ change }) => channelName(change.channel)],
    [t("forecast_change"), ({ change }) => h("strong", {}, adjustmentText(change.adjustment))],
    [t("note"), ({ change }) => change.note, "prose"],
    [t("forecast_change_author"), ({ author, created_at }) => [author, moment(created_at)].filter(Boolean).join(", ")],
    [
      t("actions"),
      (saved) => mayManage(planned, saved.change.queue) && iconButton("bin", t("remove"), () => remove(saved)),
      "controls",
    ],
  ]);
  return section(t("forecast_changes"), add, list);
}

/** @param {Api.PlannedQueues} planned @param {string} week */
function changeFields(planned, week) {
  /** @param {string} name @returns {Partial<Field>} */
  const amount = (name) => ({ name, type: "number", required: true, when: ({ kind }) => kind === name });
  /** @type {Partial<Field>} */
  const time = { type: "time", required: true, when: ({ hasHours }) => hasHours };
  return [
    field("queue", { type: "select", choices: managedChoices(planned) }),
    field("channel", { type: "select", choices: channelChoices() }),
    field("days", { type: "several", choices: daysOfWeek(week).map((day) => [day, longDay(day)]) }),
    field("forecast_change_some_hours", { name: "hasHours", type: "checkbox" }),
    field("from", time),
    field("until", time),
    field("forecast_change", {
      name: "kind",
      type: "select",
      choices: choices("forecast_change", ["percent", "total", "aht_seconds"]),
    }),
    field("forecast_change_percent", {
      ...amount("percent"),
      min: -100,
      max: 10_000,
      hint: t("forecast_change_percent_hint"),
    }),
    field("conversations", { ...amount("total"), min: 0, hint: t("forecast_change_total_hint") }),
    field("forecast_handling_time", {
      ...amount("aht_seconds"),
      name: "handlingMs",
      type: "duration",
      hint: t("forecast_change_aht_hint"),
    }),
    field("note", { required: true, hint: t("forecast_change_note_hint") }),
  ];
}

/** @param {string} time such as 09:30 */
const minuteOf = (time) => 60 * Number(time.slice(0, 2)) + Number(time.slice(3, 5));

/** @param {Json} values @returns {Api.ManualForecastChange} */
function changeOf({ queue, channel, days, hasHours, from, until, kind, note, handlingMs, ...amounts }) {
  return {
    queue,
    channel: channel || null,
    days,
    from_minute: hasHours ? minuteOf(from) : 0,
    to_minute: !hasHours || until === "00:00" ? MINUTES_A_DAY : minuteOf(until),
    adjustment: { kind, value: kind === "aht_seconds" ? handlingMs / 1000 : amounts[kind] },
    note,
  };
}

/** @param {HTMLElement} element @param {Api.PlannedQueues} planned @param {import("../weeks/selection.js").WeekSelection} selection */
export function showChangeForm(element, planned, selection) {
  const { week, day, queue, channel } = selection;
  const back = url("/planning/forecasts", selection);
  const question = {
    fields: changeFields(planned, week),
    values: { queue: mayManage(planned, queue) ? queue : "", channel, days: day ? [day] : [] },
    action: (/** @type {Json} */ values) => call("planning/forecasts/add-change", changeOf(values)),
  };
  element.append(itemHeading(t("forecast_change_add"), back));
  showForm(element, question, { onSaved: () => returnAfterSave(element, back), cancelAddress: back });
}
