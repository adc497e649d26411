// Recorded speech from Debian's asterisk-core-sounds-en-wav, and its recognition in what a phone hears.

import { existsSync, readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { tone } from "./tones.js";

const FOLDER = "/usr/share/asterisk/sounds/en_US_f_Allison";
const TEXTS = "/usr/share/doc/asterisk-core-sounds-en/core-sounds-en.txt.gz";
const RATE = 8000;
const HEADER_BYTES = 44;
const FRAME = 160;

export const needsSpeech = { skip: !existsSync(FOLDER) && "the speech samples need `./test voice`" };

export const samplesOf = (wav) => new Int16Array(Uint8Array.from(wav.subarray(HEADER_BYTES)).buffer);

export const speechSample = (name) => samplesOf(readFileSync(`${FOLDER}/${name}.wav`));

/** The words of a sample. */
export const speechText = (name) => String(gunzipSync(readFileSync(TEXTS))).match(`\n${name}: (.*)`)[1];

/** A WAV file. With `seconds`, the samples repeat for that long. */
export function wavOf(samples, seconds) {
  const wav = tone(0, seconds ?? Math.ceil(samples.length / RATE));
  const bytes = Buffer.from(Int16Array.from(samples).buffer);
  return wav.fill(bytes, HEADER_BYTES, seconds ? wav.length : HEADER_BYTES + bytes.length);
}

/** The loudness of a frame of 20 ms. */
export const loudnessOf = (frame) => Math.hypot(...Array.from({ length: FRAME }, (_, at) => frame.readInt16LE(2 * at)));

function correlation(one, other) {
  const centred = (values) => {
    const mean = values.reduce((sum, value) => sum + value) / values.length;
    return values.map((value) => value - mean);
  };
  const [first, second] = [centred(one), centred(other)];
  const product = first.reduce((sum, value, at) => sum + value * second[at], 0);
  return product / (Math.hypot(...first) * Math.hypot(...second) || 1);
}

/**
 * How well the best stretch of what was heard follows the syllables of a sentence, from 0 to 1. Both are given as the
 * loudness of their frames, because Opus and a browser's voice processing do not keep the waveform.
 */
export function likeness(sentence, heard) {
  let best = 0;
  for (let at = 0; at + sentence.length <= heard.length; at++)
    best = Math.max(best, correlation(sentence, heard.slice(at, at + sentence.length)));
  return best;
}
