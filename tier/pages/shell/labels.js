// The labels that all screens use for contacts, channels, priorities and statuses.

import { h } from "../lib/dom.js";
import { unoffered } from "../lib/form.js";
import { icon } from "../lib/icons.js";
import { initialsOf, storedPicture } from "../lib/pictures/stored.js";
import { t, word } from "../lib/text.js";
import { attempt } from "../lib/ui.js";
import { ownStatus, statusName, teamChoices } from "./rights.js";
import { directory } from "./session.js";

export { priority } from "./priority-icon.js";

export const CHANNELS = ["chat", "digital_connect", "voice", "sms", "email", "whatsapp", "messenger"];
const DEFAULT_REASONS = ["break", "lunch", "meeting", "away"];
/** The server stops counting beyond this. */
const COUNT_MAX = 999;

/** The number of things that wait behind a link. @param {number} count */
export const countBadge = (count) => h("b", "count", count > COUNT_MAX ? `${COUNT_MAX}+` : count);

/** @typedef {{name: string, unverified_name?: string, visitor: number, is_emergency?: boolean}} Named */

/** @param {Named} contact */
const markOf = ({ is_emergency }) => t(is_emergency ? "emergency_mark" : "unverified");

/** @param {Named} contact */
export function nameOf(contact) {
  const { name, unverified_name, visitor } = contact;
  if (name) return name;
  return unverified_name ? `${unverified_name} ${markOf(contact)}` : t("visitor", { number: visitor });
}

/** A PBX has its own wording for some causes, because it is not a provider and has no sign-in. @template {string} Cause @param {Cause} cause */
export const pbxCause = (cause) => (cause === "credentials" ? "exchange_refuses" : cause);

/** The same for one line: a long name is cut, and its mark is not. @param {Named} contact */
export function clippedName(contact) {
  if (contact.name || !contact.unverified_name) return nameOf(contact);
  return h("span", "marked", h("span", "clip", contact.unverified_name), " ", h("small", {}, markOf(contact)));
}

/** @param {{name: string}} person @param {string} [picture] */
export function avatar({ name }, picture) {
  const content = [initialsOf(name) ?? icon("person"), picture && storedPicture(picture)];
  const hue = (name.codePointAt(0) ?? 0) % 5;
  return h("span", { class: `avatar hue-${hue}`, "aria-hidden": true }, content);
}

/** A channel's icon, in the channel's colour. @param {string} name */
export function channelIcon(name) {
  const known = CHANNELS.includes(name) ? name : "chat";
  const sign = icon(/** @type {import("../lib/icons.js").Icon} */ (known === "digital_connect" ? "app" : known));
  sign.setAttribute("data-channel", known);
  return sign;
}

/** @param {string} name */
export const channel = (name) => h("span", "tag plain", channelIcon(name), word("channel", name));

/** A conversation's queues, or the label of one agent's own line. @param {Summary} one */
export function routeTags({ queues, touchpoint }) {
  const isDedicated = !queues.length && directory.touchpoints.find(({ id }) => id === touchpoint)?.dedicated_agent;
  return isDedicated ? h("span", "tag", t("dedicated")) : queueTags(queues);
}

/** @param {string[]} ids */
export const queueTags = (ids) =>
  ids.map((id) => h("span", "tag", directory.queues.find((queue) => queue.id === id)?.name ?? id));

/** @param {{id: string, name: string, deleted?: boolean}[]} resources @returns {Choice[]} */
export const named = (resources) => resources.filter(({ deleted }) => !deleted).map(({ id, name }) => [id, name]);

/** A filter's choices. @param {Choice[]} choices @returns {Partial<Field>} */
export const anyOf = (choices) => ({ type: "select", choices: [["", t("all")], ...choices] });

/** The same, of choices that may change. @param {() => Choice[]} choices @returns {Partial<Field>} */
export const anyCurrent = (choices) => ({ type: "select", current: () => [["", t("all")], ...choices()] });

/** A filter by team, which is hidden where there is none to choose. @param {Api.Right} right @returns {Field} */
export const teamFilter = (right) => ({
  name: "team",
  label: t("agent_team"),
  ...anyCurrent(() => teamChoices(right)),
  when: ({ team }) => Boolean(team) || teamChoices(right).length > 0,
});

/** A time without a date is today's. @param {string | undefined} date @param {string} time */
function instant(date, time) {
  const [hours, minutes] = time.split(":").map(Number);
  return (date ? new Date(`${date}T00:00`) : new Date()).setHours(hours, minutes, 0, 0);
}

/**
 * Two dates of the reader's time zone, each perhaps with a time. Both ends are included.
 * @param {{from?: string, until?: string, from_time?: string, until_time?: string}} chosen
 */
export const period = ({ from, until, from_time, until_time }) => ({
  from: from || from_time ? instant(from, from_time || "00:00") : null,
  until: until || until_time ? instant(until, until_time || "23:59") + 60_000 : null,
});

/** The statuses that can be chosen: the domain's own, or else the default ones. */
export function offeredPresences() {
  const reasons = directory.statuses.length ? directory.statuses.map(({ reason }) => reason) : DEFAULT_REASONS;
  return ["available", "draining", ...reasons.map((reason) => `unavailable:${reason}`)];
}

/** Puts a dot in the status's colour before its name or menu. @param {string} presence @param {Child} content */
export const withStatusDot = (presence, content) =>
  h("span", { class: `presence ${presence.split(":")[0]}`, "data-colour": ownStatus(presence)?.colour }, content);

/** @param {string} label @param {string} presence @param {(intent: object) => unknown} set */
export function presenceSelect(label, presence, set) {
  /** @param {Event} event */
  function onchange(event) {
    // The reason of an own status may have colons too.
    const [kind, reason] = /** @type {HTMLSelectElement} */ (event.target).value.split(/:(.*)/s);
    attempt(() => set({ [kind]: kind === "draining" ? { next: "away" } : { reason } }));
  }
  const values = [...new Set([...offeredPresences(), presence])];
  const options = values.map((value) => h("option", { value }, statusName(value)));
  return withStatusDot(presence, h("select", { "aria-label": label, value: presence, onchange }, options));
}

const STORED_ID = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/;

unoffered.label = (value) => {
  const resource = [...directory.queues, ...directory.touchpoints].find(({ id }) => id === value);
  if (resource) return resource.deleted ? t("deleted_choice", resource) : resource.name;
  return STORED_ID.test(value) ? t("deleted_unnamed") : value;
};
