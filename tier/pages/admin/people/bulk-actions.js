// Changes of many people at once. Each resolves to whether it was made.

import { ask } from "../../lib/dialog.js";
import { field } from "../../lib/form.js";
import { choices, t } from "../../lib/text.js";
import { call } from "../../shell/session.js";
import { causeOf, changeAll } from "../components/bulk-changes.js";
import { askWithSearch } from "../components/editable-table.js";
import { chooser } from "../components/searchable-choices.js";
import { queueChoices, ROLES } from "./form.js";
import { invite } from "./invitations.js";

/** The server's limit. */
const PEOPLE_PER_CALL = 50;

/**
 * @param {TextKey} title
 * @param {"people/join" | "people/leave" | "people/set-role" | "people/disable" | "people/enable"} name
 * @param {string[]} ids @param {object} [more] further fields of the request
 */
async function change(title, name, ids, more) {
  await changeAll(t(title), ids, PEOPLE_PER_CALL, async (people) => {
    const leftOut = await call(name, { people, ...more });
    return leftOut.map((one) => ({ name: one.name, cause: causeOf(one.refusal) }));
  });
  return true;
}

/** @param {string[]} ids @param {string[]} queues */
const join = (ids, queues) => change("join_queues", "people/join", ids, { queues });

/** @param {string[]} ids @param {string[]} queues */
export const leave = (ids, queues) => change("leave_queues", "people/leave", ids, { queues });

/** @param {string[]} ids */
const counted = (ids) => t("selected_count", { count: ids.length });

/** @param {TextKey} title @param {TextKey} verb @param {string[]} ids @param {typeof join} apply */
async function withQueues(title, verb, ids, apply) {
  const given = await askWithSearch(t(title), {
    text: counted(ids),
    fields: [field("queues", { type: "several", choices: queueChoices() })],
    verb: t(verb),
    action({ queues }) {
      if (!queues.length) throw new Error(t("choose_queue"));
    },
  });
  return given && apply(ids, given.queues);
}

/** @param {string[]} ids */
async function setRole(ids) {
  const role = field("role", { type: "select", choices: choices("role", ROLES) });
  const given = await ask(t("set_role"), { text: counted(ids), fields: [role], action() {} });
  return given && change("set_role", "people/set-role", ids, given);
}

/** @param {string[]} ids */
async function disable(ids) {
  const text = `${t("disable_text")} ${counted(ids)}`;
  const isSure = await ask(t("disable"), { text, verb: t("disable"), danger: true, action() {} });
  return isSure && change("disable", "people/disable", ids);
}

/** @param {string[]} ids @returns {[TextKey, () => Promise<unknown>][]} */
export const changesOf = (ids) => [
  ["join_queues", () => withQueues("join_queues", "add", ids, join)],
  ["leave_queues", () => withQueues("leave_queues", "remove", ids, leave)],
  ["set_role", () => setRole(ids)],
  ["invite", () => invite(ids).then(() => true)],
  ["disable", () => disable(ids)],
  ["enable", () => change("enable", "people/enable", ids)],
];

/** @param {{id: string, name: string}} queue */
export async function addMembers(queue) {
  const others = await call("people/names", { outside: queue.id });
  /** @type {Choice[]} */
  const all = others.map(({ id, name, email }) => [id, email ? `${name} · ${email}` : name]);
  const given = await ask(t("add_members_to", queue), {
    fields: [field("people", { control: chooser, choices: all })],
    verb: t("add"),
    action({ people }) {
      if (!people.length) throw new Error(t("choose_person"));
    },
  });
  return given && join(given.people, [queue.id]);
}
