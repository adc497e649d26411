// Recorded speech from Debian's asterisk-core-sounds-en-wav, and its recognition in what a phone hears.

import { existsSync, readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { pitchesIn, tone } from "./tones.js";

const FOLDER = "/usr/share/asterisk/sounds/en_US_f_Allison";
const TEXTS = "/usr/share/doc/asterisk-core-sounds-en/core-sounds-en.txt.gz";
const RATE = 8000;
const HEADER_BYTES = 44;
const FRAME = 160;
const BANDS_HZ = Array.from({ length: 40 }, (_, band) => 300 + 50 * band);
const WAVES = BANDS_HZ.map((pitch) =>
  [Math.cos, Math.sin].map((wave) => new Float64Array(FRAME).map((_, at) => wave((2 * Math.PI * pitch * at) / RATE))),
);
const SYLLABLE_FRAMES = 10;
const CORRELATION_MIN = 0.82;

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

/** The strength of each pitch in a frame. Opus and a browser's voice processing keep these, but not the waveform. */
export function spectrumOf(frame) {
  const samples = new Float64Array(FRAME).map((_, at) => frame.readInt16LE(2 * at));
  return WAVES.map(([cosine, sine]) => Math.sqrt(Math.hypot(dot(samples, cosine), dot(samples, sine))));
}

function dot(one, other) {
  let sum = 0;
  for (let at = 0; at < one.length; at++) sum += one[at] * other[at];
  return sum;
}

/** Every run of frames as a vector, such that the product of two vectors is their correlation. */
function syllablesOf(spectra) {
  const all = Float64Array.from(spectra.flat());
  return spectra.slice(SYLLABLE_FRAMES).map((_, start) => {
    const values = all.subarray(start * BANDS_HZ.length, (start + SYLLABLE_FRAMES) * BANDS_HZ.length);
    const mean = values.reduce((sum, value) => sum + value) / values.length;
    const centred = values.map((value) => value - mean);
    const length = Math.sqrt(dot(centred, centred)) || 1;
    return centred.map((value) => value / length);
  });
}

/**
 * A function that takes the spectra of all frames so far, and gives the share of a sentence's syllables among them.
 * Each syllable is sought by itself, because a busy machine leaves gaps.
 */
export function listenFor(sentence) {
  const spoken = pitchesIn(wavOf(sentence), 0, spectrumOf).slice(0, sentence.length / FRAME);
  const said = syllablesOf(spoken).filter((_, start) => start % SYLLABLE_FRAMES === 0);
  let missing = said;
  let searched = 0;
  return (spectra) => {
    const heard = syllablesOf(spectra.slice(searched));
    searched += heard.length;
    missing = missing.filter((one) => heard.every((other) => dot(one, other) < CORRELATION_MIN));
    return 1 - missing.length / said.length;
  };
}
