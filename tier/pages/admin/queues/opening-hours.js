// Schedules of opening hours.

import { collection, listAll } from "../../components/editable-table.js";
import { addressByName, NEW, nameInAddress, showMissing } from "../../components/item-page.js";
import { showItemForm } from "../../components/page-form.js";
import { truncatedTags } from "../../components/truncated-tags.js";
import { h } from "../../lib/dom.js";
import { field } from "../../lib/form.js";
import { dateTime, language, span, t } from "../../lib/text.js";
import { call, url } from "../../shell/session.js";

/** @typedef {{from_s: number, to_s: number}} Opening */

const DAY_S = 86_400;
/** 1 January 2024 was a Monday. @type {Choice[]} */
const DAYS = ["MON", "TUES", "WEDNES", "THURS", "FRI", "SATUR", "SUN"].map((day, at) => [
  `WEEKDAY_${day}DAY`,
  new Date(2024, 0, 1 + at).toLocaleDateString(language, { weekday: "short" }),
]);

/** @param {Opening} opening */
function toTimes(opening) {
  const [from, until] = [opening.from_s, opening.to_s].map((seconds) =>
    new Date(seconds * 1000).toISOString().slice(11, 16),
  );
  return { from, until, opening };
}

/** An end that is not after the start is on the next day. An untouched opening keeps its seconds and days. @param {Json} row @returns {Opening} */
function toOpening({ from, until, opening }) {
  if (opening && toTimes(opening).from === from && toTimes(opening).until === until) return opening;
  if (!from || !until) throw new Error(t("both_times"));
  const [from_s, to_s] = [from, until].map((time) => Date.parse(`1970-01-01T${time}Z`) / 1000);
  return { from_s, to_s: to_s > from_s ? to_s : to_s + DAY_S };
}

/** @param {{zone: string, week: (Opening & {day: string})[], dates: {date: string, openings: Opening[]}[]}} schedule */
function toValues({ zone, week, dates }) {
  const rows = new Map();
  for (const { day, ...opening } of week) {
    const key = `${opening.from_s} ${opening.to_s}`;
    rows.set(key, { ...toTimes(opening), days: [...(rows.get(key)?.days ?? []), day] });
  }
  return {
    zone,
    week: [...rows.values()],
    dates: dates.flatMap(({ date, openings }) =>
      openings.length ? openings.map((one) => ({ date, ...toTimes(one) })) : { date },
    ),
  };
}

/** @param {{zone: string, week: Json[], dates: Json[]}} values */
const toSchedule = ({ zone, week, dates }) => ({
  zone,
  week: week.flatMap((row) => row.days.map((/** @type {string} */ day) => ({ day, ...toOpening(row) }))),
  dates: [...new Set(dates.map(({ date }) => date))].map((date) => ({
    date,
    openings: dates.filter((row) => row.date === date && (row.from || row.until)).map(toOpening),
  })),
});

/** An opening past midnight may be a mistake: 05:00 for 17:00. @param {Json} row */
function remarkOnNextDay(row) {
  if (!row.from || !row.until) return "";
  const { from_s, to_s } = toOpening(row);
  if (to_s <= DAY_S) return "";
  const overnight = t("next_day", { length: span((to_s - from_s) * 1000, true) });
  const afternoon = { from_s, to_s: to_s - DAY_S / 2 };
  const mayBeSlip = afternoon.to_s > from_s && afternoon.to_s < DAY_S;
  return mayBeSlip ? `${overnight} ${t("did_you_mean", { time: toTimes(afternoon).until })}` : overnight;
}

const TIMES = [field("from", { type: "time" }), field("until", { type: "time", remark: remarkOnNextDay })];
const USUAL = {
  zone: Intl.DateTimeFormat().resolvedOptions().timeZone,
  week: [{ days: DAYS.slice(0, 5).map(([day]) => day), from: "09:00", until: "17:00" }],
};

/** The schedules, each with the queues and SLA policies that keep to it. */
async function load() {
  const [schedules, queues, { policies }] = await Promise.all([
    listAll("Schedules"),
    listAll("Queues"),
    call("sla-policies"),
  ]);
  return schedules.map((row) => ({
    ...row,
    queues: queues.filter(({ hours }) => hours?.hours?.schedule === row.name),
    policies: policies.filter(({ schedule }) => schedule === row.name),
  }));
}

/** @param {Record<"queues" | "policies", {name: string}[]>} row */
const usedBy = ({ queues, policies }) =>
  queues.length || policies.length
    ? truncatedTags([...queues, ...policies].map(({ name }) => name))
    : h("a", { href: url("/admin/queues") }, t("schedule_unused"));

/** The form of a schedule, or of a new one. @param {Json} [row] @returns {import("../../components/try-last-week.js").RoutingQuestion} */
export const scheduleQuestion = (row) => ({
  fields: [
    field("name", { required: true, when: () => !row }),
    field("zone", { type: "select", choices: Intl.supportedValuesOf("timeZone").map((zone) => [zone, zone]) }),
    field("week", { type: "rows", fields: [field("days", { type: "several", choices: DAYS }), ...TIMES] }),
    field("dates", {
      type: "rows",
      hint: t("dates_hint"),
      fields: [field("date", { type: "date", required: true }), ...TIMES],
    }),
  ],
  values: row ? { name: row.name, ...toValues(row.schedule) } : USUAL,
  toChange: (values) => ({ kind: "hours", name: values.name, schedule: toSchedule(values) }),
  async action(values) {
    if (!row && (await listAll("Schedules")).some(({ name }) => name === values.name)) throw new Error(t("name_taken"));
    const original = row && { schedule: row.schedule };
    await call("Admin/SetSchedule", { name: values.name, schedule: toSchedule(values), original });
  },
});

/** @param {HTMLElement} element */
async function schedulePage(element) {
  const name = nameInAddress();
  const row = (await listAll("Schedules")).find((one) => one.name === name);
  if (!row) return showMissing(element, "hours");
  showItemForm(element, "hours", row.name, scheduleQuestion(row));
}

/** @type {import("../view.js").Section} */
export function hours(element, id) {
  if (id === NEW) return showItemForm(element, "hours", t("new_schedule"), scheduleQuestion());
  if (id) return schedulePage(element);
  return collection(element, {
    kind: "hours",
    add: "new_schedule",
    none: t("empty_schedules"),
    section: "hours",
    address: ({ name }) => addressByName("hours", name),
    load,
    columns: [
      [t("zone"), (row) => row.schedule.zone],
      [t("now"), (row) => h("span", row.open ? "tag good" : "tag warm", t(row.open ? "is_open" : "closed"))],
      [t("until"), (row) => row.until_ms && dateTime(row.until_ms), "", (row) => row.until_ms ?? 0],
      [t("used_by"), usedBy],
    ],
    remove: ({ name }) => call("Admin/SetSchedule", { name }),
  });
}
