// Taking a case, and setting it to pending or on hold, which ends its conversation and frees the agent's capacity.

import "./load-assets.js";
import { ask } from "../../lib/dialog.js";
import { h } from "../../lib/dom.js";
import { Problem } from "../../lib/net.js";
import { fill, t, word } from "../../lib/text.js";
import { toast } from "../../lib/ui.js";
import { caseUrl } from "../../shell/case-labels.js";
import { call, desk, QUIET } from "../../shell/session.js";
import { askUntil } from "../actions/snooze.js";
import { hasEmailDraft } from "../email/reply-headers.js";

const HOLD_DAYS_MAX = 365;

/** @typedef {{state: "pending" | "on_hold", until?: number | null, last_text: number, failure?: Api.CaseFailure}} Pause */

/** The time at which the case comes back; null for none, and undefined if the user cancels. */
export const askHold = () =>
  askUntil({ title: t("hold_title"), hint: t("hold_hint"), days: HOLD_DAYS_MAX, withoutTime: t("hold_without_time") });

/** Whether the agent wants to give the case up although their reply is still a draft. */
export const askToLeaveUnsent = () =>
  ask(t("unsent_reply"), { text: t("unsent_reply_text"), verb: t("unsent_reply_leave"), danger: true, action() {} });

/** An e-mail cannot be sent once its conversation has ended, so a draft needs the agent's consent. @param {string} conversation */
export const mayEnd = async (conversation) => !hasEmailDraft(conversation) || Boolean(await askToLeaveUnsent());

/** @param {Summary} one @param {Partial<Api.CaseUpdate>} update */
export const updateCaseOf = (one, update) => call("cases/update", { id: one.case_id, update });

/** The conversation leaves the desk, so a notice says where its case is. @param {number} number @param {Api.CaseState} state */
export const announceState = (number, state) =>
  toast(`${fill(word("case_is", state), { number })} `, h("a", { href: caseUrl(number) }, t("open")));

/** @param {Summary} one @param {Pause} pause */
export async function pauseCase(one, pause) {
  await updateCaseOf(one, pause);
  announceState(one.case?.number ?? 0, pause.state);
}

/** Takes a case without leaving the screen, and returns its conversation. A voicemail has none. @param {string} id */
export async function takeHere(id) {
  if (QUIET.includes(desk.status)) throw new Problem({ reason: "STALE_EPOCH" }, 400);
  return (await call("cases/take", { id, epoch: desk.epoch })).id;
}
