// A transfer to an agent, a queue or an inbox, with a note for the next agent.

import "../load-styles.js";
import { pick } from "../../lib/dialog.js";
import { h } from "../../lib/dom.js";
import { fold } from "../../lib/folding.js";
import { randomId } from "../../lib/net.js";
import { t, word } from "../../lib/text.js";
import { toast } from "../../lib/ui.js";
import { named } from "../../shell/labels.js";
import { call, directory } from "../../shell/session.js";

/** @typedef {{agent: string} | {queue: string} | {inbox: string}} Target */

/**
 * Sorted by spare capacity. An agent at capacity can still be chosen if the workspace allows it.
 * @param {Summary[]} rows @param {string} owner @returns {Promise<{label: string, detail: string, value: Target}[]>}
 */
async function listTargets(rows, owner) {
  const all = await call("agents/load");
  const available = all
    .filter(({ id, load }) => id !== owner && rows.some(({ channel }) => channel in load.places))
    .map((agent) => ({ ...agent, room: Math.min(...rows.map(({ channel }) => agent.load.places[channel] ?? 0)) }))
    .sort((one, other) => other.room - one.room || one.name.localeCompare(other.name, [], { numeric: true }));

  /** @param {typeof available[number]} agent */
  function loadOf({ room, load }) {
    const state = room ? t("load_room", { count: room }) : t("load_full");
    return `${t("agent")} · ${state}, ${t("load_has", { count: load.conversations })}`;
  }

  /** @param {string} queue */
  function staffOf(queue) {
    const members = available.filter(({ queues }) => queues.includes(queue));
    const places = t("load_spare_capacity", { count: members.reduce((total, { room }) => total + room, 0) });
    return `${t("queue")} · ${t("available_count", { count: members.length })}, ${places}`;
  }

  const queues = named(directory.queues);
  const inboxes = rows.some(({ call }) => call) ? [] : queues;
  return [
    ...available.map((agent) => ({ label: agent.name, detail: loadOf(agent), value: { agent: agent.id } })),
    ...queues.map(([queue, label]) => ({ label, detail: staffOf(queue), value: { queue } })),
    ...inboxes.map(([inbox, label]) => ({ label, detail: t("inbox"), value: { inbox } })),
  ];
}

/**
 * The dialog opens at once, so that the keys typed next land in its search.
 * @param {Summary[]} rows @param {string} owner is no target
 */
export async function askTransfer(rows, owner = "") {
  const targets = listTargets(rows, owner);
  const picked = pick(t("transfer_to"), async (query) =>
    (await targets).filter(({ label, detail }) => fold(`${label} ${detail.split(" · ")[0]}`).includes(fold(query))),
  );
  const note = h("textarea", { rows: 2, dir: "auto", placeholder: t("transfer_note_hint") });
  const search = document.activeElement?.closest("form");
  search?.before(h("label", "field transfer-note", t("transfer_note"), note));
  const target = await picked;
  return target && { target, note: note.value.trim() };
}

/** Before the transfer, while the conversation is still the sender's. @param {Summary} one @param {string} text */
export async function sendNote({ id }, text) {
  if (text) await call("conversations/send", { conversation: id, id: randomId(), text, note: true });
}

/** @param {Summary} one @param {(target: Target) => Promise<Cluster.Responses["AgentDesk/Transfer"]>} send */
export async function transfer(one, send) {
  const chosen = await askTransfer([one], one.owner);
  if (!chosen) return;
  await sendNote(one, chosen.note);
  const receipt = await send(chosen.target);
  if (receipt?.warning) toast(word("warning", receipt.warning));
}
