// Reads a failed reply back from the server, so that the agent can correct it and send it as a new message.

import "../load-styles.js";
import { fromPlain, parse, reduce } from "../../lib/messages/html-sanitizer.js";
import { t } from "../../lib/text.js";
import { url } from "../../shell/session.js";

/** @param {string} path @param {Fields} query */
async function download(path, query) {
  const content = await fetch(url(path, query))
    .then((response) => (response.ok ? response.blob() : undefined))
    .catch(() => undefined);
  if (!content) throw new Error(t("edit_again_failed"));
  return content;
}

/** An e-mail's HTML as it was sent, in which `cid:N` is the file at a position. @param {Fields} place */
async function sentHtml(place) {
  const shown = await download("/api/html", place);
  return reduce(parse(await shown.text()), (source) => {
    const position = source.match(/&position=(\d+)$/)?.[1];
    return position && `cid:${position}`;
  });
}

/** @param {string} conversation @param {Message} message @param {boolean} isMail @param {Message} [quoted] @returns {Promise<Outgoing>} */
export async function copyOf(conversation, message, isMail, quoted) {
  const { number, text, envelope, is_forward = false } = message;
  const { number: about = 0, conversation: about_conversation = "" } = quoted ?? {};
  const place = { conversation: message.conversation, number: `${number}` };
  const files = [];
  for (const [position, { name, media_type }] of (message.files ?? []).entries()) {
    const content = await download("/api/download/file", { ...place, position: `${position}` });
    files.push(new File([content], name, { type: media_type }));
  }
  const copy = { id: `${conversation}.${number}`, conversation, text, files };
  if (!isMail || !envelope) return copy;
  const { subject, to, cc, bcc } = envelope;
  const html = message.html ? await sentHtml(place) : fromPlain(text);
  return { ...copy, letter: { about, about_conversation, is_forward, subject, to, cc, bcc, html } };
}
