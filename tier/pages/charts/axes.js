// The axes of line charts and vertical bar charts.

import { bandAt, label, svg, widest } from "./svg.js";
import { ticks, tickText } from "./units.js";

const HEIGHT_PX = 220;
const TOP_PX = 10;
export const FOOT_PX = 24;
const GAP_PX = 8;
const PX_PER_STEP = 32;
/** Strides that suit hours, days and weeks. */
const STRIDES = [1, 2, 3, 4, 6, 7, 8, 12, 14, 24, 28];

/**
 * Labels as many categories as fit.
 * @param {ChartPlace[]} places @param {(place: number) => number} x @param {number} y @param {number} width
 */
export function placeLabels(places, x, y, width) {
  const named = places.map((place, at) => ({ text: place.tick ?? place.label, x: x(at) })).filter(({ text }) => text);
  const room = widest(named.map(({ text }) => text));
  const distance = named.length > 1 ? (named[named.length - 1].x - named[0].x) / (named.length - 1) : width;
  const least = Math.ceil((room + 1.5 * GAP_PX) / distance);
  const stride = STRIDES.find((one) => one >= least) ?? least;
  return named
    .filter((one, at) => at % stride === 0 && (at === 0 || one.x + room / 2 <= width + GAP_PX))
    .map((one) => label(one.text, Math.max(one.x, room / 2), y, "middle"));
}

/** @param {ShownChart} chart @param {number} most the largest value @param {number} width */
export function axes({ places, unit, heightPx: height = HEIGHT_PX }, most, width) {
  const bottom = height - FOOT_PX;
  const values = ticks(most, unit, Math.max(2, Math.floor((bottom - TOP_PX) / PX_PER_STEP)));
  const left = widest(values.map((value) => tickText(value, unit))) + GAP_PX + 2;
  const band = (width - left) / places.length;
  const x = (/** @type {number} */ place) => left + (place + 0.5) * band;
  const y = (/** @type {number} */ value) => bottom - (value / values[values.length - 1]) * (bottom - TOP_PX);

  /** @param {number} value */
  function gridLine(value) {
    const level = Math.round(y(value)) + 0.5;
    return [
      svg("line", { class: value ? "grid" : "grid base", x1: left, x2: width, y1: level, y2: level }),
      label(tickText(value, unit), left - GAP_PX, level, "end"),
    ];
  }

  return {
    height,
    top: TOP_PX,
    bottom,
    band,
    x,
    y,
    placeAt: (/** @type {number} */ position) => bandAt(position - left, band, places.length),
    marks: [...values.flatMap(gridLine), ...placeLabels(places, x, height - FOOT_PX / 2 + 2, width)],
  };
}

/** @typedef {ReturnType<typeof axes>} Axes */
