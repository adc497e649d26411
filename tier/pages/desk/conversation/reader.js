// A conversation as all screens show it: heading, thread and contact.

import { h, patch } from "../../lib/dom.js";
import { icon } from "../../lib/icons.js";
import { Problem } from "../../lib/net.js";
import { moment, t, word } from "../../lib/text.js";
import { attempt, button, explain, once } from "../../lib/ui.js";
import { caseFlags, caseLink, caseStateTag, deadlineTag, priorityOf } from "../../shell/case-labels.js";
import { avatar, channel, clippedName, priority, routeTags } from "../../shell/labels.js";
import { changesConversations } from "../../shell/rights.js";
import { desk, directory, emit, navigate, on, url, watch } from "../../shell/session.js";
import { usesEmailEditor } from "../email/reply-headers.js";
import { onlineBadge, tagBadges } from "../lists/badges.js";
import { callBadge, callerBadges, numberOf, simulatedBadge } from "../lists/call-badges.js";
import { hasFormats, staffThread } from "./staff-thread.js";

const TYPING_MS = 6000;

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
  /** @type {NonNullable<import("./staff-thread.js").Source["answer"]>} */
  onanswer = () => {};
  /** @type {NonNullable<import("./staff-thread.js").Source["editAgain"]>} */
  oneditagain = async () => {};
  /** Resolves when the user's messages have left. */
  flushed = async () => {};
  /** @type {import("../actions/run-rule.js").FillEditor} */
  fillEditor = async () => false;
  /** The e-mails with the same customer in the case's earlier conversations. @type {() => Message[]} */
  earlierMails = () => [];
  /** The case, once the desk has loaded it. Its conversations are then a part of the thread. @type {Api.CaseDetail | undefined} */
  case;
  /** The messages with a heading. @type {Message[]} */
  mails = [];
  /** All of them, by their numbers. @type {Map<number, Message>} */
  messages = new Map();
  before = h("div", "before");
  title = h("div", "title");
  actions = h("div", "actions");
  notice = h("div", { class: "standing", role: "status" });
  foot = h("div", "foot");
  /** The place above the contact card. */
  aboveCard = h("div");
  #cardPlace = h("div");
  #aside = h("section", { class: "contact", "aria-label": t("contact"), tabindex: 0 }, this.aboveCard, this.#cardPlace);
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
    this.thread = staffThread(id, {
      summary: () => this.news?.summary,
      details: () => this.news?.details,
      answer: (mail, way) => this.onanswer(mail, way),
      editAgain: (message) => this.oneditagain(message),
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
    return hasFormats(this.news?.summary);
  }

  #showTyping() {
    clearTimeout(this.#typingTimer);
    this.#typing.hidden = false;
    this.#typingTimer = setTimeout(() => this.#typing.toggleAttribute("hidden", true), TYPING_MS);
  }

  /** @param {Summary} one */
  showTitle(one) {
    this.#titled = one;
    const subject = this.case?.subject || one.subject;
    const showsState = one.stage === "ended" || (one.stage === "wrapping" && one.owner !== directory.agent);
    patch(
      this.title,
      avatar(one),
      h(
        "div",
        "about",
        h("div", "bar", h("h2", "clip", clippedName(one)), one.case && caseLink(one.case.number)),
        subject && h("bdi", { class: "clip subject", title: subject }, subject),
        h(
          "div",
          "tags",
          one.case && showsState && caseStateTag(one.case.state),
          deadlineTag(one.case?.deadline),
          caseFlags(one.case),
          channel(one.channel),
          one.call && [numberOf(one), callerBadges(one), callBadge(one)],
          onlineBadge(one),
          routeTags(one),
          priority(priorityOf(one)),
          tagBadges(one, 2),
          one.call && simulatedBadge(one),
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
    this.#card ??= contactCard(readInDialog, this.#cardPlace);
    this.#card.show(summary.root, { summary, details, notes, change: this.news?.change });
  }

  async runRule() {
    if (this.news && directory.has_manual_rules && changesConversations())
      await (await import("../actions/run-rule.js")).chooseMacro(this.news.summary.id, this);
  }

  /** @param {Api.CaseDetail} detail */
  showCase(detail) {
    this.case = detail;
    if (!this.news) return;
    patch(this.thread.intro, this.#links(this.news));
    this.showTitle(this.#titled ?? this.news.summary);
  }

  /** The actions on an e-mail's sender that no notice shows. */
  senderItems() {
    return this.#claim?.menuItems() ?? [];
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
    /** @param {string} id */
    const isInThread = (id) => this.case?.conversations.some((one) => one.id === id);
    const later = continued_by
      .filter((one) => one.call || !isInThread(one.id))
      .map((one) => {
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
    const hasFormer = continues && (call || !isInThread(continues));
    return [hasFormer && button(former, () => open(continues, call), { icon: "history" }), later];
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
      emit("thread", news);
    }
    this.onchange(fresh);
  }
}
