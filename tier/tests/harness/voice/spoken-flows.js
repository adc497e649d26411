// Steps, companies and callers for the tests of spoken flows.

import { company } from "../company.js";
import { endedRun, flowOf, publish, step } from "../flows.js";
import { until } from "../processes.js";
import { audioLine, callsOf, PATIENT } from "./company.js";
import { connectSpeech } from "./speech-server.js";

export const TONES = { Welcome: 1000, "What do you need": 1150, "Not that key": 1300, Goodbye: 1450 };
export const bye = step("bye", "close", { text: "Goodbye" });
export const voicemail = (more) =>
  step("box", "voicemail", { text: "Please leave a message.", queue: "Billing", ...more });

export function ask(name, settings, exits) {
  const usual = { text: "What do you need?", expects: "code", variable: name, key_wait_s: 30 };
  return step(
    name,
    "question",
    { ...usual, ...settings },
    { answered: "bye", invalid: "bye", timeout: "bye", ...exits },
  );
}
export const menu = (settings, exits) =>
  ask("menu", { expects: "choice", choices: ["Sales", "Help"], ...settings }, exits);

export async function centre(account, speech) {
  const firm = await company(account, PATIENT);
  await connectSpeech(firm.admin, speech.address);
  return firm;
}
export const lineWith = async (firm, pbx, steps) => audioLine(firm, pbx, { flow: await publish(firm, flowOf(steps)) });
export const firstCall = (firm) => until(async () => (await callsOf(firm))[0]);
export const runOf = async (firm) => endedRun(firm, (await firstCall(firm)).id);

/** Returns a function that gives the prompts' tones, in the order in which the caller first heard them. */
export async function dial(caller, line) {
  const heard = caller.listen();
  caller.dial(line.user);
  await caller.talks();
  return () => [...heard()];
}

export const recordingOf = async ({ admin }, conversation) =>
  (await admin.call("recordings", { conversation })).recordings[0];
export const hasRecorded = (firm, id) => until(async () => (await recordingOf(firm, id))?.duration_ms >= 1000);
export const waitingCases = async ({ admin }) => (await admin.call("cases", { filter: { is_waiting: true } })).rows;
