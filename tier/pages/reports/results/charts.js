// A report's result as charts.

import { sums } from "../../charts/bars.js";
import { chart } from "../../charts/chart.js";
import { h } from "../../lib/dom.js";
import { number, t } from "../../lib/text.js";
import { navigate } from "../../shell/session.js";
import { dimensionOf, library, measureOf } from "../library.js";
import { HOURS, isFuture, isStep, slotOf, slotsOf, slotText, slotTicks } from "../time-labels.js";
import { drillDown, formula } from "./key-figures.js";

/** As many as there are colours. */
const SERIES_MAX = 8;
const NAMES_MAX = 30;

/**
 * One grouping laid out along a chart.
 * @typedef {object} Axis
 * @property {ChartPlace[]} places
 * @property {(id: string) => number | undefined} placeOf
 * @property {(place: number) => boolean} isAhead it has not started, so it has no value
 */

/** @param {Dimension} step @param {Api.ReportPeriod} period @param {Api.ReportKey[]} keys @returns {Axis} */
function timeAxis(step, period, keys) {
  const slots = slotsOf(
    step,
    period,
    keys.map(({ id }) => id),
  );
  const ticks = slotTicks(step, slots, period.zone);
  const numbers = new Map(slots.map((slot, at) => [slot, at]));
  return {
    places: slots.map((slot, at) => ({ label: slotText(step, slot, period.zone), tick: ticks[at] })),
    placeOf: (id) => numbers.get(slotOf(step, id)),
    isAhead: (place) => isFuture(step, slots[place], period.zone),
  };
}

/** @param {{period: Api.ReportPeriod, rows: Api.ReportRow[]}} answer @param {Dimension[]} groupings @param {number} at @returns {Axis} */
function axisOf({ period, rows }, groupings, at) {
  const dimension = groupings[at];
  const found = [...new Map(rows.map(({ keys }) => [keys[at].id, keys[at]])).values()];
  if (isStep(dimension)) return timeAxis(dimension, period, found);
  const isWhole = dimension === "weekday" || dimension === "score";
  const all = dimension === "hour_of_day" ? HOURS : isWhole ? dimensionOf(dimension).values : found;
  const numbers = new Map(all.map(({ id }, place) => [id, place]));
  return { places: all.map(({ name }) => ({ label: name })), placeOf: (id) => numbers.get(id), isAhead: () => false };
}

/** @param {Axis} axis @param {Api.ReportRow[]} rows @param {number} at the grouping */
function rowsAlong({ places, placeOf }, rows, at) {
  const placed = new Map(rows.map((row) => [placeOf(row.keys[at].id), row]));
  return places.map((_, place) => placed.get(place));
}

/** A place without a row had nothing to count. @param {Api.ReportAnswer} answer @param {number} column @param {Axis} axis @param {(Api.ReportRow | undefined)[]} rows */
function valuesAlong(answer, column, axis, rows) {
  const absent =
    measureOf(answer.measures[column]).adds_up && answer.totals[column] != null && !answer.is_cut ? 0 : null;
  return rows.map((row, place) => (axis.isAhead(place) ? null : row ? row.values[column] : absent));
}

/** @typedef {ChartSeries & {column: number, rows: (Api.ReportRow | undefined)[]}} Series with the answer's cell of each value */

/** One grouping: a series for each measure. @param {AnsweredReport} result @param {Axis} axis @returns {Series[]} */
function byMeasure({ question, answer }, axis) {
  const { former, groupings } = answer;
  const rows = rowsAlong(axis, answer.rows, 0);
  // Time intervals are matched by position, and other groupings by key.
  const formerAxis = former && isStep(groupings[0]) ? axisOf(former, groupings, 0) : axis;
  const formerRows = former && rowsAlong(formerAxis, former.rows, 0);
  if (formerAxis !== axis) {
    for (const [at, place] of axis.places.entries()) place.formerLabel = formerAxis.places[at]?.label;
  }
  return answer.measures.map((measure, column) => ({
    name: measureOf(measure).title,
    note: formula(measure, question.time),
    values: valuesAlong(answer, column, axis, rows),
    former:
      formerRows && former.totals[column] ? rows.map((_, at) => formerRows[at]?.values[column] ?? null) : undefined,
    column,
    rows,
  }));
}

/** Two groupings: a series for each key of the other. @param {AnsweredReport} result @param {Axis} axis @param {number} along @param {number} column @returns {Series[]} */
function byKey({ question, answer }, axis, along, column) {
  const across = axisOf(answer, answer.groupings, 1 - along);
  const groups = across.places.map(() => /** @type {Api.ReportRow[]} */ ([]));
  for (const row of answer.rows) groups[across.placeOf(row.keys[1 - along].id) ?? -1]?.push(row);
  const note = formula(answer.measures[column], question.time);
  return across.places.map(({ label }, at) => {
    const rows = rowsAlong(axis, groups[at], along);
    return { name: label, note, values: valuesAlong(answer, column, axis, rows), column, rows };
  });
}

/** The largest series. In a stack, the rest becomes one. @param {Series[]} all @param {ChartPlace[]} places @param {boolean} isStacked */
function largestSeries(all, places, isStacked) {
  if (all.length <= SERIES_MAX) return all;
  const size = (/** @type {Series} */ { values }) =>
    values.reduce((/** @type {number} */ sum, value) => sum + (value ?? 0), 0);
  const ranked = all.toSorted((one, other) => size(other) - size(one));
  if (!isStacked) return ranked.slice(0, SERIES_MAX);
  const rest = ranked.splice(SERIES_MAX - 1);
  const name = t("reports_others", { count: rest.length });
  return [
    ...ranked,
    {
      ...rest[0],
      name,
      values: sums(
        places,
        rest.map(({ values }) => values),
      ),
      rows: [],
    },
  ];
}

/** Of two groupings, the higher one runs along the chart. @param {Dimension} dimension */
const fineness = (dimension) =>
  dimension === "hour_of_day" ? 3 : isStep(dimension) ? 2 : Number(dimension === "weekday");

/** @param {number} shown @param {number} all */
const cutNote = (shown, all) =>
  shown < all && h("small", {}, t("reports_chart_cut", { shown: number(shown), all: number(all) }));

/** Measures of different units get a chart each. @param {string} title @param {ChartData["kind"]} kind @param {AnsweredReport} result @param {number} [heightPx] */
export function plots(title, kind, result, heightPx) {
  const { question, answer } = result;
  const { groupings, measures } = answer;
  const isPair = groupings.length > 1;
  const turns = isPair && fineness(groupings[1]) > fineness(groupings[0]);
  const along = turns ? 1 : 0;
  const dimension = dimensionOf(groupings[along]);
  const axis = axisOf(answer, groupings, along);
  const places = dimension.is_time ? axis.places : axis.places.slice(0, NAMES_MAX);

  /** @param {Series[]} all */
  function plot(all) {
    const series = kind === "heat_map" ? all.slice(0, 2 * NAMES_MAX) : largestSeries(all, places, kind === "stacked");
    /** @param {ChartPoint} point */
    function open(point) {
      const { column, rows, values } = series[point.series];
      const keys = rows[point.place]?.keys.map(({ id }) => id) ?? [];
      navigate(drillDown(question, measures[column], keys, values[point.place] ?? 0));
    }
    const { unit, title: measureTitle } = measureOf(measures[series[0].column]);
    const cut = (/** @type {ChartValues | undefined} */ values) => values?.slice(0, places.length);
    return [
      isPair && measures.length > 1 && h("h3", {}, measureTitle),
      chart({
        kind,
        title,
        unit,
        heightPx,
        places,
        axis: dimension.title,
        series: series.map((one) => ({ ...one, values: cut(one.values) ?? [], former: cut(one.former) })),
        isHorizontal: !dimension.is_time && dimension.id !== "score",
        open,
        mayOpen: (point) => library.may_list_rows && Boolean(series[point.series].rows[point.place]),
      }),
      kind !== "stacked" && cutNote(series.length, all.length),
    ];
  }

  const single = isPair ? [] : byMeasure(result, axis);
  const unitOf = (/** @type {Series} */ { column }) => measureOf(measures[column]).unit;
  const charts = isPair
    ? measures.map((_, column) => byKey(result, axis, along, column))
    : [...new Set(single.map(unitOf))].map((unit) => single.filter((one) => unitOf(one) === unit));
  return [charts.map(plot), cutNote(places.length, axis.places.length)];
}
