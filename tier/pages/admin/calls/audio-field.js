// The audio in a prompt's form: from a file, from the microphone, or from the speech server.

import { h, patch } from "../../lib/dom.js";
import { icon } from "../../lib/icons.js";
import { span, t } from "../../lib/text.js";
import { attempt, button, once } from "../../lib/ui.js";
import { toWav } from "./audio-file.js";
import { playButton, stopPlaying, storedAudio } from "./player.js";

/** @typedef {{source: Api.PromptSource, file: Blob}} NewAudio */

/** @param {string | undefined} id of the stored prompt @param {Api.PromptLibrary} library @param {() => Promise<Blob>} speak */
export function audioField(id, { has_speech_server, prompt_minutes_max }, speak) {
  /** @type {NewAudio | undefined} */
  let audio;
  /** @type {{stop(): void} | undefined} */
  let recording;
  /** The recording or conversion in progress. */
  let work = Promise.resolve();

  const status = h("span", { role: "status" }, t(id ? "prompt_audio_stored" : "prompt_audio_none"));
  const elapsed = h("span", { role: "timer" });
  const listen = playButton(() => audio?.file ?? storedAudio(id ?? ""));
  const buttons = h("div", "prompt-row");
  const chooser = h("input", { type: "file", accept: "audio/*", hidden: true, onchange: () => attempt(upload) });
  const element = h(
    "fieldset",
    "field prompt-audio",
    h("legend", {}, t("prompt_audio")),
    buttons,
    h("div", "prompt-row", listen, status, elapsed),
    h("small", {}, t("prompt_audio_hint", { max: prompt_minutes_max })),
    chooser,
  );

  function show() {
    const microphone = h(
      "button",
      { type: "button", class: recording && "danger", onclick: once(recording?.stop ?? record) },
      icon(recording ? "pause" : "voice"),
      h("span", {}, t(recording ? "prompt_stop_recording" : "prompt_record")),
    );
    const file = button(t("prompt_choose_file"), () => chooser.click(), { icon: "file" });
    const speech = button(t("prompt_make"), () => take("text", speak(), t("prompt_audio_made")), { icon: "chat" });
    for (const other of [file, speech]) other.disabled = Boolean(recording);
    patch(buttons, file, microphone, has_speech_server && speech);
    listen.hidden = Boolean(recording) || !(audio || id);
    status.hidden = Boolean(recording);
    elapsed.hidden = !recording;
  }

  /** @param {Api.PromptSource} source @param {Blob | Promise<Blob>} file @param {string} description */
  function take(source, file, description) {
    async function convert() {
      audio = { source, file: await toWav(await file, prompt_minutes_max) };
      status.textContent = description;
    }
    stopPlaying();
    work = convert().finally(() => {
      work = Promise.resolve();
      recording = undefined;
      show();
    });
    return work;
  }

  async function upload() {
    const file = chooser.files?.[0];
    chooser.value = "";
    if (file) await take("uploaded", file, file.name);
  }

  async function record() {
    const { startRecording } = await import("./recorder.js");
    const showTime = (/** @type {number} */ ms) => patch(elapsed, t("prompt_recording", { time: span(ms, true) }));
    const started = await startRecording(element, prompt_minutes_max, showTime);
    recording = started;
    showTime(0);
    show();
    attempt(() => take("recorded", started.file, t("prompt_audio_recorded")));
  }

  show();
  return {
    element,
    /** This tells the dialog whether there is something to lose. */
    read: () => Boolean(audio || recording),
    /** Ends a recording, and gives the new audio if there is any. */
    async finish() {
      recording?.stop();
      await work;
      return audio;
    },
  };
}
