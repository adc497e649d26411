// The choice of a colleague or an outside number to consult.

import "./load-texts.js";
import { outsideOptions } from "../../desk/actions/transfer.js";
import { findTargets, listTargets } from "../../desk/actions/transfer-targets.js";
import { pickInPopover } from "../../desk/popover.js";
import { t } from "../../lib/text.js";
import { call, directory } from "../../shell/session.js";

/** @typedef {import("../../lib/pick-list.js").Option<{agent: string} | {number: string}>} Option */

/** Those who are on a call come last. @param {Summary} one */
async function fetchColleagues({ owner, channel }) {
  const [available, busyIds] = await Promise.all([call("agents/load"), call("conferences/busy-agents")]);
  const busy = new Set(busyIds);
  const others = available.filter(({ id }) => id !== owner);
  const targets = listTargets(others, [], [channel]);
  targets.agents.sort((one, other) => Number(busy.has(one.id)) - Number(busy.has(other.id)));
  return { targets, busy };
}

/** @param {import("../../desk/actions/transfer-targets.js").AgentTarget} agent @param {boolean} isBusy @returns {Option} */
function colleagueOption({ id, name, room, queues }, isBusy) {
  const state = t(isBusy ? "consult_busy" : room ? "consult_free" : "consult_full");
  const queueNames = directory.queues.filter((queue) => queues.includes(queue.id)).map((queue) => queue.name);
  const detail = [state, queueNames.slice(0, 3).join(", ")].filter(Boolean).join(" · ");
  return { label: name, detail, value: { agent: id } };
}

/** @param {Summary} one @param {Element | null} anchor */
export async function consult(one, anchor) {
  const colleagues = fetchColleagues(one);

  /** @param {string} query @returns {Promise<Option[]>} */
  async function search(query) {
    const { targets, busy } = await colleagues;
    const found = findTargets(targets, query).agents.map((agent) => colleagueOption(agent, busy.has(agent.id)));
    return [...found, ...outsideOptions(query)];
  }

  const options = { search, hint: () => t("consult_hint"), none: t("consult_nobody") };
  const target = await pickInPopover(anchor, t("consult_title"), options);
  if (target) await call("conferences/invite", { conversation: one.id, ...target });
}
