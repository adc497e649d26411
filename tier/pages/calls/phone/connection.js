// A WebRTC connection to a media server, which is made again whenever it is lost.

import { rate, readSample } from "./quality.js";

const CHECK_MS = 1000;
/** Time for a new connection to come up. */
const CONNECT_MS = 8000;
/** The quality is that of the last five seconds. */
const SAMPLES_KEPT = 6;

/**
 * @typedef {object} Listener
 * @property {(offer: string) => Promise<Api.BrowserAnswer>} negotiate gets the media server's answer
 * @property {(stream: MediaStream) => void} play
 * @property {() => void} changed
 */

export class Connection {
  /** "blocked": the media server has answered, but its port cannot be reached. @type {"connecting" | "connected" | "lost" | "blocked"} */
  state = "connecting";
  /** @type {import("./quality.js").Quality | undefined} */
  quality;
  /** The reason why the last offer got no answer. @type {unknown} */
  error;
  /** @type {RTCPeerConnection | undefined} */
  #peer;
  /** The connection whose offer waits for its answer. @type {RTCPeerConnection | undefined} */
  #next;
  /** @type {MediaStreamTrack | null} */
  #track = null;
  /** @type {import("./quality.js").Sample[]} */
  #samples = [];
  #retryAt = 0;
  #isOutdated = false;
  #timer = setInterval(() => this.#check(), CHECK_MS);
  #listener;

  /** @param {Listener} listener */
  constructor(listener) {
    this.#listener = listener;
    this.#connect();
  }

  /** Without a track, nothing is sent. @param {MediaStreamTrack | null} track */
  async send(track) {
    this.#track = track;
    await this.#peer?.getSenders()[0]?.replaceTrack(track);
  }

  /** Connects anew, after the call has moved to another media server. */
  move() {
    this.#isOutdated = true;
    this.#connect();
  }

  /** The volume of what arrives, from 0 to 1. @returns {Promise<number>} */
  async receivedLevel() {
    const report = await this.#peer?.getStats().catch(() => {});
    return [...(report?.values() ?? [])].find(({ type }) => type === "inbound-rtp")?.audioLevel ?? 0;
  }

  close() {
    clearInterval(this.#timer);
    this.#peer?.close();
    this.#next?.close();
    this.#peer = this.#next = undefined;
  }

  /** The old connection stays until there is an answer, because it may recover sooner. */
  async #connect() {
    const peer = new RTCPeerConnection();
    this.#next?.close();
    this.#next = peer;
    try {
      const { receiver } = peer.addTransceiver("audio");
      // The media server learns the browser's address from its packets, so the offer needs no candidates.
      const offer = await peer.createOffer();
      const { sdp, ice_servers } = await this.#listener.negotiate(offer.sdp ?? "");
      // The browser looks for its paths from the next step on, so it must know the relays before.
      peer.setConfiguration({ ...peer.getConfiguration(), iceServers: ice_servers });
      await peer.setLocalDescription(offer);
      await peer.setRemoteDescription({ type: "answer", sdp });
      if (this.#next !== peer) return;
      this.#use(peer);
      this.#listener.play(new MediaStream([receiver.track]));
      await this.send(this.#track);
    } catch (error) {
      peer.close();
      if (this.#next !== peer) return;
      this.#next = undefined;
      this.error = error;
      this.#listener.changed();
    }
  }

  /** @param {RTCPeerConnection} peer */
  #use(peer) {
    this.#peer?.close();
    this.#peer = peer;
    this.#next = this.error = undefined;
    this.#isOutdated = false;
    this.#samples = [];
    this.#retryAt = Date.now() + CONNECT_MS;
    peer.onconnectionstatechange = () => {
      if (peer.connectionState === "connected") {
        this.#retryAt = 0;
        this.#setState("connected");
      }
    };
  }

  /** @param {Connection["state"]} state */
  #setState(state) {
    this.state = state;
    this.quality = undefined;
    this.#listener.changed();
  }

  #check() {
    const peer = this.#peer;
    const isUp = peer?.connectionState === "connected";
    if (isUp) this.#measure(peer);
    if ((isUp && !this.#isOutdated) || this.#next || Date.now() < this.#retryAt) return;
    this.#connect();
    if (peer && !isUp) this.#setState(["connected", "lost"].includes(this.state) ? "lost" : "blocked");
  }

  /** @param {RTCPeerConnection} peer */
  async #measure(peer) {
    // It fails if the connection is closed meanwhile.
    const report = await peer.getStats().catch(() => {});
    if (!report || peer !== this.#peer) return;
    const sample = readSample(report);
    this.#samples = [...this.#samples, sample].slice(-SAMPLES_KEPT);
    if (this.#samples.length > 1) this.quality = rate(this.#samples[0], sample);
  }
}
