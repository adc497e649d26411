// The queues, worst first.

import { openMenu } from "../../desk/actions/menu.js";
import { ask } from "../../lib/dialog.js";
import { h, patch } from "../../lib/dom.js";
import { number, span, t, word } from "../../lib/text.js";
import { button, iconButton } from "../../lib/ui.js";
import { hasForQueue } from "../../shell/rights.js";
import { call, navigate, url } from "../../shell/session.js";
import { addAgent } from "../agents/staffing.js";
import { LOOKS, levelTag, marked } from "../alert-levels.js";
import { longestWait, periodName } from "../queue-labels.js";
import { SortedTable } from "../sorted-table.js";
import { PERIODS, periodOf } from "../state/filtering.js";
import { isQuiet } from "../state/queue-state.js";
import { annotated, commonTarget, mixedTarget, none, percent, pressable, segments } from "../widget-parts.js";

/** A list of up to this many queues is never collapsed. */
const UNFOLDED_MAX = 6;

/** @param {LiveQueueState} one @param {boolean} paused */
export const setPaused = ({ id }, paused) => call("Supervisor/PauseQueue", { queue: id, paused });

/** @param {LiveQueueState} one */
const askPause = (one) =>
  ask(t("live_pause_title", { name: one.name }), {
    text: t("live_pause_text"),
    verb: t("live_pause"),
    action: () => setPaused(one, true),
  });

/** @param {LiveQueueState} one @param {LiveState} liveState @param {LiveControls} controls @returns {Parameters<typeof openMenu>[1]} */
export function queueMenuItems(one, { picture }, controls) {
  const report = url("/reports/queues-dashboard", { span: "today", queue: one.id });
  return [
    hasForQueue("agents.manage", one.id) && {
      label: t("live_add_agent"),
      icon: "person",
      act: () => addAgent(one, picture),
    },
    { label: t("live_own_thresholds"), icon: "flag", act: () => controls.openThresholds(one.id) },
    hasForQueue("reports.view", one.id) && { label: t("live_report"), icon: "live", act: () => navigate(report) },
  ];
}

/** @param {LiveQueueState} one */
function waitCell(one) {
  const { figure, isInbox } = longestWait(one, true);
  return annotated(figure, isInbox && t("inbox"));
}

/** @param {LiveQueueState} one */
function serviceLevel({ periodService, targets, levels }) {
  const target = targets.length > 0 && (commonTarget(targets) || mixedTarget(periodService.target));
  return annotated(marked(percent(periodService.level), levels.periodService), target);
}

/** A queue that gets transfers has more work than its inbound conversations. @param {LiveQueueState} one */
function demand({ inbound, offered }) {
  const remark = h("span", { title: t("live_offered_about") }, t("live_offered", { count: offered }));
  return annotated(number(inbound), offered !== inbound && remark);
}

/** @param {LiveControls} controls @param {() => LiveState} liveState @returns {LiveColumn<LiveQueueState>[]} */
function columns(controls, liveState) {
  /** @param {LiveQueueState} one */
  const name = (one) => [
    pressable(one.name, () => controls.choose({ queue: one.id }), t("live_only_this_queue")),
    " ",
    h(
      "span",
      "tags badges",
      levelTag(one.level),
      one.is_paused && h("span", "tag warm", t("live_paused")),
      !one.is_open && h("span", "tag", t("live_closed")),
      one.isStalled && !one.is_paused && h("span", "tag warm", t("live_nobody_available")),
    ),
  ];

  /** @param {LiveQueueState} one */
  function showMore(one) {
    const anchor = document.querySelector(`[data-queue="${one.id}"]`) ?? document.body;
    openMenu(anchor, queueMenuItems(one, liveState(), controls));
  }

  /** @param {LiveQueueState} one */
  function actions(one) {
    const more = iconButton("more", t("more_actions"), () => showMore(one));
    more.ariaHasPopup = "menu";
    more.dataset.queue = one.id;
    const pausing = one.is_paused
      ? button(t("live_resume"), () => setPaused(one, false))
      : button(t("live_pause"), () => askPause(one));
    return [hasForQueue("agents.manage", one.id) && pausing, more];
  }

  /** @param {TextKey} label @param {"working" | "answered" | "abandoned"} name @returns {LiveColumn<LiveQueueState>} */
  const count = (label, name) => ({
    label: t(label),
    cell: (one) => number(one[name]),
    order: (one) => one[name],
    look: "figure",
  });

  /** @param {TextKey} label @param {"meanWaitMs" | "meanHandlingMs"} name @returns {LiveColumn<LiveQueueState>} */
  const time = (label, name) => ({
    label: t(label),
    cell: (one) => span(one[name], true),
    order: (one) => one[name],
    look: "figure",
  });

  return [
    { label: t("queue"), cell: name, order: (one) => one.name },
    {
      label: t("waiting"),
      cell: (one) => marked(number(one.waiting), one.levels.waiting),
      order: (one) => one.waiting,
      look: "figure",
    },
    { label: t("longest_wait"), cell: waitCell, order: (one) => one.queuedMs ?? one.inboxMs, look: "figure" },
    {
      label: t("live_service"),
      cell: serviceLevel,
      order: (one) => one.periodService.level,
      look: "figure",
    },
    {
      label: t("live_spare_capacity"),
      cell: (one) =>
        annotated(
          h(
            "span",
            { title: one.is_paused ? t("live_no_offers") : word("channel", one.channel) },
            one.places == null ? "–" : number(one.places),
          ),
          t("available_count", { count: one.available.length }),
        ),
      order: (one) => one.places,
      look: "figure",
    },
    {
      label: t("live_unanswered"),
      cell: (one) =>
        annotated(number(one.unanswered), one.levels.reply > 0 && marked(span(one.replyMs), one.levels.reply)),
      order: (one) => one.unanswered,
      look: "figure",
    },
    count("in_progress", "working"),
    { label: t("live_inbound"), cell: demand, order: (one) => one.inbound, look: "figure" },
    count("answered", "answered"),
    count("live_abandoned", "abandoned"),
    time("live_answer_wait", "meanWaitMs"),
    time("average_handle_time", "meanHandlingMs"),
    { label: t("actions"), cell: actions, look: "controls" },
  ];
}

/** @type {LiveWidgetMaker} */
export function queues(slot) {
  const { tools, body, controls, steady } = slot;
  /** @type {LiveState} */
  let last;
  let showsQuiet = false;
  const table = new SortedTable(
    t("queues"),
    columns(controls, () => last),
    slot,
  );

  function toggleQuiet() {
    showsQuiet = !showsQuiet;
    steady.forget();
    slot.redraw();
  }

  return (liveState) => {
    last = liveState;
    const quiet = liveState.queues.length > UNFOLDED_MAX ? liveState.queues.filter(isQuiet) : [];
    const unfolded = liveState.queues.filter((one) => showsQuiet || !quiet.includes(one));
    const rows = steady.keep(table.sort(unfolded), liveState.queues);
    const period = periodOf(liveState.filter);
    const periods = PERIODS.map((one) => /** @type {Choice} */ ([one, periodName(one)]));
    const folding = t("live_quiet_queues", { count: quiet.length });
    patch(
      tools,
      quiet.length > 0 && h("button", { type: "button", "aria-expanded": showsQuiet, onclick: toggleQuiet }, folding),
      segments(t("live_period"), periods, period, (one) => controls.choose({ period: one })),
    );
    const nothing = none(t(quiet.length ? "live_all_quiet" : "no_match"));
    patch(body, rows.length ? table.draw(rows, ({ level }) => LOOKS[level]) : nothing);
  };
}
