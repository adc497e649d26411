// A real whisper.cpp server transcribes recorded speech: from its files, and from the recording of a call.

import assert from "node:assert/strict";
import { after, describe, it } from "node:test";
import { setUp } from "../../harness/company.js";
import { cleanUp, freeAddress, launch, onPath, serve, until } from "../../harness/processes.js";
import { AT_LOOPBACK, settles, silentDesk } from "../../harness/voice/company.js";
import { needsPhones } from "../../harness/voice/namespace.js";
import { startPbx } from "../../harness/voice/pbx.js";
import { phone } from "../../harness/voice/phones.js";
import { recordingCompany } from "../../harness/voice/recordings.js";
import { needsSpeech, speechSample, speechText, wavOf } from "../../harness/voice/speech.js";
import { connectSpeech } from "../../harness/voice/speech-server.js";

const { WHISPER_MODEL } = process.env;
const skip = needsSpeech.skip || (!(WHISPER_MODEL && onPath("whisper-server")) && "whisper needs `./test voice`");
/** The two sides talk at the same time. */
const SENTENCES = {
  customer: ["followme/sorry", "followme/status", "ss-noservice"],
  agent: ["queue-youarenext", "vm-invalid-password", "priv-introsaved"],
};

const silence = (seconds) => Array(8000 * seconds).fill(0);
/** It waits for the announcement. A phone hangs up at the end of its file. */
const script = (names, lastPause) =>
  wavOf([silence(8), ...names.flatMap((name) => [[...speechSample(name)], silence(3)]), silence(lastPause)].flat());
const wordsOf = (texts) =>
  texts
    .join(" ")
    .toLowerCase()
    .match(/[a-z0-9']+/g) ?? [];

/** The words that were replaced, left out or added, as a percentage of the true ones. */
function wordErrors(truth, written) {
  let distances = Array.from({ length: written.length + 1 }, (_, at) => at);
  for (const word of truth) {
    const next = [distances[0] + 1];
    for (const [at, other] of written.entries())
      next.push(Math.min(next[at] + 1, distances[at + 1] + 1, distances[at] + Number(word !== other)));
    distances = next;
  }
  return (100 * distances.at(-1)) / truth.length;
}

/** A context of ten seconds and no second attempts make it several times faster. */
async function startWhisper() {
  const address = await freeAddress();
  const [host, port] = address.split(":");
  const place = ["--host", host, "--port", port, "--inference-path", "/v1/audio/transcriptions"];
  launch(onPath("whisper-server"), ["-m", WHISPER_MODEL, "-t", "1", "-ac", "512", "-nf", "-nlp", ...place]);
  await until(() =>
    fetch(`http://${address}/health`).then(
      ({ ok }) => ok,
      () => false,
    ),
  );
  return `http://${address}/v1`;
}

async function transcribeSource(address, name) {
  const body = new FormData();
  body.set("file", new Blob([wavOf(speechSample(name))]), "source.wav");
  body.set("language", "en");
  return (await (await fetch(`${address}/audio/transcriptions`, { method: "POST", body })).json()).text;
}

describe("a real whisper server", { skip, ...needsPhones() }, () => {
  after(cleanUp);

  it("transcribes a recording within five points of word errors of its source", async (context) => {
    const [server, pbx, whisper] = await Promise.all([serve({ args: AT_LOOPBACK }), startPbx(), startWhisper()]);
    const ana = await phone("201", { answers: true, says: script(SENTENCES.agent, 0) });
    const rosa = await phone("+34600111222", { says: script(SENTENCES.customer, 60) });
    const account = await setUp(server.web, await server.link());
    const firm = await recordingCompany(account, pbx, ana, { transcribes_calls: true, language: "en" });
    await connectSpeech(firm.admin, whisper);
    await silentDesk(firm.ana);
    rosa.dial(firm.line.user);
    await firm.hasStatus("recording");
    const call = await firm.lastCall();
    await settles(async () => (await firm.recordingOf(call))?.transcript, "done", 900);

    const lines = await firm.linesOf(call);
    const saidBy = (side) => lines.filter(([author]) => author === side).map(([, text]) => text);
    const recorded = Object.keys(SENTENCES).flatMap(saidBy);
    const names = Object.values(SENTENCES).flat();
    const source = [];
    for (const name of names) source.push(await transcribeSource(whisper, name));
    const truth = wordsOf(names.map(speechText));
    const [ofSource, ofRecording] = [source, recorded].map((texts) => wordErrors(truth, wordsOf(texts)));
    context.diagnostic(
      `${truth.length} words, wrong: ${ofSource.toFixed(1)} % of the source, ${ofRecording.toFixed(1)} % recorded`,
    );
    assert.ok(ofSource < 25, `the model does not work: ${source}`);
    assert.ok(ofRecording <= ofSource + 5, `${recorded.join("\n")}\n\n${source.join("")}`);
  });
});
