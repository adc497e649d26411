// A case's conversations as one thread, each below a divider that names its channel and date.

import "./load-assets.js";
import { focus, h, patch } from "../../lib/dom.js";
import { icon } from "../../lib/icons.js";
import { dateTime, t } from "../../lib/text.js";
import { button } from "../../lib/ui.js";
import { channel, nameOf } from "../../shell/labels.js";
import { isChangeable } from "./side-panel.js";
import { threadPart } from "./thread-part.js";

/** The latest conversations that show at once, and the number that each press of the button adds. */
const PARTS_AT_ONCE = 5;
/** A window may follow only so many conversations through its socket. */
const WATCHED_MAX = 8;

/**
 * @typedef {object} Part
 * @property {HTMLElement} element
 * @property {HTMLElement} heading
 * @property {ReturnType<typeof threadPart>} messages
 * @property {AbortController} closing
 */

/**
 * The case's other conversations are placed around the reader's own.
 * @param {import("./menu-items.js").Context} context @param {AbortSignal} signal
 * @param {import("../conversation/reader.js").Reader} reader
 */
export function caseThread(context, signal, reader) {
  /** @type {Api.CaseDetail} */
  let detail;
  let shownCount = PARTS_AT_ONCE;
  /** @type {Map<string, Part>} */
  const parts = new Map();
  const [top, list, ownHeading] = [h("div", "intro"), h("div"), h("div")];
  const element = h("div", { class: "case-thread", tabindex: -1 }, top, list, ownHeading);
  reader.thread.log.before(element);
  reader.earlierMails = () =>
    detail.conversations
      .filter(({ is_side, root }) => !is_side && root === reader.news?.summary.root)
      .flatMap(({ id }) => parts.get(id)?.messages.mails ?? []);
  signal.addEventListener("abort", () => [...parts.keys()].forEach(remove));

  /** @param {string} id */
  function remove(id) {
    parts.get(id)?.closing.abort();
    parts.get(id)?.element.remove();
    parts.delete(id);
  }

  /** @param {Summary} one */
  function divider(one) {
    const isFirst = one.id === detail.id || one.id === detail.conversations[0].id;
    const before = detail.conversations.slice(0, detail.conversations.indexOf(one)).findLast(({ is_side }) => !is_side);
    // A turn that staff or a reminder began just continues the thread.
    if (one.origin === "outbound" && !one.call && one.continues && one.channel === before?.channel) return null;
    const split = async () => (await import("./relations.js")).splitCase(one, context);
    const hasSeveralCustomers = detail.conversations.some(({ root, is_side }) => !is_side && root !== one.root);
    return h(
      "div",
      "divider",
      h("h3", {}, channel(one.channel), hasSeveralCustomers && h("bdi", {}, nameOf(one)), dateTime(one.started_at)),
      !isFirst && isChangeable(detail) && button(t("split_case"), split),
    );
  }

  /** @param {Summary} side */
  function sideHeading(side) {
    async function write() {
      const mail = parts.get(side.id)?.messages.lastMail();
      if (mail) await (await import("./side-conversation.js")).askThirdParty(detail, context, { side, mail });
    }
    return h(
      "div",
      "divider",
      h("h3", {}, icon("email"), t("side_conversation"), h("span", "muted", dateTime(side.started_at))),
      isChangeable(detail) && button(t("continue_side_conversation"), write, { icon: "reply" }),
    );
  }

  /** @param {Summary} one @returns {Part} */
  function createPart(one) {
    const mayChange = one.is_side || one.stage !== "ended" || one.id === detail.conversation;
    const watchedCount = [...parts.values()].filter(({ messages }) => messages.isWatched).length;
    const isWatched = mayChange && (watchedCount < WATCHED_MAX || one.id === detail.conversation);
    const closing = new AbortController();
    const messages = threadPart(one, isWatched, reader, closing.signal);
    const heading = h("div");
    const element = h("div", one.is_side ? "case-part side" : "case-part", heading, messages.element);
    return { element, heading, messages, closing };
  }

  /** @param {Summary} one */
  function showPart(one) {
    const part = parts.get(one.id) ?? createPart(one);
    parts.set(one.id, part);
    patch(part.heading, one.is_side ? sideHeading(one) : divider(one));
    part.messages.update(one);
    return part.element;
  }

  /** Elements that are in place stay there, because moving one would reload its e-mails' frames. @param {Summary[]} shown */
  function showEarlier(shown) {
    for (const [at, one] of shown.entries()) {
      const part = showPart(one);
      if (list.children[at] !== part) list.insertBefore(part, list.children[at] ?? null);
    }
  }

  /** One that began during the reader's conversation goes between its messages. @param {Summary} one */
  function showLater(one) {
    const part = showPart(one);
    if (part.isConnected) return;
    const { log } = reader.thread;
    const next = [...reader.messages.values()].find(({ sent_at, event }) => !event && sent_at > one.started_at);
    log.insertBefore(part, log.querySelector(`:scope > [data-number="${next?.number}"]`));
  }

  function showMore() {
    shownCount += PARTS_AT_ONCE;
    element.dispatchEvent(new Event("unfold", { bubbles: true }));
    show(detail);
    if (!element.contains(document.activeElement)) focus(element);
  }

  /** @param {Api.CaseDetail} current */
  function show(current) {
    detail = current;
    const { conversations, withheld } = detail;
    const own = conversations.find(({ id }) => id === reader.news?.summary.id);
    const position = own ? conversations.indexOf(own) : conversations.length;
    const [earlier, later] = [conversations.slice(0, position), conversations.slice(position + 1)];
    const firstShown = earlier.findIndex((one, at) => parts.has(one.id) || at >= earlier.length - shownCount);
    const hiddenCount = Math.max(0, firstShown);
    for (const id of parts.keys()) if (!conversations.some((one) => one.id === id)) remove(id);
    patch(
      top,
      withheld > 0 && h("p", "event", t("case_parts_withheld", { count: withheld })),
      hiddenCount > 0 && button(t("case_parts_earlier", { count: hiddenCount }), showMore, { icon: "history" }),
    );
    showEarlier(earlier.slice(hiddenCount));
    patch(ownHeading, own && earlier.length > 0 && divider(own));
    later.forEach(showLater);
  }

  return { show };
}
