// Plays a recording, and shows the waveform of each channel. No audio is loaded before the user asks for it.

import { h, patch } from "../../lib/dom.js";
import { asClock } from "../../lib/duration.js";
import { icon } from "../../lib/icons.js";
import { number, t } from "../../lib/text.js";

const SPEEDS = [0.75, 1, 1.25, 1.5, 2];
const SVG = "http://www.w3.org/2000/svg";
const LEVEL_MAX = 127;
/** Seconds that an arrow key skips. @type {Record<string, number>} */
const SKIPS = { ArrowLeft: -5, ArrowRight: 5 };

/** The levels are logarithmic, so their squares keep a line's noise low. @param {number[]} levels */
function waveform(levels) {
  const heights = levels.map((level) => Math.max(0.04, (level / LEVEL_MAX) ** 2));
  const path = document.createElementNS(SVG, "path");
  path.setAttribute("d", heights.map((height, at) => `M${at} ${-height}h1V${height}h-1z`).join(""));
  const svg = document.createElementNS(SVG, "svg");
  svg.setAttribute("viewBox", `0 -1 ${levels.length} 2`);
  svg.setAttribute("preserveAspectRatio", "none");
  svg.ariaHidden = "true";
  svg.append(path);
  return svg;
}

export class Player {
  /** @type {(ms: number) => void} */
  ontime = () => {};
  #audio;
  #position;
  #durationMs;
  #toggle = h("button", { type: "button", class: "icon primary", onclick: () => this.#playOrPause() });
  #time = h("span", "recording-time");
  #problem = h("p", { class: "bad", role: "alert" });

  /** @param {string} src @param {Api.RecordingView} recording */
  constructor(src, { duration_ms, waveform: channels }) {
    const show = () => this.#show();
    this.#durationMs = duration_ms;
    this.#audio = h("audio", { src, preload: "none", onplay: show, onpause: show, ontimeupdate: show, onerror: show });
    this.#position = h("input", {
      type: "range",
      max: duration_ms / 1000,
      step: "any",
      "aria-label": t("recording_position"),
      oninput: () => this.#seek(this.#position.valueAsNumber),
      onkeydown: (event) => this.#skip(event),
    });
    const names = [t("author.customer"), t("author.agent")].slice(0, channels.length);
    const labels = names.map((name) => h("span", {}, name));
    this.element = h(
      "div",
      "recording-player",
      this.#toggle,
      h("div", "recording-channels", labels),
      h("div", "recording-waves", channels.map(waveform), this.#position),
      this.#time,
      this.#speedChoice(),
      this.#problem,
      this.#audio,
    );
    show();
  }

  /** @param {number} ms */
  playFrom(ms) {
    if (this.#audio.error) this.#audio.load();
    this.#seek(ms / 1000);
    // A failure also raises the element's `error` event.
    this.#audio.play().catch(() => {});
  }

  #playOrPause() {
    if (this.#isPlaying()) this.#audio.pause();
    else this.playFrom(this.#audio.ended ? 0 : 1000 * this.#audio.currentTime);
  }

  #isPlaying() {
    return !this.#audio.paused && !this.#audio.error;
  }

  /** @param {number} seconds */
  #seek(seconds) {
    this.#audio.currentTime = Math.max(0, Math.min(seconds, this.#durationMs / 1000));
    this.#show();
  }

  /** @param {KeyboardEvent} event */
  #skip(event) {
    if (!(event.key in SKIPS) || event.altKey) return;
    event.preventDefault();
    this.#seek(this.#audio.currentTime + SKIPS[event.key]);
  }

  #speedChoice() {
    const options = SPEEDS.map((speed) => h("option", { value: speed, selected: speed === 1 }, `${number(speed)}×`));
    const choice = h("select", { "aria-label": t("recording_speed") }, options);
    choice.onchange = () => {
      this.#audio.defaultPlaybackRate = Number(choice.value);
      this.#audio.playbackRate = Number(choice.value);
    };
    return choice;
  }

  #show() {
    const ms = 1000 * this.#audio.currentTime;
    const action = this.#isPlaying() ? "pause" : "play";
    this.#toggle.title = t(`recording_player.${action}`);
    patch(this.#toggle, icon(action), h("span", {}, this.#toggle.title));
    patch(this.#time, `${asClock(ms)} / ${asClock(this.#durationMs)}`);
    patch(this.#problem, this.#audio.error && t("recording_unplayable"));
    this.#position.valueAsNumber = this.#audio.currentTime;
    this.#position.ariaValueText = asClock(ms);
    this.ontime(ms);
  }
}
