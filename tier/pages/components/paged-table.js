// A long table: searched, sorted, in pages, with a selection. Its rows may come from the server or from memory.

import { arrows, focus, h, patch } from "../lib/dom.js";
import { icon } from "../lib/icons.js";
import { coalesce } from "../lib/net.js";
import { number, t } from "../lib/text.js";
import { attempt, button, iconButton } from "../lib/ui.js";

/** The same page size as the server's. */
export const PAGE = 50;

/**
 * @typedef {object} Query
 * @property {string} search
 * @property {string} order that of a column; empty for the list's own
 * @property {boolean} descending
 * @property {number} page from 0
 */

/**
 * @template Row
 * @typedef {object} Column
 * @property {string} label
 * @property {(row: Row) => Child} cell
 * @property {string} [order] makes it sortable
 * @property {string} [look]
 */

/**
 * @template {{id: string, name: string}} Row
 * @typedef {object} Kind
 * @property {string} title
 * @property {Column<Row>[]} columns
 * @property {(query: Query) => Promise<{rows: Row[], total: number, page: number}>} find
 * @property {(query: Query) => Promise<string[]>} findIds those of all pages
 * @property {(row: Row) => unknown} open at Enter in a row
 * @property {(ids: string[]) => Child} [inBulk] the buttons for a selection
 * @property {() => boolean} [isFiltered] by more than the search
 * @property {string} [none] the text of an empty list
 */

/**
 * @template {{id: string, name: string}} Row
 * @param {Kind<Row>} kind @param {Partial<Query>} first
 */
export function listing({ title, columns, find, findIds, open, inBulk, isFiltered, none }, first = {}) {
  /** @type {Query} */
  const query = { search: "", order: "", descending: false, page: 0, ...first };
  /** @type {Set<string>} */
  let selected = new Set();
  /** @type {Awaited<ReturnType<typeof find>>} */
  let found = { rows: [], total: 0, page: 0 };
  let lastTicked = "";

  const element = h("div", { class: "listing", tabindex: -1 });
  const search = h("input", {
    type: "search",
    value: query.search,
    placeholder: t("search"),
    "aria-label": t("search"),
    "aria-keyshortcuts": "Alt+S",
    oninput: () => attempt(() => narrow({ search: search.value })),
    onkeydown(event) {
      if (event.key !== "ArrowDown") return;
      event.preventDefault();
      focus(element.querySelector("tbody :is(input, button)"));
    },
  });

  const refresh = coalesce(async () => {
    found = await find({ ...query });
    show();
  });

  /** @param {Partial<Query>} change */
  function go(change) {
    Object.assign(query, { page: 0 }, change);
    return refresh();
  }

  /** A selection never holds rows that the filter hides. @param {Partial<Query>} [change] */
  function narrow(change = {}) {
    selected.clear();
    return go(change);
  }

  /** @param {Row[]} rows @param {boolean} isOn */
  function select(rows, isOn) {
    for (const { id } of rows) selected[isOn ? "add" : "delete"](id);
    show();
  }

  /** With Shift, also the rows since the last one. @param {Row} row @param {boolean} isRange */
  function tick(row, isRange) {
    const at = found.rows.indexOf(row);
    const former = found.rows.findIndex(({ id }) => id === lastTicked);
    const from = isRange && former >= 0 ? former : at;
    lastTicked = row.id;
    select(found.rows.slice(Math.min(from, at), Math.max(from, at) + 1), !selected.has(row.id));
  }

  /** @param {Column<Row>} column */
  function header({ label, order, look }) {
    if (!order) return h("th", { class: look, scope: "col" }, h("span", {}, label));
    const isSorted = query.order === order;
    const onclick = () => attempt(() => go({ order, descending: isSorted && !query.descending }));
    return h(
      "th",
      { class: look, scope: "col", "aria-sort": isSorted ? (query.descending ? "descending" : "ascending") : null },
      h("button", { type: "button", "aria-label": t("sort_by", { label }), onclick }, label, icon("down")),
    );
  }

  /** @param {string} label @param {Partial<GlobalEventHandlers> & {value: string}} more */
  const box = (label, more) => h("input", { type: "checkbox", "aria-label": label, "data-item": true, ...more });

  /** @param {Row} row */
  function line(row) {
    const own = box(t("select_row", row), {
      value: row.id,
      onclick: (event) => tick(row, event.shiftKey),
      onkeydown(event) {
        if (event.key !== "Enter") return;
        event.preventDefault();
        attempt(() => open(row));
      },
    });
    return h(
      "tr",
      { key: row.id },
      inBulk && h("td", "tick", own),
      columns.map(({ label, cell, look }) => h("td", { class: look, "data-label": label }, cell(row))),
    );
  }

  const isPageSelected = () => found.rows.every(({ id }) => selected.has(id));

  function table() {
    const all = box(t("select_page"), { value: "", onclick: () => select(found.rows, !isPageSelected()) });
    return h(
      "table",
      { "aria-label": title, onkeydown: (event) => isTick(event.target) && arrows(event) },
      h("thead", {}, h("tr", {}, inBulk && h("th", { class: "tick", scope: "col" }, all), columns.map(header))),
      h("tbody", {}, found.rows.map(line)),
    );
  }

  async function selectAll() {
    selected = new Set(await findIds(query));
    show();
  }

  function clear() {
    selected.clear();
    show();
  }

  function selection() {
    const isPartial = selected.size < found.total;
    return [
      iconButton("close", t("select_none"), clear),
      h("strong", { role: "status" }, t("selected_count", { count: selected.size })),
      isPartial && button(t("select_all_count", { count: found.total }), selectAll, { look: "quiet" }),
      h("span", "grow"),
      inBulk?.([...selected]),
    ];
  }

  function pager() {
    const { rows, total, page } = found;
    const shown = { from: number(page * PAGE + 1), to: number(page * PAGE + rows.length), total: number(total) };
    /** @param {TextKey} label @param {number} to */
    function turn(label, to) {
      const isThere = to >= 0 && to * PAGE < total;
      const control = iconButton("back", t(label), () => isThere && go({ page: to }));
      control.classList.add(label);
      control.ariaDisabled = String(!isThere);
      return control;
    }
    return h(
      "div",
      { class: "pager", key: "pager" },
      h("span", { class: "muted", role: "status" }, t("rows_shown", shown)),
      total > PAGE && [turn("previous_page", page - 1), turn("next_page", page + 1)],
    );
  }

  function show() {
    const isNarrowed = query.search || isFiltered?.();
    search.hidden = !found.rows.length && !isNarrowed && document.activeElement !== search;
    if (!found.rows.length) {
      return patch(element, h("p", "card none", isNarrowed ? t("no_match") : (none ?? t("nothing_yet"))));
    }
    const bar = h(
      "div",
      "list-bar",
      selected.size > 0 && h("div", { class: "selection", key: "selection" }, selection()),
      pager(),
    );
    patch(element, bar, h("div", { class: "card", key: "rows" }, table()));
    // Once a checkbox has been clicked, its attribute no longer controls it.
    for (const one of element.querySelectorAll("input")) {
      if (isTick(one)) one.checked = one.value ? selected.has(one.value) : isPageSelected();
    }
  }

  return {
    element,
    search,
    refresh,
    narrow,
    /** Reads the rows again after a change of the selected ones. */
    settle: () => narrow({ page: found.page }),
  };
}

/** @param {EventTarget | null} target */
const isTick = (target) => target instanceof Element && target.matches(".tick input");
