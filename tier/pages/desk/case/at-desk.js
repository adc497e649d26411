// The case of the open conversation: its other conversations in the thread, its side panel and its actions.

import "./load-assets.js";
import { h, patch } from "../../lib/dom.js";
import { coalesce, Problem } from "../../lib/net.js";
import { t } from "../../lib/text.js";
import { attempt } from "../../lib/ui.js";
import { call, directory } from "../../shell/session.js";
import { canWait } from "./can-wait.js";
import { macroSection } from "./macros.js";
import { caseMenuItems } from "./menu-items.js";
import { mayEnd } from "./pause.js";

const RETRY_MS = 5000;

/** Most cases have nothing beyond their one conversation, and need no request. @param {Api.CaseLabel} label */
const hasMore = (label) =>
  label.conversation_count > 1 || label.has_details || directory.fields.some(({ entity }) => entity === "case");

/**
 * @param {import("../conversation/reader.js").Reader} reader
 * @param {(state: "pending" | "on_hold") => Promise<void>} pause @param {AbortSignal} signal
 */
export function caseAtDesk(reader, pause, signal) {
  /** The number and revision that were last requested. */
  let requested = "";
  /** @type {ReturnType<typeof import("./thread.js").caseThread> | undefined} */
  let thread;
  const panel = h("div");
  const macros = macroSection(reader);
  /** @type {import("./menu-items.js").Context} */
  const context = { reload: () => load(), flushed: () => reader.flushed(), hold };

  const read = () => call("cases/get", { id: reader.news?.summary.case_id });

  async function hold() {
    if (reader.news && (await mayEnd(reader.news.summary.id))) await pause("on_hold");
  }

  const load = coalesce(async () => {
    const [detail, { caseThread }, { caseSections }] = await Promise.all([
      read(),
      import("./thread.js"),
      import("./side-panel.js"),
    ]);
    if (signal.aborted) return;
    thread ??= caseThread(context, signal, reader);
    thread.show(detail);
    reader.showCase(detail);
    patch(panel, caseSections(detail, context));
  });

  /** @param {unknown} error */
  function retryLater(error) {
    if (!Problem.of(error).passing) throw error;
    setTimeout(() => signal.aborted || attempt(() => load().catch(retryLater)), RETRY_MS);
  }

  reader.aboveCard.append(panel, macros.element);

  return {
    /** @param {Summary} one @param {boolean} isMine */
    show(one, isMine) {
      macros.show(one.id, isMine);
      if (!one.case || !(reader.case || hasMore(one.case))) return;
      const current = `${one.case.number} ${one.case.revision}`;
      if (current !== requested) attempt(() => load().catch(retryLater));
      requested = current;
    },
    /** @param {Summary} one @returns {ReturnType<typeof caseMenuItems>} */
    menuItems(one) {
      if (!one.case) return [];
      const isLiveChat = one.stage === "assigned" && !one.call && one.origin !== "external" && !canWait(one);
      return [
        isLiveChat && { label: t("set_pending"), icon: "pending", act: () => pause("pending") },
        ...caseMenuItems(read, context),
      ];
    },
  };
}
