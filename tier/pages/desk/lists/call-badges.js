// A call's badges in any list: its state or outcome, and the caller ID.

import { h } from "../../lib/dom.js";
import { t, word } from "../../lib/text.js";
import { directory } from "../../shell/session.js";

/** Its outcome, or else its state. Nothing for another conversation. @param {Pick<Summary, "call">} one */
export function callBadge({ call }) {
  if (!call) return null;
  const state = call.outcome || call.state;
  return h("span", state === "talking" || state === "completed" ? "tag good" : "tag warm", word("call", state));
}

/** The customer's number. Where that is the contact's name already, the name that the network gives. @param {Summary} one */
export const numberOf = ({ number, name, unverified_name }) =>
  number && (number === name ? unverified_name && h("bdi", {}, unverified_name) : h("bdi", { dir: "ltr" }, number));

/** Nothing for a call that the customer has made. @param {Summary} one */
export function directionBadge({ call }) {
  if (call?.direction === "outbound") return h("span", "tag", t("call_outbound"));
  return call?.direction === "callback" && h("span", "tag warm", t("callback"));
}

/** Caller ID is not verified, so neither is the contact that it matches. @param {Summary} one */
export const callerBadges = (one) => [
  directionBadge(one),
  one.call?.direction !== "outbound" && h("span", "tag", t(one.number ? "caller_id" : "caller_withheld")),
];

/** @param {Summary} one */
export const simulatedBadge = (one) =>
  directory.lines.some(({ touchpoint, is_simulated }) => is_simulated && touchpoint === one.touchpoint) &&
  h("span", "tag", t("simulated_phone"));
