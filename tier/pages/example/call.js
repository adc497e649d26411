// The simulated customer's telephone. On a line that carries audio, it uses the browser's microphone and speaker.

import { CallAudio } from "../calls/phone/call-audio.js";
import { keypad } from "../calls/phone/keypad.js";
import { h, patch } from "../lib/dom.js";
import { post } from "../lib/net.js";
import { addTexts, t, word } from "../lib/text.js";
import { button } from "../lib/ui.js";

await addTexts("example");

const REFRESH_MS = 500;
/** The shop greets a caller at once, so the page looks for the call's audio sooner. */
const FIRST_REFRESHES_MS = [50, 120, 250];

/** @param {string} key */
const text = (key) => word("handset", key);

const status = h("p", { role: "status" });
const menu = h("p", "muted");
const keys = h("div");
const buttons = h("div", "buttons");
const warning = h("p", { class: "muted", role: "alert" });

/** @type {Api.SimulatedCall["state"]} */
let state = "no_line";
/** @type {CallAudio | undefined} */
let audio;
let isMuted = false;
/** Only the window in which the visitor acts takes the audio, and with it the microphone. */
let wantsAudio = false;
let hasAudio = false;
let requestCount = 0;
let shownRequest = 0;

/** @param {Api.BrowserPartyId} id */
function connect(id) {
  /** @param {string} sdp */
  async function negotiate(sdp) {
    const { answer } = await post("/try/call", { connect: { id, offer: { sdp } } });
    return answer;
  }
  audio = new CallAudio(negotiate, show);
  audio.speak();
  keys.replaceChildren(keypad((pressed) => post("/try/call", { press: { id, keys: pressed } })));
}

function disconnect() {
  audio?.close();
  audio = undefined;
  isMuted = wantsAudio = false;
  keys.replaceChildren();
}

function toggleMute() {
  isMuted = !isMuted;
  audio?.mute(isMuted);
  show();
}

async function callShop() {
  await exchange("call");
  joinAudio();
}

function joinAudio() {
  wantsAudio = true;
  for (const ms of FIRST_REFRESHES_MS) setTimeout(refresh, ms);
}

function problem() {
  if (audio?.connection.state === "blocked") return text("blocked");
  return audio?.microphoneProblem && `${t("microphone_listening_only")} ${audio.microphoneProblem}`;
}

function show() {
  const inCall = [
    hasAudio && !wantsAudio && button(t("audio_turn_on"), joinAudio, { look: "primary" }),
    audio?.microphone &&
      button(t(isMuted ? "phone_unmute" : "phone_mute"), toggleMute, { icon: isMuted ? "mute" : "microphone" }),
    button(text("hang_up"), () => exchange("hang_up"), { look: "danger" }),
  ];
  patch(status, text(state));
  patch(menu, state === "listening" && text("menu"));
  patch(
    buttons,
    state === "idle" ? button(text("call"), callShop, { look: "primary" }) : state !== "no_line" && inCall,
  );
  patch(warning, problem());
}

/** @param {"call" | "hang_up"} [act] */
async function exchange(act) {
  const request = ++requestCount;
  /** @type {Api.SimulatedCall} */
  const latest = await post("/try/call", { act });
  if (!act && request <= shownRequest) return;
  // A poll that was sent before an action's answer may not show its result.
  shownRequest = act ? requestCount : request;
  state = latest.state;
  hasAudio = Boolean(latest.party);
  if (state === "idle" || state === "no_line") disconnect();
  else if (latest.party && wantsAudio && !audio) connect(latest.party);
  show();
}

/** The next poll makes up for a failed one. */
const refresh = () => exchange().catch(() => {});

document.body.append(
  h(
    "main",
    "phone",
    h("h1", "unseen", t("try_phone")),
    h("p", "notice calm", text("about")),
    h(
      "div",
      "handset",
      h("h2", {}, "Example Cycles"),
      h("p", "muted", "+1 202 555 0100"),
      status,
      menu,
      keys,
      buttons,
      warning,
    ),
    h("p", "muted endings", text("endings")),
  ),
);
await exchange();
setInterval(refresh, REFRESH_MS);
