// The tone that announces a call which is answered automatically.

import { sleep } from "../../lib/net.js";
import { useChosenSpeaker } from "./devices.js";

const TONE_HZ = 880;
const TONE_MS = 400;

/** It plays in the call's speaker, even if the desk's sounds are off. False if the browser refuses to play. */
export async function playAnswerTone() {
  const context = new AudioContext();
  const output = context.createMediaStreamDestination();
  const tone = new OscillatorNode(context, { frequency: TONE_HZ });
  tone.connect(new GainNode(context, { gain: 0.15 })).connect(output);
  tone.start();
  const player = new Audio();
  player.srcObject = output.stream;
  await useChosenSpeaker(player);
  let isAllowed = true;
  player.play().catch(({ name }) => {
    isAllowed = name !== "NotAllowedError";
  });
  await sleep(TONE_MS);
  player.srcObject = null;
  context.close();
  return isAllowed;
}
