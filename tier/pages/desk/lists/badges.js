// A conversation's badges in any list: the customer's wait, whether the customer is online, and the tags.

import { h } from "../../lib/dom.js";
import { icon } from "../../lib/icons.js";
import { moment, span, t } from "../../lib/text.js";
import { directory, now } from "../../shell/session.js";

/** Moving to another page of the site takes less time than this. */
const GONE_MS = 10_000;

/** Whether the customer has waited beyond the channel's reply target. @param {Summary} one */
export function isOverdue({ waits_since, channel }) {
  const minutes = directory.domain.settings.reply_target_minutes[channel];
  return Boolean(waits_since && minutes && now() - waits_since > minutes * 60_000);
}

/** Nothing if the customer has a reply. @param {Summary} one */
export function waitBadge(one) {
  if (!one.waits_since || one.snoozed_until || one.stage === "wrapping") return null;
  const isMine = one.owner && one.owner === directory.agent;
  const text = t(isMine ? "waits_for_you" : "waits_for_answer", { time: span(now() - one.waits_since) });
  if (!isOverdue(one)) return h("small", "waits", text);
  const late = t("past_target");
  return h("small", { class: "waits overdue", title: late }, icon("warning"), text, h("span", "unseen", late));
}

/** The wait, else the rest of a snooze, else the age. @param {Summary} one */
export function timeBadge(one) {
  const until = one.snoozed_until;
  if (until) return h("small", { title: moment(until) }, t("snoozed_for", { time: span(until - now()) }));
  return waitBadge(one) ?? h("small", {}, span(now() - one.started_at));
}

/** Nothing while the customer is there, or if that is not known. @param {Summary} one */
export function leftBadge({ attendance }) {
  if (attendance?.state !== "left") return null;
  if (!attendance.at) return h("span", "tag", t("customer_gone"));
  const gone = now() - attendance.at;
  return gone < GONE_MS ? null : h("span", "tag", t("customer_left", { time: span(gone) }));
}

/** "Online", or "Left 2 min ago". @param {Summary} one */
export const onlineBadge = (one) => one.attendance && (leftBadge(one) ?? h("span", "tag good", t("customer_here")));

/** The first tags, and the number of the others. @param {Summary} one */
export function tagBadges({ tags = [] }, shown = tags.length) {
  const others = tags.slice(shown);
  return [
    tags.slice(0, shown).map((tag) => h("span", "tag label", h("bdi", "clip", tag))),
    others.length > 0 && h("span", { class: "tag label", title: others.join(", ") }, `+${others.length}`),
  ];
}

/** The longest wait first and the snoozed last; the others keep their order. @param {Summary[]} rows */
export function byWait(rows) {
  const answered = Number.MAX_SAFE_INTEGER / 2;
  const rank = (/** @type {Summary} */ { snoozed_until, waits_since, stage }) =>
    snoozed_until ? answered + snoozed_until : (stage !== "wrapping" && waits_since) || answered;
  return rows.toSorted((one, other) => rank(one) - rank(other));
}
