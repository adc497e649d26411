// The messages of a thread, for the desk and the widget. It only appends, so screen readers announce each once.

import { h, webLink } from "./dom.js";
import { icon } from "./icons.js";
import { splitLinks } from "./links.js";
import { moment, size } from "./text.js";

/** Messages of one author this close together share a heading. */
const GROUP_MS = 120_000;
/** A reader this near to the end is at the end. */
const NEAR_PX = 40;

/** @param {string} text */
const linked = (text) => splitLinks(text).map((part) => (part.isLink ? webLink(part.text) : part.text));

/**
 * @typedef {object} Side
 * @property {boolean} isCustomer
 * @property {string} label
 * @property {(message: Message) => string} author
 * @property {(message: Message) => string} event
 * @property {(number: number, position: number) => Promise<string>} fileUrl
 * @property {(state: "sending" | "sent" | "delivered" | "read" | "failed" | "cancel") => string} state
 * @property {(count: number) => string} unseen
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
      if (isNearEnd()) this.#reachEnd();
      else if (element.scrollTop < top) this.#atEnd = false;
      top = element.scrollTop;
    };
    const follow = new ResizeObserver(() => {
      if (this.#atEnd) element.scrollTo(0, element.scrollHeight);
      else if (element.clientHeight && isNearEnd()) this.#reachEnd();
    });
    follow.observe(content);
    follow.observe(element);
    this.element = element;
  }

  clear() {
    this.log.replaceChildren();
    this.#receipts.clear();
    this.last = 0;
    this.#previous = undefined;
    this.#reachEnd();
  }

  /** Shows a message until the server's copy comes. @param {Outgoing} message */
  expect({ id, text, file, upload, former, note }) {
    if (upload?.isCancelled) return;
    const element = h(
      "div",
      `message own pending ${note ? "note" : ""}`,
      h("div", { class: "bubble", dir: "auto" }, (file ?? former)?.name ?? text),
      h("div", "receipt", this.side.state("sending"), upload && this.#progress(id, upload, file?.name ?? "")),
    );
    this.#pending.set(id, element);
    this.tail.append(element);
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
      cancel.hidden = Boolean(upload.token);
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
      this.forget(message.sender_id);
      this.log.append(message.event ? this.#event(message) : this.#message(message));
      this.last = message.number;
      this.#previous = message;
    }
    this.#showUnseen();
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
  #isNews({ event, author, sender_id }) {
    return !event && !this.#pending.has(sender_id) && !(this.side.isCustomer && author === "customer");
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
      message.sent_at - before.sent_at < GROUP_MS;
    const receipt = h("div", { class: "receipt", "aria-live": "off" });
    if (own && message.kind === "text") this.#receipts.set(message.number, receipt);
    return h(
      "div",
      `message ${message.kind} ${own ? "own" : ""}`,
      !grouped &&
        h("div", "by", h("bdi", {}, author), " ", message.kind !== "earlier" && h("time", {}, moment(message.sent_at))),
      h(
        "div",
        { class: "bubble", dir: "auto" },
        message.files?.map((file, position) => this.#file(message.number, file, position)),
        linked(message.text),
      ),
      receipt,
    );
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
    if (file.media_type.startsWith("image/"))
      load((src) => button.prepend(h("img", { src, alt: "", loading: "lazy" })));
    return button;
  }
}
