// An answer as a table that sorts, searches and turns pages. Its values are one stop of the Tab key.

import { compare, matcher } from "../../admin/components/searchable-choices.js";
import { written } from "../../charts/units.js";
import { focus, h, patch } from "../../lib/dom.js";
import { fold } from "../../lib/folding.js";
import { icon } from "../../lib/icons.js";
import { number, t } from "../../lib/text.js";
import { dimensionOf, library, measureOf } from "../library.js";
import { isStep, keyText } from "../time-labels.js";
import { place } from "../url-state.js";
import { change, drillDown, formula } from "./key-figures.js";

/** @param {KeyboardEvent} event */
function moveAmongCells(event) {
  const step = { ArrowLeft: [0, -1], ArrowRight: [0, 1], ArrowUp: [-1, 0], ArrowDown: [1, 0] }[event.key];
  const cell = event.target instanceof HTMLAnchorElement && event.target.closest("td");
  if (!step || !cell || event.altKey) return;
  const { rows } = /** @type {HTMLTableElement} */ (event.currentTarget);
  let row = /** @type {HTMLTableRowElement} */ (cell.parentElement).rowIndex;
  let column = cell.cellIndex;
  do [row, column] = [row + step[0], column + step[1]];
  while (rows[row]?.cells[column] && !rows[row].cells[column].querySelector("a"));
  focus(rows[row]?.cells[column]?.querySelector("a"));
  event.preventDefault();
}

/** Unknown values come last in both directions. @param {Api.ReportAnswer} answer @param {number} column @param {boolean} isRising */
function order({ groupings }, column, isRising) {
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

/** @param {Api.ReportRow} row */
const idOf = ({ keys }) => JSON.stringify(keys.map(({ id }) => id));

/** @param {string} title @param {AnsweredReport} result @param {number} pageRows */
export function answerTable(title, { question, answer }, pageRows) {
  const { groupings, measures, period } = answer;
  const { tables } = place();
  const name = JSON.stringify([title, groupings, measures]);
  tables[name] ??= { column: null, isRising: false, search: "", page: 0 };
  const state = tables[name];
  const formers = new Map(answer.former?.rows.map((row) => [idOf(row), row.values]));
  const isSearchable = answer.rows.length > pageRows && groupings.some((one) => !dimensionOf(one).is_time);

  /** @param {(event: Event) => Partial<typeof state>} changes */
  const update = (changes) => (/** @type {Event} */ event) => {
    Object.assign(state, { page: 0 }, changes(event));
    const element = /** @type {Element} */ (event.target).closest(".answer-table");
    if (element) patch(element, content());
  };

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

  /** @param {Api.ReportRow} row @param {ChartValues | undefined} former */
  function cells({ keys, values }, former) {
    const ids = keys.map(({ id }) => id);
    return measures.map((measure, at) => {
      const value = values[at];
      if (value == null) return h("td", "figure muted", "–");
      const text = written(value, measureOf(measure).unit);
      const link =
        library.may_list_rows && h("a", { href: drillDown(question, measure, ids, value), tabindex: -1 }, text);
      return h(
        "td",
        { class: "figure", title: formula(measure, question.time) },
        link || text,
        change(measure, value, former?.[at], period),
      );
    });
  }

  /** @param {Api.ReportRow} row */
  function line(row) {
    const names = row.keys.map((key, at) => keyText(groupings[at], key, period.zone));
    const headings = names.map((text) => h("th", { scope: "row" }, h("span", { class: "clip", title: text }, text)));
    return h("tr", {}, headings, cells(row, formers.get(idOf(row))));
  }

  /** @param {number} count */
  function pager(count) {
    const first = state.page * pageRows;
    /** @param {"previous_page" | "next_page"} label @param {number} page */
    function turn(label, page) {
      const exists = page >= 0 && page * pageRows < count;
      const own = { class: "icon", "aria-disabled": !exists, onclick: exists ? update(() => ({ page })) : null };
      return h(
        "button",
        { type: "button", title: t(label), ...own },
        icon(page > state.page ? "next" : "back"),
        h("span", {}, t(label)),
      );
    }
    const range = {
      from: number(Math.min(first + 1, count)),
      to: number(Math.min(first + pageRows, count)),
      count: count,
    };
    return [
      h("small", { role: "status" }, t("reports_range", range)),
      turn("previous_page", state.page - 1),
      turn("next_page", state.page + 1),
    ];
  }

  function content() {
    const fits = matcher(isSearchable ? state.search : "");
    const rows = answer.rows.filter(({ keys }) => fits(fold(keys.map(({ name }) => name).join(" "))));
    if (state.column != null) rows.sort(order(answer, state.column, state.isRising));
    state.page = Math.max(0, Math.min(state.page, Math.ceil(rows.length / pageRows) - 1));
    const headings = [
      groupings.map((one, at) => heading(dimensionOf(one).title, at)),
      measures.map((one, at) => heading(measureOf(one).title, groupings.length + at, formula(one, question.time))),
    ];
    const totalHeadings = groupings.map((_, at) =>
      at ? h("td") : h("th", { scope: "row", title: t("reports_total_about") }, t("chart_total")),
    );
    const table = h(
      "table",
      { class: "values", "aria-label": title, onkeydown: moveAmongCells },
      h("thead", {}, h("tr", {}, headings)),
      h("tbody", {}, rows.slice(state.page * pageRows, (state.page + 1) * pageRows).map(line)),
      h("tfoot", {}, h("tr", {}, totalHeadings, cells({ keys: [], values: answer.totals }, answer.former?.totals))),
    );
    table.querySelector("a")?.removeAttribute("tabindex");
    const oninput = update(({ target }) => ({ search: /** @type {HTMLInputElement} */ (target).value }));
    const search = {
      type: "search",
      placeholder: t("search"),
      "aria-label": t("search_in", { label: title }),
      value: state.search,
      oninput,
    };
    return [
      answer.rows.length > pageRows &&
        h("div", { key: "tools", class: "bar" }, isSearchable && h("input", search), pager(rows.length)),
      h("div", { key: "rows", class: "scrolls" }, table),
    ];
  }

  return h("div", "answer-table", content());
}
