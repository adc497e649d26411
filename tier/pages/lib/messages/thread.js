// The messages of a thread, for the desk and the widget. It only adds, so screen readers announce each once.

import { h } from "../dom.js";
import { icon } from "../icons.js";
import { moment, size } from "../text.js";
import { splitFormats } from "./inline-formatting.js";
import { splitLinks } from "./links.js";
import { richCards } from "./rich-cards.js";
import { namesOf } from "./upload.js";

/** Messages of one author this close together share a heading. */
const GROUP_MS = 120_000;
/** A reader this near to the end is at the end. */
const NEAR_PX = 40;

/** @param {Message} message */
const timeOf = ({ written_at, sent_at }) => written_at ?? sent_at;

/** @param {string} text */
const linked = (text) =>
  splitLinks(text).map(({ text, href }) =>
    href ? h("a", { href, target: "_blank", rel: "noopener noreferrer" }, text) : text,
  );

/** @param {string} text @returns {Child} */
const formatted = (text) =>
  splitFormats(text).map(({ text, tag }) => (tag ? h(tag, {}, tag === "code" ? text : formatted(text)) : linked(text)));

/**
 * @typedef {object} Side
 * @property {boolean} isCustomer
 * @property {string} label
 * @property {(message: Message) => string} author
 * @property {(message: Message) => Child} [avatar] shown beside the first of an author's messages
 * @property {(message: Message) => Child} event
 * @property {(number: number, position: number) => Promise<string>} fileUrl
 * @property {(state: "sending" | "sent" | "delivered" | "read" | "failed" | "cancel") => string} state
 * @property {(count: number) => string} unseen
 * @property {(message: Message) => boolean} [isPlain] whether *marks* stay as they are
 * @property {import("../../desk/conversation/message-parts.js").Parts} [parts] of the messages that a provider carries
 */

export class Thread {
  last = 0;
  /** The last message that was not out of view below a reader who had scrolled up. */
  seen = 0;
  /** Runs when the reader comes back to the end. */
  onseen = () => {};
  /** @type {Message | undefined} */
  #previous;
  /** @type {Map<string, HTMLElement>} */
  #pending = new Map();
  /** The receipts of the reader's own side. @type {Map<number, HTMLElement>} */
  #receipts = new Map();
  /** Those that say that their message has failed. @type {WeakSet<HTMLElement>} */
  #failed = new WeakSet();
  /** The messages that may change. @type {Map<number, HTMLElement>} */
  #shown = new Map();
  /** The customer's, with the times at which they were written, in that order. @type {{at: number, element: HTMLElement}[]} */
  #written = [];
  /** The time of each message's last reaction. @type {Map<number, number>} */
  #reactedAt = new Map();
  /** The message whose beginning stays in view, until the reader scrolls or another comes. @type {HTMLElement | undefined} */
  #held;
  #atEnd = true;
  #unseen = 0;
  #jump = h("button", { type: "button", class: "primary", hidden: true, onclick: () => this.#jumpToEnd() });

  /** @param {Side} side */
  constructor(side) {
    this.side = side;
    this.intro = h("div", "intro");
    this.log = h("div", { role: "log", "aria-label": side.label });
    this.tail = h("div");
    const content = h("div", "content", this.intro, this.log, this.tail);
    const element = h(
      "div",
      { class: "thread", tabindex: 0, role: "group", "aria-label": side.label },
      content,
      h("div", "jump", this.#jump),
    );
    const isNearEnd = () => element.scrollHeight - element.scrollTop - element.clientHeight < NEAR_PX;
    let top = 0;
    element.onscroll = () => {
      if (!element.clientHeight) return;
      if (element.scrollTop !== top) this.#held = undefined;
      if (isNearEnd()) this.#reachEnd();
      else if (element.scrollTop < top) this.#atEnd = false;
      top = element.scrollTop;
    };
    const follow = new ResizeObserver(() => {
      if (this.#held) {
        const margin = Number.parseFloat(getComputedStyle(this.#held).scrollMarginTop) || 0;
        element.scrollBy(0, this.#held.getBoundingClientRect().top - element.getBoundingClientRect().top - margin);
        top = element.scrollTop;
        this.#atEnd = isNearEnd();
      } else if (this.#atEnd) element.scrollTo(0, element.scrollHeight);
      else if (element.clientHeight && isNearEnd()) this.#reachEnd();
    });
    element.addEventListener("unfold", () => this.stayInPlace());
    follow.observe(content);
    follow.observe(element);
    this.element = element;
  }

  clear() {
    this.log.replaceChildren();
    this.#receipts.clear();
    this.#shown.clear();
    this.#written = [];
    this.last = 0;
    this.#previous = undefined;
    this.#reachEnd();
  }

  /** Content that is added next does not scroll the thread to its end. */
  stayInPlace() {
    this.#atEnd = false;
  }

  /** A long mail is read from its beginning. @param {number} number */
  beginAt(number) {
    this.#held = this.#shown.get(number);
  }

  /** Shows a message until the server's copy comes. @param {Outgoing} message */
  expect({ id, text, files = [], upload, former, note }) {
    if (upload?.isCancelled) return;
    const names = former?.names ?? namesOf(files);
    const element = h(
      "div",
      `message own pending ${note ? "note" : ""}`,
      h("div", { class: "bubble", dir: "auto" }, [names, text].filter(Boolean).join("\n")),
      h("div", "receipt", this.side.state("sending"), upload && this.#progress(id, upload, names)),
    );
    this.#pending.set(id, element);
    this.tail.append(element);
    this.#held = undefined;
    this.#reachEnd();
  }

  /** It can be cancelled until the server has it. @param {string} id @param {import("./upload.js").Upload} upload @param {string} name */
  #progress(id, upload, name) {
    const bar = h("progress", { "aria-label": name });
    const onclick = () => {
      upload.cancel();
      this.forget(id);
      this.element.focus();
    };
    const cancel = h("button", { type: "button", onclick }, this.side.state("cancel"));
    upload.onprogress = () => {
      bar.value = upload.share;
      cancel.hidden = !upload.next;
    };
    upload.onprogress();
    return [bar, cancel];
  }

  /** @param {string} id */
  forget(id) {
    this.#pending.get(id)?.remove();
    this.#pending.delete(id);
  }

  /** @param {Message[]} messages */
  add(messages) {
    for (const message of messages.filter(({ number }) => number > this.last)) {
      if (!this.#atEnd && this.#isNews(message)) this.#unseen++;
      if (!message.event) this.#held = undefined;
      this.forget(message.sender_id);
      this.last = message.number;
      if (!this.#react(message)) this.#place(message);
    }
    this.#showUnseen();
  }

  /** A message that comes late goes before those that were written after it. An e-mail's time is not trusted. @param {Message} message */
  #place(message) {
    const at = message.envelope ? undefined : message.written_at;
    const next = at === undefined ? -1 : this.#written.findIndex((other) => other.at > at);
    if (next >= 0) this.#previous = undefined;
    const isLine = message.event || (message.amendment && message.amendment !== "edit");
    const element = isLine ? this.#event(message) : this.#message(message);
    this.log.insertBefore(element, this.#written[next]?.element ?? null);
    if (at !== undefined) this.#written.splice(next < 0 ? this.#written.length : next, 0, { at, element });
    this.#previous = next < 0 && !isLine ? message : undefined;
  }

  /** Puts a reaction on its message, if that is shown. @param {Message} message */
  #react({ amendment, about = 0, text, written_at = 0 }) {
    const element = amendment === "reaction" && this.#shown.get(about);
    if (!element) return false;
    if (written_at < (this.#reactedAt.get(about) ?? 0)) return true;
    this.#reactedAt.set(about, written_at);
    element.querySelector(".reaction")?.remove();
    if (text) element.querySelector(".bubble")?.after(this.side.parts?.reaction(text) ?? "");
    return true;
  }

  /** Shows the new states and files of messages, and their redactions. @param {Message[]} messages */
  revise(messages) {
    for (const message of messages) {
      const element = this.#shown.get(message.number);
      if (!element) continue;
      if (message.redacted_by) element.querySelector(".bubble")?.replaceWith(this.#bubble(message));
      if (!message.delivery && message.author !== "customer") continue;
      this.#receipts.delete(message.number);
      element.querySelector(".receipt")?.replaceWith(this.#receipt(message));
      if (message.author === "customer") element.querySelector(".files")?.replaceWith(this.#files(message));
    }
  }

  /** Each state shows under the last message that has it. @param {number} delivered @param {number} read */
  showReceipts(delivered, read) {
    let later = "";
    for (const [number, element] of [...this.#receipts].reverse()) {
      if (this.#failed.has(element)) continue;
      const state = number <= read ? "read" : number <= delivered ? "delivered" : "sent";
      element.textContent = state === later ? "" : this.side.state(state);
      later = state;
    }
  }

  /** Neither an event nor the reader's own message. @param {Message} message */
  #isNews({ event, author, sender_id, amendment }) {
    return (
      !event &&
      amendment !== "reaction" &&
      !this.#pending.has(sender_id) &&
      !(this.side.isCustomer && author === "customer")
    );
  }

  #showUnseen() {
    if (!this.#unseen) this.seen = this.last;
    this.#jump.hidden = !this.#unseen;
    this.#jump.replaceChildren(icon("down"), this.side.unseen(this.#unseen));
  }

  #reachEnd() {
    this.#atEnd = true;
    if (!this.#unseen) return;
    this.#unseen = 0;
    this.#showUnseen();
    this.onseen();
  }

  #jumpToEnd() {
    this.element.focus();
    this.element.scrollTo(0, this.element.scrollHeight);
    this.#reachEnd();
  }

  /** @param {Message} message */
  #event(message) {
    if (message.amendment) return h("p", "event", this.side.parts?.amended(message));
    const receipt = this.#receipts.get(message.about ?? 0);
    if (receipt && message.event === "undelivered") {
      this.#failed.add(receipt);
      receipt.replaceChildren(h("span", "bad", this.side.state("failed")));
    } else if (receipt) this.#failed.delete(receipt);
    return h("p", "event", this.side.event(message));
  }

  /** @param {Message} message */
  #message(message) {
    const own = (message.author === "customer") === this.side.isCustomer;
    const author = this.side.author(message);
    const before = this.#previous;
    const grouped =
      before?.author === message.author &&
      this.side.author(before) === author &&
      Math.abs(timeOf(message) - timeOf(before)) < GROUP_MS;
    const receipt = this.#receipt(message);
    if (own && message.kind === "text" && !message.delivery) this.#receipts.set(message.number, receipt);
    const time = h("time", {}, moment(timeOf(message)));
    const element = h(
      "div",
      { class: `message ${message.kind} ${own ? "own" : ""}`, "data-number": message.number },
      !grouped && h("div", "by", h("bdi", {}, author), " ", message.kind !== "earlier" && time),
      !grouped && this.side.avatar?.(message),
      this.#bubble(message),
      receipt,
    );
    this.#shown.set(message.number, element);
    return element;
  }

  /** @param {Message} message */
  #bubble(message) {
    if (message.rich_cards) return richCards(message.rich_cards);
    const { parts, isPlain } = this.side;
    const written = isPlain?.(message) ? linked(message.text) : formatted(message.text);
    return h(
      "div",
      { class: "bubble", dir: "auto" },
      parts?.heading(message),
      message.files && this.#files(message),
      parts?.content(message, written) ?? written,
    );
  }

  /** @param {Message} message */
  #receipt(message) {
    return h("div", { class: "receipt", "aria-live": "off" }, this.side.parts?.state(message));
  }

  /** @param {Message} message */
  #files({ number, files = [] }) {
    const shown = files.map((file, position) =>
      file.missing
        ? this.side.parts?.missing(file)
        : [this.#file(number, file, position), this.side.parts?.player(number, file, position)],
    );
    return h("div", "files", shown);
  }

  /** @param {number} number @param {Api.MessageFile} file @param {number} position */
  #file(number, file, position) {
    const note = h("small", {}, size(file.size));
    /** @param {(url: string) => void} use */
    const load = (use) =>
      this.side.fileUrl(number, position).then(use, () => note.replaceChildren(this.side.state("failed")));
    const onclick = () => load((href) => h("a", { href, download: file.name }).click());
    const button = h(
      "button",
      { type: "button", class: "attachment", onclick },
      h("span", {}, icon("download"), file.name, note),
    );
    if (!file.media_type.startsWith("image/")) return button;
    const enlarge = this.side.parts?.enlarger(file);
    load((src) => (enlarge ?? button).prepend(h("img", { src, alt: "", loading: "lazy" })));
    return [enlarge, button];
  }
}
