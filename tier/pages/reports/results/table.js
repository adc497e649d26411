// A result as a table that sorts by any column.

import { compare } from "../../components/searchable-choices.js";
import { h } from "../../lib/dom.js";
import { icon } from "../../lib/icons.js";
import { t } from "../../lib/text.js";
import { dimensionOf } from "../library.js";
import { isStep, keyText, periodText } from "../time-labels.js";
import { previousRow, totalRow } from "./columns.js";
import { columnBlocks, keyLabel, pagedTable, valueCell, valuesTable } from "./table-parts.js";

/** Unknown values come last in both directions. @param {Api.ReportAnswer} answer @param {number} column @param {boolean} isRising */
function rowOrder({ groupings }, column, isRising) {
  const sign = isRising ? 1 : -1;
  return (/** @type {Api.ReportRow} */ one, /** @type {Api.ReportRow} */ other) => {
    if (column < groupings.length) {
      const [first, second] = [one.keys[column], other.keys[column]];
      if (isStep(groupings[column])) return sign * (Date.parse(first.id) - Date.parse(second.id));
      return (
        sign *
        (dimensionOf(groupings[column]).is_time ? compare(first.id, second.id) : compare(first.name, second.name))
      );
    }
    const [first, second] = [one.values[column - groupings.length], other.values[column - groupings.length]];
    return first == null || second == null ? Number(first == null) - Number(second == null) : sign * (first - second);
  };
}

/** The values that a row is compared with, and their time. @param {Api.ReportAnswer} answer @param {Api.ReportRow} row */
function comparedWith(answer, row) {
  const { former, groupings } = answer;
  if (!former) return undefined;
  if (!row.keys.length) return { label: periodText(former.period), values: former.totals };
  const previous = previousRow(answer, row);
  if (!previous) return undefined;
  const at = groupings.findIndex((one) => isStep(one));
  const days = { ...former.period, ...previous.partial };
  return {
    label: at < 0 ? periodText(days) : keyText(groupings[at], previous.keys[at], days),
    values: previous.values,
  };
}

/** @param {string} title @param {AnsweredReport} result @param {ValueColumn[]} columns @param {TileSize} size */
export function answerTable(title, { question, answer }, columns, size) {
  const { groupings, rows, period } = answer;

  /** @param {Api.ReportRow} row @param {ValueColumn[]} block */
  function line(row, block) {
    const names = groupings.map((dimension, at) => {
      if (row.keys.length) return h("th", { scope: "row" }, keyLabel(dimension, row, at, period.zone));
      return at ? h("td") : h("th", { scope: "row", title: t("reports_total_about") }, t("chart_total"));
    });
    const previous = comparedWith(answer, row);
    const cells = block.map((column) => valueCell(question, column, row, previous));
    return h("tr", {}, names, cells);
  }

  const order = (/** @type {number} */ column, /** @type {boolean} */ isRising) => rowOrder(answer, column, isRising);
  return pagedTable({ title, groupings, columns, rows, size, order }, (page, state, update) => {
    /** @param {string} text @param {number} column @param {string} [about] */
    function heading(text, column, about) {
      const isSorted = state.column === column;
      const onclick = update(() => ({ column, isRising: isSorted ? !state.isRising : !about }));
      const sort = isSorted ? (state.isRising ? "ascending" : "descending") : null;
      return h(
        "th",
        { scope: "col", class: about && "figure", "aria-sort": sort },
        h("button", { type: "button", title: about, onclick }, h("span", {}, text), icon("down")),
      );
    }

    return columnBlocks(columns, size).map((block) => {
      const headings = [
        groupings.map((one, at) => heading(dimensionOf(one).title, at)),
        block.map((one) => heading(one.title, groupings.length + one.index, one.about)),
      ];
      const body = page.map((row) => line(row, block));
      return valuesTable(title, { head: h("tr", {}, headings), body, foot: line(totalRow(answer), block) });
    });
  });
}
