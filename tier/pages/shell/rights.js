// The user's rights in this domain, and the names of its teams and statuses.

import { word } from "../lib/text.js";
import { directory } from "./session.js";

/** @type {Api.Area} */
const NOWHERE = { is_whole: false, queues: [], teams: [] };

/** Whether the user holds a right for any part of the domain. @param {Api.Right} right */
export const has = (right) => right in directory.rights;

/** @param {Api.Right[]} rights */
export const hasAny = (...rights) => rights.some(has);

/** The part of the domain for which the user holds a right. @param {Api.Right} right */
export const areaOf = (right) => directory.rights[right] ?? NOWHERE;

/** @param {Api.Right} right @param {string} queue */
export const hasForQueue = (right, queue) => areaOf(right).is_whole || areaOf(right).queues.includes(queue);

/** Whether the user holds a right only for some teams, as a team lead does. @param {Api.Right} right */
export const isForTeamsOnly = (right) => areaOf(right).teams.length > 0 && areaOf(right).queues.length === 0;

/** Whether the user can read any conversations or cases: their own, or other people's. */
export const readsConversations = () => hasAny("desk.use", "conversations.view");

/** Whether the user can change any of them. */
export const changesConversations = () => hasAny("desk.use", "conversations.manage");

export const readsContacts = () => hasAny("contacts.search", "contacts.view");

/** The teams that can narrow a list under a right. The lead of a single team needs none. @param {Api.Right} right @returns {Choice[]} */
export function teamChoices(right) {
  const own = directory.teams.filter(({ id }) => !isForTeamsOnly(right) || areaOf(right).teams.includes(id));
  return isForTeamsOnly(right) && own.length === 1 ? [] : own.map(({ id, name }) => [id, name]);
}

/** Empty for a team that was deleted. @param {string} id */
export const teamName = (id) => directory.teams.find((team) => team.id === id)?.name ?? "";

/** The domain's own status for a presence such as `unavailable:Lunch`. @param {string} presence */
export const ownStatus = (presence) => directory.statuses.find(({ reason }) => presence === `unavailable:${reason}`);

/** A status that was deleted shows its reason. @param {string} presence */
export const statusName = (presence) =>
  ownStatus(presence)?.name ?? word("presence", presence.replace("unavailable:", "") || "away");
