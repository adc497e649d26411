// A chart's values in words: its tooltip and its table.

import { h } from "../lib/dom.js";
import { t } from "../lib/text.js";
import { attempt } from "../lib/ui.js";
import { sums } from "./bars.js";
import { tone } from "./svg.js";
import { written } from "./units.js";

/** @param {{previousName?: string}} chart */
export const previousName = (chart) => chart.previousName ?? t("chart_previous");

/** @param {ChartData} chart @param {ChartPoint} point */
export const opens = (chart, point) =>
  Boolean(chart.open) && chart.series[point.series].values[point.place] != null && chart.mayOpen?.(point) !== false;

/** @param {ShownChart} chart @param {ChartPoint} point @param {string | false} hint how to open the point */
export function tooltip(chart, point, hint) {
  const { kind, unit, places, series } = chart;
  const { label, formerLabel } = places[point.place];
  const chosen = series[point.series];

  /** @param {string} look @param {string} name @param {ChartValues} values */
  const line = (look, name, values) =>
    h("p", look, h("i", "swatch"), h("span", "clip grow", name), " ", h("b", {}, written(values[point.place], unit)));
  const listed = kind === "heat_map" ? [chosen] : series;
  const total =
    kind === "stacked" &&
    series.length > 1 &&
    sums(
      places,
      series.map(({ values }) => values),
    );
  return [
    h("strong", {}, label),
    listed.map((one) => [
      line(`${kind === "heat_map" ? "bare" : tone(one)} ${one === chosen ? "chosen" : ""}`, one.name, one.values),
      one === chosen && one.former && line(`dashed ${tone(one)}`, formerLabel ?? previousName(chart), one.former),
    ]),
    total && line("bare", t("chart_total"), total),
    chosen.note && h("small", {}, chosen.note),
    hint && h("small", "hint", hint),
  ];
}

/** @param {ChartData} chart @param {boolean} hasButtons for the points that open */
export function valueTable(chart, hasButtons) {
  const { title, axis, unit, places, series } = chart;
  const heading = (/** @type {string} */ text) => h("th", { scope: "col", class: "figure" }, text);

  /** @param {ChartPoint} point */
  function cells(point) {
    const { values, former } = series[point.series];
    const text = written(values[point.place], unit);
    const onclick = () => attempt(() => chart.open?.(point));
    const value = hasButtons && opens(chart, point) ? h("button", { type: "button", onclick }, text) : text;
    return [h("td", "figure", value), former && h("td", "figure muted", written(former[point.place], unit))];
  }

  const headings = series.map(({ name, former }) => [
    heading(name),
    former && heading(`${name}: ${previousName(chart)}`),
  ]);
  const rows = places.map(({ label }, place) =>
    h(
      "tr",
      {},
      h("th", { scope: "row" }, label),
      series.map((_, at) => cells({ series: at, place })),
    ),
  );
  return h(
    "table",
    { class: "values", "aria-label": title },
    h("thead", {}, h("tr", {}, h("th", { scope: "col" }, axis), headings)),
    h("tbody", {}, rows),
  );
}
