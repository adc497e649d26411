// The widgets for flows, with their bots, and for touchpoints.

import { h, patch } from "../../lib/dom.js";
import { number, span, t } from "../../lib/text.js";
import { channel } from "../../shell/labels.js";
import { levelTag } from "../alert-levels.js";
import { touchpointReasons } from "../problem-labels.js";
import { sum } from "../state/aggregates.js";
import { touchpointsWithin } from "../state/filtering.js";
import { flowStates } from "../state/flows.js";
import { touchpointLevel } from "../state/levels.js";
import { byName } from "../state/queue-state.js";
import { none } from "../widget-parts.js";

const EMPTY_FLOW = { customers: 0, bots: 0, longestMs: null };

/** @param {string} key @param {string} name @param {Child} figure @param {Child} remark */
const entry = (key, name, figure, remark) =>
  h("li", { key }, h("div", "grow", h("strong", "clip", name), h("small", {}, remark)), figure);

/** @type {LiveWidgetMaker} */
export const flows =
  ({ tools, body, steady, appear }) =>
  (liveState) => {
    const rows = flowStates(liveState);
    const entries = steady.keep(rows).map((row) => {
      const { customers, bots, longestMs } = steady.isGone(row.id) ? EMPTY_FLOW : row;
      const remark = t("live_flow_remark", { bots, time: span(longestMs) });
      return entry(row.id, row.name, h("b", {}, number(customers)), remark);
    });
    const total = { customers: sum(rows, (row) => row.customers), bots: sum(rows, (row) => row.bots) };
    if (rows.length) appear();
    patch(tools, rows.length > 1 && h("small", {}, t("live_flows_total", total)));
    patch(body, entries.length ? h("ul", "live-entries", entries) : none(t("live_no_flows")));
  };

/** @param {Api.LiveTouchpoint} one @param {number} now */
function touchpointEntry(one, now) {
  const level = touchpointLevel(one);
  const tag = levelTag(level, t(level === 2 ? "live_failing" : "live_degraded"));
  return entry(
    one.id,
    one.name,
    tag || h("span", "tag good", t("live_no_failure")),
    level ? touchpointReasons(one, now) : channel(one.channel),
  );
}

/** @type {LiveWidgetMaker} */
export const touchpoints =
  ({ body, steady, appear }) =>
  (liveState) => {
    const all = touchpointsWithin(liveState);
    all.sort((one, other) => touchpointLevel(other) - touchpointLevel(one) || byName(one.name, other.name));
    const entries = steady.keep(all).map((one) => touchpointEntry(one, liveState.now));
    if (all.some(touchpointLevel)) appear();
    patch(body, entries.length ? h("ul", "live-entries", entries) : none(t("no_match")));
  };
