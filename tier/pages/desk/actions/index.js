// The dialogs, editor tools and menu of an open conversation. They load when the first conversation opens.

import "../load-styles.js";
import { t } from "../../lib/text.js";
import { directory } from "../../shell/session.js";
import { listShortcuts } from "../../shell/shortcuts.js";
import { canWait } from "../case/can-wait.js";
import { block } from "./block-customer.js";
import { openMenu } from "./menu.js";
import { redact, selectedPassage } from "./redact.js";
import { askSnooze, snooze } from "./snooze.js";
import { editTags } from "./tags.js";
import { dispose } from "./wrap-up.js";

export { caseAtDesk } from "../case/at-desk.js";
export { announceState, askHold, askToLeaveUnsent, pauseCase, takeHere } from "../case/pause.js";
export { storedDraft } from "../case/stored-draft.js";
export { addKeyHandlers, mentionedIn } from "../editor/key-handlers.js";
export { lengthCounter } from "../editor/length-counter.js";
export { chooseTemplate } from "../editor/reply-templates.js";
export { addAssistance } from "./assistance.js";
export { endWithUndo } from "./end-with-undo.js";
export { transfer } from "./transfer.js";
export { completeUnseen, isWrapUpEmpty, wrapUp } from "./wrap-up.js";

/** @param {Summary} one @param {import("../conversation/reader.js").Reader} reader */
export async function callFrom(one, reader, wantsOther = false) {
  const { callCustomer } = await import("../../calls/dial.js");
  await callCustomer({ contact: one.root, continues: one.id, suggested: reader.news?.details.form.phone }, wantsOther);
}

/**
 * @param {Element} anchor @param {Summary} one @param {import("../conversation/reader.js").Reader} reader
 * @param {() => void} next @param {Parameters<typeof openMenu>[1]} caseItems
 */
export function showMore(anchor, one, reader, next, caseItems = []) {
  const isLive = one.stage === "assigned";
  const passage = selectedPassage(reader);

  async function putOff() {
    const until = await askSnooze();
    if (!until) return;
    await snooze(one, until);
    next();
  }

  const continueOnOtherChannel = async () => (await import("./start-conversation.js")).continueOnOtherChannel(one);
  const hasOtherChannel = directory.apps.some((touchpoint) => touchpoint !== one.touchpoint);
  const mayCall = directory.lines.length > 0 && one.channel !== "voice";
  openMenu(anchor, [
    { label: t("tags"), icon: "tag", act: () => editTags(one) },
    isLive && !one.call && !canWait(one) && !one.snoozed_until && { label: t("snooze"), icon: "history", act: putOff },
    Boolean(one.snoozed_until) && { label: t("end_snooze"), icon: "history", act: () => snooze(one, null) },
    isLive && { label: t("disposition"), icon: "check", act: () => dispose(one) },
    directory.has_manual_rules && { label: t("run_rule"), icon: "next", act: () => reader.runRule() },
    ...caseItems,
    isLive && hasOtherChannel && { label: t("other_channel"), icon: "forward", act: continueOnOtherChannel },
    isLive && mayCall && { label: t("call_other"), icon: "phone", act: () => callFrom(one, reader, true) },
    { label: t(passage ? "redact_selection" : "redact_message"), icon: "bin", act: () => redact(reader, passage) },
    isLive && { label: t("block_customer"), icon: "block", act: () => block(one) },
    { label: t("shortcuts"), icon: "keys", act: listShortcuts },
  ]);
}
