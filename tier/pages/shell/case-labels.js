// The labels that all screens use for a case: its number, its state and its deadlines.

import { h } from "../lib/dom.js";
import { icon } from "../lib/icons.js";
import { dateTime, span, t, word } from "../lib/text.js";
import { directory, now, url } from "./session.js";

/** @type {Fields} */
const LOOKS = { open: "warm", solved: "good" };

/** @param {number} number */
export const caseUrl = (number) => url(`/cases/${number}`);

/** @param {number} number */
export const caseLink = (number) =>
  h("a", { class: "case-number", href: caseUrl(number), title: t("case_numbered", { number }) }, `#${number}`);

/** The priority of a live conversation is its case's. @param {Summary} one */
export const priorityOf = (one) => (one.case && one.stage !== "ended" ? one.case.priority : one.priority);

/** @param {string} state */
export const caseStateName = (state) => word("case_state", state);

/** @param {string} state */
export const caseStateTag = (state) => h("span", `tag ${LOOKS[state] ?? ""}`, caseStateName(state));

/** The time left, or the time overdue. Nothing without a deadline. @param {Api.SlaDeadline | null | undefined} deadline */
export function deadlineTag(deadline) {
  if (!deadline) return null;
  const { due_at, warning_at } = deadline;
  const target = word("deadline_target", deadline.target);
  if (!due_at) return h("span", { class: "tag deadline", title: target }, t("deadline_paused"));
  const isMissed = due_at <= now();
  const isNear = Boolean(warning_at && warning_at <= now());
  return h(
    "span",
    { class: `tag deadline ${isMissed ? "bad" : isNear ? "warm" : ""}`, title: `${target}: ${dateTime(due_at)}` },
    (isMissed || isNear) && icon("warning"),
    t(isMissed ? "deadline_overdue" : "deadline_due", { time: span(Math.abs(due_at - now())) }),
  );
}

/** What sets a case apart in a list: a message has failed, or it waits for the reader. @param {Pick<Api.CaseLabel, "failure" | "reservation" | "owner"> | null} label */
export const caseFlags = (label) => [
  label?.failure === "new" && h("span", "tag bad", icon("warning"), t("case_undelivered")),
  Boolean(label?.reservation) && label?.owner === directory.agent && h("span", "tag good", t("case_yours")),
];
