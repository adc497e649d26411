// One list of everything that needs the supervisor. Each entry leads to its remedy.

import { openMenu } from "../../desk/actions/menu.js";
import { arrows, h, patch } from "../../lib/dom.js";
import { number, t } from "../../lib/text.js";
import { has, hasForQueue } from "../../shell/rights.js";
import { url } from "../../shell/session.js";
import { LOOKS, levelName, levelTag } from "../alert-levels.js";
import { problemContent } from "../problem-labels.js";
import { problemsOf } from "../state/problems.js";
import { none } from "../widget-parts.js";
import { queueMenuItems, setPaused } from "./queues.js";

const SHOWN_MAX = 50;
/** @type {LiveLevel[]} */
const LEVELS = [2, 1];

/** @param {Element} anchor @param {LiveQueueState} queue @param {LiveState} liveState @param {LiveControls} controls */
function showQueueMenu(anchor, queue, liveState, controls) {
  const canResume = queue.is_paused && hasForQueue("agents.manage", queue.id);
  openMenu(anchor, [
    canResume && { label: t("live_resume"), icon: "play", act: () => setPaused(queue, false) },
    { label: t("live_only_this_queue"), icon: "filter", act: () => controls.choose({ queue: queue.id }) },
    ...queueMenuItems(queue, liveState, controls),
  ]);
}

/** @param {LiveProblem} problem @param {LiveState} liveState @param {LiveControls} controls */
function entry(problem, liveState, controls) {
  const content = problemContent(problem, liveState.now);
  if ("touchpoint" in problem) {
    const href = url(`/admin/touchpoints/${problem.touchpoint.id}/health`);
    return has("touchpoints.manage") ? h("a", { href }, content) : h("div", {}, content);
  }

  /** @param {Event} event */
  const onclick = ({ currentTarget }) => {
    const anchor = /** @type {Element} */ (currentTarget);
    if ("queue" in problem) showQueueMenu(anchor, problem.queue, liveState, controls);
    else controls.showAgent(problem.agent.id, anchor);
  };
  return h("button", { type: "button", "aria-haspopup": "queue" in problem ? "menu" : "dialog", onclick }, content);
}

/** @param {LiveProblem[]} problems @param {LiveLevel} level */
function countTag(problems, level) {
  const count = problems.filter((problem) => problem.level === level).length;
  return (
    count > 0 && h("span", { role: "img", title: `${levelName(level)}: ${count}` }, levelTag(level, number(count)))
  );
}

/** @type {LiveWidgetMaker} */
export function attention({ tools, body, controls, steady }) {
  body.addEventListener("keydown", arrows);
  return (liveState) => {
    const problems = problemsOf(liveState);
    const items = steady.keep(problems.slice(0, SHOWN_MAX), problems).map((problem) => {
      const look = steady.isGone(problem.id) ? "is-gone" : LOOKS[problem.level];
      return h(
        "li",
        { key: problem.id, class: look, "data-agent": "agent" in problem },
        entry(problem, liveState, controls),
      );
    });
    const rest = problems.length - items.length;
    const tags = LEVELS.map((level) => countTag(problems, level));
    // The list is one tab stop, so that the keyboard reaches the agents quickly.
    for (const [at, control] of items.flatMap((item) => item.querySelector("a, button") ?? []).entries()) {
      control.setAttribute("tabindex", at ? "-1" : "0");
      control.toggleAttribute("data-item");
    }
    patch(tools, tags);
    patch(
      body,
      items.length ? h("ul", "live-problems", items) : none(t("live_no_problems")),
      rest > 0 && none(t("live_more_problems", { count: rest })),
    );
  };
}
