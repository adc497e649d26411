// The microphone and the speaker of one call, with their connection. It follows devices that come and go.

import { coalesce } from "../../lib/net.js";
import { explain } from "../../lib/ui.js";
import { Connection } from "./connection.js";
import { availableChoice, onDeviceChange, useChosenSpeaker } from "./devices.js";
import { closeMicrophone, openMicrophone } from "./microphone.js";

export class CallAudio {
  /** Why the user is not heard; empty if the microphone works or is not wanted yet. */
  microphoneProblem = "";
  /** The name of the microphone that has replaced an unplugged one. */
  substitute = "";
  /** Whether the browser plays nothing until the user clicks. */
  needsClick = false;
  /** @type {MediaStream | undefined} */
  microphone;
  #isMuted = false;
  #wantsMicrophone = false;
  /** The chosen device that was available when the microphone was opened. */
  #openedChoice = "";
  #player = new Audio();
  #closing = new AbortController();
  #changed;

  /** It connects at once, but sends nothing before `speak`. @param {(offer: string) => Promise<Api.BrowserAnswer>} negotiate @param {() => void} changed */
  constructor(negotiate, changed) {
    this.#changed = changed;
    const play = (/** @type {MediaStream} */ stream) => {
      this.#player.srcObject = stream;
      this.play();
    };
    this.connection = new Connection({ negotiate, play, changed });
    onDeviceChange(this.#followDevices, this.#closing.signal);
  }

  /** @param {MediaStream} [microphone] one that is open already */
  async speak(microphone) {
    this.#wantsMicrophone = true;
    if (microphone) await this.#use(microphone);
    await this.#followDevices();
  }

  /** @param {boolean} isMuted */
  mute(isMuted) {
    this.#isMuted = isMuted;
    for (const track of this.microphone?.getTracks() ?? []) track.enabled = !isMuted;
  }

  async play() {
    if (!this.#player.srcObject) return;
    this.needsClick = false;
    await useChosenSpeaker(this.#player);
    await this.#player.play().catch(({ name }) => {
      this.needsClick = name === "NotAllowedError";
    });
    this.#changed();
  }

  close() {
    this.#closing.abort();
    this.#wantsMicrophone = false;
    this.connection.close();
    this.#player.srcObject = null;
    closeMicrophone(this.microphone);
  }

  #followDevices = coalesce(async () => {
    const isCurrent = (await availableChoice("audioinput")) === this.#openedChoice && this.microphone?.active;
    if (this.#wantsMicrophone && !isCurrent) {
      await openMicrophone().then(
        (microphone) => this.#use(microphone),
        (error) => {
          if (!this.microphone?.active) this.microphoneProblem = explain(error);
        },
      );
    }
    this.play();
    this.#changed();
  });

  /** @param {MediaStream} microphone */
  async #use(microphone) {
    this.#openedChoice = await availableChoice("audioinput");
    if (this.#closing.signal.aborted) return closeMicrophone(microphone);
    const [track] = microphone.getTracks();
    this.substitute = this.microphone?.active === false ? track.label : "";
    closeMicrophone(this.microphone);
    this.microphone = microphone;
    this.microphoneProblem = "";
    this.mute(this.#isMuted);
    track.onended = this.#followDevices;
    await this.connection.send(track);
  }
}
