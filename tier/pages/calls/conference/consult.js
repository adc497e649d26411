// The choice of a colleague or an outside number to consult.

import "./load-texts.js";
import { outsideOptions } from "../../desk/actions/transfer.js";
import { listTargets } from "../../desk/actions/transfer-targets.js";
import { pickInPopover } from "../../desk/popover.js";
import { fold } from "../../lib/folding.js";
import { t } from "../../lib/text.js";
import { call, directory } from "../../shell/session.js";

/** @typedef {import("../../lib/pick-list.js").Option<{agent: string} | {number: string}>} Option */
/** @typedef {import("../../desk/actions/transfer-targets.js").AgentTarget} Colleague */

/** Few enough for the hint below them to stay in view. */
const SUGGESTIONS_MAX = 5;
const MATCHES_MAX = 15;

/** Those who are on a call come last. @param {Summary} one */
async function fetchColleagues({ owner, channel }) {
  const [available, busyIds] = await Promise.all([call("agents/load"), call("conferences/busy-agents")]);
  const busy = new Set(busyIds);
  const others = available.filter(({ id }) => id !== owner);
  const targets = listTargets(others, [], [channel]);
  targets.agents.sort((one, other) => Number(busy.has(one.id)) - Number(busy.has(other.id)));
  return { targets, busy };
}

/** Those with the text in their own name come before the members of such a queue. @param {Colleague[]} all @param {string} wanted */
function findColleagues(all, wanted) {
  const matches = (/** @type {{name: string}} */ { name }) => fold(name).includes(wanted);
  const queues = new Set(directory.queues.filter(matches).map(({ id }) => id));
  const members = all.filter((colleague) => colleague.queues.some((id) => queues.has(id)));
  return [...new Set([...all.filter(matches), ...members])];
}

/** @param {Colleague} colleague @param {boolean} isBusy @param {string} wanted @returns {Option} */
function colleagueOption({ id, name, room, queues }, isBusy, wanted) {
  const state = t(isBusy ? "consult_busy" : room ? "consult_free" : "consult_full");
  const queueNames = directory.queues.filter((queue) => queues.includes(queue.id)).map((queue) => queue.name);
  queueNames.sort((one, other) => Number(fold(other).includes(wanted)) - Number(fold(one).includes(wanted)));
  const detail = [state, queueNames.slice(0, 3).join(", ")].filter(Boolean).join(" · ");
  return { label: name, detail, value: { agent: id } };
}

/** @param {Summary} one @param {Element | null} anchor */
export async function consult(one, anchor) {
  const colleagues = fetchColleagues(one);
  let hint = "";

  /** @param {string} query @returns {Promise<Option[]>} */
  async function search(query) {
    const { targets, busy } = await colleagues;
    const wanted = fold(query.trim());
    const found = findColleagues(targets.agents, wanted);
    const max = wanted ? MATCHES_MAX : SUGGESTIONS_MAX;
    const shown = found.slice(0, max).map((agent) => colleagueOption(agent, busy.has(agent.id), wanted));
    const count = found.length - shown.length;
    hint = [count > 0 && t("consult_more", { count }), t("consult_hint")].filter(Boolean).join(" ");
    // Enter dials a typed number, even if a queue has those digits in its name.
    return [...outsideOptions(query), ...shown];
  }

  const options = { search, hint: () => hint, none: t("consult_nobody") };
  const target = await pickInPopover(anchor, t("consult_title"), options);
  if (target) await call("conferences/invite", { conversation: one.id, ...target });
}
