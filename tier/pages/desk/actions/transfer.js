// A transfer to an agent, a queue or an inbox, with a note for the next agent.

import { h } from "../../lib/dom.js";
import { randomId } from "../../lib/net.js";
import { t, word } from "../../lib/text.js";
import { toast } from "../../lib/ui.js";
import { call, directory } from "../../shell/session.js";
import { pickInPopover } from "../popover.js";
import { addSummary } from "./assistance.js";
import { findTargets, listTargets } from "./transfer-targets.js";

/** @typedef {{agent: string} | {queue: string} | {inbox: string} | {number: string}} Target */
/** @typedef {import("../../lib/pick-list.js").Option<Target>} Option */

/** @param {Summary[]} rows @param {string} owner */
async function fetchTargets(rows, owner) {
  const colleagues = (await call("agents/load")).filter(({ id }) => id !== owner);
  const queues = directory.queues.filter(({ deleted }) => !deleted);
  const channels = rows.map(({ channel }) => channel);
  return listTargets(colleagues, queues, channels);
}

/** @param {import("./transfer-targets.js").AgentTarget} agent @returns {Option} */
function agentOption({ id, name, room, load }) {
  const state = room ? t("load_room", { count: room }) : t("load_full");
  const detail = `${state}, ${t("load_has", { count: load.conversations })}`;
  return { heading: t("transfer_agents"), label: name, detail, value: { agent: id } };
}

/** @param {import("./transfer-targets.js").QueueTarget} queue @param {boolean} offersInbox @returns {Option} */
function queueOption({ id, name, available, room }, offersInbox) {
  const staff = `${t("available_count", { count: available })}, ${t("load_spare_capacity", { count: room })}`;
  return {
    heading: t(available ? "transfer_queues" : "transfer_unstaffed"),
    label: name,
    detail: available ? staff : t("transfer_would_wait"),
    value: { queue: id },
    alternative: offersInbox ? { label: t("inbox"), value: { inbox: id } } : undefined,
  };
}

/** An option for a search that looks like a phone number. The server reads the number. @param {string} query */
export function outsideOptions(query) {
  const number = query.trim().replace(/^tel:/i, "");
  if (!/\p{Nd}.*\p{Nd}/u.test(number) || /\p{L}/u.test(number)) return [];
  return [{ heading: t("outside_number"), label: number, detail: "", value: { number } }];
}

/**
 * It opens at once, so that the keys typed next land in its search.
 * @param {Summary[]} rows @param {string} owner is no target @param {Element | null} [anchor] it opens beside this
 * @param {Summary} [summarised] the conversation for which a summary is offered
 */
export async function askTransfer(rows, owner = "", anchor, summarised) {
  const targets = fetchTargets(rows, owner);
  const offersInbox = !rows.some(({ call }) => call);
  const mayDial = Boolean(owner) && owner === directory.agent && rows[0].call?.has_audio;
  let hint = "";

  /** @param {string} query */
  async function search(query) {
    const { agents, staffed, unstaffed, hasMore } = findTargets(await targets, query);
    hint = [hasMore && t("transfer_more"), mayDial && t("transfer_number_hint")].filter(Boolean).join(" ");
    const queues = [...staffed, ...unstaffed].map((queue) => queueOption(queue, offersInbox));
    return [...agents.map(agentOption), ...queues, ...(mayDial ? outsideOptions(query) : [])];
  }

  const note = h("textarea", { rows: 2, dir: "auto", placeholder: t("transfer_note_hint") });
  // In a form, so that closing the popover asks before it discards the note.
  const noteField = h("form", "transfer-note", h("label", "field", t("transfer_note"), note));
  const closing = new AbortController();
  const takeSummary = summarised && addSummary(noteField.children[0], summarised, closing.signal);
  const target = await pickInPopover(anchor, t("transfer_to"), { search, hint: () => hint }, noteField);
  closing.abort();
  return target && { target, note: note.value.trim(), summary: takeSummary?.() };
}

/** Before the transfer, while the conversation is still the sender's. @param {Summary} one @param {string} text */
export async function sendNote({ id }, text) {
  if (text) await call("conversations/send", { conversation: id, id: randomId(), text, note: true });
}

/**
 * @param {Summary} one @param {(target: Target) => Promise<Cluster.Responses["AgentDesk/Transfer"]>} send
 * @param {Element | null} [anchor]
 */
export async function transfer(one, send, anchor) {
  const chosen = await askTransfer([one], one.owner, anchor, one);
  if (!chosen) return;
  await sendNote(one, chosen.note);
  if (chosen.summary) await call("conversations/send", { ...chosen.summary, id: randomId() });
  if ("number" in chosen.target) {
    await call("conferences/invite", { conversation: one.id, number: chosen.target.number, takes_over: true });
    return;
  }
  const receipt = await send(chosen.target);
  if (receipt?.warning) toast(word("warning", receipt.warning));
}
