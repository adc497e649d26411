// The echo test: the user's voice travels to a media server and back, as in a call.

import "./load-assets.js";
import { h, patch } from "../../lib/dom.js";
import { t } from "../../lib/text.js";
import { explain, once } from "../../lib/ui.js";
import { call } from "../../shell/session.js";
import { CallAudio } from "./call-audio.js";
import { noteWorkingNetwork } from "./first-call-check.js";
import { closeMicrophone, openMicrophone } from "./microphone.js";
import { qualityFigures } from "./quality-sign.js";

const TEST_MS = 20_000;
const DRAW_MS = 100;
/** A microphone that stays below this level is muted or broken. */
const LEVEL_MIN = 0.01;

export class EchoTest {
  #status = h("p", { role: "status" }, t("echo_about"));
  #meter = h("meter", { hidden: true, "aria-label": t("echo_level") });
  #button = h("button", { type: "button", onclick: once(() => this.#toggle()) }, t("echo_start"));
  element = h("div", "echo-test", this.#button, this.#meter, this.#status);
  /** @type {CallAudio | undefined} */
  #audio;
  #timer = 0;
  #hasHeardVoice = false;
  #onMicrophone;

  /** @param {() => unknown} onMicrophone is called once the user has allowed the microphone */
  constructor(onMicrophone) {
    this.#onMicrophone = onMicrophone;
  }

  /** Ends the test, and shows its result. */
  stop() {
    if (!this.#audio) return;
    const problem = this.#problem();
    const { quality } = this.#audio.connection;
    if (quality) noteWorkingNetwork();
    clearInterval(this.#timer);
    this.#audio.close();
    this.#audio = undefined;
    if (problem) this.#show(problem, true);
    else if (!quality) this.#show(t("echo_about"));
    else if (!this.#hasHeardVoice) this.#show(t("echo_silent"), true);
    else this.#show(`${t(`audio_quality.${quality.grade}`)}. ${qualityFigures(quality)}`);
  }

  async #toggle() {
    if (this.#audio) return this.stop();
    await this.#start().catch((error) => this.#show(explain(error), true));
  }

  async #start() {
    const microphone = await openMicrophone();
    if (!this.element.isConnected) return closeMicrophone(microphone);
    this.#onMicrophone();
    const endAt = Date.now() + TEST_MS;
    this.#hasHeardVoice = false;
    this.#audio = new CallAudio(
      (sdp) => call("browser-phone/echo", { sdp }),
      () => this.#problem() && this.stop(),
    );
    this.#timer = setInterval(() => (Date.now() < endAt ? this.#draw() : this.stop()), DRAW_MS);
    await this.#audio.speak(microphone);
  }

  #problem() {
    const { state, error } = this.#audio?.connection ?? {};
    if (error) return explain(error);
    return state === "blocked" ? t("audio_blocked") : this.#audio?.microphoneProblem;
  }

  async #draw() {
    const connection = this.#audio?.connection;
    this.#show(t(connection?.state === "connected" ? "echo_speak" : "connecting_audio"));
    const level = (await connection?.receivedLevel()) ?? 0;
    this.#hasHeardVoice ||= level > LEVEL_MIN;
    this.#meter.value = Math.sqrt(level);
  }

  /** @param {string} text */
  #show(text, isProblem = false) {
    patch(this.#status, text);
    this.#status.classList.toggle("bad", isProblem);
    patch(this.#button, t(this.#audio ? "echo_stop" : "echo_start"));
    this.#meter.hidden = !this.#audio;
  }
}
