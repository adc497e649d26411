// Shows whether a reply will be sent in segments or as several messages.

import "../load-styles.js";
import { h, patch } from "../../lib/dom.js";
import { isolated, t } from "../../lib/text.js";
import { attempt } from "../../lib/ui.js";

const CHARACTERS_SHOWN = 3;

/** Only a desk with SMS loads it. @type {typeof import("../../lib/messages/sms-segments.js") | undefined} */
let counter;

/** An invisible character is shown as its code point. @param {string} character */
function shown(character) {
  const code = character.codePointAt(0)?.toString(16).toUpperCase().padStart(4, "0");
  return /^[\s\p{C}]+$/u.test(character) ? `U+${code}` : `“${isolated(character)}”`;
}

export function lengthCounter() {
  const element = h("small", "time-left");
  /** @param {string} typed @param {Api.TouchpointCapabilities | undefined} capabilities */
  async function show(typed, capabilities) {
    const text = typed.trim();
    if (capabilities?.has_segments) counter ??= await import("../../lib/messages/sms-segments.js");
    const count = text && capabilities?.has_segments ? counter?.countSegments(text) : undefined;
    const characters = count?.notGsm.slice(0, CHARACTERS_SHOWN).map(shown).join(" ");
    const parts = [
      count && t("characters", { count: count.places }),
      count && t("segments", { count: count.segments }),
      characters && t("short_segments", { characters }),
      capabilities && text.length > capabilities.part_max && t("leaves_in_parts"),
    ];
    patch(element, parts.filter(Boolean).join(" · "));
  }
  return {
    element,
    /** @param {string} text @param {Api.TouchpointCapabilities | undefined} capabilities */
    show: (text, capabilities) => attempt(() => show(text, capabilities)),
  };
}
