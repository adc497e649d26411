// The agents, with status, load and today's figures.

import { h, patch } from "../../lib/dom.js";
import { number, span, t } from "../../lib/text.js";
import { button, iconButton } from "../../lib/ui.js";
import { offeredPresences, queueTags } from "../../shell/labels.js";
import { statusName } from "../../shell/rights.js";
import { directory } from "../../shell/session.js";
import { listConversationsOf, statusControl } from "../agents/details.js";
import { loadBar, statusTimeCell } from "../agents/labels.js";
import { changeQueues, managesAgent, managesQueues } from "../agents/staffing.js";
import { LOOKS } from "../alert-levels.js";
import { SortedTable } from "../sorted-table.js";
import { agentFigures, GROUPS } from "../state/agent-state.js";
import { grouped } from "../state/aggregates.js";
import { none, pressable, segments } from "../widget-parts.js";

const ROWS_AT_ONCE = 50;
const QUEUES_SHOWN = 2;

/** Those who have been away too long come first. @param {LiveAgentState} one @param {LiveAgentState} other */
const byUrgency = (one, other) => other.level - one.level || Number(other.is_online) - Number(one.is_online);

/** @param {LiveAgentState} one */
function queues({ queues }) {
  const others = queueTags(queues.slice(QUEUES_SHOWN)).map(({ textContent }) => textContent);
  const more = others.length > 0 && h("span", { class: "tag", title: others.join(", ") }, `+${others.length}`);
  return h("span", "tags", queueTags(queues.slice(0, QUEUES_SHOWN)), more);
}

/** @param {LiveControls} controls @param {LiveState} liveState @returns {LiveColumn<LiveAgentState>[]} */
function columns(controls, liveState) {
  const today = agentFigures(liveState);
  /** @param {LiveAgentState} one */
  const handled = ({ id }) => today(id, "handled") ?? 0;
  /** @param {TextKey} label @param {Api.ReportMeasure} measure @returns {LiveColumn<LiveAgentState>} */
  const time = (label, measure) => ({
    label: t(label),
    cell: ({ id }) => span(today(id, measure), true),
    order: ({ id }) => today(id, measure),
    look: "figure",
  });
  /** @param {LiveAgentState} one @param {Child} text */
  function toConversations({ id }, text) {
    const list = () => listConversationsOf(controls, id);
    return controls.canList ? pressable(text, list, t("live_list_of_agent")) : text;
  }
  const teamNames = new Map(directory.teams.map(({ id, name }) => [id, name]));
  /** @param {LiveAgentState} one */
  const teamOf = ({ team }) => teamNames.get(team) ?? null;
  /** @type {LiveColumn<LiveAgentState>} */
  const actions = {
    label: t("actions"),
    cell: (one) =>
      managesAgent(one) && iconButton("transfer", t("live_change_queues"), () => changeQueues(one, liveState.picture)),
    look: "controls",
  };
  return [
    { label: t("agent"), cell: (one) => toConversations(one, one.name), order: (one) => one.name },
    ...(teamNames.size ? [{ label: t("agent_team"), cell: teamOf, order: teamOf }] : []),
    { label: t("presence"), cell: statusControl, order: (one) => (one.is_online ? statusName(one.presence) : null) },
    {
      label: t("live_presence_for"),
      cell: statusTimeCell,
      order: (one) => (one.is_online ? one.presenceMs : null),
      look: "figure",
    },
    {
      label: t("conversations"),
      cell: (one) => (one.load?.conversations ? toConversations(one, one.load.conversations) : one.load ? 0 : "–"),
      order: (one) => one.load?.conversations ?? null,
      look: "figure",
    },
    { label: t("live_load"), cell: loadBar, order: ({ load }) => load && load.points / load.capacity },
    { label: t("queues"), cell: queues },
    { label: t("live_handled"), cell: (one) => number(handled(one)), order: handled, look: "figure" },
    time("live_first_reply", "first_reply_accepted_mean_ms"),
    time("average_handle_time", "handling_mean_ms"),
    ...(managesQueues() ? [actions] : []),
  ];
}

/** Those who are over their status's expected length are counted in a further group. */
function shownGroups() {
  const hasLengths = directory.statuses.some(({ expected_minutes }) => expected_minutes > 0);
  return hasLengths ? /** @type {const} */ ([...GROUPS, "over"]) : GROUPS;
}

/** @param {LiveAgentState} one */
const groupsOf = ({ group, overMs }) => (overMs ? [group, "over"] : [group]);

/**
 * The statuses of those who are signed in, with their counts. One that was deleted is listed while an agent has it.
 * @param {LiveAgentState[]} agents @param {string} chosen @param {(presence: string) => void} choose
 */
function statusFilter(agents, chosen, choose) {
  const online = agents.filter(({ is_online }) => is_online);
  const inStatus = grouped(online, ({ presence }) => [presence]);
  const listed = new Set([...offeredPresences(), ...online.map(({ presence }) => presence), chosen]);
  const options = [...listed]
    .filter(Boolean)
    .map((value) => h("option", { key: value, value }, `${statusName(value)} (${number(inStatus(value).length)})`));
  const onchange = (/** @type {Event} */ { target }) => choose(/** @type {HTMLSelectElement} */ (target).value);
  const all = h("option", { value: "" }, t("live_all_statuses"));
  return h("select", { "aria-label": t("live_status_filter"), value: chosen, onchange }, all, options);
}

/** @type {LiveWidgetMaker} */
export function agents(slot) {
  const { tools, body, controls, steady } = slot;
  /** A group or a status; choosing one clears the other. */
  let chosen = { group: "", presence: "" };
  let shown = ROWS_AT_ONCE;
  /** @type {SortedTable<LiveAgentState>} */
  const table = new SortedTable(t("agents"), [], slot);

  /** @param {Partial<typeof chosen>} choice */
  function choose({ group = "", presence = "" }) {
    chosen = { group, presence };
    shown = ROWS_AT_ONCE;
    steady.forget();
    slot.redraw();
  }

  function showMore() {
    shown += ROWS_AT_ONCE;
    slot.redraw();
  }

  return (liveState) => {
    table.columns = columns(controls, liveState);
    const all = liveState.agents.toSorted(byUrgency);
    const inGroup = grouped(all, (one) => ["", ...groupsOf(one)]);
    const groups = /** @type {const} */ (["", ...shownGroups()]).map((group) => {
      const label = t(group ? `live_group.${group}` : "all");
      return /** @type {Choice} */ ([group, `${label} ${number(inGroup(group).length)}`]);
    });
    const hasStatus = (/** @type {LiveAgentState} */ one) => one.is_online && one.presence === chosen.presence;
    const found = table.sort(chosen.presence ? all.filter(hasStatus) : inGroup(chosen.group));
    const rows = steady.keep(found.slice(0, shown), all);
    const rest = found.length - shown;
    const hasStatusFilter = directory.statuses.length > 0 || chosen.presence !== "";
    patch(
      tools,
      hasStatusFilter && statusFilter(all, chosen.presence, (presence) => choose({ presence })),
      segments(t("presence"), groups, chosen.presence || chosen.group, (group) => choose({ group })),
    );
    patch(
      body,
      rows.length ? table.draw(rows, ({ level }) => LOOKS[level]) : none(t("no_match")),
      rest > 0 &&
        h("div", "buttons", h("small", {}, t("more_rows", { count: rest })), button(t("live_show_more"), showMore)),
    );
  };
}
