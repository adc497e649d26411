// Key figures, with their change against the previous period and their drill-down links.

import { written } from "../../charts/units.js";
import { h } from "../../lib/dom.js";
import { locale, t } from "../../lib/text.js";
import { hasSeveralValues, library, measureOf } from "../library.js";
import { isRunning } from "../time-labels.js";
import { drillDownLink } from "../url-state.js";

const percent = new Intl.NumberFormat(locale, { style: "percent", maximumFractionDigits: 1, useGrouping: true }).format;
const points = new Intl.NumberFormat(locale, { maximumFractionDigits: 1 }).format;
/** A smaller change rounds to nothing. */
const CHANGE_MIN = 0.0005;

/** @param {Api.ReportQuestion} question @param {Measure} measure @param {string[]} keys an id for each grouping, or none for the total @param {number} value */
export function drillDown({ period, time, groupings, filters }, measure, keys, value) {
  const ofKeys = keys.map((id, at) => ({ dimension: groupings[at], values: [id] }));
  // A row may have several tags or field values, so a key of them does not make their filter needless.
  const kept = filters.filter(
    ({ dimension }) => hasSeveralValues(dimension) || !ofKeys.some((key) => key.dimension === dimension),
  );
  return drillDownLink({ measure, period, time, filters: [...kept, ...ofKeys], value });
}

/** @param {Measure} measure @param {Api.ReportTime} time */
export function formula(measure, time) {
  const { formula, has_business_time } = measureOf(measure);
  return has_business_time && time === "business" ? `${formula} ${t("reports_in_business_time")}` : formula;
}

/**
 * Shares change by points, all else by percent. A sum that may still catch up is neither good nor bad.
 * @param {Measure} measure @param {number | null} value @param {number | null | undefined} former @param {Api.ReportPeriod} period
 */
export function change(measure, value, former, period) {
  const { unit, good, adds_up } = measureOf(measure);
  if (value == null || former == null || (unit !== "share" && former === 0)) return null;
  const difference = unit === "share" ? value - former : value / former - 1;
  const size = Math.abs(difference);
  if (size < CHANGE_MIN) return h("span", "change", t("reports_unchanged"));
  const direction = difference > 0 ? "up" : "down";
  const isJudged = good !== "neither" && !(adds_up && direction === "down" && isRunning(period));
  const verdict = isJudged && (good === direction ? "better" : "worse");
  return h(
    "span",
    `change ${direction} ${verdict || ""}`,
    h("span", "unseen", t(`reports_${direction}`), " "),
    unit === "share" ? t("reports_points", { count: points(size * 100) }) : percent(size),
    verdict && h("span", "unseen", ", ", t(`reports_${verdict}`)),
  );
}

/** @param {{totals: ChartValues, rows: Api.ReportRow[]}} figures those of one period */
export const isEmpty = ({ totals, rows }) => !totals.some(Boolean) && !rows.some(({ values }) => values.some(Boolean));

/** The totals, each as a card. @param {AnsweredReport} result */
export function keyFigures({ question, answer }) {
  const formers = answer.former && !isEmpty(answer.former) ? answer.former.totals : [];

  /** @param {Measure} measure @param {number} at */
  function card(measure, at) {
    const { title, unit } = measureOf(measure);
    const [value, former] = [answer.totals[at], formers[at]];
    const content = [
      h("span", "muted", title),
      h("strong", {}, written(value, unit)),
      former != null &&
        h(
          "small",
          {},
          change(measure, value, former, answer.period),
          " ",
          t("reports_before", { value: written(former, unit) }),
        ),
      h("small", "formula", formula(measure, question.time)),
    ];
    if (value == null || !library.may_list_rows)
      return h("div", { key: measure, class: "key-figure", tabindex: 0 }, content);
    return h("a", { key: measure, class: "key-figure", href: drillDown(question, measure, [], value) }, content);
  }
  return h("div", "key-figures", answer.measures.map(card));
}
