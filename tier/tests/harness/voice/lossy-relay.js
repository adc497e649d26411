// A bad network between one caller and the PBX. It rewrites both sides' SDP, so that the caller's audio passes through it.
// Many kernels in containers lack netem, and a seed makes each run lose the same packets.

import { createHash } from "node:crypto";
import { createSocket } from "node:dgram";
import { once } from "node:events";
import { defer } from "../processes.js";
import { PBX } from "./pbx.js";

const HOST = "127.0.0.1";

async function bound() {
  const socket = createSocket("udp4");
  await once(socket.bind(0, HOST), "listening");
  defer(() => socket.close());
  return socket;
}

/**
 * Loses a share of the caller's packets, and delays each of the others by up to `jitterMs` more or less than the mean.
 * @param {{loss: number, jitterMs: number, seed: number}} network
 */
export async function lossyRelay({ loss, jitterMs, seed }) {
  const [sip, audio] = [await bound(), await bound()];
  const relay = { address: `${HOST}:${sip.address().port}`, lost: 0, passed: 0 };
  let [callerPort, mediaPort, draws] = [0, 0, 0];
  const random = () => createHash("sha256").update(`${seed} ${draws++}`).digest().readUInt32BE() / 2 ** 32;

  sip.on("message", (bytes, { port }) => {
    const [head, sdp = ""] = bytes.toString().split("\r\n\r\n");
    const isFromPbx = port === PBX.port;
    if (isFromPbx) mediaPort = Number(sdp.match(/m=audio (\d+)/)?.[1] ?? mediaPort);
    else callerPort = port;
    const body = sdp.replace(/m=audio \d+/, `m=audio ${audio.address().port}`);
    const text = `${head.replace(/Content-Length:.*/i, `Content-Length: ${body.length}`)}\r\n\r\n${body}`;
    sip.send(text, isFromPbx ? callerPort : PBX.port, HOST);
  });
  audio.on("message", (packet, { port }) => {
    if (!mediaPort || port === mediaPort) return;
    const isLost = random() < loss;
    relay[isLost ? "lost" : "passed"]++;
    if (!isLost) setTimeout(() => audio.send(packet, mediaPort, HOST), 2 * jitterMs * random());
  });
  return relay;
}
