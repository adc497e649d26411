// Removing a message, or a passage of it, permanently.

import "../load-styles.js";
import { ask, pick } from "../../lib/dialog.js";
import { fold } from "../../lib/folding.js";
import { field } from "../../lib/form.js";
import { moment, t } from "../../lib/text.js";
import { call } from "../../shell/session.js";

/** @typedef {import("../conversation/reader.js").Reader} Reader */
/** @typedef {{message: Message, text: string}} Passage */

const EXCERPT_MAX = 300;

/** @param {Message} message */
function excerpt({ text, files = [] }) {
  const whole = [text, ...files.map(({ name }) => name)].filter(Boolean).join(" · ");
  return whole.length > EXCERPT_MAX ? `${whole.slice(0, EXCERPT_MAX)}…` : whole;
}

/** The text that the user has selected within one message. @param {Reader} reader @returns {Passage | undefined} */
export function selectedPassage(reader) {
  const selection = getSelection();
  const text = selection?.toString().trim();
  const element = selection?.anchorNode?.parentElement?.closest("[data-number]");
  if (!text || !element || !reader.thread.log.contains(element)) return;
  const message = reader.messages.get(Number(element.getAttribute("data-number")));
  return message?.text.includes(text) ? { message, text } : undefined;
}

/** @param {Reader} reader */
function pickMessage(reader) {
  const written = [...reader.messages.values()].filter((message) => !message.event && excerpt(message)).reverse();
  return pick(t("redact_which"), async (query) =>
    written
      .filter((message) => fold(`${message.text} ${excerpt(message)}`).includes(fold(query)))
      .map((message) => ({
        label: `${reader.thread.side.author(message)} · ${moment(message.sent_at)}`,
        detail: excerpt(message),
        value: message,
      })),
  );
}

/** Without a selected passage, it asks for the message first. @param {Reader} reader */
export async function redact(reader, selected = selectedPassage(reader)) {
  const message = selected?.message ?? (await pickMessage(reader));
  if (!message) return;
  await ask(t("redact_message"), {
    text: `“${excerpt(message)}”`,
    fields: [field("passage", { type: "textarea", hint: t("passage_hint") })],
    values: { passage: selected?.text },
    verb: t("redact_permanently"),
    danger: true,
    action({ passage }) {
      if (!message.text.includes(passage)) throw new Error(t("passage_missing"));
      const { conversation, number } = message;
      return call("conversations/redact", { conversation, number, passage: passage || undefined });
    },
  });
}
