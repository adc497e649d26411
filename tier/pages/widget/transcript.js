// The chat as a text file. It has what the widget shows, and so no notes.

import { h } from "../lib/dom.js";
import { dateTime } from "../lib/text.js";
import { text } from "./host.js";
import { authorOf, noticeOf } from "./message-labels.js";

/** Older editors on Windows need it to read UTF-8. */
const BYTE_ORDER_MARK = "\ufeff";
const KEPT_MS = 60_000;

/** @param {Message} message */
function entry(message) {
  if (message.event) return `${dateTime(message.sent_at)} – ${noticeOf(message)}`;
  const files = (message.files ?? []).map(({ name }) => text("transcript_file", { name }));
  return [`${dateTime(message.sent_at)} – ${authorOf(message)}`, ...files, message.text].filter(Boolean).join("\n");
}

/** @param {Message[]} messages */
export function downloadTranscript(messages) {
  const entries = messages.filter(({ event }) => event !== "ask_rating").map(entry);
  const content = `${BYTE_ORDER_MARK}${[text("title"), ...entries].join("\n\n")}\n`;
  const href = URL.createObjectURL(new Blob([content], { type: "text/plain;charset=utf-8" }));
  h("a", { href, download: `chat-${new Date().toISOString().slice(0, 10)}.txt` }).click();
  setTimeout(() => URL.revokeObjectURL(href), KEPT_MS);
}
