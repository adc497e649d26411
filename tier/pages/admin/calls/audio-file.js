// Turns the audio that a browser can decode, such as MP3, into a WAV file for the server.

import { t } from "../../lib/text.js";

export const SAMPLE_RATE = 8000;
const HEADER_BYTES = 44;
const SAMPLE_MAX = 0x7fff;
/** A larger WAV file is converted here, so that it fits a request. */
const UPLOAD_BYTES_MAX = 10 << 20;
/** A file is decoded in memory. */
const FILE_MEGABYTES_MAX = 100;

/** @param {Api.PromptAudio} audio */
export const fileOf = ({ content }) => new Blob([Uint8Array.from(atob(content), (byte) => byte.charCodeAt(0))]);

/** The audio at the rate of a phone line. @param {Blob} file */
export async function decode(file) {
  try {
    return await new OfflineAudioContext(1, 1, SAMPLE_RATE).decodeAudioData(await file.arrayBuffer());
  } catch {
    throw new Error(t("prompt_file_unreadable"));
  }
}

/** The header of 16-bit PCM in one channel. @param {number} dataBytes @returns {BlobPart[]} */
function header(dataBytes) {
  const pcmInOneChannel = Uint16Array.of(1, 1);
  const samplesAndBytesPerSecond = Uint32Array.of(SAMPLE_RATE, 2 * SAMPLE_RATE);
  const bytesAndBitsPerSample = Uint16Array.of(2, 16);
  const format = new Blob([pcmInOneChannel, samplesAndBytesPerSecond, bytesAndBitsPerSample]);
  const start = ["RIFF", Uint32Array.of(HEADER_BYTES - 8 + dataBytes), "WAVE"];
  return [...start, "fmt ", Uint32Array.of(format.size), format, "data", Uint32Array.of(dataBytes)];
}

/** @param {AudioBuffer} audio */
function mixChannels(audio) {
  const channels = Array.from({ length: audio.numberOfChannels }, (_, channel) => audio.getChannelData(channel));
  return new Int16Array(audio.length).map((_, at) => {
    const mean = channels.reduce((sum, channel) => sum + channel[at], 0) / channels.length;
    return SAMPLE_MAX * Math.max(-1, Math.min(1, mean));
  });
}

/** @param {Blob} file @param {number} minutesMax */
export async function toWav(file, minutesMax) {
  if (file.size > FILE_MEGABYTES_MAX * 1e6) throw new Error(t("prompt_file_large", { max: FILE_MEGABYTES_MAX }));
  const isWav = (await file.slice(0, 4).text()) === "RIFF";
  if (isWav && file.size <= UPLOAD_BYTES_MAX) return file;
  const audio = await decode(file);
  if (audio.duration > 60 * minutesMax) throw new Error(t("prompt_file_long", { max: minutesMax }));
  const samples = mixChannels(audio);
  return new Blob([...header(samples.byteLength), samples]);
}
