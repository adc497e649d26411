// The case of the open conversation: its other conversations in the thread, its side panel and its actions.

import "./load-assets.js";
import { h, patch } from "../../lib/dom.js";
import { coalesce, Problem } from "../../lib/net.js";
import { t } from "../../lib/text.js";
import { attempt } from "../../lib/ui.js";
import { call, directory, on } from "../../shell/session.js";
import { canWait } from "./can-wait.js";
import { macroSection } from "./macros.js";
import { caseMenuItems } from "./menu-items.js";
import { mayEnd } from "./pause.js";

const RETRY_MS = 5000;
/** A new conversation in another thread sends this screen no signal. */
const REFRESH_MS = 30_000;

/** Most chats have nothing beyond their one conversation, and need no request. @param {Summary} one @param {Api.CaseLabel} label */
const hasMore = (one, label) =>
  one.channel === "email" ||
  (canWait(one) && one.owner !== directory.agent) ||
  Boolean(one.call && label.state === "open" && one.stage === "ended") ||
  label.conversation_count > 1 ||
  label.has_details ||
  directory.fields.some(({ entity }) => entity === "case");

/**
 * @typedef {object} Panel
 * @property {(state: "pending" | "on_hold") => Promise<void>} pause
 * @property {() => void} onchange
 * @property {() => void} onremove the case is spam now, or deleted
 * @property {import("../actions/run-rule.js").FillEditor} fillEditor
 */

/**
 * @param {import("../conversation/reader.js").Reader} reader
 * @param {import("../conversation/panel.js").Navigation & Panel} panel @param {AbortSignal} signal
 */
export function caseAtDesk(reader, panel, signal) {
  /** The number and revision that were last requested. */
  let requested = "";
  let readAt = 0;
  let isFollowing = false;
  /** These load with the first case that needs them. @type {ReturnType<typeof import("./details.js").caseDetails> | undefined} */
  let details;
  const side = h("div");
  const macros = macroSection(reader);
  /** @type {import("./menu-items.js").Context} */
  const context = { reload: () => load(), flushed: () => reader.flushed(), hold, update, onremove: panel.onremove };

  const read = () => call("cases/get", { id: reader.news?.summary.case_id });

  async function hold() {
    if (reader.news && (await mayEnd(reader.news.summary.id))) await panel.pause("on_hold");
  }

  /** What the user has not seen keeps the case open. @param {Sparse<Api.CaseUpdate>} changes */
  async function update(changes) {
    const { case_id: id, last_text, case: label } = reader.news?.summary ?? {};
    await reader.flushed();
    try {
      await call("cases/update", { id, update: { last_text, failure: label?.failure, ...changes } });
    } finally {
      // The change may have put the case out of the user's reach.
      await load().catch(() => {});
    }
  }

  const load = coalesce(async () => {
    readAt = Date.now();
    const [detail, { caseDetails }] = await Promise.all([read(), import("./details.js")]);
    if (signal.aborted) return;
    details ??= caseDetails(reader, context, signal);
    reader.showCase(detail);
    patch(side, details.show(detail, Boolean(panel.showsFacts) || canWait(reader.news?.summary)));
    panel.onchange();
    followLatest(detail);
  });

  /** An ended conversation gives way to the one in which its case continues. @param {Api.CaseDetail} detail */
  function followLatest({ conversation, conversations }) {
    const one = reader.news?.summary;
    const isOver = one?.stage === "ended" && (canWait(one) || panel.showsFacts) && one.id !== conversation;
    if (!isOver || isFollowing || !conversations.some(({ id }) => id === conversation)) return;
    isFollowing = true;
    attempt(() => panel.follow(conversation));
  }

  /** @param {unknown} error */
  function retryLater(error) {
    if (!Problem.of(error).passing) throw error;
    setTimeout(() => signal.aborted || reload(), RETRY_MS);
  }

  const reload = () => attempt(() => load().catch(retryLater));
  const isUnattended = () => !directory.agent || reader.news?.summary.owner !== directory.agent;

  reader.aboveCard.append(side, macros.element);
  reader.fillEditor = panel.fillEditor;
  on(["second"], () => reader.case && isUnattended() && Date.now() - readAt > REFRESH_MS && reload(), signal);

  return {
    /** @param {Summary} one @param {boolean} isMine */
    show(one, isMine) {
      macros.show(one.id, isMine || Boolean(details?.isFree(one)));
      if (!one.case || !(reader.case || panel.showsFacts || hasMore(one, one.case))) return;
      const current = `${one.case.number} ${one.case.revision}`;
      if (current !== requested) reload();
      requested = current;
    },
    /** @param {Summary} one @returns {ReturnType<typeof caseMenuItems>} */
    menuItems(one) {
      if (!one.case) return [];
      const isLiveChat = one.stage === "assigned" && !one.call && one.origin !== "external" && !canWait(one);
      return [
        isLiveChat && { label: t("set_pending"), icon: "pending", act: () => panel.pause("pending") },
        ...reader.senderItems(),
        ...caseMenuItems(read, context, canWait(one)),
      ];
    },
    /** The buttons for a case that the user does not have at the desk. @param {Summary} one @param {() => Promise<void>} askHold */
    actions: (one, askHold) => details?.actions(one, askHold),
    /** Where such a case is. `undefined` for a conversation that is merely over. @param {Summary} one @param {HTMLElement} takeButton */
    standing(one, takeButton) {
      if (details) return canWait(one) || panel.showsFacts || one.call ? details.standing(one, takeButton) : undefined;
      return one.case && (panel.showsFacts || hasMore(one, one.case)) ? null : undefined;
    },
    /** @param {Summary} one */
    mayTake: (one) => details?.mayTake(one),
    /** Asks for the required fields that are empty. False if the user cancels. */
    async completeFields() {
      if (!directory.fields.some(({ is_required }) => is_required)) return true;
      return (await import("./edit.js")).completeFields(await read(), context);
    },
  };
}
