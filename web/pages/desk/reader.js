// A conversation as all screens show it: heading, thread and contact.

import { dialog } from "../lib/dialog.js";
import { h, patch } from "../lib/dom.js";
import { Problem } from "../lib/net.js";
import { fill, t, word } from "../lib/text.js";
import { Thread } from "../lib/thread.js";
import { button, explain } from "../lib/ui.js";
import { avatar, channel, clippedName, priority, routeTags } from "../shell/labels.js";
import { url, watch } from "../shell/session.js";
import { contactCard } from "./contact.js";
import { hasLetters } from "./letters.js";
import { messageParts } from "./message-parts.js";

/** @param {string} id */
export function readInDialog(id) {
  const closing = new AbortController();
  dialog(t("former_conversation"), new Reader(id, closing.signal).middle, "wide flush").addEventListener("close", () =>
    closing.abort(),
  );
}

export class Reader {
  /** The last news that the user was allowed to read. @type {ThreadNews | undefined} */
  news;
  /** @type {Problem | undefined} */
  problem;
  /** @type {(fresh: Message[]) => void} */
  onchange = () => {};
  /** @type {Parameters<typeof messageParts>[1]} */
  onanswer = () => {};
  /** The messages with a heading. @type {Message[]} */
  mails = [];
  before = h("div", "before");
  title = h("div", "title");
  actions = h("div", "actions");
  notice = h("div", { role: "status" });
  foot = h("div", "foot");
  #card = contactCard(readInDialog);

  /** @param {string} id @param {AbortSignal} signal */
  constructor(id, signal) {
    this.thread = new Thread({
      isCustomer: false,
      parts: messageParts(id, (mail, way) => this.onanswer(mail, way)),
      label: t("messages"),
      author: ({ name, author, kind, marks }) =>
        [
          name || word("author", marks?.includes("third_party") ? "third_party" : author),
          author === "bot" && name && word("author", author),
          word("kind", kind, ""),
        ]
          .filter(Boolean)
          .join(" · "),
      event: ({ event = "", name = "", text }) => fill(word("event", event), { name, text }),
      state: (state) => word("state", state),
      unseen: (count) => t(count === 1 ? "new_message" : "new_messages", { count }),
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
      this.notice,
      this.foot,
    );
    this.element = h("div", "reader", this.middle, this.#card.element);
    watch(
      id,
      () => ({ after: this.thread.last, change: this.news?.change }),
      (news) => this.#take(news),
      signal,
    );
  }

  /** @param {Summary} one */
  showTitle(one) {
    const subject = one.subject && h("span", "clip muted", one.subject);
    patch(
      this.title,
      avatar(one),
      h(
        "div",
        "about",
        h("h2", "clip", clippedName(one)),
        h("div", "tags", channel(one.channel), routeTags(one), priority(one.priority), subject),
      ),
    );
  }

  /** For a change of the contact, which the thread's own news do not bring. @param {Summary} summary */
  showSummary(summary) {
    if (!this.news) return;
    this.showTitle(summary);
    if (this.element.isConnected) this.#card.show(summary.root, { summary, details: this.news.details });
  }

  reloadContact() {
    return this.#card.load();
  }

  /** @param {ThreadNews} news */
  #take(news) {
    const fresh = (this.news && news.messages) || [];
    this.problem = news.problem && new Problem(news.problem, 400);
    patch(this.notice, this.problem && h("p", "notice", explain(this.problem)));
    if (!this.problem) {
      const isFirst = !this.news;
      this.news = news;
      const { continues } = news.summary;
      patch(this.thread.intro, continues && button(t("continues"), () => readInDialog(continues), { icon: "history" }));
      this.thread.revise(news.changed);
      this.mails.push(...news.messages.filter(({ envelope, number }) => envelope && number > this.thread.last));
      this.thread.add(news.messages);
      const last = this.mails.findLast(({ author, kind }) => author !== "system" && kind === "text");
      if (isFirst && last?.author === "customer" && hasLetters(news.summary.touchpoint))
        this.thread.beginAt(last.number);
      this.thread.showReceipts(news.delivered, news.read);
      this.#card.addNotes(news.messages.filter(({ kind }) => kind === "note"));
      this.showSummary(news.summary);
    }
    this.onchange(fresh);
  }
}
