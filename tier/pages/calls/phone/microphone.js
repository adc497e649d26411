// Opens the microphone, and says why it cannot be opened.

import "./load-assets.js";
import { inBrowser } from "../../lib/storage.js";
import { t } from "../../lib/text.js";
import { availableChoice } from "./devices.js";

/** @type {Record<string, TextKey>} */
const FAILURES = {
  NotAllowedError: "microphone_denied",
  SecurityError: "microphone_denied",
  NotFoundError: "microphone_missing",
};

/** @param {MediaStream | undefined} stream */
export function closeMicrophone(stream) {
  for (const track of stream?.getTracks() ?? []) track.stop();
}

/** Whether a microphone has ever worked in this browser. */
export const hasUsedMicrophone = () => inBrowser.get("has_used_microphone") === true;

/** @param {string} id empty for the system's default */
const open = (id) => navigator.mediaDevices.getUserMedia({ audio: id ? { deviceId: { exact: id } } : true });

/** The chosen microphone, or else the default one. An error's message tells the user what to do. */
export async function openMicrophone() {
  if (!isSecureContext) throw new Error(t("microphone_needs_https"));
  try {
    const id = await availableChoice("audioinput");
    const stream = await open(id);
    inBrowser.set("has_used_microphone", true);
    // Firefox and Safari list the devices only once one is open.
    const listedId = await availableChoice("audioinput");
    return listedId === id ? stream : await open(listedId).finally(() => closeMicrophone(stream));
  } catch (error) {
    throw new Error(t(FAILURES[error instanceof Error ? error.name : ""] ?? "microphone_busy"));
  }
}
