// A short tune for each event. Browsers allow sound after a click or key; Safari only if it starts within one.

import { inBrowser } from "../lib/storage.js";

/** Pitches in hertz. */
export const TUNES = {
  offered: [659, 880, 659, 880],
  assigned: [523, 659, 784],
  transferred: [784, 587, 784],
  answer: [988],
};
const NOTE_S = 0.14;
/** A tune that had to wait longer for the browser is dropped. */
const LATE_MS = 2000;

/** @type {AudioContext | undefined} */
let audio;
let last = { name: "", at: 0 };

export const maySound = () => audio?.state === "running";

function startAudio() {
  audio ??= new AudioContext();
  // Without an output device it stays suspended, and the button for sounds stays.
  return audio.resume().catch(() => {});
}

/** Also after the first time: Safari suspends sound again, as for a phone call. */
export function startAudioAtGestures() {
  for (const gesture of ["click", "keydown"])
    addEventListener(gesture, () => maySound() || startAudio(), { capture: true });
}

/** @returns {string[]} */
export const enabledSounds = () => inBrowser.get("sounds") ?? Object.keys(TUNES);

/** @param {keyof typeof TUNES} name */
export async function play(name) {
  if (!enabledSounds().includes(name)) return;
  // The list and the open conversation may both report one message.
  if (last.name === name && Date.now() - last.at < 500) return;
  const asked = Date.now();
  last = { name, at: asked };
  if (!maySound()) await startAudio();
  if (!audio || !maySound() || Date.now() - asked > LATE_MS) return;
  for (const [at, frequency] of TUNES[name].entries()) {
    const start = audio.currentTime + at * NOTE_S;
    const [tone, volume] = [new OscillatorNode(audio, { frequency }), new GainNode(audio, { gain: 0 })];
    volume.gain.setTargetAtTime(0.15, start, 0.005).setTargetAtTime(0, start + 0.03, 0.07);
    tone.connect(volume).connect(audio.destination);
    tone.start(start);
    tone.stop(start + 4 * NOTE_S);
  }
}
