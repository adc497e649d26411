// Records a prompt with the microphone.

import { closeMicrophone, openMicrophone } from "../../calls/phone/microphone.js";

const CHUNK_MS = 250;

/**
 * The recording also ends before its time limit, and when its owner leaves the page.
 * @param {Element} owner @param {number} minutesMax @param {(ms: number) => void} onProgress
 * @returns {Promise<{stop(): void, file: Promise<Blob>}>}
 */
export async function startRecording(owner, minutesMax, onProgress) {
  const microphone = await openMicrophone();
  const recorder = new MediaRecorder(microphone);
  const began = performance.now();
  const lengthMaxMs = 60_000 * minutesMax - 4 * CHUNK_MS;
  /** @type {Blob[]} */
  const chunks = [];
  recorder.ondataavailable = ({ data }) => {
    chunks.push(data);
    const lengthMs = performance.now() - began;
    onProgress(lengthMs);
    if (!owner.isConnected || lengthMs > lengthMaxMs) recorder.stop();
  };
  const file = new Promise((resolve) => {
    recorder.onstop = () => {
      closeMicrophone(microphone);
      resolve(new Blob(chunks));
    };
  });
  recorder.start(CHUNK_MS);
  return { stop: () => recorder.stop(), file };
}
