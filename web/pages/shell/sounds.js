// A short tune for each event. Browsers allow sound after the first click or key.

import { inBrowser } from "../lib/storage.js";

/** Pitches in hertz. */
export const TUNES = {
  offered: [659, 880, 659, 880],
  assigned: [523, 659, 784],
  transferred: [784, 587, 784],
  answer: [988],
};
const NOTE_S = 0.14;

/** @type {AudioContext | undefined} */
let audio;
let last = { name: "", at: 0 };

export const maySound = () => navigator.userActivation?.hasBeenActive ?? true;

/** @returns {string[]} */
export const enabledSounds = () => inBrowser.get("sounds") ?? Object.keys(TUNES);

/** @param {keyof typeof TUNES} name */
export function play(name) {
  if (!maySound() || !enabledSounds().includes(name)) return;
  // The list and the open conversation may both report one message.
  if (last.name === name && Date.now() - last.at < 500) return;
  last = { name, at: Date.now() };
  audio ??= new AudioContext();
  audio.resume();
  for (const [at, frequency] of TUNES[name].entries()) {
    const start = audio.currentTime + at * NOTE_S;
    const [tone, volume] = [new OscillatorNode(audio, { frequency }), new GainNode(audio, { gain: 0 })];
    volume.gain.setTargetAtTime(0.15, start, 0.005).setTargetAtTime(0, start + 0.03, 0.07);
    tone.connect(volume).connect(audio.destination);
    tone.start(start);
    tone.stop(start + 4 * NOTE_S);
  }
}
