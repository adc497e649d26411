// What tables and pivot tables share: their cells, search and pages. A table's values are one stop of the Tab key.

import { tabular, targetText, written } from "../../charts/units.js";
import { matcher } from "../../components/searchable-choices.js";
import { focus, h, patch } from "../../lib/dom.js";
import { fold } from "../../lib/folding.js";
import { icon } from "../../lib/icons.js";
import { number, t } from "../../lib/text.js";
import { dimensionOf } from "../library.js";
import { isStep, keyText, partialNote } from "../time-labels.js";
import { place } from "../url-state.js";
import { drillDown, showsHours, targetOf } from "./columns.js";
import { change, targetStatus } from "./key-figures.js";

/** @typedef {import("../url-state.js").TableState} TableState */
/** @typedef {(changes: (event: Event) => Partial<TableState>) => (event: Event) => void} Update makes a handler that changes the table */

/** As many columns of values as fit across a sheet of paper. */
const PRINTED_COLUMNS_MAX = 10;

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

/** A row's key. A partial period is marked, and names only its counted days. @param {Dimension} dimension @param {Api.ReportRow} row @param {number} at @param {string} zone */
export function keyLabel(dimension, { keys, partial }, at, zone) {
  const text = keyText(dimension, keys[at], { zone, ...partial });
  const note = isStep(dimension) && partial && h("small", "partial-note", partialNote(partial));
  return h("div", "key-label", h("span", { class: "clip", title: text }, text), note && [" ", note]);
}

/**
 * @param {Api.ReportQuestion} question @param {ValueColumn} column @param {Api.ReportRow} row
 * @param {{label: string, values: ChartValues}} [previous] what the row is compared with
 */
export function valueCell(question, column, row, previous) {
  const { index, unit, about } = column;
  const value = row.values[index];
  if (value == null) return h("td", "figure muted", "–");
  const href = drillDown(question, column, row);
  const figure = tabular(value, unit, showsHours(question));
  const opensDay = question.data_set === "adherence";
  const text = href ? h("a", { href, tabindex: -1, class: opensDay ? "opens-day" : null }, figure) : figure;
  const status = targetStatus(column, row);
  const before = previous && `${previous.label}: ${written(previous.values[index], unit)}`;
  const title = [unit === "ms" && written(value, unit), status?.text, before, about].filter(Boolean).join("\n");
  return h(
    "td",
    { class: "figure", title },
    status ? h("span", status.look, status.mark, text, h("span", "unseen", ` ${status.text} `)) : text,
    change(column, value, previous?.values[index]),
  );
}

/** @param {string} title @param {{head: Child, body: Child, foot: Child}} rows */
export function valuesTable(title, { head, body, foot }, look = "") {
  const attributes = { class: `values ${look}`, "aria-label": title, onkeydown: moveAmongCells };
  const table = h("table", attributes, h("thead", {}, head), h("tbody", {}, body), h("tfoot", {}, foot));
  const firstLink = table.querySelector("a");
  firstLink?.removeAttribute("tabindex");
  // Without a link, the keyboard needs the frame itself to scroll.
  const frame = firstLink ? {} : { tabindex: 0, role: "group", "aria-label": title };
  return h("div", { key: "rows", class: "scrolls", ...frame }, table);
}

/**
 * Paper cannot scroll, so a wide table is printed as several of about equal width.
 * @template Item @param {Item[]} items @param {TileSize} size @param {number} columnsEach how many columns an item takes
 */
export function columnBlocks(items, { isPrinted }, columnsEach = 1) {
  if (!isPrinted) return [items];
  const count = Math.ceil(items.length / Math.max(1, Math.floor(PRINTED_COLUMNS_MAX / columnsEach)));
  const length = Math.ceil(items.length / count);
  return Array.from({ length: count }, (_, at) => items.slice(at * length, (at + 1) * length));
}

/** @param {number} count @param {number} current @param {number} pageRows @param {Update} update */
function pager(count, current, pageRows, update) {
  const first = current * pageRows;
  /** @param {"previous_page" | "next_page"} label @param {number} page */
  function turn(label, page) {
    const exists = page >= 0 && page * pageRows < count;
    const own = { class: "icon", "aria-disabled": !exists, onclick: exists ? update(() => ({ page })) : null };
    return h(
      "button",
      { type: "button", title: t(label), ...own },
      icon(page > current ? "next" : "back"),
      h("span", {}, t(label)),
    );
  }
  const range = {
    from: number(Math.min(first + 1, count)),
    to: number(Math.min(first + pageRows, count)),
    count,
  };
  return [
    h("small", { role: "status" }, t("reports_range", range)),
    turn("previous_page", current - 1),
    turn("next_page", current + 1),
  ];
}

/** Names the targets that the cells are judged by. @param {ValueColumn[]} columns @param {Api.ReportRow[]} rows */
function targetNote(columns, rows) {
  const parts = columns.flatMap((column) => {
    const targets = [...new Set(rows.flatMap((row) => targetOf(column, row) ?? []))].sort((a, b) => a - b);
    if (!targets.length) return [];
    const ends = [targets[0], targets[targets.length - 1]].map((target) => targetText(target, column.unit));
    return `${column.title} ${[...new Set(ends)].join("–")}`;
  });
  return parts.length > 0 && h("small", {}, `${t("reports_targets")}: ${parts.join(" · ")}`);
}

/**
 * @typedef {object} PagedRows
 * @property {string} title
 * @property {Dimension[]} groupings
 * @property {ValueColumn[]} columns
 * @property {Api.ReportRow[]} rows
 * @property {TileSize} size
 * @property {(column: number, isRising: boolean) => (one: Api.ReportRow, other: Api.ReportRow) => number} [order]
 */

/** @param {PagedRows} table @param {(page: Api.ReportRow[], state: TableState, update: Update) => Child} draw */
export function pagedTable({ title, groupings, columns, rows, size, order }, draw) {
  const { tables } = place();
  const name = JSON.stringify([title, groupings, columns.map((one) => one.title)]);
  tables[name] ??= { column: null, isRising: false, search: "", page: 0 };
  const state = tables[name];
  const hasNames = groupings.some((one) => !dimensionOf(one).is_time);
  const hasTools = rows.length > size.rows || Boolean(state.search);

  /** @type {Update} */
  const update = (changes) => (event) => {
    Object.assign(state, { page: 0 }, changes(event));
    const element = /** @type {Element} */ (event.target).closest(".answer-table");
    if (element) patch(element, content());
  };

  function content() {
    const fits = matcher(state.search);
    const found = rows.filter(({ keys }) => fits(fold(keys.map(({ name }) => name).join(" "))));
    if (order && state.column != null) found.sort(order(state.column, state.isRising));
    const lastPage = Math.max(0, Math.ceil(found.length / size.rows) - 1);
    const page = size.isPrinted ? 0 : Math.min(state.page, lastPage);
    const oninput = update(({ target }) => ({ search: /** @type {HTMLInputElement} */ (target).value }));
    const search = {
      type: "search",
      placeholder: t("search"),
      "aria-label": t("search_in", { label: title }),
      value: state.search,
      oninput,
    };
    return [
      hasTools &&
        h(
          "div",
          { key: "tools", class: "bar" },
          hasNames && h("input", search),
          pager(found.length, page, size.rows, update),
        ),
      draw(found.slice(page * size.rows, (page + 1) * size.rows), state, update),
      targetNote(columns, rows),
    ];
  }

  return h("div", "answer-table", content());
}
