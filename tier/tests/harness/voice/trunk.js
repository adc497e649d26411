// A stand-in for a carrier's SIP trunk without registration, with the phones behind it. They answer at once.

import { randomUUID } from "node:crypto";
import { createSocket } from "node:dgram";
import { once } from "node:events";
import { defer } from "../processes.js";
import { isDigestOf } from "./sip.js";

/** The payload types of G.711 (RFC 3551). */
export const CODEC = { ulaw: "0", alaw: "8" };
const CHALLENGE = ["407 Proxy Authentication Required", 'Proxy-Authenticate: Digest realm="trunk", nonce="1"'];

/** Refusals as a status and headers. Twilio's codes are from twilio.com/docs/api/errors. */
export const REFUSAL = {
  unlistedAddress: ["403 Forbidden", "X-Twilio-Error: 32201 Source IP address not in ACL"],
  unverifiedNumber: ["403 Forbidden", "X-Twilio-Error: 32204 Invalid Caller ID"],
  overRate: ["503 Trunk CPS limit exceeded"],
  // Asterisk's `hangup_cause2sip` gives 503 for congestion, as when a dial plan cannot reach an extension.
  phoneOff: ["503 Service Unavailable", "Reason: Q.850;cause=34"],
};

/** A rule for `refuse`: Twilio's default (twilio.com/docs/sip-trunking/scale-and-limits). */
export function oneCallASecond() {
  let takenAt = -Infinity;
  return ({ at }) => {
    if (at - takenAt < 1000) return REFUSAL.overRate;
    takenAt = at;
  };
}

const header = (text, name) => text.match(new RegExp(`^${name}: (.*)`, "m"))?.[1];
const sound = (codec, port) =>
  `v=0\r\no=- 1 1 IN IP4 127.0.0.1\r\ns=-\r\nc=IN IP4 127.0.0.1\r\nt=0 0\r\nm=audio ${port} RTP/AVP ${codec}\r\n`;

function message(lines, body = "") {
  const type = body ? ["Content-Type: application/sdp"] : [];
  return [...lines, ...type, `Content-Length: ${body.length}`, "", body].join("\r\n");
}

export async function udpSocket() {
  const socket = createSocket("udp4").bind(0, "127.0.0.1");
  await once(socket, "listening");
  return socket;
}

/**
 * `refuse` gets each new call, and may return a refusal. `codecsOf` gives a number's codecs, of which its phone answers
 * with the first that is offered (RFC 3264, section 6.1). All phones ask for their audio at `audioPort`.
 */
export async function sipTrunk({
  password = "secret",
  refuse = () => {},
  codecsOf = () => [CODEC.alaw],
  audioPort = 4000,
  optionsStatus = "403 Forbidden",
} = {}) {
  const socket = await udpSocket();
  defer(() => socket.close());
  const address = `127.0.0.1:${socket.address().port}`;
  /** By `Via`, for requests that are repeated. */
  const responses = new Map();
  const via = () => `Via: SIP/2.0/UDP ${address};branch=z9hG4bK${randomUUID()}`;
  const trunk = {
    address,
    refuse,
    /** The calls that it was asked to make: `{id, number, from, at, status, codec}`. */
    dialled: [],
    /** The final status that each caller got, by number. */
    callers: new Map(),
    acks: [],
    /** The Call-ID of each BYE. */
    hungUp: new Set(),
    /** A customer calls the line at this port. */
    call(port, number, headers = [], dialled = "line") {
      const parties = [`From: <sip:${number}@trunk>;tag=1`, "To: <sip:line@trunk>", `Contact: <sip:trunk@${address}>`];
      const start = [`INVITE sip:${dialled}@127.0.0.1 SIP/2.0`, via(), `Call-ID: ${randomUUID()}`, "CSeq: 1 INVITE"];
      socket.send(message([...start, ...parties, ...headers], sound(CODEC.alaw, audioPort)), port, "127.0.0.1");
    },
  };

  function respond(request, [status, ...headers], body) {
    const echoed = ["Via", "From", "Call-ID", "CSeq"].map((name) => `${name}: ${header(request, name)}`);
    const to = header(request, "To");
    return message(
      [`SIP/2.0 ${status}`, ...echoed, `To: ${to.includes(";tag=") ? to : `${to};tag=1`}`, ...headers],
      body,
    );
  }

  function answerOffer(request, call) {
    const offered = request.match(/^m=audio \d+ \S+ (.*)/m)[1].split(" ");
    const codec = codecsOf(call.number).find((own) => offered.includes(own));
    if (!codec) return respond(request, ["488 Not Acceptable Here"]);
    call.codec = codec;
    // RFC 3261, section 19.1.2, allows any character of the user part to be escaped.
    const uri = `sip:${encodeURIComponent(call.number)}@${address}`;
    return respond(request, ["200 OK", `Contact: <${uri}>`, `Record-Route: <${uri};lr>`], sound(codec, audioPort));
  }

  function answerInvite(request) {
    const id = header(request, "Call-ID");
    const number = header(request, "To").match(/sip:(.*?)@/)[1];
    if (header(request, "To").includes(";tag="))
      return answerOffer(request, trunk.dialled.find((call) => call.id === id) ?? { number });
    if (!isDigestOf(header(request, "Proxy-Authorization"), "INVITE", password)) return respond(request, CHALLENGE);
    const call = { id, number, from: header(request, "From").match(/sip:(.*?)@/)[1], at: performance.now() };
    const refusal = trunk.refuse(call);
    const response = refusal ? respond(request, refusal) : answerOffer(request, call);
    call.status = Number(response.split(" ")[1]);
    trunk.dialled.push(call);
    return response;
  }

  function acknowledge(response) {
    const status = Number(response.split(" ")[1]);
    if (status < 200) return;
    trunk.callers.set(header(response, "From").match(/sip:(.*?)@/)[1], status);
    const echoed = ["From", "To", "Call-ID"].map((name) => `${name}: ${header(response, name)}`);
    const branch = status === 200 ? via() : `Via: ${header(response, "Via")}`;
    return message(["ACK sip:line@127.0.0.1 SIP/2.0", branch, ...echoed, "CSeq: 1 ACK"]);
  }

  function replyTo(text) {
    const [method] = text.split(" ");
    if (method === "SIP/2.0") return acknowledge(text);
    if (method === "ACK") return void trunk.acks.push(text);
    if (method === "BYE") trunk.hungUp.add(header(text, "Call-ID"));
    // Many trunks do not serve OPTIONS, regardless of the password.
    if (method !== "INVITE") return respond(text, [method === "OPTIONS" ? optionsStatus : "200 OK"]);
    const key = header(text, "Via");
    if (!responses.has(key)) responses.set(key, answerInvite(text));
    return responses.get(key);
  }

  socket.on("message", (bytes, { port }) => {
    const reply = replyTo(`${bytes}`);
    if (reply) socket.send(reply, port, "127.0.0.1");
  });
  return trunk;
}
