// What all lists of cases show of a case.

import { t } from "../lib/text.js";
import { directory } from "../shell/session.js";

/** @type {Api.CaseRow["state"][]} */
export const UNSOLVED = ["open", "pending", "on_hold"];
/** @type {Api.CaseRow["state"][]} */
export const STATES = [...UNSOLVED, "solved", "closed"];

/** A chat has no subject, and a case that the user may not read comes without any text. @param {Api.CaseRow} row */
export const caseTitle = ({ subject, latest, number }) =>
  subject || latest.preview || t(latest.call?.outcome === "voicemail" ? "call.voicemail" : "case_numbered", { number });

/** The nearest one whose clock runs. @param {Api.CaseRow} row */
export const nextDeadline = ({ deadlines, due_at }) => deadlines.find((one) => due_at && one.due_at === due_at);

/** @param {string} id */
export const queueName = (id) => directory.queues.find((queue) => queue.id === id)?.name ?? "";
