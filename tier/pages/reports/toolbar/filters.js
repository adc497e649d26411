// Filters as buttons, each with its dialog of values.

import { searchable } from "../../components/searchable-choices.js";
import { openMenu } from "../../desk/actions/menu.js";
import { ask } from "../../lib/dialog.js";
import { h } from "../../lib/dom.js";
import { icon } from "../../lib/icons.js";
import { number, t } from "../../lib/text.js";
import { once } from "../../lib/ui.js";
import { dimensionOf, library, valuesOf } from "../library.js";
import { HOURS, isStep, keyText } from "../time-labels.js";

const NAMES_SHOWN = 2;

/** @param {Dimension} dimension */
const keysOf = (dimension) => (dimension === "hour_of_day" ? HOURS : valuesOf(dimension));

/** An agent sees no other agent. @param {Dimension} dimension */
export const mayFilter = (dimension) =>
  !isStep(dimension) && keysOf(dimension).length > 0 && !(dimension === "agent" && library.scope === "own");

/** "Queue: Billing, Sales +3". @param {ReportFilter} filter @param {CountedDays} days */
export function filterText({ dimension, values }, days = { zone: "UTC" }, namesMax = NAMES_SHOWN) {
  const keys = keysOf(dimension);
  const name = (/** @type {string} */ id) =>
    keyText(dimension, keys.find((key) => key.id === id) ?? { id, name: id || t("reports_none") }, days);
  const more = values.length > namesMax ? ` +${number(values.length - namesMax)}` : "";
  return `${dimensionOf(dimension).title}: ${values.slice(0, namesMax).map(name).join(", ")}${more}`;
}

/** @typedef {(dimension: Dimension, values: string[]) => unknown} SetFilter no values remove the filter */

/** @param {Dimension} dimension @param {string[]} values @param {SetFilter} set */
export async function chooseValues(dimension, values, set) {
  const { title } = dimensionOf(dimension);
  const choices = keysOf(dimension).map(({ id, name }) => /** @type {Choice} */ ([id, name]));
  const chosen = await ask(t("reports_filter_by", { name: title }), {
    fields: [searchable({ name: "values", label: title, hint: t("reports_filter_hint"), type: "several", choices })],
    values: { values },
    verb: t("reports_apply"),
    action() {},
  });
  if (chosen) set(dimension, chosen.values);
}

/** @param {ReportFilter} filter @param {SetFilter} set */
export function filterButton(filter, set) {
  const { dimension, values } = filter;
  const { title } = dimensionOf(dimension);
  const isSet = values.length > 0;
  const onclick = once(() => chooseValues(dimension, values, set));
  const removal = { "aria-label": t("reports_filter_remove", { name: title }), onclick: () => set(dimension, []) };
  return h(
    "span",
    { key: dimension, class: isSet ? "filter is-set" : "filter" },
    h(
      "button",
      { type: "button", "aria-haspopup": "dialog", onclick },
      h("span", "clip", isSet ? filterText(filter) : title),
      !isSet && icon("down"),
    ),
    isSet && h("button", { type: "button", class: "removal", ...removal }, icon("close")),
  );
}

/** A menu that leads to the dialog of one more filter. @param {Dimension[]} dimensions @param {SetFilter} set */
export function moreFilters(dimensions, set, label = t("reports_more_filters")) {
  if (!dimensions.length) return null;
  /** @type {import("../../desk/actions/menu.js").MenuItem[]} */
  const items = dimensions.map((one) => ({
    label: dimensionOf(one).title,
    icon: "filter",
    act: () => chooseValues(one, [], set),
  }));
  const onclick = (/** @type {Event} */ { currentTarget }) => openMenu(/** @type {Element} */ (currentTarget), items);
  return h("button", { type: "button", key: "more", "aria-haspopup": "menu", onclick }, icon("filter"), label);
}

/** @param {ReportFilter[]} filters @param {Dimension} dimension @param {string[]} values */
export const withFilter = (filters, dimension, values) => [
  ...filters.filter((one) => one.dimension !== dimension),
  ...(values.length ? [{ dimension, values }] : []),
];
