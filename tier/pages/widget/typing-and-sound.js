// The typing indicator, and the sound of a reply.

import { h } from "../lib/dom.js";
import { isOn, text } from "./host.js";

const TYPING_SHOWN_MS = 6000;
const TYPING_TOLD_EVERY_MS = 3000;
/** Pitches in hertz. */
const CHIME = [784, 1047];
const NOTE_S = 0.12;
/** A sound that had to wait longer for the browser is dropped. */
const LATE_MS = 2000;

/** @param {() => unknown} tell sends the visitor's own sign */
export function typingIndicator(tell) {
  const dots = h("span", { class: "bubble", "aria-hidden": true }, h("i"), h("i"), h("i"));
  const element = h("div", { class: "message typing", hidden: true }, dots, h("span", "unseen", text("typing")));
  let timer = 0;
  let toldAt = -Infinity;

  function hide() {
    clearTimeout(timer);
    element.hidden = true;
  }

  return {
    element,
    hide,
    show() {
      clearTimeout(timer);
      element.hidden = false;
      timer = setTimeout(hide, TYPING_SHOWN_MS);
    },
    /** Runs at each change of the visitor's text. */
    type() {
      if (performance.now() - toldAt < TYPING_TOLD_EVERY_MS) return;
      toldAt = performance.now();
      tell();
    },
  };
}

/** @type {AudioContext | undefined} */
let audio;

function startAudio() {
  audio ??= new AudioContext();
  return audio.resume().catch(() => {});
}

/** Safari allows sound only if it has started within a click or a key. */
export function prepareChime() {
  if (isOn("sound") && audio?.state !== "running") startAudio();
}

export async function chime() {
  if (!isOn("sound")) return;
  const askedAt = Date.now();
  if (audio?.state !== "running") await startAudio();
  if (audio?.state !== "running" || Date.now() - askedAt > LATE_MS) return;
  for (const [at, frequency] of CHIME.entries()) {
    const start = audio.currentTime + at * NOTE_S;
    const [tone, volume] = [new OscillatorNode(audio, { frequency }), new GainNode(audio, { gain: 0 })];
    volume.gain.setTargetAtTime(0.12, start, 0.005).setTargetAtTime(0, start + 0.03, 0.07);
    tone.connect(volume).connect(audio.destination);
    tone.start(start);
    tone.stop(start + 4 * NOTE_S);
  }
}
