// Delays an e-mail for a few seconds, so that the agent can undo the send. It waits in the outbox, which uploads its
// files meanwhile and keeps it through a reload.

import { focus, h, patch } from "../../lib/dom.js";
import { isEmail } from "../../lib/email-input.js";
import { t } from "../../lib/text.js";
import { button } from "../../lib/ui.js";
import { on, url } from "../../shell/session.js";
import { sending } from "../editor/editor.js";
import { bare } from "./reply-headers.js";

const UNDO_MS = 5000;

/** @typedef {{send(content: Omit<Outgoing, "id">): Outgoing, editAgain(message: Outgoing): Promise<void>}} Sender */

const unsentMails = () => sending.waiting.filter(({ letter, upload }) => letter && !upload?.isCancelled);

// A closed tab can neither finish an upload nor show a refusal, so the browser asks first.
addEventListener("beforeunload", (event) => unsentMails().length && event.preventDefault());
// The server takes an id only once, so it does no harm that the outbox sends these again after a reload.
addEventListener("pagehide", () => {
  for (const { files, upload, former, mayLeave, ...mail } of unsentMails()) {
    const uploads = (upload ?? former)?.tokens ?? [];
    const lacksFiles = upload?.next || (former && !uploads.length);
    if (!lacksFiles) navigator.sendBeacon(url("/api/conversations/send"), JSON.stringify({ ...mail, uploads }));
  }
});

/** The server will refuse such an e-mail, and the agent should hear that at once. @param {Outgoing["letter"]} letter */
const isFaulty = (letter) =>
  !letter?.subject.trim() || [...letter.to, ...letter.cc, ...letter.bcc].some((one) => !isEmail(bare(one)));

/** @param {import("../conversation/reader.js").Reader} reader @param {Sender} sender @param {AbortSignal} signal */
export function sendWithUndo(reader, sender, signal) {
  /** @type {{message: Outgoing, due: number, end(mayLeave: boolean): void} | undefined} */
  let waiting;
  const notice = h("div", { class: "send-notice", role: "status" });

  function render() {
    const seconds = Math.max(1, Math.ceil(((waiting?.due ?? 0) - Date.now()) / 1000));
    const content = waiting && [
      h("span", { role: "timer", "aria-live": "off" }, t("sending_in", { seconds })),
      button(t("undo"), undo, { keys: "Alt+Z" }),
      button(t("send_now"), sendNow),
    ];
    const hadFocus = notice.contains(document.activeElement);
    patch(notice, content && h("p", "notice calm", content));
    if (hadFocus && !waiting) focus(reader.foot.querySelector(".rich, textarea"));
  }

  /** @param {boolean} mayLeave */
  function endWait(mayLeave) {
    waiting?.end(mayLeave);
    waiting = undefined;
    render();
  }

  function sendNow() {
    endWait(true);
  }

  async function undo() {
    if (!waiting) return;
    const { message } = waiting;
    sending.remove(message);
    message.upload?.cancel();
    endWait(false);
    reader.thread.forget(message.id);
    await sender.editAgain(message);
  }

  /** Any other action may end or move the conversation, after which the e-mail would be refused. @param {Event} event */
  function sendBeforeAction({ target }) {
    if (target instanceof Element && target.closest("button, a") && !target.closest(".thread, .foot")) sendNow();
  }

  addEventListener("click", sendBeforeAction, { capture: true, signal });
  // A phone may close a hidden tab without telling it.
  document.addEventListener("visibilitychange", () => document.hidden && sendNow(), { signal });
  signal.addEventListener("abort", sendNow);
  on(["rule"], sendNow, signal);
  on(["second"], () => waiting && render(), signal);
  on(["refused"], ({ message }) => message === waiting?.message && endWait(false), signal);
  reader.foot.prepend(notice);

  return {
    sendNow,
    isWaiting: () => Boolean(waiting),
    /** @param {Omit<Outgoing, "id">} content */
    send(content) {
      if (isFaulty(content.letter)) return void sender.send(content);
      /** @type {(mayLeave: boolean) => void} */
      let decide;
      const mayLeave = new Promise((resolve) => {
        decide = resolve;
      });
      const message = sender.send({ ...content, mayLeave });
      const timer = setTimeout(() => waiting?.message === message && sendNow(), UNDO_MS);
      function end(/** @type {boolean} */ isSent) {
        clearTimeout(timer);
        decide(isSent);
      }
      waiting = { message, due: Date.now() + UNDO_MS, end };
      render();
    },
  };
}
