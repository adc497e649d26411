// The product's reports beside the day's own count.

import assert from "node:assert/strict";
import { MEASURES } from "./measures.js";

/** As the dictionary says: rounded down by less than this. */
const PERCENTILE_ERROR = 0.025;
/** The product stores each segment's shared time in whole milliseconds. */
const SHARED_ERROR_MS = 5;
const FLOAT_ERROR = 1e-9;

/** Asks for each data set's measures in total, by each dimension that is no time, and by queue, agent and channel at once. */
function reportsOf({ data_sets, dimensions }) {
  const isTime = (id) => dimensions.find((dimension) => dimension.id === id).is_time;
  return data_sets.flatMap(({ id, measures, dimensions }) => {
    const own = dimensions.filter((dimension) => !isTime(dimension));
    const together = ["queue", "agent", "channel"].filter((dimension) => own.includes(dimension));
    const inCalendarTime = [[], together, ...own.map((dimension) => [dimension])].map((groupings) => ({ groupings }));
    const inBusinessTime = [[], ["queue"]].map((groupings) => ({ groupings, time: "business" }));
    return [...inCalendarTime, ...inBusinessTime].map((report) => ({ data_set: id, measures, ...report }));
  });
}

/**
 * Plans are counted by whole quarter hours and the backlog by hours, which this day does not last.
 * planning/adherence.test.js and cases/mail-team.test.js check their measures.
 */
function withoutPlans(dictionary) {
  const data_sets = dictionary.data_sets
    .filter(({ id }) => id !== "adherence" && id !== "forecasts")
    .map((set) => ({ ...set, measures: set.measures.filter((id) => !id.endsWith("backlog")) }));
  const measures = dictionary.measures.filter(({ id }) => data_sets.some((set) => set.measures.includes(id)));
  return { ...dictionary, data_sets, measures };
}

export class Reports {
  /** `period` has the whole day. */
  static async open(centre, period) {
    const { dictionary } = await centre.call("reports/library");
    return Object.assign(new Reports(), { centre, period, dictionary: withoutPlans(dictionary) });
  }

  /** The `question` and the `answer` of a report. */
  async ask(report) {
    const [result] = (await this.centre.call("reports/ask", { reports: [report], period: this.period })).results;
    if (result.refusal) throw new Error(result.refusal.message);
    return result;
  }

  async askAll() {
    const results = [];
    for (const report of reportsOf(this.dictionary)) results.push(await this.ask(report));
    return results;
  }

  /** A line for each figure of a result that is not the count's. */
  differences(day, { question, answer }) {
    const { groupings, time } = question;
    const given = new Map(answer.rows.map(({ keys, values }) => [JSON.stringify(keys.map(({ id }) => id)), values]));
    const lines = [];
    for (const [column, name] of question.measures.entries()) {
      const entry = this.dictionary.measures.find(({ id }) => id === name);
      const { list, value } = MEASURES.get(name);
      const hasGroupings = groupings.every((grouping) => entry.dimensions.includes(grouping));
      const clock = { day, time: entry.has_business_time ? time : "calendar" };
      const readings = [
        { ...clock, now: answer.as_of, length: "shortest" },
        { ...clock, now: Date.now(), length: "longest" },
      ];
      function check(place, found, rows) {
        const counted = readings.map((reading) => (rows ? value(rows, reading) : null));
        if (!fits(name, found, counted))
          lines.push(`${name} in ${time} time, ${place}: ${found}, counted ${counted.map(String)}`);
      }

      check("total", answer.totals[column], day[list]);
      if (!groupings.length) continue;
      const groups = hasGroupings ? grouped(day[list], groupings) : new Map();
      for (const [keys, values] of given)
        check(`[${groupings}] = ${keys}`, values[column], hasGroupings && (groups.get(keys) ?? []));
      // A row with nothing to show is left out.
      for (const [keys, rows] of groups)
        if (!given.has(keys) && value(rows, readings[0])) lines.push(`${name}: no row for [${groupings}] = ${keys}`);
    }
    return lines;
  }
}

/** By their keys as JSON. A row with a list of values, such as tags, is in the group of each. */
function grouped(rows, groupings) {
  const groups = new Map();
  for (const row of rows) {
    const extend = (keys, grouping) => keys.flatMap((key) => [row[grouping]].flat().map((id) => [...key, `${id}`]));
    for (const keys of groupings.reduce(extend, [[]]).map((ids) => JSON.stringify(ids)))
      groups.set(keys, [...(groups.get(keys) ?? []), row]);
  }
  return groups;
}

/** A measure by the day's own count, over the facts that have some keys. */
export function counted(day, measure, keys = {}) {
  const { list, value } = MEASURES.get(measure);
  return value(withKeys(day[list], keys), { day, time: "calendar" });
}

export const withKeys = (rows, keys) =>
  rows.filter((row) => Object.entries(keys).every(([name, id]) => row[name] === id));

export function assertCounted(found, day, measure, keys = {}) {
  const wanted = counted(day, measure, keys);
  assert.ok(fits(measure, found, [wanted]), `${measure} of ${JSON.stringify(keys)}: ${found}, counted ${wanted}`);
}

/** Whether a figure lies between the counts of two readings. Only a figure that is not known is `null`. */
function fits(name, found, counted) {
  if (found === null || counted.includes(null)) return counted.includes(found);
  const [least, most] = [Math.min(...counted), Math.max(...counted)];
  const error = name.startsWith("shared_") ? SHARED_ERROR_MS : most * FLOAT_ERROR;
  const lowest = /_p\d+_ms$/.test(name) ? least * (1 - PERCENTILE_ERROR) : least;
  return lowest - error <= found && found <= most + error;
}
