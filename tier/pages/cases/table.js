// The table of cases, with its selection and its keys.

import { Selection } from "../desk/lists/selection.js";
import { h, patch } from "../lib/dom.js";
import { icon } from "../lib/icons.js";
import { t } from "../lib/text.js";
import { attempt } from "../lib/ui.js";
import { caseUrl } from "../shell/case-labels.js";
import { changesConversations } from "../shell/rights.js";
import { caseTitle } from "./case-row.js";
import { columnsNamed } from "./columns.js";
import { hasFinishedCases } from "./views.js";

/** @type {Api.CaseOrder[]} */
const ASCENDING_ORDERS = ["due", "newest", "latest_change"];

export class CaseTable {
  element = h("div", { class: "case-rows", tabindex: -1, "aria-keyshortcuts": "Alt+B" });
  /** The case that the keys act on, and its place in the list. */
  position = { id: "", index: 0 };
  /** The request whose rows are drawn. */
  #drawn = "";
  /** @type {Api.CaseRow[] | undefined} */
  #drawnRows;
  #drawnColumns = "";
  /** Moving rows moves the focus, which must not change the position. */
  #isDrawing = false;

  /**
   * @param {import("./case-list.js").CaseList} list
   * @param {Record<string, () => unknown>} keys the screen's own actions, by their keys in lower case
   */
  constructor(list, keys) {
    this.list = list;
    this.keys = keys;
    // It needs no more of a row than its id.
    this.selection = new Selection(() => /** @type {Json} */ (list.rows), list.onchange);
    this.element.onkeydown = (event) => this.#onkeydown(event);
    this.element.onfocus = () => this.#focusCurrent(this.element.matches(":focus-visible"));
  }

  /** If that case has left the list, the one that took its place. @returns {Api.CaseRow | undefined} */
  get current() {
    const { rows } = this.list;
    return rows.find(({ id }) => id === this.position.id) ?? rows[Math.min(this.position.index, rows.length - 1)];
  }

  get selected() {
    return this.list.rows.filter(({ id }) => this.selection.has(id));
  }

  /** @param {Api.CaseRow[]} rows */
  select(rows) {
    if (!changesConversations()) return;
    this.selection.set(/** @type {Json} */ (rows));
  }

  /** @param {boolean} scrolls a click or a refresh must leave the list where the user has scrolled it */
  #focusCurrent(scrolls) {
    const link = this.element.querySelector("tr.is-current a");
    if (link instanceof HTMLElement) link.focus({ preventScroll: !scrolls });
  }

  /** @param {number} index */
  #moveTo(index) {
    const row = this.list.rows[index];
    if (!row) return;
    this.position = { id: row.id, index };
    for (const [at, line] of [...this.element.querySelectorAll("tbody tr")].entries()) {
      line.classList.toggle("is-current", at === index);
      line.querySelector("a")?.setAttribute("tabindex", at === index ? "0" : "-1");
    }
    this.#focusCurrent(true);
  }

  /** @param {KeyboardEvent} event */
  #actionFor({ key, shiftKey, ctrlKey, metaKey, repeat }) {
    const { rows } = this.list;
    if (ctrlKey || metaKey) return key.toLowerCase() === "a" ? () => this.select(rows) : undefined;
    const { current } = this;
    const index = current ? rows.indexOf(current) : 0;
    const target = { ArrowDown: index + 1, ArrowUp: index - 1, Home: 0, End: rows.length - 1 }[key];
    if (target !== undefined) return () => this.#moveTo(target);
    if (repeat) return undefined;
    const toggle = () => changesConversations() && current && this.selection.toggle(current.id, shiftKey);
    /** @type {Record<string, () => unknown>} */
    const actions = { x: toggle, " ": toggle, escape: () => this.select([]), ...this.keys };
    return actions[key.toLowerCase()];
  }

  /** @param {KeyboardEvent} event */
  #onkeydown(event) {
    const pressesHeading = event.key === " " && event.target instanceof Element && event.target.closest("thead");
    const action = !event.altKey && !pressesHeading && this.#actionFor(event);
    if (!action) return;
    event.preventDefault();
    attempt(action);
  }

  /** @param {import("./columns.js").Column} column */
  #heading({ name, label, orders }) {
    const { order, filter } = this.list;
    if (!orders || hasFinishedCases(filter)) return h("th", { key: name, scope: "col" }, label);
    const direction = ASCENDING_ORDERS.includes(order) ? "ascending" : "descending";
    const onclick = () => this.list.change({ order: orders[(orders.indexOf(order) + 1) % orders.length] });
    return h(
      "th",
      { key: name, scope: "col", "aria-sort": orders.includes(order) ? direction : null },
      h("button", { type: "button", onclick }, label, icon("down")),
    );
  }

  #headings(/** @type {import("./columns.js").Column[]} */ columns) {
    const { rows } = this.list;
    const onclick = () => this.select(this.selected.length < rows.length ? rows : []);
    return h(
      "tr",
      {},
      changesConversations() &&
        h(
          "th",
          { class: "tick", scope: "col" },
          h("input", { type: "checkbox", "aria-label": t("select_all"), onclick }),
        ),
      h("th", { scope: "col" }, t("subject")),
      columns.map((column) => this.#heading(column)),
    );
  }

  /** @param {Api.CaseRow} row @param {number} index @param {import("./columns.js").Column[]} columns */
  #line(row, index, columns) {
    const isCurrent = row.id === this.position.id;
    const title = caseTitle(row);
    const box = h("input", {
      type: "checkbox",
      tabindex: -1,
      "data-id": row.id,
      "aria-label": t("select_one", { name: title }),
      onclick: ({ shiftKey }) => this.selection.toggle(row.id, shiftKey),
    });
    const link = h(
      "a",
      {
        class: "clip",
        href: caseUrl(row.number),
        title,
        tabindex: isCurrent ? 0 : -1,
        "data-item": true,
        onfocus: () => this.#isDrawing || row.id === this.position.id || this.#moveTo(index),
      },
      h("bdi", {}, title),
    );
    return h(
      "tr",
      { key: row.id, class: isCurrent ? "is-current" : null, onclick: () => this.#moveTo(index) },
      changesConversations() && h("td", "tick", box),
      h("td", "subject", link),
      columns.map(({ name, label, cell }) =>
        h("td", { key: name, "data-column": name, "data-label": label }, cell(row)),
      ),
    );
  }

  /** A box that was pressed no longer follows its attribute, so `patch` cannot set it. */
  #tickBoxes() {
    const count = this.selected.length;
    const isAll = count === this.list.rows.length;
    for (const box of this.element.querySelectorAll("input")) {
      const { id } = box.dataset;
      box.checked = id ? this.selection.has(id) : isAll;
      box.indeterminate = !id && count > 0 && !isAll;
    }
  }

  /** The rows are slow to draw, so a new count or selection leaves them as they are. @param {Child} whenEmpty */
  draw(whenEmpty) {
    const columns = columnsNamed(this.list.columns);
    const names = String(columns.map(({ name }) => name));
    const { rows } = this.list;
    if (!rows.length || rows !== this.#drawnRows || names !== this.#drawnColumns) this.#drawRows(columns, whenEmpty);
    this.#drawnRows = rows;
    this.#drawnColumns = names;
    this.#tickBoxes();
  }

  /** @param {import("./columns.js").Column[]} columns @param {Child} whenEmpty */
  #drawRows(columns, whenEmpty) {
    const { rows, view, answered } = this.list;
    const isFirstDraw = this.#drawn === "";
    const isOtherList = !isFirstDraw && this.#drawn !== answered;
    const hadFocus = this.element.querySelector("tbody:focus-within") || document.activeElement === this.element;
    this.#drawn = answered;
    if (isOtherList) {
      this.position = { id: "", index: 0 };
      this.element.scrollTop = 0;
    }
    const { current } = this;
    if (current) this.position = { id: current.id, index: rows.indexOf(current) };
    const lines = rows.map((row, index) => this.#line(row, index, columns));
    const table = h(
      "table",
      { "aria-label": view.name },
      h("thead", {}, this.#headings(columns)),
      h("tbody", {}, lines),
    );
    this.#isDrawing = true;
    patch(this.element, rows.length ? table : whenEmpty);
    this.#isDrawing = false;
    if (hadFocus) this.#focusCurrent(isFirstDraw);
  }
}
