// The messages of a reviewed conversation, with the comments on them.

import { staffThread } from "../../desk/conversation/staff-thread.js";
import { arrows, focus, h } from "../../lib/dom.js";
import { icon } from "../../lib/icons.js";
import { t } from "../../lib/text.js";
import { empty } from "../../lib/ui.js";
import { call } from "../../shell/session.js";
import { written } from "../labels.js";

/** The server's limit. */
export const NOTE_LENGTH_MAX = 2000;

/** @param {Api.ReviewRow} review @returns {Promise<HTMLElement>} */
export async function transcriptOf({ id, conversation, channel, has_conversation }) {
  if (!has_conversation) return empty("history", t("review_conversation_gone"), t("review_conversation_gone_text"));
  const thread = staffThread(conversation, { summary: () => ({ channel }), details: () => undefined });
  /** @type {Message[]} */
  const messages = [];
  for (let hasMore = true; hasMore; ) {
    const page = await call("quality/reviews/messages", { id, after: messages.at(-1)?.number ?? 0 });
    messages.push(...page.messages);
    hasMore = page.has_more && page.messages.length > 0;
  }
  thread.add(messages);
  thread.beginAt(messages.find(({ event }) => !event)?.number ?? 0);
  // No message arrives here, so a screen reader has nothing to announce.
  thread.log.ariaLive = "off";
  return thread.element;
}

/** @param {HTMLElement} transcript @param {number} number */
const messageIn = (transcript, number) => transcript.querySelector(`.message[data-number="${number}"]`);

/** @param {HTMLElement} transcript @param {Api.ReviewComment[]} comments @param {string} author */
export function showComments(transcript, comments, author) {
  for (const { message, text } of comments) {
    const comment = h("div", "review-comment", h("small", {}, t("review_comment_by", { name: author })), written(text));
    messageIn(transcript, message)?.append(comment);
  }
}

/** @param {Element} message @param {string} text */
function addCommentField(message, text) {
  const label = t("review_comment");
  const input = h("textarea", { rows: 1, maxlength: NOTE_LENGTH_MAX, "aria-label": label, dir: "auto", value: text });
  const box = h("div", { class: "review-comment", hidden: !text }, input);
  function onclick() {
    box.hidden = false;
    input.focus();
  }
  const add = h(
    "button",
    { type: "button", class: "icon add-comment", title: label, "data-item": true, tabindex: -1, onclick },
    icon("chat"),
    h("span", {}, t("review_add_comment")),
  );
  input.onblur = () => box.toggleAttribute("hidden", !input.value.trim());
  input.onkeydown = ({ key }) => key !== "Escape" || focus(add);
  const bubble = message.querySelector(".bubble");
  const line = h("div", "commentable");
  bubble?.replaceWith(line);
  line.append(bubble ?? "", add);
  message.append(box);
  return input;
}

/**
 * Gives each message a button that opens a comment. The buttons are one tab stop, and arrow keys move among them.
 * @param {HTMLElement} transcript @param {Api.ReviewComment[]} comments
 * @returns {() => Api.ReviewComment[]} reads the comments
 */
export function editComments(transcript, comments) {
  const inputs = [...transcript.querySelectorAll(".message[data-number]")].map((element) => {
    const message = Number(element.getAttribute("data-number"));
    const text = comments.find((comment) => comment.message === message)?.text ?? "";
    return { message, input: addCommentField(element, text) };
  });
  const first = transcript.querySelector(".add-comment");
  first?.setAttribute("tabindex", "0");
  transcript.setAttribute("aria-keyshortcuts", "Alt+M");
  transcript.onkeydown = (event) => {
    if (event.target instanceof Element && event.target.matches(".add-comment")) arrows(event);
  };
  return () => inputs.map(({ message, input }) => ({ message, text: input.value.trim() })).filter(({ text }) => text);
}
