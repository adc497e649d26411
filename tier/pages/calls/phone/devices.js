// The microphone and the speaker that the user has chosen in this browser.

import { inBrowser } from "../../lib/storage.js";

/** @typedef {"audioinput" | "audiooutput"} DeviceKind */

/** Chromium also lists the system's choices under these ids. */
const ALIASES = ["", "default", "communications"];

const choices = new EventTarget();

/** Empty until the user has allowed the microphone. @param {DeviceKind} kind */
export async function listDevices(kind) {
  const all = (await navigator.mediaDevices?.enumerateDevices()) ?? [];
  return all.filter((device) => device.kind === kind && !ALIASES.includes(device.deviceId));
}

/** @param {DeviceKind} kind @returns {{deviceId: string, label: string} | null} */
export const chosenDevice = (kind) => inBrowser.get(kind);

/** @param {DeviceKind} kind @param {{deviceId: string, label: string}} [device] none is the system's default */
export function chooseDevice(kind, device) {
  inBrowser.set(kind, device && { deviceId: device.deviceId, label: device.label });
  choices.dispatchEvent(new Event("change"));
}

/** The chosen device's id, or an empty one while it is unplugged. At another USB port it has a new id. @param {DeviceKind} kind */
export async function availableChoice(kind) {
  const chosen = chosenDevice(kind);
  if (!chosen) return "";
  const devices = await listDevices(kind);
  const same = devices.find(({ deviceId }) => deviceId === chosen.deviceId);
  return (same ?? devices.find(({ label }) => label === chosen.label))?.deviceId ?? "";
}

/** Calls a listener when a device is chosen, plugged in or unplugged. @param {() => unknown} listener @param {AbortSignal} signal */
export function onDeviceChange(listener, signal) {
  choices.addEventListener("change", listener, { signal });
  navigator.mediaDevices?.addEventListener("devicechange", listener, { signal });
}

export const canChooseSpeaker = () => "setSinkId" in HTMLMediaElement.prototype;

/** A speaker that cannot be used leaves the sound where it is. @param {HTMLAudioElement} player */
export async function useChosenSpeaker(player) {
  if (canChooseSpeaker()) await player.setSinkId(await availableChoice("audiooutput")).catch(() => {});
}
