// A company that records its calls, and the contents of its recordings.

import assert from "node:assert/strict";
import { company } from "../company.js";
import { withOrganisation } from "../organisation.js";
import { until } from "../processes.js";
import { agentAt, audioLine, callsOf, PATIENT, ringing, settles } from "./company.js";
import { samplesOf, wavOf } from "./speech.js";
import { uploadPrompt } from "./speech-server.js";
import { pitchesIn, voicesOf } from "./tones.js";

export const ANNOUNCEMENT_HZ = 2050;

/** Calls to its line wait in Billing and Support. Only Billing is recorded, and has an agent at this phone. */
export async function recordingCompany(account, pbx, agentsPhone, settings) {
  const firm = withOrganisation(account, await company(account, PATIENT));
  const { admin, domain } = firm;
  const mode = { to_queue: { ...ringing().to_queue, queues: [firm.billing, firm.support] } };
  const line = await audioLine(firm, pbx, { mode });
  const ana = await agentAt(firm, "Ana", agentsPhone.number, [firm.billing]);
  await uploadPrompt(admin, { name: "Recording notice", hz: ANNOUNCEMENT_HZ });
  const usual = { queues: [firm.billing], announcement: "Recording notice", ...settings };
  const configure = (changes) => admin.call("recordings/save-settings", { ...usual, ...changes });
  await configure();

  const lastCall = async () => (await callsOf(firm)).at(-1);
  const recordingOf = async ({ id }, reader = admin) =>
    (await reader.call("recordings", { conversation: id })).recordings[0];
  const fetchAudio = ({ id }, { cookie } = admin, headers = {}) =>
    fetch(`${account.web}/api/recording-audio/${id}/call?domain=${domain}`, { headers: { cookie, ...headers } });

  return Object.assign(firm, {
    line,
    ana,
    configure,
    lastCall,
    recordingOf,
    fetchAudio,
    /** Waits until the desk is told this about the recording of the latest call. */
    hasStatus: (status) => settles(async () => (await lastCall())?.call.recording, status),
    /** Waits for a call's WAV file. */
    async fileOf(call) {
      await until(async () => (await recordingOf(call))?.state === "finished");
      const response = await fetchAudio(call);
      assert.equal(response.status, 200);
      return Buffer.from(await response.arrayBuffer());
    },
    /** The lines of a call's transcript as `[author, text]`, from the conversation's download. */
    async linesOf({ id }) {
      const text = await (await admin.download("transcript", { conversation: id })).text();
      return [...text.matchAll(/(\w+)\s+\[transcribed at [\d:]+\] (.*)/g)].map(([, ...line]) => line);
    },
  });
}

/** The pitches in a file, in the order of their first appearance. */
export const voicesIn = (wav) => [...new Set(pitchesIn(wav, 0, voicesOf).flat())];

/** The two channels of a recording, each as a WAV file. */
export const channelsOf = (file) =>
  [0, 1].map((channel) => wavOf(samplesOf(file).filter((_, at) => at % 2 === channel)));
