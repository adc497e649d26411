// Shows a recording's events, its player and the times of its transcript among a conversation's messages.

import "./load-assets.js";
import { fill, word } from "../../lib/text.js";
import { RecordingCard } from "./card.js";

/** The events that are shown as a player. @type {Record<string, Api.RecordingKind>} */
const KINDS = { recording_saved: "call", voicemail_recorded: "voicemail" };

/** Returns the function that fills a message's place in one thread. @param {string} conversation */
export function recordingParts(conversation) {
  /** @type {Map<Api.RecordingKind, RecordingCard>} */
  const cards = new Map();

  /** @param {Api.RecordingKind} kind */
  function cardOf(kind) {
    const card = cards.get(kind) ?? new RecordingCard(conversation, kind);
    cards.set(kind, card);
    return card;
  }

  return (/** @type {HTMLElement} */ place, /** @type {Message} */ { number, event = "", name = "", transcript }) => {
    if (transcript) {
      cardOf(transcript.is_voicemail ? "voicemail" : "call").addLine(place, number, transcript.start_ms);
    } else if (event in KINDS) {
      const card = cardOf(KINDS[event]);
      place.append(card.element);
      card.refresh();
    } else {
      place.append(fill(word("event", event), { name }));
    }
    if (event === "recording_deleted") for (const card of cards.values()) card.refresh();
  };
}
