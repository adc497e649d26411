// A popover with one agent's figures and the supervisor's actions. It is kept up to date while it is open.

import { monitor } from "../../calls/conference/monitor.js";
import { popover } from "../../desk/popover.js";
import { h, patch } from "../../lib/dom.js";
import { number, span, t } from "../../lib/text.js";
import { attempt, button, facts } from "../../lib/ui.js";
import { presenceSelect, queueTags, withStatusDot } from "../../shell/labels.js";
import { has, teamName } from "../../shell/rights.js";
import { call, directory } from "../../shell/session.js";
import { agentFigures } from "../state/agent-state.js";
import { loadBar, statusLabel, statusTimeCell } from "./labels.js";
import { changeQueues, managesAgent, managesQueues } from "./staffing.js";

/** A menu if the user may change the status, and otherwise its name. @param {LiveAgentState} agent */
export function statusControl(agent) {
  const { id, name, is_online, presence } = agent;
  if (!is_online) return h("span", "muted", t("offline"));
  if (!managesAgent(agent)) return withStatusDot(presence, h("span", {}, statusLabel(agent)));
  const set = (/** @type {object} */ intent) => call("Supervisor/SetPresence", { agent: id, intent });
  return presenceSelect(`${t("presence")}: ${name}`, presence, set);
}

/** @param {LiveControls} controls @param {string} agent */
export const listConversationsOf = (controls, agent) => controls.list({ agent, search: "", tag: "", waiting: "" });

/** @param {LiveAgentState} agent @param {LiveState} liveState */
function figures(agent, liveState) {
  const today = agentFigures(liveState);
  return facts([
    [t("presence"), statusControl(agent)],
    [t("live_presence_for"), statusTimeCell(agent)],
    [t("conversations"), agent.load && number(agent.load.conversations)],
    [t("live_load"), loadBar(agent)],
    [t("agent_team"), teamName(agent.team)],
    [t("queues"), agent.queues.length > 0 && h("span", "tags", queueTags(agent.queues))],
    [t("live_handled"), number(today(agent.id, "handled") ?? 0)],
    [t("average_handle_time"), span(today(agent.id, "handling_mean_ms"), true)],
  ]);
}

export class AgentDetails {
  #content = h("div", "agent-details");
  #agent = "";
  /** The call that the agent was on when this opened, if the user may listen to it. */
  #call = "";
  /** @type {HTMLDialogElement | undefined} */
  #dialog;
  /** @type {LiveState | undefined} */
  #liveState;

  /** @param {LiveControls} controls @param {AbortSignal} signal */
  constructor(controls, signal) {
    this.controls = controls;
    signal.addEventListener("abort", () => this.#dialog?.close());
  }

  /** @param {string} id @param {Element} anchor */
  open(id, anchor) {
    const agent = this.#liveState?.picture.agents.get(id);
    if (!this.#liveState || !agent) return;
    this.#agent = id;
    this.#call = "";
    // It opens empty, so that the status menu does not get the focus: one more arrow key would change the status.
    this.#content.replaceChildren();
    this.#dialog = popover(anchor, agent.name, this.#content);
    this.show(this.#liveState);
    if (has("calls.monitor") && directory.browser_phone?.is_available) attempt(() => this.#findCall(id));
  }

  /** @param {string} id */
  async #findCall(id) {
    const conversation = await call("conferences/call-of-agent", { id });
    if (id !== this.#agent || !this.#liveState) return;
    this.#call = conversation ?? "";
    this.show(this.#liveState);
  }

  /** @param {LiveState} liveState */
  show(liveState) {
    this.#liveState = liveState;
    if (!this.#dialog?.open) return;
    const agent = liveState.agents.find(({ id }) => id === this.#agent);
    if (!agent) return this.#dialog.close();

    /** @param {TextKey} label @param {() => unknown} act */
    const action = (label, act) =>
      button(t(label), () => {
        this.#dialog?.close();
        return act();
      });
    const actions = [
      this.#call && action("monitor.listen", () => monitor(this.#call, "listen")),
      this.controls.canList && action("live_list_conversations", () => listConversationsOf(this.controls, agent.id)),
      managesQueues() &&
        managesAgent(agent) &&
        action("live_change_queues", () => changeQueues(agent, liveState.picture)),
    ];
    patch(this.#content, figures(agent, liveState), h("div", "buttons", actions));
  }
}
