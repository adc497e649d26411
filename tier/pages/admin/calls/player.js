// Plays one prompt at a time.

import { h, patch } from "../../lib/dom.js";
import { icon } from "../../lib/icons.js";
import { t } from "../../lib/text.js";
import { once } from "../../lib/ui.js";
import { decode, fileOf } from "./audio-file.js";
import { patientCall } from "./requests.js";

const CHECK_EVERY_MS = 250;

/** @type {AudioContext | undefined} */
let context;
/** @type {{owner: Element, source: AudioBufferSourceNode} | undefined} */
let playing;

export const stopPlaying = () => playing?.source.stop();

/**
 * Resolves when the audio starts. It stops when its owner leaves the page.
 * @param {Blob} file @param {Element} owner
 */
export async function play(file, owner, onEnd = () => {}) {
  const buffer = await decode(file);
  stopPlaying();
  context ??= new AudioContext();
  const source = new AudioBufferSourceNode(context, { buffer });
  const timer = setInterval(() => owner.isConnected || source.stop(), CHECK_EVERY_MS);
  source.onended = () => {
    clearInterval(timer);
    if (playing?.source === source) playing = undefined;
    onEnd();
  };
  source.connect(context.destination);
  source.start();
  playing = { owner, source };
}

/** @param {string} id */
export const storedAudio = async (id) => fileOf(await patientCall("prompts/audio", { id }));

/** A button that plays and stops. @param {() => Blob | Promise<Blob>} load */
export function playButton(load, look = "icon") {
  /** @param {Element} control @param {boolean} isPlaying */
  function show(control, isPlaying) {
    const label = t(isPlaying ? "prompt_stop" : "prompt_play");
    control.setAttribute("title", label);
    patch(control, icon(isPlaying ? "pause" : "play"), h("span", {}, label));
  }

  /** @param {Element} control */
  async function toggle(control) {
    if (playing?.owner === control) return stopPlaying();
    await play(await load(), control, () => show(control, false));
    show(control, true);
  }

  /** A table that is drawn again keeps its old button and gives it this handler. @param {Event} event */
  function onclick(event) {
    const control = /** @type {Element} */ (event.currentTarget);
    return once(() => toggle(control))(event);
  }

  const element = h("button", { type: "button", class: look, onclick });
  show(element, false);
  return element;
}
