// The Cases screen: the views, and one of them as a table with its tools.

import { openMenu } from "../desk/actions/menu.js";
import { focus, h, patch } from "../lib/dom.js";
import { number, t } from "../lib/text.js";
import { attempt, button, empty, iconButton } from "../lib/ui.js";
import { caseUrl } from "../shell/case-labels.js";
import { changesConversations, has } from "../shell/rights.js";
import { directory, navigate, on, url } from "../shell/session.js";
import { ORDERS, readAddress } from "./address.js";
import { openBulkMenu } from "./bulk-actions.js";
import { bulkProgress } from "./bulk-progress.js";
import { CaseList } from "./case-list.js";
import { setUsualColumns } from "./columns.js";
import { addCondition, conditionButtons } from "./filters.js";
import { CaseTable } from "./table.js";
import { takeCase, takeNext, workThrough } from "./take.js";
import { askColumns, deleteView, mayChangeView, saveView } from "./view-dialogs.js";
import { countText, hasFinishedCases, viewList } from "./views.js";

const ROWS_PER_PAGE = 50;
const TYPING_MS = 250;
const UNCHANGED = { filter: undefined, order: undefined, columns: undefined };

/** @type {[keys: string, action: TextKey][]} */
const KEYS = [
  ["↑ ↓", "keys_move"],
  ["Enter", "open"],
  ["T", "backlog_take"],
  ["Alt+N", "backlog_take_next"],
  ["X", "keys_select"],
  ["A", "actions"],
  ["F", "backlog_filter"],
  ["/", "search"],
  ["V", "backlog_views"],
  ["← →", "page"],
];

/** @param {TextKey} action */
function isOffered(action) {
  if (action.startsWith("backlog_take")) return Boolean(directory.agent);
  return changesConversations() || (action !== "keys_select" && action !== "actions");
}

/** The list and the row at which the user left the screen. @type {{address: CaseList["address"], position: CaseTable["position"]} | undefined} */
let left;

export class ListScreen {
  #views = h("div", "case-views");
  #title = h("div", "bar case-title");
  #tools = h("div", { class: "bar case-tools", tabindex: -1 });
  #conditions = h("div", { class: "bar case-conditions", tabindex: -1 });
  #alert = h("div", { role: "alert" });
  #footer = h("div", { class: "bar case-footer", tabindex: -1 });
  #typing = 0;
  /** Whether the selection is the whole list, beyond its page. */
  #isWhole = false;

  /** @param {AbortSignal} signal */
  constructor(signal) {
    const wanted = readAddress();
    const address = wanted.view || wanted.search || wanted.filter ? wanted : (left?.address ?? wanted);
    this.list = new CaseList(address, () => this.#draw(), signal);
    this.table = new CaseTable(this.list, {
      t: () => this.#takeCurrent(),
      a: () => this.#showActions(),
      f: () => this.#addCondition(),
      r: () => this.list.refresh(),
      v: () => focus(this.#views.querySelector("[aria-current]")),
      "/": () => this.search.focus(),
      arrowleft: () => this.#previousPage(),
      arrowright: () => this.#nextPage(),
    });
    if (left?.address.view === address.view) this.table.position = left.position;
    this.search = h("input", {
      type: "search",
      value: address.search,
      placeholder: t("backlog_search"),
      "aria-label": t("backlog_search"),
      "aria-keyshortcuts": "Alt+K",
      oninput: () => this.#searchSoon(),
      onkeydown: (event) => attempt(() => this.#onSearchKey(event)),
    });
    this.#views.onclick = (event) => this.#onViewClick(event);
    signal.addEventListener("abort", () => {
      left = { address: this.list.address, position: this.table.position };
    });
    this.signal = signal;
    this.progress = bulkProgress(() => this.list.refresh(), signal);
  }

  /** @param {HTMLElement} element */
  async show(element) {
    const { list, signal } = this;
    await list.loadViews();
    if (signal.aborted) return;
    const heading = h("div", "bar case-heading", this.#title, this.search, this.#tools);
    element.className = "cases";
    element.append(
      this.#views,
      h(
        "div",
        "case-list",
        heading,
        this.#conditions,
        this.progress.element,
        this.#alert,
        this.table.element,
        this.#footer,
      ),
    );
    this.table.element.focus();
    // A dialog gives the focus to the whole screen if its row has gone meanwhile.
    element.closest("main")?.addEventListener("focus", () => this.table.element.focus(), { signal });
    on(["second"], () => list.refreshIfOld(), signal);
    on(["directory"], () => this.#draw(), signal);
    await Promise.all([list.change(list.address), list.readCounts()]);
  }

  /** Shows other cases, from their first row and with none selected. @param {Partial<CaseList["address"]>} changes */
  #change(changes) {
    this.table.select([]);
    return this.list.change(changes);
  }

  /** @param {string} view */
  #openView(view, search = "") {
    clearTimeout(this.#typing);
    this.search.value = search;
    this.table.element.focus();
    return this.#change({ ...UNCHANGED, view, search });
  }

  /** The screen stays, so that its counts need not be read again. @param {MouseEvent} event */
  #onViewClick(event) {
    const link = event.target instanceof Element && event.target.closest("a");
    if (!link || event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    event.stopPropagation();
    history.pushState(null, "", link.href);
    this.#openView(readAddress().view);
  }

  #searchSoon() {
    clearTimeout(this.#typing);
    this.#typing = setTimeout(() => this.#change({ search: this.search.value.trim() }), TYPING_MS);
  }

  /** Enter opens the only case with the typed number or old id, or else goes to the results. @param {KeyboardEvent} event */
  async #onSearchKey({ key, isComposing }) {
    if (isComposing || (key !== "Enter" && key !== "ArrowDown")) return;
    clearTimeout(this.#typing);
    const search = this.search.value.trim();
    await this.#change({ search });
    if (this.list.rows.length === 0 || this.signal.aborted) return;
    const typed = search.replace(/[[\]#\s]/g, "");
    const meant = this.list.rows.filter(
      ({ number, external_id }) => typed && [`${number}`, external_id].includes(typed),
    );
    if (key === "Enter" && meant.length === 1) navigate(caseUrl(meant[0].number));
    else this.table.element.focus();
  }

  async #addCondition() {
    const filter = await addCondition(this.list.filter);
    if (filter) await this.#change({ filter });
  }

  #previousPage() {
    const { offset } = this.list.address;
    return offset ? this.#change({ offset: Math.max(0, offset - ROWS_PER_PAGE) }) : undefined;
  }

  #nextPage() {
    const offset = this.list.page?.next;
    return offset ? this.#change({ offset }) : undefined;
  }

  /** Whether the list can have cases that wait for an agent. */
  get #hasWork() {
    const { states, removal } = this.list.filter;
    return Boolean(directory.agent) && !removal && (!states || states.includes("open"));
  }

  /** A list without such cases leaves "Take the next" with the list that it had. */
  #workThroughList() {
    const { view, filter, order, address } = this.list;
    if (!this.#hasWork) return;
    const name = address.filter || address.search ? t("backlog_filtered_view", { name: view.name }) : view.name;
    workThrough({ name, filter: { ...filter, search: address.search ?? "", states: [] }, order });
  }

  async #takeCurrent() {
    const row = this.table.current;
    if (!row || !directory.agent) return;
    // A search for one case is not a list to work through.
    if (!this.list.address.search) this.#workThroughList();
    await takeCase(row.id);
  }

  #takeNext() {
    this.#workThroughList();
    return takeNext();
  }

  /** Without a selection, the actions are for the current row. Refused cases stay selected. */
  #showActions() {
    const { table } = this;
    if (!table.selected.length && table.current) table.select([table.current]);
    if (!table.selected.length) return;
    const whole = this.#isWhole ? { filter: this.#searchedFilter, count: this.list.total ?? 0 } : undefined;
    const listener = {
      onstart() {
        table.element.focus();
        table.select([]);
      },
      onend: async (/** @type {Api.CaseRow[]} */ refused) => {
        table.select([...table.selected, ...refused]);
        if (whole) await this.progress.read();
        return this.list.refresh();
      },
    };
    openBulkMenu(this.#title.lastElementChild ?? this.#title, table.selected, listener, whole);
  }

  get #searchedFilter() {
    return { ...this.list.filter, search: this.list.address.search };
  }

  #selectWhole() {
    this.#isWhole = true;
    this.table.element.focus();
    this.#drawTitle();
  }

  #download() {
    h("a", {
      href: url("/api/download/cases", { filter: JSON.stringify(this.#searchedFilter) }),
      download: true,
    }).click();
  }

  async #chooseColumns() {
    const columns = await askColumns(this.list.columns);
    if (!columns) return;
    const isBuiltIn = this.list.view.group === "built_in";
    if (isBuiltIn) setUsualColumns(columns);
    await this.list.change({ columns: isBuiltIn ? undefined : columns, offset: this.list.address.offset });
  }

  /** @param {import("./views.js").ListView} [replaced] */
  async #saveView(replaced) {
    const id = await saveView(this.list, replaced);
    if (!id) return;
    await this.list.loadViews();
    await Promise.all([this.#openView(id), this.list.readCounts()]);
  }

  async #deleteView() {
    if (!(await deleteView(this.list.view))) return;
    await this.list.loadViews();
    await this.#openView("");
  }

  #showMore() {
    const { view } = this.list;
    openMenu(this.#tools.querySelector(".icon") ?? this.#tools, [
      { label: t("backlog_columns"), icon: "admin", act: () => this.#chooseColumns() },
      mayChangeView(view) && { label: t("backlog_save_changes"), icon: "edit", act: () => this.#saveView(view) },
      { label: t("backlog_save_as"), icon: "plus", act: () => this.#saveView() },
      mayChangeView(view) && { label: t("backlog_delete_view"), icon: "bin", act: () => this.#deleteView() },
      has("conversations.export") && { label: t("backlog_download"), icon: "download", act: () => this.#download() },
      { label: t("backlog_refresh"), icon: "history", act: () => this.list.refresh() },
    ]);
  }

  #drawTitle() {
    const { rows, total = 0 } = this.list;
    const isPageSelected = rows.length > 0 && this.table.selected.length === rows.length;
    this.#isWhole &&= isPageSelected;
    const count = this.#isWhole ? total : this.table.selected.length;
    const actions = button(t("actions"), () => this.#showActions(), { icon: "down", look: "active", keys: "Alt+X" });
    actions.ariaHasPopup = "menu";
    patch(
      this.#title,
      h("h1", count ? "unseen" : "clip", this.list.view.name),
      h("strong", { role: "status" }, count > 0 && t("selected_count", { count })),
      isPageSelected && total > count && button(t("bulk_select_all", { count: total }), () => this.#selectWhole()),
      count > 0 && [iconButton("close", t("clear_selection"), () => this.#clearSelection()), actions],
    );
  }

  #clearSelection() {
    this.table.element.focus();
    this.table.select([]);
  }

  #orderSelect() {
    const { order } = this.list;
    const orders = ORDERS.filter((one) => one !== "due" || directory.has_sla_policies || one === order);
    const options = orders.map((value) => h("option", { key: value, value }, t(`backlog_order.${value}`)));
    /** @param {Event} event */
    const onchange = ({ target }) => this.#change({ order: /** @type {Json} */ (target).value });
    return h("select", { "aria-label": t("order"), value: order, onchange }, options);
  }

  #drawTools() {
    const more = iconButton("more", t("backlog_view_options"), () => this.#showMore());
    more.ariaHasPopup = "menu";
    patch(
      this.#tools,
      button(t("backlog_filter"), () => this.#addCondition(), { icon: "filter" }),
      !hasFinishedCases(this.list.filter) && this.#orderSelect(),
      more,
      directory.agent && button(t("backlog_take_next"), () => this.#takeNext(), { look: "primary", keys: "Alt+N" }),
    );
  }

  /** The name of a built-in view says what its conditions are. */
  #drawConditions() {
    const { view, filter, address, isChanged } = this.list;
    const showsConditions = address.filter || view.group !== "built_in";
    const replaced = mayChangeView(view) ? view : undefined;
    patch(
      this.#conditions,
      showsConditions && conditionButtons(filter, (fewer) => this.#change({ filter: fewer })),
      isChanged && [
        button(t(replaced ? "backlog_save_changes" : "backlog_save_as"), () => this.#saveView(replaced)),
        button(t("backlog_reset"), () => this.#openView(view.id, address.search)),
      ],
      address.search &&
        view.id !== "all" &&
        button(t("backlog_search_all"), () => this.#openView("all", address.search)),
    );
  }

  #drawFooter() {
    const { rows, total, page, filter, address } = this.list;
    const offset = address.offset ?? 0;
    const keys = KEYS.filter(([, action]) => isOffered(action));
    const range = `${number(offset + 1)}–${number(offset + rows.length)}`;
    const place = total === undefined ? range : t("backlog_range", { range, total: countText(total, filter) });
    /** @param {"back" | "next"} sign @param {TextKey} label @param {unknown} isPossible @param {() => unknown} turn */
    const pageButton = (sign, label, isPossible, turn) =>
      Object.assign(iconButton(sign, t(label), turn), { ariaDisabled: String(!isPossible) });
    patch(
      this.#footer,
      h(
        "small",
        "grow case-keys",
        keys.map(([key, action]) => h("span", {}, h("kbd", {}, key), " ", t(action))),
      ),
      rows.length > 0 && h("small", {}, place),
      Boolean(offset || page?.next) && [
        pageButton("back", "previous_page", offset, () => this.#previousPage()),
        pageButton("next", "next_page", page?.next, () => this.#nextPage()),
      ],
    );
  }

  #draw() {
    const { views, view, counts, page, problem, address } = this.list;
    patch(this.#views, viewList(views, view, counts, this.list.viewMarks));
    this.#drawTitle();
    this.#drawTools();
    this.#drawConditions();
    patch(
      this.#alert,
      problem &&
        h(
          "p",
          "notice",
          problem,
          button(t("retry"), () => this.list.refresh()),
        ),
    );
    this.table.draw(page && empty("inbox", t(address.search || address.filter ? "no_match" : "backlog_empty")));
    this.#drawFooter();
  }
}
