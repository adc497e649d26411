// The phone in the browser: it follows the user's calls, rings, and decides which of them to answer.

import { t } from "../../lib/text.js";
import { attempt, explain } from "../../lib/ui.js";
import { browserPhone } from "../../shell/offers.js";
import { desk, directory, emit, on, socket } from "../../shell/session.js";
import { play, startAudioAtGestures } from "../../shell/sounds.js";
import { usesBrowser } from "../agent-phone.js";
import { closeMicrophone, openMicrophone } from "./microphone.js";
import { Party } from "./party.js";
import { playAnswerTone } from "./tone.js";

/** Time for the phone to ring for a call that the user has asked for. */
const EXPECT_MS = 20_000;
const RING_EVERY_MS = 5000;

/** By their ids. @type {Map<number, Party>} */
export const parties = new Map();

/** Why the last call could not be taken. It stays until the user dismisses it or a call works. */
export const failure = { text: "" };

/** The calls to answer as soon as they ring, by our id or the cluster's. @type {Map<string, MediaStream | undefined>} */
const expected = new Map();
/** The parties for which the user was alerted, or that were answered automatically. @type {WeakSet<Party>} */
const announced = new WeakSet();
let usedAt = 0;

/** @param {string} id a call's id, or the cluster's */
export const partyOf = (id) =>
  [...parties.values()].find(({ stored }) => stored.conversation === id || stored.routing === id);

/** @param {Party} party */
export const offerOf = ({ stored }) => desk.offers.find(({ routing }) => routing === stored.routing);

/** @param {string} id */
export const hasAnswered = (id) => expected.has(id) || Boolean(partyOf(id)?.isAnswered);

/** No customer may get an agent who cannot speak. Only a simulated call works without a microphone. @param {string} [touchpoint] */
async function requireMicrophone(touchpoint) {
  if (directory.lines.some((line) => line.touchpoint === touchpoint && line.is_simulated)) return undefined;
  failure.text = "";
  return openMicrophone();
}

/** Answers a call now, or as soon as it rings. @param {string} id @param {MediaStream} [microphone] */
function answerWhenRinging(id, microphone) {
  closeMicrophone(expected.get(id));
  expected.set(id, microphone);
  setTimeout(() => {
    if (expected.get(id) === microphone && expected.delete(id)) closeMicrophone(microphone);
  }, EXPECT_MS);
  review();
}

/** Starts a call that this browser answers by itself. @param {string} touchpoint @param {() => Promise<{id: string}>} start */
export async function startCall(touchpoint, start) {
  const microphone = await requireMicrophone(touchpoint);
  try {
    const started = await start();
    answerWhenRinging(started.id, microphone);
    return started;
  } catch (error) {
    closeMicrophone(microphone);
    throw error;
  }
}

/** Shows a failure in the call bar, where it outlasts the offer. @param {() => Promise<unknown>} action */
async function showingFailure(action) {
  await action().catch((error) => {
    failure.text = explain(error);
  });
  emit("calls");
}

/** @param {Party} party */
const isLive = (party) => parties.has(party.id.party);

/** A supervisor can listen without a microphone. @param {Party} party @param {boolean} [isAutomatic] */
export const answer = (party, isAutomatic) =>
  showingFailure(async () => {
    const { purpose, conversation } = party.stored;
    const summary = offerOf(party)?.summary ?? desk.work.find(({ id }) => id === conversation);
    const microphone = purpose === "monitoring" ? undefined : await requireMicrophone(summary?.touchpoint);
    const isUserAware = !isAutomatic || (await playAnswerTone());
    if (isUserAware && isLive(party) && !party.isAnswered) await party.answer(microphone);
    else closeMicrophone(microphone);
  });

/** @param {Party} party one that rings */
function announce(party) {
  const isOnCall = [...parties.values()].some(({ isAnswered }) => isAnswered);
  const { purpose } = party.stored;
  if (announced.has(party) || (purpose === "call" && !offerOf(party))) return;
  announced.add(party);
  if (isOnCall) return;
  if (purpose === "call" && directory.browser_phone.answers_automatically) answer(party, true);
  // A supervisor has asked for it, in the window that was just used.
  else if (purpose === "monitoring" && document.hasFocus() && Date.now() - usedAt < EXPECT_MS) answer(party);
  else if (!offerOf(party)) play("offered");
}

function review() {
  for (const party of parties.values()) {
    party.update(party.stored);
    if (party.isAnswered) continue;
    const id = [party.stored.conversation, party.stored.routing].find((id) => expected.has(id));
    if (id) {
      const microphone = expected.get(id);
      expected.delete(id);
      attempt(() => party.answer(microphone));
    } else announce(party);
  }
  emit("calls");
}

/** @param {Api.BrowserParty[]} listed */
function follow(listed) {
  for (const [id, party] of parties) {
    if (listed.some((stored) => stored.party === id)) continue;
    const state = party.audio?.connection.state;
    if (state === "blocked") failure.text = t("audio_blocked");
    party.end();
    parties.delete(id);
  }
  for (const stored of listed) {
    const party = parties.get(stored.party) ?? new Party(stored);
    parties.set(stored.party, party);
    party.update(stored);
  }
  review();
}

browserPhone.hasAnswered = ({ routing }) => hasAnswered(routing);
browserPhone.rings = ({ routing, is_call, summary }) =>
  is_call && !hasAnswered(routing) && Boolean(partyOf(routing) ?? usesBrowser(summary?.touchpoint));
browserPhone.answer = ({ routing, summary }) => {
  const party = partyOf(routing);
  if (party) return answer(party);
  return showingFailure(async () => answerWhenRinging(routing, await requireMicrophone(summary?.touchpoint)));
};

// Each new socket starts with a directory.
const askForCalls = () => socket.send({ type: "phone" });
on(["directory"], askForCalls);
askForCalls();
on(["phone"], follow);
on(["desk"], review);

if (!directory.agent) startAudioAtGestures();
addEventListener("click", () => (usedAt = Date.now()), { capture: true });
// An offer rings by itself, also when it is in another window.
setInterval(() => {
  const rings = (/** @type {Party} */ party) =>
    !party.isAnswered && !offerOf(party) && (party.audio || !party.stored.window);
  if ([...parties.values()].some(rings)) play("offered");
}, RING_EVERY_MS);
addEventListener("beforeunload", (event) => {
  if ([...parties.values()].some(({ audio, isAnswered }) => audio && isAnswered)) event.preventDefault();
});
