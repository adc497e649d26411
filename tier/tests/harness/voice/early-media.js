// A network's announcement before the answer. baresip signals early media, but sends none.

import { createSocket } from "node:dgram";
import { defer, until } from "../processes.js";
import { samplesOf } from "./speech.js";
import { tone } from "./tones.js";

const FRAME = 160;
const FRAME_MS = 20;

function toMuLaw(sample) {
  const biased = Math.abs(sample) + 0x84;
  const exponent = Math.floor(Math.log2(biased)) - 7;
  return ~((sample < 0 ? 0x80 : 0) | (exponent << 4) | ((biased >> (exponent + 3)) & 0x0f));
}

/** Waits for a call at a phone with `answers: "early"`. It then stops the phone, and sends its tone from its port. */
export async function playEarlyMedia(phone) {
  const [, offeredPort, ownPort] = await until(() => phone.trace().match(/m=audio (\d+).* 183 .*?m=audio (\d+) /s));
  await phone.stop();
  const socket = createSocket("udp4").bind(Number(ownPort), "127.0.0.1");
  const payload = Uint8Array.from(samplesOf(tone(phone.pitch, 1)).slice(0, FRAME), toMuLaw);
  const startedAt = Date.now();
  let sequence = 0;
  const timer = setInterval(() => {
    for (; sequence * FRAME_MS < Date.now() - startedAt; sequence++) {
      const header = Buffer.alloc(12);
      header.writeUInt8(0x80);
      header.writeUInt16BE(sequence & 0xffff, 2);
      header.writeUInt32BE(sequence * FRAME, 4);
      socket.send([header, payload], Number(offeredPort), "127.0.0.1");
    }
  }, FRAME_MS);
  const stop = () => clearInterval(timer);
  defer(() => {
    stop();
    socket.close();
  });
  return stop;
}
