// The data of the Cases screen: the chosen list, a page of its cases, and all views with their counts.

import { coalesce, Problem } from "../lib/net.js";
import { explain } from "../lib/ui.js";
import { brokenMarks, NO_MARKS } from "../references/marks.js";
import { has } from "../shell/rights.js";
import { call, unlessTemporary } from "../shell/session.js";
import { casesUrl, setConditions } from "./address.js";
import { usualColumns } from "./columns.js";
import { loadNames } from "./filters.js";
import { allViews } from "./views.js";

const ROWS_REFRESH_MS = 10_000;
/** Each view takes a query, so counts are read less often. */
const COUNTS_REFRESH_MS = 30_000;

/** @typedef {import("./address.js").ListAddress} ListAddress */

/** @param {unknown} one @param {unknown} other */
const isSame = (one, other) => JSON.stringify(one) === JSON.stringify(other);

/** The server fills in the missing conditions. @param {Partial<Api.CaseFilter>[]} filters */
const countCases = (filters) => call("cases/count", { filters: /** @type {Api.CaseFilter[]} */ (filters) });

export class CaseList {
  /** It is absent until the chosen list has arrived. @type {Api.CasePage | undefined} */
  page;
  /** The request that the page answers, as JSON. */
  answered = "";
  /** The reason why the rows are missing or out of date. */
  problem = "";
  /** The length of the chosen list. @type {number | undefined} */
  total;
  /** By the views' ids. @type {Map<string, number>} */
  counts = new Map();
  viewMarks = NO_MARKS;
  /** @type {Api.CaseView[]} */
  #savedViews = [];
  /** Requests for rows run one at a time. @type {Promise<void>} */
  #reading = Promise.resolve();
  #rowsReadAt = 0;
  #countsReadAt = 0;

  /** @param {ListAddress} address @param {() => void} onchange @param {AbortSignal} signal */
  constructor(address, onchange, signal) {
    this.address = address;
    this.onchange = () => signal.aborted || onchange();
    this.signal = signal;
  }

  get views() {
    return allViews(this.#savedViews);
  }

  get view() {
    const { views } = this;
    return views.find(({ id }) => id === this.address.view) ?? views[0];
  }

  get filter() {
    return this.address.filter ?? this.view.filter;
  }

  get order() {
    return this.address.order ?? this.view.order;
  }

  get columns() {
    const own = this.address.columns ?? this.view.columns;
    return own?.length ? own : usualColumns();
  }

  get rows() {
    return this.page?.rows ?? [];
  }

  /** Whether it differs from its view in something that a view can keep. */
  get isChanged() {
    return Boolean(this.address.filter || this.address.order || this.address.columns);
  }

  get #request() {
    const { search = "", offset = 0 } = this.address;
    return { filter: { ...this.filter, search }, order: this.order, offset };
  }

  async loadViews() {
    this.#savedViews = await call("cases/views");
    const mayFix = this.#savedViews.some(({ is_shared }) => !is_shared || has("reports.share"));
    this.viewMarks = mayFix ? await brokenMarks("case_view") : NO_MARKS;
  }

  /** Shows another list, from its first page unless an offset is given. @param {Partial<ListAddress>} changes */
  async change(changes) {
    const former = this.#request;
    this.address = { ...this.address, offset: 0, ...changes };
    const { view, address } = this;
    const filter = address.filter && setConditions(address.filter);
    this.address = {
      ...address,
      view: view.id,
      filter: isSame(filter, view.filter) ? undefined : filter,
      order: address.order === view.order ? undefined : address.order,
    };
    if (this.signal.aborted) return;
    history.replaceState(null, "", casesUrl(this.address));
    if (!isSame(former.filter, this.#request.filter)) this.total = undefined;
    this.onchange();
    await this.readRows();
    if (this.total === undefined) await this.#readTotal();
  }

  /** Only the answer for the list that is chosen when it arrives is shown. */
  readRows() {
    this.#rowsReadAt = Date.now();
    const request = this.#request;
    this.#reading = this.#reading.then(() => (isSame(request, this.#request) ? this.#read(request) : undefined));
    return this.#reading;
  }

  /** @param {Sparse<Api.CaseListRequest>} request */
  async #read(request) {
    try {
      const [page] = await Promise.all([call("cases", request), loadNames(this.filter)]);
      if (!isSame(request, this.#request)) return;
      // The last cases of a later page have left the list.
      if (!page.rows.length && request.offset) return void this.change({});
      this.page = page;
      this.problem = "";
      this.answered = JSON.stringify(request);
      if (page.next == null) this.#setTotal((request.offset ?? 0) + page.rows.length);
    } catch (error) {
      const keepsRows = Problem.of(error).passing && JSON.stringify(request) === this.answered;
      if (!keepsRows) this.page = undefined;
      this.problem = explain(error);
    }
    this.onchange();
  }

  /** @param {number} total */
  #setTotal(total) {
    this.total = total;
    if (!this.address.filter && !this.address.search) this.counts.set(this.view.id, total);
  }

  /** A list with one page has told its length already. */
  async #readTotal() {
    if (this.page?.next == null) return;
    const { filter } = this.#request;
    const counts = await countCases([filter]).catch(() => undefined);
    if (counts && isSame(filter, this.#request.filter)) this.#setTotal(counts[0]);
    this.onchange();
  }

  /** "All cases" could be millions, so it is counted only while it is open. Counts that fail stay as they were. */
  readCounts = coalesce(async () => {
    this.#countsReadAt = Date.now();
    const views = this.views.filter(({ id }) => id !== "all");
    const counts = await countCases(views.map(({ filter }) => filter)).catch(() => []);
    for (const [at, count] of counts.entries()) this.counts.set(views[at].id, count);
    if (this.address.filter || this.address.search) await this.#readTotal();
    else if (this.page?.next != null) this.total = this.counts.get(this.view.id);
    this.onchange();
  });

  refresh() {
    return Promise.all([this.readRows(), this.loadViews().catch(unlessTemporary).then(this.readCounts)]);
  }

  refreshIfOld() {
    if (Date.now() - this.#rowsReadAt > ROWS_REFRESH_MS) this.readRows();
    if (Date.now() - this.#countsReadAt > COUNTS_REFRESH_MS) this.readCounts();
  }
}
