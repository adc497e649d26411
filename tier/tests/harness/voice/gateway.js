// A carrier's gateway, which sends a call's audio and keys in ways that no phone here offers.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { defer, until } from "../processes.js";
import { rtpStream } from "./rtp.js";
import { OFFER, sipPeer } from "./sip.js";
import { udpSocket } from "./trunk.js";

const EVENTS = 101;
const KEYPAD = "123A456B789C*0#D";
const [ROWS, COLUMNS] = [
  [697, 770, 852, 941],
  [1209, 1336, 1477, 1633],
];
const FRAME = 160;
const SILENCE = { samples: Array(FRAME).fill(0) };

/** The frames of a key's two tones (ITU-T Q.23). */
function tonesOf(key, ms) {
  const place = KEYPAD.indexOf(key);
  const sine = (hertz, at) => 6000 * Math.sin((2 * Math.PI * hertz * at) / 8000);
  const sample = (at) => Math.round(sine(ROWS[place >> 2], at) + sine(COLUMNS[place & 3], at));
  return Array.from({ length: ms / 20 }, (_, frame) => ({
    samples: SILENCE.samples.map((_, at) => sample(frame * FRAME + at)),
  }));
}

/** The packets of a press of 100 ms, with its end three times (RFC 4733). */
const eventsOf = (key) =>
  [1, 2, 3, 4, 5, 5, 5].map((frames, step) => {
    const payload = Buffer.from(["0123456789*#".indexOf(key), step < 4 ? 10 : 0x8a, 0, 0]);
    payload.writeUInt16BE(frames * FRAME, 2);
    return { type: EVENTS, payload, isMarked: step === 0, framesAgo: step };
  });

/**
 * Calls a line, and sends silence once it is answered. With `hasOtherPort`, the audio leaves from another port than the
 * SDP names. With `isSilent`, none leaves.
 */
export async function gatewayCall(line, { hasEvents = true, hasOtherPort = false, isSilent = false } = {}) {
  const [sip, named, other] = await Promise.all([sipPeer(line.port), udpSocket(), udpSocket()]);
  const events = hasEvents ? ` ${EVENTS}\r\na=rtpmap:${EVENTS} telephone-event/8000` : "";
  const offer = OFFER.join("\r\n").replace("9 RTP/AVP 0", `${named.address().port} RTP/AVP 0${events}`);
  const dialog = { "Call-ID": randomUUID() };
  const send = (method, headers, body = "") => {
    const request = sip.request(method, line.user, { ...dialog, ...headers, "Content-Length": body.length });
    return sip.send(`${request.split("\r\n\r\n")[0]}\r\n\r\n${body}`);
  };
  await send("INVITE", {}, offer);
  const { status, text } = await until(() => sip.heard.find(({ status }) => status >= 200));
  assert.equal(status, 200, text);
  dialog.To = text.match(/^To: (.*)/m)[1];
  await send("ACK");

  const socket = hasOtherPort ? other : named;
  const waiting = [];
  const port = Number(text.match(/^m=audio (\d+)/m)[1]);
  const stop = isSilent ? () => {} : rtpStream(socket, port, () => waiting.shift() ?? SILENCE);
  defer(() => {
    stop();
    named.close();
    other.close();
  });
  let requests = 1;
  const sendInfo = (key) =>
    send(
      "INFO",
      { CSeq: `${++requests} INFO`, "Content-Type": "application/dtmf-relay" },
      `Signal=${key}\r\nDuration=100\r\n`,
    );

  return {
    audioPort: socket.address().port,
    stopAudio: stop,
    /** Each key is sent as `tonesMs` of its tones, then as events, then as an INFO. */
    async press(keys, { tonesMs = 0, events = false, info = false }) {
      for (const key of keys) {
        waiting.push(...tonesOf(key, tonesMs), ...(events ? eventsOf(key) : []), ...Array(5).fill(SILENCE));
        await until(() => waiting.length === 0);
        if (info) await sendInfo(key);
      }
    },
    async hangUp() {
      stop();
      await send("BYE", { CSeq: `${++requests} BYE` });
      await until(() => sip.heard.some(({ text }) => /^CSeq: \d+ BYE/m.test(text)));
    },
  };
}

/** The tones of these keys, as a WAV file's samples. */
export const keyTones = (keys) =>
  [...keys].flatMap((key) => [...tonesOf(key, 100), ...Array(5).fill(SILENCE)]).flatMap(({ samples }) => samples);
