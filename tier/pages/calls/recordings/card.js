// A recording in its conversation: the player, the state of the transcript, and the links from its lines to the audio.

import { ask } from "../../lib/dialog.js";
import { h, patch } from "../../lib/dom.js";
import { asClock } from "../../lib/duration.js";
import { span, t, word } from "../../lib/text.js";
import { button, explain, iconButton } from "../../lib/ui.js";
import { has } from "../../shell/rights.js";
import { call, url } from "../../shell/session.js";
import { failureText } from "./failure.js";
import { Player } from "./player.js";

/** While a transcript is being made. */
const REFRESH_MS = 3000;

export class RecordingCard {
  #heading = h("div", "recording-heading");
  #notes = h("div", { class: "recording-notes", role: "status" });
  /** @type {Player | undefined} */
  #player;
  /** By the numbers of their messages. @type {Map<number, {startMs: number, link: HTMLButtonElement}>} */
  #lines = new Map();
  #timer = 0;
  #hidesLines = false;
  #which;

  /** @param {string} conversation @param {Api.RecordingKind} kind */
  constructor(conversation, kind) {
    this.#which = { conversation, kind };
    const attributes = { role: "group", "aria-label": word("recording_kind", kind), "aria-live": "off", tabindex: -1 };
    this.element = h("div", { class: "recording-card", ...attributes }, this.#heading, this.#notes);
  }

  async refresh() {
    clearTimeout(this.#timer);
    try {
      const { recordings } = await call("recordings", { conversation: this.#which.conversation });
      const recording = recordings.find(({ kind }) => kind === this.#which.kind);
      if (recording) this.#show(recording, await failureText(recording.failure));
    } catch (error) {
      const retry = button(t("recording_retry"), () => this.refresh());
      patch(this.#notes, h("p", "bad", t("recording_not_loaded"), " ", explain(error)), retry);
    }
  }

  /** Lets a click on a line play the recording from there. @param {HTMLElement} place @param {number} number @param {number} startMs */
  addLine(place, number, startMs) {
    const time = asClock(startMs);
    const label = t("recording_play_from", { time });
    const link = h("button", { type: "button", class: "transcript-time", "aria-label": label }, time);
    place.append(link);
    place.closest(".bubble")?.addEventListener("click", ({ target }) => {
      // A user who selects a passage wants to copy or redact it.
      if (target === link || getSelection()?.isCollapsed) this.#player?.playFrom(startMs);
    });
    this.#lines.set(number, { startMs, link });
    this.#showLine(link);
  }

  /** @param {HTMLButtonElement} link */
  #showLine(link) {
    link.disabled = !this.#player;
    link.closest(".message")?.toggleAttribute("hidden", this.#hidesLines);
  }

  /** @param {number} ms */
  #markLine(ms) {
    const lines = [...this.#lines.values()].sort((one, other) => one.startMs - other.startMs);
    const current = lines.findLast(({ startMs }) => startMs <= Math.ceil(ms));
    for (const line of lines) line.link.ariaCurrent = line === current ? "true" : null;
  }

  /** @param {Api.RecordingView} recording @param {string} failure */
  #show(recording, failure) {
    const href = recording.url && url(recording.url);
    const download = () => h("a", { href, download: true }).click();
    const isDeleted = recording.state === "deleted";
    this.#hidesLines = isDeleted || !recording.may_read_transcript;
    patch(
      this.#heading,
      h("strong", {}, word("recording_kind", recording.kind)),
      recording.may_transcribe && button(t("transcript_make"), () => this.#transcribe()),
      href && iconButton("download", t("recording_download"), download),
      has("customer_data.manage") && !isDeleted && iconButton("bin", t("recording_delete"), () => this.#delete()),
    );
    patch(
      this.#notes,
      !href && h("p", {}, word("recording_state", recording.state)),
      href && recording.lost_ms > 0 && h("p", "warm", t("recording_gap", { length: span(recording.lost_ms, true) })),
      transcriptNote(recording, failure),
    );
    this.#showPlayer(href, recording);
    if (recording.transcript === "pending")
      this.#timer = window.setTimeout(() => this.element.isConnected && this.refresh(), REFRESH_MS);
  }

  /** @param {string | null} href @param {Api.RecordingView} recording */
  #showPlayer(href, recording) {
    if (!href) {
      this.#player?.element.remove();
      this.#player = undefined;
    } else if (!this.#player) {
      this.#player = new Player(href, recording);
      this.#player.ontime = (ms) => this.#markLine(ms);
      this.#heading.after(this.#player.element);
    }
    for (const { link } of this.#lines.values()) this.#showLine(link);
  }

  async #transcribe() {
    await call("recordings/transcribe", this.#which);
    await this.refresh();
  }

  async #delete() {
    const action = () => call("recordings/delete", this.#which);
    await ask(t("recording_delete"), { text: t("recording_delete_text"), verb: t("delete"), danger: true, action });
    await this.refresh();
  }
}

/** @param {Api.RecordingView} recording @param {string} failure */
function transcriptNote({ transcript, state, may_read_transcript }, failure) {
  if (!may_read_transcript) return transcript && state !== "deleted" && h("p", {}, t("transcript_forbidden"));
  if (transcript === "failed") return h("p", "bad", `${t("transcript_failed")} ${failure}`);
  if (transcript === "pending" && failure) return h("p", "warm", `${t("transcript_delayed")} ${failure}`);
  if (transcript === "pending") return h("p", {}, t("transcript_pending"));
  return transcript === "done" && state !== "deleted" && h("p", {}, t("transcript_automatic"));
}
