// What the visitor can expect: whether anyone is there, and the place in line.

import { h } from "../lib/dom.js";
import { locale, number } from "../lib/text.js";
import { isOn, text } from "./host.js";

/** Within this time a weekday names one day. */
const WEEK_MS = 6 * 86_400_000;

/** A time in the visitor's own zone. @param {number} at */
function opening(at) {
  /** @type {Intl.DateTimeFormatOptions} */
  const date = at - Date.now() > WEEK_MS ? { day: "numeric", month: "long" } : {};
  return new Intl.DateTimeFormat(locale, { weekday: "long", ...date, hour: "numeric", minute: "2-digit" }).format(at);
}

/** @param {Api.ChatHours} hours */
const hoursText = (hours) =>
  hours.state === "closed" ? text("hours_closed", { time: opening(hours.opens_at) }) : text(`hours_${hours.state}`);

/** @param {Api.ChatPlace} place */
function placeText({ position, wait_s }) {
  if (wait_s === null) return position === 1 ? text("place_next") : text("place", { position: number(position) });
  return wait_s < 60 ? text("wait_short") : text("wait", { minutes: number(Math.ceil(wait_s / 60)) });
}

/** Screen readers announce each replacement. @param {HTMLElement} element @param {string} words */
function say(element, words) {
  if (element.textContent !== words) element.textContent = words;
}

export function queueStatusLines() {
  const hoursLine = h("p", { class: "hours", "aria-live": "polite" });
  const placeLine = h("p", { class: "place", "aria-live": "polite" });
  return {
    hoursLine,
    placeLine,
    /** @param {Pick<Api.ChatQueueStatus, "hours" | "place">} queueStatus */
    show({ hours, place }) {
      hoursLine.dataset.state = hours?.state ?? "";
      say(hoursLine, hours && isOn("hours") ? hoursText(hours) : "");
      say(placeLine, place ? placeText(place) : "");
    },
  };
}
