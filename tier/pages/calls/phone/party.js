// The user's end of one call. Only one of the user's windows has its audio.

import { Problem } from "../../lib/net.js";
import { inTab } from "../../lib/storage.js";
import { postponeReload } from "../../shell/postponed-reload.js";
import { call, desk, emit, windowId } from "../../shell/session.js";
import { CallAudio } from "./call-audio.js";

export class Party {
  /** Present while this window has the call. @type {CallAudio | undefined} */
  audio;
  /** Whether this window has answered, or is about to. */
  isPickedUp = false;
  ending = new AbortController();
  #takesOver = false;
  /** The desk's session in which this window last took the call. It does so once, so that two windows cannot fight. */
  #takenInEpoch = -1;
  #allowReload = () => {};

  /** @param {Api.BrowserParty} stored */
  constructor(stored) {
    this.stored = stored;
    this.id = { conversation: stored.conversation, party: stored.party };
  }

  get isAnswered() {
    return this.isPickedUp || this.stored.is_answered;
  }

  /** It survives a reload. */
  get isMuted() {
    return inTab.get(`muted.${this.id.party}`) === true;
  }

  /** An agent's call follows the desk. @param {Api.BrowserParty} stored */
  update(stored) {
    const former = this.stored;
    this.stored = stored;
    if (stored.window !== former.window && stored.window !== windowId && !this.#takesOver) this.disconnect();
    if (stored.moves !== former.moves) this.audio?.connection.move();
    if (desk.status === "here" && stored.purpose !== "monitoring" && this.#takenInEpoch !== desk.epoch) {
      this.#takenInEpoch = desk.epoch;
      this.connect();
    } else if (stored.window === windowId) this.connect();
  }

  /** Brings the call's audio to this window. */
  connect() {
    if (this.audio) return this.audio;
    this.#takesOver = this.stored.window !== windowId;
    this.#allowReload = postponeReload();
    this.audio = new CallAudio(
      (sdp) => this.#negotiate(sdp),
      () => emit("calls"),
    );
    this.audio.mute(this.isMuted);
    if (this.stored.is_answered) this.audio.speak();
    return this.audio;
  }

  disconnect() {
    if (!this.audio) return;
    this.audio.close();
    this.audio = undefined;
    this.isPickedUp = false;
    this.#allowReload();
  }

  /** The call has ended. */
  end() {
    this.ending.abort();
    inTab.set(`muted.${this.id.party}`, false);
    this.disconnect();
  }

  /** @param {MediaStream} [microphone] without one, it is opened meanwhile, and the user may end up only listening */
  async answer(microphone) {
    this.isPickedUp = true;
    // A voicemail may still be playing.
    for (const player of document.querySelectorAll("audio")) player.pause();
    this.connect().speak(microphone);
    emit("calls");
    try {
      await call("browser-phone/answer", this.id);
    } catch (error) {
      this.disconnect();
      throw error;
    }
  }

  toggleMute() {
    inTab.set(`muted.${this.id.party}`, !this.isMuted);
    this.audio?.mute(this.isMuted);
    emit("calls");
  }

  hangUp() {
    return call("browser-phone/hang-up", this.id);
  }

  /** @param {string} keys */
  press(keys) {
    return call("browser-phone/press", { id: this.id, keys });
  }

  /** @param {string} sdp */
  async #negotiate(sdp) {
    const offer = { sdp, window: windowId, takes_over: this.#takesOver };
    try {
      const answer = await call("browser-phone/connect", { id: this.id, offer });
      this.#takesOver = false;
      return answer;
    } catch (error) {
      if (Problem.of(error).code === "call_in_other_window") this.disconnect();
      throw error;
    }
  }
}
