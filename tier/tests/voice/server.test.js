// `centralita media` as a process, and its WebRTC against Chromium. The tests of the crate `media` cover its rules.

import assert from "node:assert/strict";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { connect } from "node:net";
import { after, describe, it } from "node:test";
import { isDeepStrictEqual } from "node:util";
import { needsBrowser, newPage } from "../harness/browser/chromium.js";
import { cleanUp, defer, freeAddress, ROOT, run, SQLITE, serve, start, until } from "../harness/processes.js";
import { earsOf, instrument } from "../harness/voice/browser-phone.js";
import { portsOf } from "../harness/voice/company.js";
import { mediaConfig, metricAt, secretFlags, startMediaServer } from "../harness/voice/media-server.js";
import { needsPhones } from "../harness/voice/namespace.js";
import { PITCHES } from "../harness/voice/tones.js";

/** A server without a secret, and one room on it that the test controls. */
async function serverWithRoom(...args) {
  const health = await freeAddress();
  const server = await start(["media", "--health", health, ...args]);
  const socket = connect(Number(server.media.split(":")[1]), "127.0.0.1").on("error", () => {});
  defer(() => socket.destroy());
  const messages = [];
  let unread = Buffer.alloc(0);
  socket.on("data", (bytes) => {
    unread = Buffer.concat([unread, bytes]);
    while (unread.length >= 4 && unread.length >= 4 + unread.readUInt32BE()) {
      const end = 4 + unread.readUInt32BE();
      messages.push(JSON.parse(unread.subarray(4, end)));
      unread = unread.subarray(end);
    }
  });
  function send(message) {
    const frame = Buffer.from(`    ${JSON.stringify(message)}`);
    frame.writeUInt32BE(frame.length - 4);
    socket.write(frame);
  }
  const take = (isWanted) =>
    until(() => messages.some(isWanted) && messages.splice(messages.findIndex(isWanted), 1)[0]);
  async function ask(action) {
    send({ request: { room: 1, controller: 1, id: 1, action } });
    return (await take((message) => message.reply)).reply.result.Ok;
  }
  send({ versions: [1], nonce: Array(16).fill(0) });
  send({ signatures: [] });
  await ask({ create: { account: "acme" } });
  const tells = (wanted) => take((message) => isDeepStrictEqual(message.event?.event, wanted));
  return { server, health, ask, tells };
}

/** Runs in the page. It offers a tone, with this codec first. */
async function offerTone({ pitch, codec }) {
  const context = new AudioContext();
  const tone = new OscillatorNode(context, { frequency: pitch });
  const { stream } = tone
    .connect(new GainNode(context, { gain: 0.25 }))
    .connect(context.createMediaStreamDestination());
  tone.start();
  const peer = new RTCPeerConnection();
  const isFirst = ({ mimeType }) => Number(mimeType === `audio/${codec}`);
  const codecs = RTCRtpReceiver.getCapabilities("audio").codecs.sort((one, other) => isFirst(other) - isFirst(one));
  peer.addTransceiver(stream.getTracks()[0]).setCodecPreferences(codecs);
  peer.ontrack = ({ track }) => Object.assign(new Audio(), { srcObject: new MediaStream([track]) }).play();
  await peer.setLocalDescription();
  return peer.localDescription.sdp;
}

describe("a media server", needsPhones(), () => {
  after(cleanUp);

  it("carries a browser's audio and keys over UDP and over TCP", needsBrowser, async () => {
    const { server, health, ask, tells } = await serverWithRoom();
    const page = await newPage({ flags: ["--autoplay-policy=no-user-gesture-required"], permissions: ["microphone"] });
    await page.addInitScript(instrument, false);
    await page.goto(`http://${health}/livez`);
    for (const [codec, blocked, pitch] of [
      ["opus", "tcp", PITCHES[0]],
      ["PCMA", "udp", PITCHES[1]],
    ]) {
      const offer = await page.evaluate(offerTone, { pitch, codec });
      const echo = { settings: { participants: { 1: { hears: [1] } } }, connections: { 1: { web_rtc: { offer } } } };
      const answer = (await ask({ apply: echo })).endpoints.answers[1];
      assert.match(answer, new RegExp(`a=rtpmap:\\d+ ${codec}/`));
      const sdp = answer.replace(new RegExp(`a=candidate:.* ${blocked} .*\r\n`), "");
      assert.notEqual(sdp, answer);
      await page.evaluate((sdp) => probe.peers.at(-1).setRemoteDescription({ type: "answer", sdp }), sdp);
      await tells({ connected: 1 });
      await earsOf(page).hearsOnly(pitch);
      await page.evaluate(() => probe.peers.at(-1).getSenders()[0].dtmf.insertDTMF("5"));
      await tells({ key: { from: 1, key: "5" } });
    }
    await page.evaluate(() => probe.peers.at(-1).close());
    await tells({ disconnected: 1 });
    await page.close();

    const stranger = connect(7491, "127.0.0.1").resume();
    stranger.write(Buffer.from([0, 2, 128, 0]));
    await once(stranger, "close");
    await server.stop();
  });

  it("drains until its last call has left", async () => {
    const { server, health, ask, tells } = await serverWithRoom("--media-drain-s", "3600");
    const readiness = async () => (await fetch(`http://${health}/readyz`)).status;
    assert.equal(await readiness(), 200);
    const stopped = server.stop("SIGTERM");
    await tells("draining");
    assert.equal(await readiness(), 503);
    assert.equal(await metricAt(health, "centralita_media_rooms"), 1);
    await ask({ close: {} });
    assert.equal(await stopped, 0);
  });

  it("stops at the limit of a drain", async () => {
    const { server } = await serverWithRoom("--media-drain-s", "1");
    assert.equal(await server.stop("SIGTERM"), 0);
    await server.printed(/calls that have not moved/);
  });

  it("does not start unprotected beyond loopback", () => {
    for (const [flags, problem] of [
      [[], /beyond loopback and needs a secret/],
      [secretFlags("short"), /at least 16 characters/],
    ]) {
      const { status, stderr } = run("media", "--media-listen", "0.0.0.0:0", ...flags);
      assert.match(stderr, problem);
      assert.ok(status > 0);
    }
  });

  it("is found by a web instance when it starts, and again after a freeze", async () => {
    const [address, health] = [await freeAddress(), await freeAddress()];
    await serve({ store: SQLITE, args: [...mediaConfig({ address }), "--health", health] });
    const becomes = (state) => until(() => metricAt(health, "centralita_media_servers", `"${state}"`));
    await becomes("unreachable");
    const server = await startMediaServer({ address });
    await becomes("ready");
    server.freeze();
    await becomes("unreachable");
    server.thaw();
    await becomes("ready");
  });

  it("serves the metrics of its alerts before its first call", async () => {
    const { health } = await startMediaServer();
    const served = await (await fetch(`http://${health}/metrics`)).text();
    const names = readFileSync(`${ROOT}monitoring/alerts.yaml`, "utf8").match(/centralita_media_\w+/g);
    const missing = names.filter((name) => !new RegExp(`^${name}[{ ]`, "m").test(served));
    // Web instances serve that one.
    assert.deepEqual([...new Set(missing)], ["centralita_media_servers"]);
  });

  it("opens no port while it is embedded and has had no call", async () => {
    const protocols = portsOf(await serve({ store: SQLITE })).map((port) => port.split(" ")[0]);
    assert.deepEqual(protocols, ["tcp", "tcp"]);
  });
});
