// A network's announcement before the answer. baresip signals early media, but sends none.

import { createSocket } from "node:dgram";
import { defer, until } from "../processes.js";
import { rtpStream } from "./rtp.js";
import { samplesOf } from "./speech.js";
import { tone } from "./tones.js";

const FRAME = 160;

/** Waits for a call at a phone with `answers: "early"`. It then stops the phone, and sends its tone from its port. */
export async function playEarlyMedia(phone) {
  const [, offeredPort, ownPort] = await until(() => phone.trace().match(/m=audio (\d+).* 183 .*?m=audio (\d+) /s));
  await phone.stop();
  const socket = createSocket("udp4").bind(Number(ownPort), "127.0.0.1");
  const samples = samplesOf(tone(phone.pitch, 1)).slice(0, FRAME);
  const stop = rtpStream(socket, Number(offeredPort), () => ({ samples }));
  defer(() => {
    stop();
    socket.close();
  });
  return stop;
}
