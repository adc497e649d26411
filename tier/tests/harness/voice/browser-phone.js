// Chromium as a phone. Its microphone plays a file, and what its page plays is measured as at a baresip phone.

import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { press } from "../browser/chromium.js";
import { eventuallyEqual } from "../browser/eventually.js";
import { folder, until } from "../processes.js";
import { mixOf, PITCHES, tone, voicesOf } from "./tones.js";

/** Chromium plays the file in a loop. */
const TONE_S = 10;
const FRAME = 160;
/** Of the last second's frames, so many must be right. A jitter buffer bends some on a busy machine. */
const [FRAMES_KEPT, FRAMES_RIGHT] = [50, 35];
const files = new Map();

/** Runs in the page. It keeps the page's connections, microphones and players, and the samples that these play. */
export function instrument(isProcessed) {
  const probe = { peers: [], microphones: [], players: [], samples: [] };
  window.probe = probe;
  window.RTCPeerConnection = class extends RTCPeerConnection {
    constructor() {
      super();
      probe.peers.push(this);
    }
  };

  const devices = navigator.mediaDevices ?? {};
  const open = devices.getUserMedia?.bind(devices);
  // Noise suppression would remove a steady tone.
  const raw = isProcessed ? {} : { echoCancellation: false, noiseSuppression: false, autoGainControl: false };
  devices.getUserMedia = async ({ audio }) => {
    const stream = await open({ audio: { ...audio, ...raw } });
    probe.microphones.push(stream.getTracks()[0]);
    return stream;
  };

  const { play } = HTMLMediaElement.prototype;
  const sources = new Map();
  let recorder;
  HTMLMediaElement.prototype.play = async function () {
    await play.call(this);
    if (!this.srcObject || sources.has(this.srcObject)) return;
    if (!recorder) {
      const context = new AudioContext({ sampleRate: 48_000 });
      recorder = context.createScriptProcessor(8192, 1, 1);
      let count = 0;
      recorder.onaudioprocess = ({ inputBuffer }) => {
        for (const sample of inputBuffer.getChannelData(0))
          if (count++ % 6 === 0) probe.samples.push(Math.round(32_000 * sample));
      };
      recorder.connect(context.destination);
    }
    probe.players.push(this);
    sources.set(this.srcObject, recorder.context.createMediaStreamSource(this.srcObject));
    sources.get(this.srcObject).connect(recorder);
  };
}

/** What an instrumented page hears, with the functions of a baresip phone. */
export function earsOf(page) {
  /** Resolves with a function that gives the measure of each frame from now on. */
  async function record(measure) {
    const take = () =>
      page.evaluate(
        (size) => probe.samples.splice(0, probe.samples.length - (probe.samples.length % size)).join(),
        FRAME,
      );
    const frames = [];
    await take();
    return async () => {
      const samples = JSON.parse(`[${await take()}]`);
      while (samples.length) frames.push(measure(Buffer.from(Int16Array.from(samples.splice(0, FRAME)).buffer)));
      return frames;
    };
  }
  async function hearsMostly(expected) {
    const frames = await record((frame) => (expected === "other" && voicesOf(frame).join("+")) || mixOf(frame));
    const last = async () =>
      (await frames()).filter((mix) => mix !== "silence" || mix === expected).slice(-FRAMES_KEPT);
    await until(async () => (await last()).filter((mix) => mix === expected).length >= FRAMES_RIGHT).catch(async () =>
      assert.fail(`the browser does not hear ${expected} but [${await last()}]`),
    );
  }
  return {
    record,
    hearsOnly(...sources) {
      const pitches = sources.map((source) => source.pitch ?? source).sort((one, other) => one - other);
      return hearsMostly(pitches.join("+") || "silence");
    },
    hearsMusic: () => hearsMostly("other"),
  };
}

function microphoneFile(pitch, says) {
  if (!files.has(says ?? pitch)) {
    files.set(says ?? pitch, join(folder(), "microphone.wav"));
    writeFileSync(files.get(says ?? pitch), says ?? tone(pitch, TONE_S));
  }
  return files.get(says ?? pitch);
}

/**
 * A user's page, whose microphone has a tone, or the WAV file `says`. Only speech passes the browser's voice
 * processing. With `isDenied`, the browser refuses the microphone.
 */
export async function browserPhone(
  user,
  { path = "/desk", pitch = PITCHES.at(-1), says, isDenied, flags: more = [], ...options } = {},
) {
  const flags = [
    ...more,
    "--use-fake-device-for-media-stream",
    `--use-fake-ui-for-media-stream${isDenied ? "=deny" : ""}`,
    `--use-file-for-fake-audio-capture=${microphoneFile(pitch, says)}`,
  ];
  const page = await user.page("/health", { flags, ...options });
  await page.context().addInitScript(instrument, Boolean(says));
  // The page asks before it is left during a call.
  page.on("dialog", (question) => question.accept());
  await page.goto(page.url().replace("/health", path));
  return {
    ...earsOf(page),
    page,
    pitch,
    bar: page.locator(".calls"),
    answer: () => press(page, "Answer"),
    isConnected: () => eventuallyEqual(() => page.evaluate(() => probe.peers.at(-1)?.connectionState), "connected"),
    /** The names of the microphones that are open. */
    microphones: () =>
      page.evaluate(() =>
        probe.microphones.filter(({ readyState }) => readyState === "live").map(({ label }) => label),
      ),
  };
}
