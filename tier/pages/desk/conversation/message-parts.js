// The parts of a message that only providers bring: heading, HTML, cards, missing files and delivery states.

import { h, webLink } from "../../lib/dom.js";
import { icon } from "../../lib/icons.js";
import { isolated, t, word } from "../../lib/text.js";
import { button, once } from "../../lib/ui.js";
import { url } from "../../shell/session.js";
import { bare, isFromCustomer, replyModesOf } from "../email/reply-headers.js";

/** @typedef {ReturnType<typeof messageParts>} Parts */

/** @param {string} text */
const warning = (text) => h("p", "warning", icon("warning"), text);

/** @param {Api.Mark} mark */
function remark(mark) {
  if (mark === "keyword") return null;
  const text = word("mark", mark);
  if (mark === "forwarded" || mark === "elsewhere" || mark === "start") return h("p", "warning calm", text);
  if (mark === "third_party" || mark === "forward") return h("p", "warning third-party", icon("forward"), text);
  return mark === "automatic" ? h("p", "warning calm", icon("history"), text) : warning(text);
}

/** @param {Api.Envelope} envelope */
const sender = ({ from, from_name }) => (from_name && from ? `${from_name} <${from}>` : from || from_name || "");

/** Lets the thread know that its reader is about to make it longer. @param {Element} source */
const unfolding = (source) => source.dispatchEvent(new Event("unfold", { bubbles: true }));

/** @param {Message} message @param {Details} [details] */
function heading(message, details) {
  const { envelope, marks = [], template, amendment, excerpt, redacted_by } = message;
  const isFlaggedAbove = details?.sender_check && isFromCustomer(message, details);
  const line = (/** @type {TextKey} */ label, /** @type {string[]} */ addresses = []) =>
    addresses.length > 0 && h("div", {}, `${t(label)}: `, h("bdi", {}, addresses.join(", ")));
  return [
    envelope &&
      h(
        "div",
        "envelope",
        envelope.subject && h("strong", { dir: "auto" }, envelope.subject),
        line("sender", [sender(envelope)].filter(Boolean)),
        envelope.reply_to?.some((one) => bare(one) !== bare(envelope.from)) && line("reply_to", envelope.reply_to),
        line("to", envelope.to),
        line("cc", envelope.cc),
        line("bcc", envelope.bcc),
      ),
    marks.filter((mark) => mark !== "unverified" || !isFlaggedAbove).map(remark),
    redacted_by && h("p", "warning calm", icon("bin"), t("redacted_by", { name: isolated(redacted_by) })),
    template && h("p", "warning calm", icon("template"), template.name),
    amendment === "edit" && h("p", "warning calm", icon("edit"), t(excerpt ? "edited_from" : "edited")),
    excerpt && h("blockquote", { dir: "auto" }, excerpt),
  ];
}

/** @param {Api.MessageCard} card */
const card = ({ kind, title, lines, link }) =>
  h(
    "div",
    "card-part",
    h("small", {}, word("card", kind)),
    title && h("strong", { dir: "auto" }, title),
    lines.map((line) => h("span", { dir: "auto" }, line)),
    link && webLink(link, kind === "location" ? t("open_map") : link),
  );

/** The browser finds the format by itself, and runs nothing of it. @param {Api.MessageFile} file @param {Fields} place */
function player({ name, missing }, place) {
  const tag = /\.(ogg|mp3|m4a|aac|wav)$/i.test(name) ? "audio" : /\.(mp4|webm|mov)$/i.test(name) ? "video" : undefined;
  return (
    tag &&
    !missing &&
    h(tag, { controls: true, preload: "none", src: url("/api/download/file", place), "aria-label": name })
  );
}

/** Opens the viewer with all images of its thread. @param {Api.MessageFile} file */
function enlarger({ name }) {
  async function view() {
    const all = [...(element.closest(".thread")?.querySelectorAll("button.picture") ?? [])];
    const pictures = all.map((one) => ({
      name: one.getAttribute("name") ?? "",
      source: one.querySelector("img")?.src ?? "",
    }));
    (await import("./image-viewer.js")).viewImages(pictures, all.indexOf(element));
  }
  const label = t("enlarge", { name });
  const element = h("button", {
    type: "button",
    class: "attachment picture",
    name,
    "aria-label": label,
    onclick: once(view),
  });
  return element;
}

/** A reaction or a deletion, as a line. @param {Message} message */
function amended({ amendment, text: emoji, excerpt = "…" }) {
  const key = amendment === "deletion" ? "deleted" : emoji ? "reacted" : "reaction_removed";
  return t(key, { emoji, excerpt: isolated(excerpt) });
}

/** Our own e-mails have no colours, so they can take the page's. @param {HTMLElement} frame @param {HTMLElement} body */
function blendIn(frame, body) {
  const { colorScheme, font } = getComputedStyle(document.documentElement);
  frame.style.colorScheme = colorScheme;
  Object.assign(body.ownerDocument.documentElement.style, { colorScheme, background: "none", color: "CanvasText" });
  Object.assign(body.style, { padding: "0", font });
}

/** The frame is as high as its document, and the thread scrolls. @param {Fields} place @param {Child} plain @param {boolean} isOwn */
function formatted(place, plain, isOwn) {
  const frame = h("iframe", {
    title: t("formatted_message"),
    sandbox: "allow-same-origin allow-popups allow-popups-to-escape-sandbox",
    loading: "lazy",
    src: url("/api/html", place),
  });
  const text = h("div", { hidden: true }, plain);
  const images = button(t("show_images"), () => {
    images.hidden = true;
    // Unlike a new `src`, this adds no step to the browser's history.
    frame.contentWindow?.location.replace(url("/api/html", { ...place, images: "1" }));
  });
  const toggle = button(t("plain_text"), () => {
    frame.hidden = text.hidden;
    text.hidden = !frame.hidden;
    toggle.ariaPressed = String(frame.hidden);
  });
  toggle.ariaPressed = "false";
  toggle.hidden = !text.textContent;
  images.hidden = true;
  const fit = new ResizeObserver(([{ target }]) => {
    frame.style.height = `${Math.ceil(target.getBoundingClientRect().height)}px`;
  });
  frame.onload = () => {
    const body = frame.contentDocument?.body;
    fit.disconnect();
    if (!body) return;
    for (const summary of body.querySelectorAll("summary")) summary.addEventListener("click", () => unfolding(frame));
    if (isOwn) blendIn(frame, body);
    shrink(body);
    fit.observe(body);
    images.hidden = body.baseURI.includes("images=1") || !body.querySelector("img[src^='https:' i]");
  };
  return { element: h("div", "formatted", images, frame, text), toggle };
}

/** @param {string} quote */
const folded = (quote) =>
  h(
    "details",
    "quote",
    h(
      "summary",
      {
        title: t("quoted_text"),
        "aria-label": t("quoted_text"),
        onclick: ({ target }) => unfolding(/** @type {Element} */ (target)),
      },
      "…",
    ),
    h("div", { dir: "auto" }, quote),
  );

/** A newsletter has a fixed width. Below two thirds its text is too small, and the frame scrolls. @param {HTMLElement} body */
function shrink(body) {
  const { clientWidth, scrollWidth } = body.ownerDocument.documentElement;
  if (scrollWidth > clientWidth) body.style.zoom = `${Math.max(clientWidth / (scrollWidth + 12), 0.66)}`;
}

/** @param {Api.Delivery} delivery @returns {Child} */
function state({ state, cause, detail }) {
  if (state === "received") return null;
  if (!cause) return word("delivery", state);
  const label = word("delivery", state === "queued" ? "delayed" : state);
  const remedy = word("advice", cause, "");
  const isFailed = state === "failed";
  return [
    h(
      "span",
      { class: isFailed ? "bad" : "warm", title: detail || null },
      `${label}: ${word("cause", cause)}. ${remedy}`.trim(),
    ),
    isFailed && detail && h("small", { dir: "auto" }, detail),
  ];
}

/** An approved template is no free text, so it has to be chosen again. @param {Message} message */
const canBeEdited = ({ author, delivery, template, redacted_by }) =>
  author === "agent" && !template && !redacted_by && ["failed", "perhaps_sent"].includes(delivery?.state ?? "");

/**
 * @param {string} conversation
 * @param {(mail: Message, way: import("../email/reply-headers.js").Way) => void} answer
 * @param {() => Details | undefined} details
 * @param {(message: Message) => Promise<void>} editAgain
 * @param {(message: Message) => Child} afterText
 */
export const messageParts = (conversation, answer, details, editAgain, afterText) => ({
  /** @param {Message} message */
  heading: (message) => heading(message, details()),
  /** @param {Message} message @returns {Child} */
  state: (message) => [
    message.delivery && state(message.delivery),
    canBeEdited(message) && button(t("edit_again"), () => editAgain(message), { icon: "edit", look: "edit-again" }),
  ],
  amended,
  enlarger,
  /** @param {string} emoji */
  reaction: (emoji) => h("span", { class: "reaction", role: "img", "aria-label": t("reaction", { emoji }) }, emoji),
  /** @param {number} number @param {Api.MessageFile} file @param {number} position */
  player: (number, file, position) => player(file, { conversation, number: `${number}`, position: `${position}` }),
  /** @param {Message} message @param {Child} written @returns {Child} */
  content(message, written) {
    const { number, html, unsupported, text, quote, files, envelope, original, cards } = message;
    const place = { conversation, number: `${number}` };
    const plain = [h("div", { dir: "auto" }, written), quote && folded(quote)];
    const shown = html && formatted(place, plain, message.author !== "customer");
    const ways = envelope ? replyModesOf(message, details()) : [];
    const tools = [
      ...ways.map((way) =>
        button(word("reply_mode", way), () => answer(message, way), { icon: way, look: "reply-mode" }),
      ),
      shown?.toggle,
      original && h("a", { href: url("/api/download/original", place), download: true }, t("original")),
    ];
    return [
      shown?.element ?? plain,
      afterText(message),
      cards?.map(card),
      unsupported && warning(t("unsupported", { kind: unsupported })),
      !(html || unsupported || text || quote || files || cards || message.redacted_by) && h("i", {}, t("no_text")),
      tools.some(Boolean) && h("div", { class: "answers", dir: "ltr", "aria-live": "off" }, tools),
    ];
  },
  /** @param {Api.MessageFile} file */
  missing: ({ name, missing = "lost" }) =>
    h("div", "missing", icon("file"), h("bdi", {}, name), h("small", {}, word("missing", missing))),
});
