// Lines, with the previous period dashed.

import { axes } from "./axes.js";
import { svg, tone } from "./svg.js";
import { largest } from "./units.js";

/** @typedef {import("./axes.js").Axes} Axes */

/** Points closer than this have no dots. */
const DOTTED_BAND_PX = 28;

/** The unbroken stretches of known values. @param {ChartValues} values @param {Axes} frame */
function stretches(values, { x, y }) {
  /** @type {{x: number, y: number}[][]} */
  const found = [];
  for (const [place, value] of values.entries()) {
    if (value == null) continue;
    if (values[place - 1] == null) found.push([]);
    found[found.length - 1].push({ x: x(place), y: y(value) });
  }
  return found;
}

/** @param {{x: number, y: number}[]} points */
const path = (points) => `M${points.map(({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`).join("L")}`;

/** @param {ChartValues} values @param {Axes} frame @param {string} look */
export function previousPeriodLine(values, frame, look) {
  const dash = (/** @type {{x: number, y: number}} */ { x, y }) => `M${x - 3} ${y}h6`;
  const parts = stretches(values, frame).map((points) => (points.length > 1 ? path(points) : dash(points[0])));
  return svg("path", { class: `former ${look}`, d: parts.join("") });
}

/** @param {ShownSeries} series @param {Axes} frame @param {boolean} isFilled */
function line(series, frame, isFilled) {
  const parts = stretches(series.values, frame);
  const areas = parts.map((points) => `${path(points)}V${frame.bottom}H${points[0].x}Z`);
  const dots = parts.filter((points) => points.length === 1 || frame.band >= DOTTED_BAND_PX).flat();
  return svg(
    "g",
    { class: tone(series) },
    svg("path", { class: "area", d: isFilled ? areas.join("") : "" }),
    svg("path", { class: "line", d: parts.map(path).join("") }),
    ...dots.map(({ x, y }) => svg("circle", { class: "dot", cx: x, cy: y, r: 2.5 })),
  );
}

/** @param {ShownChart} chart @param {number} width @returns {ChartDrawing} */
export function lines(chart, width) {
  const { series } = chart;
  const frame = axes(chart, largest(series.flatMap(({ values, former }) => [values, former])), width);
  return {
    height: frame.height,
    marks: [
      ...frame.marks,
      ...series.flatMap((one) => (one.former ? previousPeriodLine(one.former, frame, tone(one)) : [])),
      ...series.map((one) => line(one, frame, series.length === 1)),
    ],
    locate(x, y) {
      const place = frame.placeAt(x);
      const distances = series
        .map(({ values }) => values[place])
        .map((value) => (value == null ? Infinity : Math.abs(frame.y(value) - y)));
      return { place, series: distances.indexOf(Math.min(...distances)) };
    },
    spot(point) {
      const x = frame.x(point.place);
      const dots = series.flatMap((one, at) => {
        const value = one.values[point.place];
        const r = at === point.series ? 5.5 : 3.5;
        return value == null ? [] : svg("circle", { class: `dot ringed ${tone(one)}`, cx: x, cy: frame.y(value), r });
      });
      const rule = svg("line", { class: "grid base", x1: x, x2: x, y1: frame.top, y2: frame.bottom });
      return { marks: [rule, ...dots], x, y: frame.height / 2 };
    },
  };
}
