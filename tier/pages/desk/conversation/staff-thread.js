// The messages of one conversation as staff see them, with its events as sentences.

import { h } from "../../lib/dom.js";
import { Thread } from "../../lib/messages/thread.js";
import { dateTime, fill, t, word } from "../../lib/text.js";
import { attempt } from "../../lib/ui.js";
import { directory, url } from "../../shell/session.js";
import { messageParts } from "./message-parts.js";

/** Their customers see *marks* as formats too. */
const FORMATTED_CHANNELS = ["chat", "whatsapp"];
const STARS = 5;
const RECORDING_EVENT = /^recording_|^voicemail_recorded$/;

/**
 * @typedef {object} Source
 * @property {() => {channel: string} | undefined} summary
 * @property {() => Details | undefined} details
 * @property {Parameters<typeof messageParts>[1]} [answer]
 * @property {Parameters<typeof messageParts>[3]} [editAgain]
 */

/** @param {{channel: string} | undefined} one */
export const hasFormats = (one) => FORMATTED_CHANNELS.includes(one?.channel ?? "");

/** @param {string} recipients @param {string} cause */
const undelivered = (recipients, cause) =>
  h(
    "span",
    "bad",
    t(recipients ? "event.case_undelivered.to" : "event.case_undelivered", { name: recipients }),
    cause && ` ${word("cause", cause)}.`,
  );

/** A case's history is about the case, so the turns of its conversations are left out. @param {Message} message @param {string} [channel] */
const isFolded = ({ event, is_same_owner, is_closed }, channel) =>
  (event === "joined" && Boolean(is_same_owner)) || (event === "ended" && channel === "email" && !is_closed);

/** @param {Message} message @returns {Child} */
function sentence({ event = "", name = "", text, rating = 0, is_closed }) {
  const time = () => dateTime(Number(text));
  const plain = fill(word("event", event), { name, text });
  if (is_closed && text) return t("event.told", { text });
  if (event === "snoozed") return t("event.snoozed", { name, time: time() });
  if (event === "call_ended" || event === "call_tried") return t(`event.${event}`, { text: word("call", text) });
  if (event === "guest_unreached") return t("event.guest_unreached", { name, text: word("call", text) });
  if (event === "sla_warning" || event === "sla_missed")
    return t(`event.${event}`, { name: word("deadline_target", name), time: time() });
  if (event === "case_undelivered") return undelivered(name, text);
  if (
    (event === "case_owner" ||
      event === "case_company" ||
      event === "case_owner_absent" ||
      event === "case_queue_deleted") &&
    !text
  )
    return t(`event.${event}.none`, { name });
  if ((event === "case_pending" || event === "case_on_hold") && text)
    return t("event_until", { event: plain, time: time() });
  if (event !== "rated") return plain;
  const stars = h("span", { class: "stars", "aria-hidden": true }, "★".repeat(rating).padEnd(STARS, "☆"));
  return [stars, t("event.rated", { rating }), text && h("q", { dir: "auto" }, text)];
}

/** @param {Message} message */
const author = ({ name, author, kind, marks }) =>
  [
    name || word("author", marks?.includes("third_party") ? "third_party" : author),
    author === "bot" && name && word("author", author),
    author === "system" && name && t("author.rule"),
    word("kind", kind, ""),
  ]
    .filter(Boolean)
    .join(" · ");

/** @param {string} conversation @param {Source} source */
export function staffThread(conversation, { summary, details, answer = () => {}, editAgain = async () => {} }) {
  /** @param {Message} message @returns {Child} */
  function translation(message) {
    if (!directory.assistance && !message.is_summary) return null;
    const place = h("div", "translation");
    attempt(async () => {
      const { translationsOf } = await import("../../knowledge/assistance/stored-translations.js");
      translationsOf(conversation, thread).addPlace(message, place);
    });
    return place;
  }

  /** @type {((place: HTMLElement, message: Message) => void) | undefined} */
  let showRecordingPart;

  /** A recording's event or player, or the time of a transcript's line. @param {Message} message */
  function recordingPart(message) {
    const place = h("span");
    attempt(async () => {
      const { recordingParts } = await import("../../calls/recordings/in-thread.js");
      showRecordingPart ??= recordingParts(conversation);
      showRecordingPart(place, message);
    });
    return place;
  }

  /** @param {Message} message @returns {Child} */
  const afterText = (message) => (message.transcript ? recordingPart(message) : translation(message));

  const thread = new Thread({
    isCustomer: false,
    parts: messageParts(conversation, answer, details, editAgain, afterText),
    label: t("messages"),
    author,
    event(message) {
      if (isFolded(message, summary()?.channel)) return null;
      return RECORDING_EVENT.test(message.event ?? "") ? recordingPart(message) : sentence(message);
    },
    isPlain: ({ kind }) => kind !== "note" && !hasFormats(summary()),
    state: (state) => word("state", state),
    unseen: (count) => t("new_messages", { count }),
    fileUrl: async (number, position) =>
      url("/api/download/file", { conversation, number: `${number}`, position: `${position}` }),
  });
  return thread;
}
