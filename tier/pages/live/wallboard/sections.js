// The sections of a wallboard. Each cuts its content into pages that fit the room.

import { h, patch } from "../../lib/dom.js";
import { number, t } from "../../lib/text.js";
import { table } from "../../lib/ui.js";
import { cellAttributes, cellContent, teamLabel } from "../agents/labels.js";
import { marked } from "../alert-levels.js";
import { longestWait, periodName } from "../queue-labels.js";
import { periodOf } from "../state/filtering.js";
import { flowStates } from "../state/flows.js";
import { byName, isQuiet } from "../state/queue-state.js";
import { byTeam, countAgents } from "../state/teams.js";
import { percent } from "../widget-parts.js";
import { today } from "../widgets/today.js";

// Sizes in rem, as in wallboard.css.
const ROW_HEIGHT = 2.4;
const CELL = { width: 11.25, height: 3.1 };

/** @param {WallboardRoom} room */
const rowsIn = ({ height }) => Math.max(1, Math.floor(height / ROW_HEIGHT) - 1);

/** @template Row @param {Row[]} rows @param {number} size */
const chunks = (rows, size) =>
  Array.from({ length: Math.ceil(rows.length / size) }, (_, at) => rows.slice(at * size, (at + 1) * size));

/**
 * @template {{id: string}} Row
 * @param {string} title @param {Row[]} rows @param {[string, (row: Row) => Child][]} columns @param {WallboardRoom} room
 * @returns {WallboardPage[]}
 */
export const tablePages = (title, rows, columns, room, remark = "") =>
  chunks(rows, rowsIn(room)).map((part) => ({ tools, body }) => {
    patch(tools, remark);
    patch(body, table(title, part, columns));
  });

/** By name, so that no queue moves to another page before it was seen. @type {WallboardSection} */
const queues = {
  title: "queues",
  kinds: ["queues"],
  pages({ queues, filter }, room) {
    const active = queues.filter((queue) => !isQuiet(queue));
    const shown = queues.length > rowsIn(room) && active.length ? active : queues;
    const rows = shown.toSorted((one, other) => byName(one.name, other.name));
    const quiet = queues.length - rows.length;
    const remarks = [quiet && t("live_quiet_queues", { count: quiet }), periodName(periodOf(filter))];
    /** @param {LiveQueueState} one */
    const staff = (one) => {
      if (one.is_paused) return h("small", {}, t("live_paused"));
      return one.is_open ? number(one.available.length) : h("small", {}, t("live_closed"));
    };
    /** @type {[string, (queue: LiveQueueState) => Child][]} */
    const columns = [
      [t("queue"), (one) => h("span", "two-lines", one.name)],
      [t("waiting"), (one) => marked(number(one.waiting), one.levels.waiting)],
      [t("longest_wait"), (one) => longestWait(one, false).figure],
      [t("live_service"), (one) => marked(percent(one.periodService.level), one.levels.periodService)],
      [t("live_available_agents"), (one) => marked(staff(one), one.isStalled ? 1 : 0)],
      [t("answered"), (one) => number(one.answered)],
      [t("live_abandoned"), (one) => number(one.abandoned)],
    ];
    return tablePages(t("queues"), rows, columns, room, remarks.filter(Boolean).join(" · "));
  },
};

/** @type {WallboardSection} */
const teams = {
  title: "live_widget.teams",
  kinds: ["teams", "agents"],
  pages({ agents, teams }, room) {
    const own = byTeam(agents, teams).map((team) => ({ ...team, ...countAgents(team.members) }));
    const total = { id: "total", name: t("live_all_agents"), members: agents, ...countAgents(agents) };
    /** @param {LiveAgentCount} count @returns {[string, (team: typeof total) => Child]} */
    const column = (count) => [
      t(`live_group.${count}`),
      (team) => marked(number(team[count]), count === "too_long" && team[count] ? 1 : 0),
    ];
    const counts = /** @type {const} */ (["free", "full", "unavailable", "too_long", "offline"]).map(column);
    const rows = own.length > 1 ? [total, ...own.filter(({ online }) => online)] : [total];
    return tablePages(
      t("live_widget.teams"),
      rows,
      [[t("agent_team"), (team) => h("span", "two-lines", teamLabel(team))], ...counts],
      room,
    );
  },
};

/** Those who are signed in, if their names are known. Unless all fit on one page, each team has its own. @type {WallboardSection} */
const agents = {
  title: "agents",
  kinds: ["teams", "agents"],
  pages({ agents, teams }, { width, height }) {
    const size = Math.max(1, Math.floor(width / CELL.width) * Math.floor(height / CELL.height));
    const shown = agents.filter(({ is_online, name }) => is_online && name);
    return byTeam(shown, shown.length > size ? teams : []).flatMap((team) =>
      chunks(team.members, size).map((members) => (/** @type {LiveSurface} */ { tools, body }) => {
        const cells = members.map((agent) => h("li", cellAttributes(agent), cellContent(agent)));
        patch(tools, h("strong", {}, team.name));
        patch(body, h("ul", "agent-cells", cells));
      }),
    );
  },
};

/** @type {WallboardSection} */
const flows = {
  title: "live_widget.flows",
  kinds: ["flows"],
  pages(liveState, room) {
    /** @type {[string, (flow: ReturnType<typeof flowStates>[number]) => Child][]} */
    const columns = [
      [t("name"), (flow) => flow.name],
      [t("conversations"), (flow) => number(flow.customers)],
      [t("live_with_bot"), (flow) => number(flow.bots)],
    ];
    return tablePages(t("live_widget.flows"), flowStates(liveState), columns, room);
  },
};

/** @returns {WallboardSection} */
function todayChart() {
  const own = { tools: h("div", { key: "chart" }), body: h("div", { class: "enlarged", key: "chart" }) };
  const show = today(own);
  /** @param {LiveState} liveState @returns {WallboardPage} */
  const page =
    (liveState) =>
    ({ tools, body }) => {
      if (!own.body.isConnected) {
        tools.replaceChildren(own.tools);
        body.replaceChildren(own.body);
      }
      show(liveState);
    };
  return {
    title: "today",
    kinds: ["today"],
    pages: (liveState) => (liveState.picture.curves.size ? [page(liveState)] : []),
  };
}

/** Those that need nothing but the snapshot. */
export const snapshotSections = () => [queues, teams, agents, todayChart(), flows];
