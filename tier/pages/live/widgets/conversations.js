// The list of conversations, with its selection.

import { listenButton } from "../../calls/conference/monitor.js";
import { isOverdue, onlineBadge, tagBadges, waitBadge } from "../../desk/lists/badges.js";
import { callBadge, directionBadge, numberOf } from "../../desk/lists/call-badges.js";
import { Selection } from "../../desk/lists/selection.js";
import { bulkActions, supervisorActions } from "../../history/supervisor-actions.js";
import { h, patch } from "../../lib/dom.js";
import { Problem } from "../../lib/net.js";
import { number, span, t, word } from "../../lib/text.js";
import { button, explain } from "../../lib/ui.js";
import { caseLink } from "../../shell/case-labels.js";
import { channel, nameOf, priority, routeTags } from "../../shell/labels.js";
import { areaOf, has, hasForQueue } from "../../shell/rights.js";
import { now } from "../../shell/session.js";
import { address } from "../filter.js";
import { SortedTable } from "../sorted-table.js";
import { none } from "../widget-parts.js";

const TAGS_SHOWN = 2;

/** An unanswered customer is not "in progress", and one in a flow does not wait for an agent. @param {Summary} one */
function stage(one) {
  if (one.call && one.stage === "assigned") return callBadge(one);
  const waits = one.stage !== "flow" && waitBadge(one);
  if (one.stage === "assigned" && one.snoozed_until) return h("span", "tag", t("snoozed"));
  if (one.stage === "assigned" && waits) return h("span", "tags", waits);
  const look = one.owner ? "tag good" : one.stage === "flow" ? "tag" : "tag warm";
  return h("span", "tags", h("span", look, word("stage", one.stage)), isOverdue(one) && waits);
}

/**
 * @param {Selection} selection @param {LiveSlot["steady"]} steady @param {(one: Summary) => boolean} isManaged
 * @param {(agent: string) => string} teamOf @returns {LiveColumn<Summary>[]}
 */
function columns(selection, steady, isManaged, teamOf) {
  /** @param {Summary} one */
  function who(one) {
    const box = h("input", {
      type: "checkbox",
      "data-id": one.id,
      "aria-label": t("select_one", { name: nameOf(one) }),
      disabled: steady.isGone(one.id),
      onclick: ({ shiftKey }) => selection.toggle(one.id, shiftKey),
    });
    const link = h("a", { href: address(`/live/${one.id}`) }, nameOf(one));
    const topic = one.subject || one.preview || numberOf(one);
    return h(
      "div",
      "bar who",
      isManaged(one) && box,
      h("div", {}, link, h("small", "clip", one.case && [caseLink(one.case.number), " "], topic)),
    );
  }

  /** @param {Summary} one */
  const route = (one) =>
    h(
      "span",
      "tags",
      channel(one.channel),
      directionBadge(one),
      routeTags(one),
      priority(one.priority),
      tagBadges(one, TAGS_SHOWN),
    );
  return [
    { label: t("contact"), cell: who },
    { label: t("stage"), cell: (one) => (steady.isGone(one.id) ? h("span", "tag", t("live_gone")) : stage(one)) },
    { label: t("queue"), cell: route },
    { label: t("agent"), cell: (one) => one.owner && one.agent_name },
    { label: t("author.customer"), cell: onlineBadge },
    { label: t("age"), cell: (one) => span(now() - one.started_at), look: "figure" },
    {
      label: t("actions"),
      cell: (one) =>
        !steady.isGone(one.id) && [
          listenButton(one, teamOf(one.owner), "icon"),
          supervisorActions(one, "icon", isManaged(one)),
        ],
      look: "controls",
    },
  ];
}

/** @type {LiveWidgetMaker} */
export function conversations(slot) {
  const { tools, body, steady, controls } = slot;
  /** Leaves out the rows that are kept only to stop the list from moving. @type {Summary[]} */
  let listed = [];
  /** @type {LivePicture["agents"]} */
  let agents = new Map();
  /** @param {string} agent */
  const teamOf = (agent) => agents.get(agent)?.team ?? "";
  /** @param {Summary} one */
  const isManaged = ({ queue, owner }) =>
    hasForQueue("conversations.manage", queue) || areaOf("conversations.manage").teams.includes(teamOf(owner));
  const selection = new Selection(() => listed, slot.redraw);
  const table = new SortedTable(t("conversations"), columns(selection, steady, isManaged, teamOf), slot);
  body.addEventListener("keydown", ({ key }) => key === "Escape" && selection.set([]));

  /** Those that failed stay selected, for another try. */
  function toolbar() {
    const chosen = selection.rows;
    const onclick = () => selection.set(chosen.length < listed.length ? listed : []);
    const status = chosen.length > 0 && t("selected_count", { count: chosen.length });
    return h(
      "div",
      { class: "bar selection", key: "selection" },
      h("label", "bar", h("input", { type: "checkbox", onclick }), t("select_all")),
      h("span", { class: "grow muted", role: "status" }, status),
      chosen.length > 0 && bulkActions(chosen, (failed) => selection.set(failed)),
    );
  }

  /** A box that was pressed no longer follows its attribute, so `patch` cannot set it. */
  function tickBoxes() {
    const count = selection.rows.length;
    for (const box of body.querySelectorAll("input")) {
      const { id } = box.dataset;
      box.checked = id ? selection.has(id) && !steady.isGone(id) : count > 0 && count === listed.length;
      box.indeterminate = !id && count > 0 && count < listed.length;
    }
  }

  return ({ picture }) => {
    const { conversations, outline, list_problem } = picture;
    agents = picture.agents;
    const rows = steady.keep(outline.ids.flatMap((id) => conversations.get(id) ?? []));
    listed = rows.filter((one) => !steady.isGone(one.id) && isManaged(one));
    const shown = number(outline.ids.length);
    const count = number(outline.count);
    patch(
      tools,
      h("small", {}, shown === count ? count : t("live_part_of", { shown, count })),
      controls.isTurned() && button(t("first_page"), () => controls.turn(null)),
      outline.next && button(t("next_page"), () => controls.turn(outline.next)),
    );
    const reason = list_problem ? explain(new Problem(list_problem)) : t("no_conversations");
    patch(body, rows.length ? [has("conversations.manage") && toolbar(), table.draw(rows)] : none(reason));
    tickBoxes();
  };
}
