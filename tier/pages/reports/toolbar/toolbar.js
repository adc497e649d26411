// The bar above every report: period, filters, clock and time zone.

import { h } from "../../lib/dom.js";
import { t, word } from "../../lib/text.js";
import { button } from "../../lib/ui.js";
import { library } from "../library.js";
import { changeAddress } from "../url-state.js";
import { dayField } from "./date-field.js";
import { filterButton, mayFilter, moreFilters } from "./filters.js";
import { pickZone, zoneName } from "./time-zones.js";

/** These have a button before they are set. @type {Dimension[]} */
const USUAL = ["queue", "team", "agent", "channel", "touchpoint"];

/** @param {string} label @param {Choice[]} choices @param {string} value @param {(value: Json) => unknown} choose */
export function select(label, choices, value, choose) {
  const onchange = (/** @type {Event} */ { target }) => choose(/** @type {HTMLSelectElement} */ (target).value);
  const options = choices.map(([one, text]) => h("option", { key: one, value: one }, text));
  return h("select", { key: label, "aria-label": label, value, onchange }, options);
}

/**
 * @param {ReportSelection} chosen
 * @param {{days?: Api.ReportPeriod, dimensions: Dimension[], time?: Api.ReportTime}} offered the days of the span, once
 *   they are known; what can be filtered; and the report's own clock, if another would change it
 * @param {() => unknown} onchange
 */
export function bar(chosen, { days: resolved, dimensions, time }, onchange) {
  const days = chosen.period ?? resolved;

  /** @param {Record<string, string[]>} changes */
  function change(changes) {
    changeAddress(changes);
    onchange();
  }

  /** @param {import("./date-field.js").Days} days */
  const chooseDays = ({ from, to }) => change({ span: [], from: [from], to: [to] });

  async function chooseZone() {
    const zone = await pickZone();
    if (zone) change({ zone: [zone] });
  }

  /** @type {Choice[]} */
  const spans = library.dictionary.spans.map(({ id, title }) => [id, title]);
  if (chosen.period) spans.push(["", t("reports_own_days")]);
  /** @type {import("./filters.js").SetFilter} */
  const set = (dimension, values) => change({ [dimension]: values });
  const valuesFor = (/** @type {Dimension} */ dimension) =>
    chosen.filters.find((one) => one.dimension === dimension)?.values ?? [];
  const offered = dimensions.filter(mayFilter);
  const inUse = dimensions.length ? chosen.filters.map(({ dimension }) => dimension) : [];
  const shown = [...new Set([...USUAL.filter((one) => offered.includes(one)), ...inUse])];
  /** @type {Choice[]} */
  const clocks = ["calendar", "business"].map((one) => [one, word("reports_time", one)]);
  return [
    h(
      "div",
      "days",
      select(t("reports_period"), spans, chosen.period ? "" : chosen.span, (span) =>
        change({ span: [span], from: [], to: [] }),
      ),
      dayField("from", days, chooseDays),
      dayField("to", days, chooseDays),
    ),
    shown.map((dimension) => filterButton({ dimension, values: valuesFor(dimension) }, set)),
    moreFilters(
      offered.filter((one) => !shown.includes(one)),
      set,
    ),
    h(
      "div",
      { key: "clock", class: "clock" },
      time && select(t("reports_clock"), clocks, chosen.time ?? time, (one) => change({ time: [one] })),
      Object.assign(button(zoneName(chosen.zone), chooseZone, { icon: "history" }), { title: t("reports_zone") }),
    ),
  ];
}
