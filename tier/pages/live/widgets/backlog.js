// The unsolved cases of each queue, by state, deadline and age.

import { casesUrl } from "../../cases/address.js";
import { h, patch } from "../../lib/dom.js";
import { number, span, t } from "../../lib/text.js";
import { explain } from "../../lib/ui.js";
import { caseStateName } from "../../shell/case-labels.js";
import { call, directory, now } from "../../shell/session.js";
import { SortedTable } from "../sorted-table.js";
import { sum } from "../state/aggregates.js";
import { allows } from "../state/filtering.js";
import { byName } from "../state/queue-state.js";
import { none } from "../widget-parts.js";

const REFRESH_MS = 5000;
const STATES = /** @type {const} */ (["open", "pending", "on_hold"]);
const AGES = /** @type {const} */ ([
  "under_1_day",
  "from_1_to_3_days",
  "from_3_to_7_days",
  "from_7_to_30_days",
  "over_30_days",
]);
const COUNTS = /** @type {const} */ ([...STATES, "overdue", "due_within_hour", ...AGES]);

/** @typedef {Api.QueueBacklog & {id: string, name: string, queues: string[]}} Row */

/** @param {Api.QueueBacklog} counts */
const unsolved = (counts) => sum([...STATES], (state) => counts[state]);

/** @param {Api.QueueBacklog[]} backlog @returns {Row[]} worst first */
function queueRows(backlog) {
  const names = new Map(directory.queues.map(({ id, name }) => [id, name]));
  /** @param {string} id */
  const nameOf = (id) => (id ? (names.get(id) ?? id) : t("live_backlog_no_queue"));
  return backlog
    .map((counts) => ({ ...counts, id: counts.queue, name: nameOf(counts.queue), queues: [counts.queue] }))
    .sort((one, other) => other.overdue - one.overdue || other.open - one.open || byName(one.name, other.name));
}

/** @param {Row[]} rows @param {Row[]} listed the same, as they are shown @returns {Row[]} */
export function withTotal(rows, listed = rows) {
  if (rows.length < 2) return listed;
  const total = { ...rows[0], id: "total", name: t("live_backlog_all_queues"), queues: [] };
  for (const count of COUNTS) total[count] = sum(rows, (row) => row[count]);
  total.oldest_at = Math.min(...rows.map((row) => row.oldest_at));
  return [total, ...listed];
}

/** @param {boolean} hasLinks @param {readonly (typeof AGES)[number][]} ages @returns {LiveColumn<Row>[]} */
function columns(hasLinks, ages = AGES) {
  /** @param {Child} text @param {Row} row @param {Partial<Api.CaseFilter>} conditions @param {Api.CaseOrder} [order] */
  function link(text, { queues }, conditions, order) {
    const href = casesUrl({ view: "unsolved", filter: { queues, ...conditions }, order });
    return hasLinks ? h("a", { href, title: t("live_backlog_list") }, text) : text;
  }

  /**
   * @param {string} label @param {(typeof COUNTS)[number]} count @param {Partial<Api.CaseFilter>} [conditions]
   * @returns {LiveColumn<Row>}
   */
  function figure(label, count, conditions, look = "") {
    /** @param {Row} row */
    function cell(row) {
      if (!row[count]) return h("span", "muted", "0");
      const text = h("span", look, number(row[count]));
      return conditions ? link(text, row, conditions, look ? "due" : undefined) : text;
    }
    return { label, cell, look: "figure", order: (row) => row[count] };
  }

  const deadlines = [
    figure(t("live_backlog_overdue"), "overdue", { due_within_minutes: 0 }, "level is-critical"),
    figure(t("live_backlog_due_soon"), "due_within_hour", { due_within_minutes: 60 }, "level is-warning"),
  ];
  return [
    { label: t("queue"), cell: (row) => link(row.name, row, {}), order: (row) => row.name },
    ...STATES.map((state) => figure(caseStateName(state), state, { states: [state] })),
    ...(directory.has_sla_policies ? deadlines : []),
    ...ages.map((age) => figure(t(`live_backlog_age.${age}`), age)),
    {
      label: t("live_backlog_oldest"),
      cell: (row) => link(span(now() - row.oldest_at), row, {}, "oldest"),
      look: "figure",
      order: (row) => -row.oldest_at,
    },
  ];
}

/** A wallboard has no links, and no room for the ages. @returns {[string, (row: Row) => Child][]} */
export const briefColumns = () => columns(false, []).map(({ label, cell }) => [label, cell]);

/** The snapshot of Live has no cases, so they are read separately. */
export class BacklogReader {
  /** @type {Api.QueueBacklog[] | undefined} */
  counts;
  /** The queues with cases that no enabled agent has. @type {string[]} */
  unstaffed = [];
  problem = "";
  #nextReadAt = 0;

  /** @param {() => void} [onread] */
  async readIfDue(onread) {
    if (Date.now() < this.#nextReadAt) return;
    this.#nextReadAt = Number.POSITIVE_INFINITY;
    try {
      ({ queues: this.counts, unstaffed: this.unstaffed } = await call("cases/backlog"));
      this.problem = "";
    } catch (error) {
      this.problem = explain(error);
    }
    this.#nextReadAt = Date.now() + REFRESH_MS;
    onread?.();
  }

  /** @param {LiveFilter} filter */
  rows(filter) {
    return queueRows((this.counts ?? []).filter(allows(filter)));
  }
}

/**
 * What a supervisor should see of the cases without scrolling: missed and near deadlines, and queues that nobody serves.
 * @param {BacklogReader} reader @param {LiveFilter} filter @param {boolean} hasLinks
 */
export function caseWarnings(reader, filter, hasLinks) {
  const rows = reader.rows(filter);
  /** @param {TextKey} text @param {number} count @param {string} look @param {Partial<Api.CaseFilter>} conditions */
  function warning(text, count, look, conditions) {
    const queues = filter.queue ? [filter.queue] : [];
    const href = casesUrl({ view: "unsolved", filter: { queues, ...conditions }, order: "due" });
    return (
      count > 0 &&
      h(hasLinks ? "a" : "span", { class: `tag ${look}`, href: hasLinks ? href : null }, t(text, { count }))
    );
  }
  const unstaffed = rows.filter(({ id, open }) => open > 0 && reader.unstaffed.includes(id));
  const [overdue, dueSoon] = [sum(rows, (row) => row.overdue), sum(rows, (row) => row.due_within_hour)];
  return [
    warning("live_cases_overdue", overdue, "bad", { due_within_minutes: 0 }),
    warning(overdue ? "live_cases_more_due_soon" : "live_cases_due_soon", dueSoon, "warm", { due_within_minutes: 60 }),
    warning(
      "live_cases_unstaffed",
      sum(unstaffed, (row) => row.open),
      "bad",
      { queues: unstaffed.map(({ id }) => id) },
    ),
  ];
}

/** @type {LiveWidgetMaker} */
export function backlog(slot) {
  const { tools, body, steady, controls } = slot;
  const reader = controls.backlog;
  /** The filter and the counts that were last drawn. */
  let [drawnFor, drawnCounts, drawnProblem] = ["", reader.counts, ""];
  const table = new SortedTable(t("live_widget.backlog"), columns(controls.canList), { ...slot, redraw });

  function redraw() {
    drawnFor = "";
    slot.redraw();
  }

  return ({ filter }) => {
    // With hundreds of queues, the table is too large to draw every second.
    const { counts, problem } = reader;
    if (drawnFor === JSON.stringify(filter) && drawnCounts === counts && drawnProblem === problem) return;
    [drawnFor, drawnCounts, drawnProblem] = [JSON.stringify(filter), counts, problem];
    table.columns = columns(controls.canList);
    const rows = reader.rows(filter);
    if (rows.length || problem) slot.appear();
    const total = [
      t("live_backlog_total", { count: sum(rows, unsolved) }),
      filter.channel && t("live_backlog_all_channels"),
    ];
    patch(
      tools,
      problem ? h("small", "bad", problem) : rows.length > 0 && h("small", {}, total.filter(Boolean).join(" ")),
    );
    if (!rows.length) return patch(body, counts && none(t("live_backlog_none")));
    const listed = steady.keep(table.sort(rows));
    patch(body, table.draw(withTotal(rows, listed)));
  };
}
