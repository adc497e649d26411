// A conversation as all screens show it: heading, thread and contact.

import { h, patch } from "../../lib/dom.js";
import { icon } from "../../lib/icons.js";
import { Thread } from "../../lib/messages/thread.js";
import { Problem } from "../../lib/net.js";
import { dateTime, fill, moment, t, word } from "../../lib/text.js";
import { attempt, button, explain, once } from "../../lib/ui.js";
import { avatar, channel, clippedName, priority, routeTags } from "../../shell/labels.js";
import { desk, directory, navigate, on, url, watch } from "../../shell/session.js";
import { usesEmailEditor } from "../email/reply-headers.js";
import { onlineBadge, tagBadges } from "../lists/badges.js";
import { callBadge, callerBadges, numberOf, simulatedBadge } from "../lists/call-badges.js";
import { messageParts } from "./message-parts.js";

const TYPING_MS = 6000;
/** Their customers see *marks* as formats too. */
const FORMATTED_CHANNELS = ["chat", "whatsapp"];
const STARS = 5;

/** @param {Message} message @returns {Child} */
function sentence({ event = "", name = "", text, rating = 0, is_closed }) {
  if (is_closed && text) return t("event.told", { text });
  if (event === "snoozed") return t("event.snoozed", { name, time: dateTime(Number(text)) });
  if (event === "call_ended" || event === "call_tried") return t(`event.${event}`, { text: word("call", text) });
  if (event !== "rated") return fill(word("event", event), { name, text });
  const stars = h("span", { class: "stars", "aria-hidden": true }, "★".repeat(rating).padEnd(STARS, "☆"));
  return [stars, t("event.rated", { rating }), text && h("q", { dir: "auto" }, text)];
}

/** @param {string} id */
export async function readInDialog(id) {
  const { dialog } = await import("../../lib/dialog.js");
  const closing = new AbortController();
  dialog(t("previous_conversation"), new Reader(id, closing.signal).middle, "wide flush").addEventListener(
    "close",
    () => closing.abort(),
  );
}

export class Reader {
  /** The last update that the user was allowed to read. @type {ThreadNews | undefined} */
  news;
  /** @type {Problem | undefined} */
  problem;
  /** @type {(fresh: Message[]) => void} */
  onchange = () => {};
  /** @type {Parameters<typeof messageParts>[1]} */
  onanswer = () => {};
  /** @type {Parameters<typeof messageParts>[3]} */
  oneditagain = async () => {};
  /** The messages with a heading. @type {Message[]} */
  mails = [];
  /** All of them, by their numbers. @type {Map<number, Message>} */
  messages = new Map();
  before = h("div", "before");
  title = h("div", "title");
  actions = h("div", "actions");
  notice = h("div", { role: "status" });
  foot = h("div", "foot");
  #aside = h("section", { class: "contact", "aria-label": t("contact"), tabindex: 0 });
  /** It loads with the first conversation. @type {ReturnType<typeof import("../contact/card.js").contactCard> | undefined} */
  #card;
  /** @type {ReturnType<typeof import("../email/unverified-sender.js").unverifiedSenderNotice> | undefined} */
  #claim;
  #typing = h("small", { class: "typing", hidden: true }, t("customer_typing"));
  #typingTimer = 0;
  /** @type {Summary | undefined} */
  #titled;

  /** @param {string} id @param {AbortSignal} signal */
  constructor(id, signal) {
    this.thread = new Thread({
      isCustomer: false,
      parts: messageParts(
        id,
        (mail, way) => this.onanswer(mail, way),
        () => this.news?.details,
        (message) => this.oneditagain(message),
      ),
      label: t("messages"),
      author: ({ name, author, kind, marks }) =>
        [
          name || word("author", marks?.includes("third_party") ? "third_party" : author),
          author === "bot" && name && word("author", author),
          author === "system" && name && t("author.rule"),
          word("kind", kind, ""),
        ]
          .filter(Boolean)
          .join(" · "),
      event: sentence,
      isPlain: ({ kind }) => kind !== "note" && !this.isFormatted,
      state: (state) => word("state", state),
      unseen: (count) => t("new_messages", { count }),
      fileUrl: async (number, position) =>
        url("/api/download/file", { conversation: id, number: `${number}`, position: `${position}` }),
    });
    const toggle = button(
      t("contact"),
      () => {
        toggle.ariaExpanded = String(this.element.classList.toggle("with-card"));
      },
      { icon: "person", look: "icon card-toggle" },
    );
    this.middle = h(
      "div",
      "middle",
      h("div", "head", this.before, this.title, this.actions, toggle),
      this.thread.element,
      this.#typing,
      this.notice,
      this.foot,
    );
    this.element = h("div", "reader", this.middle, this.#aside);
    on(["typing"], (conversation) => conversation === id && this.#showTyping(), signal);
    on(["rule"], () => attempt(() => this.runRule()), signal);
    on(["second"], () => this.#titled && this.showTitle(this.#titled), signal);
    const place = () => ({ after: this.thread.last, change: this.news?.change });
    // This waits until the caller has finished setting up the reader.
    queueMicrotask(() => signal.aborted || watch(id, place, (news) => this.#take(news), signal));
  }

  get isFormatted() {
    return FORMATTED_CHANNELS.includes(this.news?.summary.channel ?? "");
  }

  #showTyping() {
    clearTimeout(this.#typingTimer);
    this.#typing.hidden = false;
    this.#typingTimer = setTimeout(() => this.#typing.toggleAttribute("hidden", true), TYPING_MS);
  }

  /** @param {Summary} one */
  showTitle(one) {
    this.#titled = one;
    const subject = one.subject && h("span", "clip muted", one.subject);
    patch(
      this.title,
      avatar(one),
      h(
        "div",
        "about",
        h("h2", "clip", clippedName(one)),
        h(
          "div",
          "tags",
          channel(one.channel),
          one.call && [numberOf(one), callerBadges(one), callBadge(one), simulatedBadge(one)],
          onlineBadge(one),
          routeTags(one),
          priority(one.priority),
          tagBadges(one, 2),
          subject,
        ),
      ),
    );
  }

  /** Contact changes do not arrive with the thread's own updates. @param {Summary} summary */
  showSummary(summary) {
    if (!this.news) return;
    this.showTitle(summary);
    const { details } = this.news;
    if (this.element.isConnected) attempt(() => this.#showCard(summary, details));
    if (usesEmailEditor(summary.touchpoint)) attempt(() => this.#showClaim(summary, details));
  }

  /** @param {Summary} summary @param {Details} details */
  async #showClaim(summary, details) {
    const { unverifiedSenderNotice } = await import("../email/unverified-sender.js");
    this.#claim ??= unverifiedSenderNotice(summary.id, this);
    this.#claim.show(summary, details);
  }

  /** @param {Summary} summary @param {Details} details */
  async #showCard(summary, details) {
    const { contactCard } = await import("../contact/card.js");
    const notes = [...this.messages.values()].filter(({ kind }) => kind === "note");
    this.#card ??= contactCard(readInDialog, this.#aside);
    this.#card.show(summary.root, { summary, details, notes, change: this.news?.change });
  }

  async runRule() {
    if (this.news && directory.has_manual_rules)
      await (await import("../actions/run-rule.js")).runRule(this.news.summary.id);
  }

  reloadContact() {
    return this.#card?.load();
  }

  /** The conversation that this one continues, and those that continue it. @param {ThreadNews} news */
  #links({ summary: { continues, call }, continued_by }) {
    /** An agent goes to and fro between a call and its conversation. @param {string} id @param {unknown} isOfCall */
    const open = (id, isOfCall) =>
      isOfCall && this.middle.closest(".desk") && desk.work.some((one) => one.id === id)
        ? navigate(url(`/desk/${id}`))
        : readInDialog(id);
    const later = continued_by.map((one) => {
      const values = { channel: word("channel", one.channel), time: moment(one.started_at) };
      const onclick = once(() => open(one.id, one.call));
      const label = t(one.call ? "linked_call" : "continued_in", values);
      return h(
        "button",
        { type: "button", key: one.id, onclick },
        icon(one.call ? "phone" : "forward"),
        label,
        one.call?.outcome && callBadge(one),
      );
    });
    const former = t(call ? "call_belongs" : "continues");
    return [continues && button(former, () => open(continues, call), { icon: "history" }), later];
  }

  /** @param {ThreadNews} news */
  #take(news) {
    const fresh = (this.news && news.messages) || [];
    this.problem = news.problem && new Problem(news.problem, 400);
    patch(this.notice, this.problem && h("p", "notice", explain(this.problem)));
    if (!this.problem) {
      const isFirst = !this.news;
      this.news = news;
      patch(this.thread.intro, this.#links(news));
      this.thread.revise(news.changed);
      this.mails.push(...news.messages.filter(({ envelope, number }) => envelope && number > this.thread.last));
      this.thread.add(news.messages);
      const last = this.mails.findLast(({ author, kind }) => author !== "system" && kind === "text");
      if (isFirst && last?.author === "customer" && usesEmailEditor(news.summary.touchpoint))
        this.thread.beginAt(last.number);
      this.thread.showReceipts(news.delivered, news.read);
      for (const message of [...news.messages, ...news.changed]) this.messages.set(message.number, message);
      if (fresh.some(({ author }) => author === "customer")) this.#typing.hidden = true;
      this.showSummary(news.summary);
    }
    this.onchange(fresh);
  }
}
