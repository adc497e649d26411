// SIP by hand, over UDP: for questions to the PBX, and for what no phone would send.

import { createHash, randomUUID } from "node:crypto";
import { createSocket } from "node:dgram";
import { once } from "node:events";
import { defer, until } from "../processes.js";

const REPEAT_MS = 250;
const md5 = (...parts) => createHash("md5").update(parts.join(":")).digest("hex");

export const OFFER = [
  "v=0",
  "o=- 1 1 IN IP4 127.0.0.1",
  "s=-",
  "c=IN IP4 127.0.0.1",
  "t=0 0",
  "m=audio 9 RTP/AVP 0",
  "",
];

function digest({ text }, { user, password, method, uri }) {
  const [realm, nonce] = ["realm", "nonce"].map((name) => text.match(`${name}="(.*?)"`)[1]);
  const response = md5(md5(user, realm, password), nonce, "00000001", "test", "auth", md5(method, uri));
  const quoted = Object.entries({ username: user, realm, nonce, uri, response, cnonce: "test" });
  return `Digest ${quoted.map(([name, value]) => `${name}="${value}"`).join(", ")}, qop=auth, nc=00000001`;
}

/** Whether a header answers a challenge without `qop` with this password (RFC 2617, section 3.2.2.1). */
export function isDigestOf(authorization, method, password) {
  const part = (name) => authorization?.match(` ${name}="(.*?)"`)?.[1];
  return (
    part("response") === md5(md5(part("username"), part("realm"), password), part("nonce"), md5(method, part("uri")))
  );
}

/** A socket at an address of loopback that talks to one port of 127.0.0.1. `heard` has all that came back. */
export async function sipPeer(port, address = "127.0.0.1") {
  const socket = createSocket("udp4").bind(0, address);
  await once(socket, "listening");
  defer(() => socket.close());
  const own = `${address}:${socket.address().port}`;
  const uriOf = (user) => `sip:${user}@127.0.0.1:${port}`;
  const peer = {
    port: socket.address().port,
    heard: [],
    send: (bytes) => new Promise((sent) => socket.send(bytes, port, "127.0.0.1", sent)),
    /** The text of a request. An INVITE has an offer. */
    request(method, user, more = {}) {
      const body = method === "INVITE" ? OFFER.join("\r\n") : "";
      const headers = {
        Via: `SIP/2.0/UDP ${own};branch=z9hG4bK${randomUUID()}`,
        "Max-Forwards": 70,
        From: `<sip:probe@${own}>;tag=1`,
        To: `<${uriOf(user)}>`,
        "Call-ID": randomUUID(),
        CSeq: `1 ${method}`,
        ...(body && { Contact: `<sip:probe@${own}>`, "Content-Type": "application/sdp" }),
        "Content-Length": body.length,
        ...more,
      };
      const lines = Object.entries(headers).map(([name, value]) => `${name}: ${value}`);
      return [`${method} ${uriOf(user)} SIP/2.0`, ...lines, "", body].join("\r\n");
    },
    /** Repeats a request until its final answer has come. */
    async ask(method, user, more) {
      const id = randomUUID();
      const request = peer.request(method, user, { "Call-ID": id, ...more });
      const repeats = setInterval(peer.send, REPEAT_MS, request);
      peer.send(request);
      const answer = () => peer.heard.find(({ status, text }) => status >= 200 && text.includes(id));
      return until(answer).finally(() => clearInterval(repeats));
    },
    /** Asks, and answers the challenge. */
    async askAs(account, password, method, user, more) {
      const challenge = await peer.ask(method, user, more);
      const name = challenge.status === 401 ? "Authorization" : "Proxy-Authorization";
      const proof = digest(challenge, { user: account, password, method, uri: uriOf(user) });
      return peer.ask(method, user, { ...more, [name]: proof });
    },
  };
  socket.on("message", (bytes) => {
    const text = `${bytes}`;
    peer.heard.push({ text, status: Number(text.match(/^SIP\/2\.0 (\d+)/)?.[1]) });
  });
  return peer;
}
