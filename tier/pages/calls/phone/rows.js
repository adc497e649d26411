// What the phone in the browser shows in the call bar.

import "./load-assets.js";
import { popover } from "../../desk/popover.js";
import { h } from "../../lib/dom.js";
import { icon } from "../../lib/icons.js";
import { isolated, t } from "../../lib/text.js";
import { button, iconButton } from "../../lib/ui.js";
import { directory, emit } from "../../shell/session.js";
import { usesBrowser } from "../agent-phone.js";
import { callRow, phoneView } from "../call-controls.js";
import { checkNetwork, checkOnce, findings } from "./first-call-check.js";
import { keypad } from "./keypad.js";
import { hasUsedMicrophone } from "./microphone.js";
import { answer, failure, hasAnswered, offerOf, parties, partyOf } from "./phone.js";
import { qualitySign } from "./quality-sign.js";

/** @typedef {import("./party.js").Party} Party */

/** The parties whose controls another row has taken, while the bar is being drawn. @type {Set<Party>} */
const drawn = new Set();

/** Older browsers do not tell. @type {PermissionStatus | undefined} */
const permission = await navigator.permissions?.query({ name: "microphone" }).catch(() => undefined);

const openSettings = async () => (await import("./settings.js")).openPhoneSettings();

/** @param {Party} party */
function openKeypad(party) {
  const keys = keypad((pressed) => party.press(pressed));
  const element = popover(document.querySelector(".opens-keypad"), t("keypad"), keys);
  element.classList.add("of-keypad");
  party.ending.signal.addEventListener("abort", () => element.close());
  keys.focus();
}

/** Mute and Unmute share one element, so that it keeps the focus. @param {Party} party */
function muteButton(party) {
  const label = t(party.isMuted ? "phone_unmute" : "phone_mute");
  const look = party.isMuted ? "primary" : null;
  const onclick = () => party.toggleMute();
  return h(
    "button",
    { type: "button", key: "mute", class: look, title: `${label} (Alt+E)`, "aria-keyshortcuts": "Alt+E", onclick },
    icon(party.isMuted ? "mute" : "microphone"),
    h("span", {}, label),
  );
}

/** @param {Party} party */
function controls(party) {
  if (!party.isAnswered) return button(t("call_answer"), () => answer(party), { look: "primary", keys: "Alt+A" });
  if (!party.audio) return button(t("phone_move_here"), () => party.connect());
  return [
    party.isMuted && h("strong", { class: "bad", role: "status" }, t("phone_is_muted")),
    qualitySign(party.audio.connection.quality),
    iconButton("voice", t("own_phone"), openSettings),
    party.stored.purpose !== "monitoring" &&
      button(t("keypad"), () => openKeypad(party), { icon: "keypad", look: "icon opens-keypad" }),
    muteButton(party),
  ];
}

/** The row of a call that is not at this desk. @param {Party} party */
function ownRow(party) {
  const { stored, isAnswered, audio } = party;
  const isElsewhere = isAnswered && !audio;
  // An agent's own call gets its row from the desk.
  if (offerOf(party) && (stored.purpose === "call" || !isAnswered)) return null;
  if (stored.purpose === "call" && (!isAnswered || isElsewhere)) return null;
  const people = [stored.colleague, stored.customer].filter(Boolean).map(isolated).join(" · ");
  return callRow({
    key: `party ${stored.party}`,
    look: isAnswered ? "talking" : "ringing_agent",
    title: t(`phone_purpose.${stored.purpose}`),
    detail: isElsewhere ? t("phone_in_other_window") : people,
    controls: [
      controls(party),
      button(t(isAnswered ? "call_hang_up" : "reject"), () => party.hangUp(), { icon: "hang_up", look: "danger" }),
    ],
  });
}

/** @param {string} detail @param {Child} [controls] */
const warning = (detail, controls) => callRow({ key: detail, look: "failed", sign: "warning", detail, controls });

/** @param {() => void} clear */
const dismissButton = (clear) =>
  iconButton("close", t("call_dismiss"), () => {
    clear();
    emit("calls");
  });

/** @param {Party} party */
function partyWarning({ audio, isAnswered }) {
  if (audio?.connection.state === "blocked") return failure.text !== t("audio_blocked") && warning(t("audio_blocked"));
  if (!audio || !isAnswered) return null;
  const { state, error } = audio.connection;
  if (state === "lost" || (state === "connecting" && error)) return warning(t("audio_lost"));
  if (audio.needsClick)
    return warning(
      t("audio_needs_click"),
      button(t("audio_turn_on"), () => audio.play()),
    );
  if (audio.microphoneProblem) {
    return warning(
      `${t("microphone_listening_only")} ${audio.microphoneProblem}`,
      button(t("retry"), () => audio.speak()),
    );
  }
  if (!audio.substitute) return null;
  return warning(
    t("microphone_replaced", { name: isolated(audio.substitute) }),
    dismissButton(() => (audio.substitute = "")),
  );
}

/** An agent learns what is wrong with the microphone or the network before a customer waits for it. */
function generalWarning() {
  const settings = button(t("own_phone"), openSettings);
  if (failure.text) return warning(failure.text, [settings, dismissButton(() => (failure.text = ""))]);
  const needsMicrophone = directory.lines.some((line) => !line.is_simulated && usesBrowser(line.touchpoint));
  if (!needsMicrophone) return null;
  if (!isSecureContext) return warning(t("microphone_needs_https"), settings);
  if (permission?.state === "denied") return warning(t("microphone_denied"), settings);
  // A call shows its own problems.
  if (parties.size > 0) return null;
  checkOnce();
  if (findings.isNetworkBlocked)
    return warning(
      t("audio_blocked"),
      button(t("retry"), () => checkNetwork()),
    );
  if (findings.lacksMicrophone) return warning(t("microphone_missing"), settings);
  if (permission?.state === "granted" || hasUsedMicrophone()) return null;
  return callRow({ key: "microphone", sign: "microphone", detail: t("microphone_untried"), controls: settings });
}

phoneView.hasAnswered = hasAnswered;
phoneView.hangUp = (conversation) => partyOf(conversation)?.hangUp();
phoneView.controls = (conversation) => {
  const party = partyOf(conversation);
  if (party) drawn.add(party);
  return party && controls(party);
};
phoneView.rows = () => {
  const rows = [...parties.values()].map((party) => [!drawn.has(party) && ownRow(party), partyWarning(party)]);
  drawn.clear();
  return [rows, generalWarning()];
};
