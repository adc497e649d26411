// Tones that phones send, and their measurement in what phones record: 8 kHz, mono, 16 bits.

const RATE = 8000;
const AMPLITUDE = 8000;
const HEADER_BYTES = 44;
/** The 20 ms of one packet. Each is measured by itself, so that those which a busy machine loses do no harm. */
const FRAME = 160;
const FRAME_BYTES = 2 * FRAME;
/** Multiples of 50 Hz: a frame has whole periods of each, and none leaks into another. */
export const PITCHES = [400, 550, 700, 850, 1000, 1150, 1300, 1450, 1600, 1750, 1900, 2050];

const angle = (pitch, sample) => (2 * Math.PI * pitch * sample) / RATE;

/** A WAV file. */
export function tone(pitch, seconds) {
  const frame = Buffer.alloc(FRAME_BYTES);
  for (let at = 0; at < FRAME; at++) frame.writeInt16LE(Math.round(AMPLITUDE * Math.sin(angle(pitch, at))), 2 * at);
  const sound = Buffer.alloc(2 * RATE * seconds, frame);
  const number = (bytes, value) => Buffer.from(Uint32Array.of(value).buffer, 0, bytes);
  const format = [number(2, 1), number(2, 1), number(4, RATE), number(4, 2 * RATE), number(2, 2), number(2, 16)];
  const parts = ["RIFF", number(4, HEADER_BYTES - 8 + sound.length), "WAVEfmt ", number(4, 16), ...format];
  return Buffer.concat([...[...parts, "data", number(4, sound.length)].map((part) => Buffer.from(part)), sound]);
}

function amplitude(frame, pitch) {
  let [real, imaginary] = [0, 0];
  for (let at = 0; at < FRAME; at++) {
    real += frame.readInt16LE(2 * at) * Math.cos(angle(pitch, at));
    imaginary += frame.readInt16LE(2 * at) * Math.sin(angle(pitch, at));
  }
  return (2 * Math.hypot(real, imaginary)) / FRAME;
}

/** A frame's pitch: one at full strength, and no other. Else "silence" or "noise". */
function pitchOf(frame) {
  const present = PITCHES.filter((pitch) => amplitude(frame, pitch) > 0.05 * AMPLITUDE);
  if (present.length === 0) return "silence";
  return present.length === 1 && amplitude(frame, present[0]) > 0.9 * AMPLITUDE ? present[0] : "noise";
}

/** The pitches that are mixed in a frame, such as "400+550". Else "silence", or "other" for music and the like. */
export function mixOf(frame) {
  const samples = Array.from({ length: FRAME }, (_, at) => frame.readInt16LE(2 * at));
  const strength = Math.hypot(...samples) * Math.sqrt(2 / FRAME);
  if (strength < 0.01 * AMPLITUDE) return "silence";
  const present = PITCHES.filter((pitch) => amplitude(frame, pitch) > 0.2 * AMPLITUDE);
  const explained = Math.hypot(...present.map((pitch) => amplitude(frame, pitch)));
  return explained > 0.98 * strength ? present.join("+") : "other";
}

/** The strong pitches of a frame, even if there is music beside them. */
export const voicesOf = (frame) => PITCHES.filter((pitch) => amplitude(frame, pitch) > 0.8 * AMPLITUDE);

/** The one pitch in a frame of a recording, whose compression may leave a pure tone less than half of its level. */
export function recordedPitchOf(frame) {
  const present = PITCHES.filter((pitch) => amplitude(frame, pitch) > 0.2 * AMPLITUDE);
  return present.length === 1 ? present[0] : "other";
}

/** The number of whole frames in a WAV file of that size. */
export const framesIn = (bytes) => Math.max(0, Math.floor((bytes - HEADER_BYTES) / FRAME_BYTES));

/** The pitch of each frame of a WAV file, from `first` on. */
export function pitchesIn(file, first, measure = pitchOf) {
  return Array.from({ length: Math.max(0, framesIn(file.length) - first) }, (_, at) =>
    measure(file.subarray(HEADER_BYTES + (first + at) * FRAME_BYTES)),
  );
}

/** The first of a WAV file's two channels, for `pitchesIn`. */
export function firstChannel(file) {
  const samples = file.subarray(HEADER_BYTES).filter((_, at) => at % 4 < 2);
  return Buffer.concat([file.subarray(0, HEADER_BYTES), samples]);
}
