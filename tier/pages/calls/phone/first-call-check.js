// Finds out before the first call whether this browser has a microphone, and whether its network lets audio through.

import { inBrowser } from "../../lib/storage.js";
import { call, emit } from "../../shell/session.js";
import { Connection } from "./connection.js";

/** A shift. The next one may be at another place. */
const PASS_LASTS_MS = 8 * 3_600_000;
/** At the start of a shift, the server takes only some checks at once. */
const RETRY_MS = 60_000;
const ATTEMPTS_MAX = 5;

export const findings = { isNetworkBlocked: false, lacksMicrophone: false };
let hasStarted = false;

/** Connects to a media server without a microphone, as for an echo test. @returns {Promise<"connected" | "blocked" | "refused">} */
const tryNetwork = () =>
  new Promise((resolve) => {
    const connection = new Connection({
      negotiate: (sdp) => call("browser-phone/echo", { sdp }),
      play() {},
      changed() {
        const outcome = connection.error ? "refused" : connection.state;
        if (outcome === "connecting" || outcome === "lost") return;
        connection.close();
        resolve(outcome);
      },
    });
  });

export function noteWorkingNetwork() {
  findings.isNetworkBlocked = false;
  inBrowser.set("network_checked_at", Date.now());
  emit("calls");
}

export async function checkNetwork(attempt = 1) {
  const outcome = await tryNetwork();
  if (outcome === "connected") noteWorkingNetwork();
  else if (outcome === "blocked") findings.isNetworkBlocked = true;
  else if (attempt < ATTEMPTS_MAX) setTimeout(checkNetwork, RETRY_MS * (1 + Math.random()), attempt + 1);
  emit("calls");
}

/** Browsers tell whether there is one also before the user has allowed it. */
async function checkMicrophone() {
  const devices = await navigator.mediaDevices.enumerateDevices();
  findings.lacksMicrophone = !devices.some(({ kind }) => kind === "audioinput");
  emit("calls");
}

/** Only the first call of this function does anything. */
export function checkOnce() {
  if (hasStarted || !isSecureContext) return;
  hasStarted = true;
  checkMicrophone();
  navigator.mediaDevices.addEventListener("devicechange", checkMicrophone);
  if (Date.now() - inBrowser.get("network_checked_at") > PASS_LASTS_MS) checkNetwork();
}
