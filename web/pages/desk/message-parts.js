// The parts of a message that only providers bring: heading, HTML, missing files and delivery states.

import { h } from "../lib/dom.js";
import { icon } from "../lib/icons.js";
import { t, word } from "../lib/text.js";
import { button } from "../lib/ui.js";
import { url } from "../shell/session.js";

/** @typedef {ReturnType<typeof messageParts>} Parts */

/** @param {string} text */
const warning = (text) => h("p", "warning", icon("warning"), text);

/** @param {Message} message */
function heading({ envelope, marks = [] }) {
  const line = (/** @type {TextKey} */ label, /** @type {string[]} */ addresses = []) =>
    addresses.length > 0 && h("div", {}, `${t(label)}: `, h("bdi", {}, addresses.join(", ")));
  return [
    envelope &&
      h(
        "div",
        "envelope",
        envelope.subject && h("strong", { dir: "auto" }, envelope.subject),
        line("sender", [envelope.from].filter(Boolean)),
        line("to", envelope.to),
        line("cc", envelope.cc),
        line("bcc", envelope.bcc),
      ),
    marks.map((mark) => warning(word("mark", mark))),
  ];
}

/** The frame is as high as its document, and the thread scrolls. @param {Fields} place @param {Child} plain */
function formatted(place, plain) {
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
    fit.observe(body);
    images.hidden = body.baseURI.includes("images=1") || !body.querySelector("img[src^='https:' i]");
  };
  return h("div", "formatted", frame, text, h("div", "buttons", images, toggle));
}

/** @param {Api.Delivery} delivery @returns {Child} */
function state({ state, cause, detail }) {
  if (state === "received") return null;
  if (!cause) return word("delivery", state);
  const label = word("delivery", state === "queued" ? "delayed" : state);
  const remedy = word("advice", cause, "");
  return h(
    "span",
    { class: state === "failed" ? "bad" : "warm", title: detail || null },
    `${label}: ${word("cause", cause)}. ${remedy}`.trim(),
  );
}

/** @param {string} conversation */
export const messageParts = (conversation) => ({
  heading,
  state,
  /** @param {Message} message @param {Child} plain @returns {Child} */
  content: ({ number, html, unsupported, text, files }, plain) => [
    html ? formatted({ conversation, number: `${number}` }, plain) : plain,
    unsupported && warning(t("unsupported", { kind: unsupported })),
    !(html || unsupported || text || files) && h("i", {}, t("no_text")),
  ],
  /** @param {Api.MessageFile} file */
  missing: ({ name, missing = "lost" }) =>
    h("div", "missing", icon("file"), h("bdi", {}, name), h("small", {}, word("missing", missing))),
});
