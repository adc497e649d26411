// Shows in the call bar whether the call is recorded, with the button that pauses the recording.

import "./load-assets.js";
import { h } from "../../lib/dom.js";
import { t, word } from "../../lib/text.js";
import { once } from "../../lib/ui.js";
import { call } from "../../shell/session.js";
import { addControls } from "../call-controls.js";

/** @type {Api.CallRecordingStatus[]} */
const RUNNING = ["recording", "pausing", "paused", "resuming"];

/** Pause and Resume share one element, so that it keeps the focus. @param {string} conversation @param {boolean} isPaused */
function pauseButton(conversation, isPaused) {
  const onclick = once(() => call(isPaused ? "recordings/resume" : "recordings/pause", { conversation }));
  const label = t(isPaused ? "recording_resume" : "recording_pause");
  return h("button", { type: "button", class: isPaused ? "primary" : null, onclick }, label);
}

addControls((one) => {
  const status = one.call?.recording;
  if (!status) return null;
  return h(
    "div",
    { class: `recording-indicator is-${status}`, key: "recording" },
    h("span", {}, word("recording_status", status)),
    RUNNING.includes(status) && pauseButton(one.id, status === "paused"),
  );
});
