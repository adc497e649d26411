// Spoken flows when things go wrong: a bad network, a busy customer, and a kill.

import assert from "node:assert/strict";
import { after, afterEach, before, describe, it } from "node:test";
import { setUp } from "../../harness/company.js";
import { assign, endedRun } from "../../harness/flows.js";
import { cleanUp, serve, until } from "../../harness/processes.js";
import { AT_LOOPBACK, agentAt, callsOf, hasCalls, silentDesk } from "../../harness/voice/company.js";
import { lossyRelay } from "../../harness/voice/lossy-relay.js";
import { mediaConfig, startMediaServer } from "../../harness/voice/media-server.js";
import { needsPhones } from "../../harness/voice/namespace.js";
import { startPbx } from "../../harness/voice/pbx.js";
import { phone } from "../../harness/voice/phones.js";
import { channelsOf, recordingCompany, voicesIn } from "../../harness/voice/recordings.js";
import { callWithKeys } from "../../harness/voice/sipp.js";
import { samplesOf, wavOf } from "../../harness/voice/speech.js";
import { speechServer, uploadPrompt } from "../../harness/voice/speech-server.js";
import {
  ask,
  bye,
  centre,
  dial,
  firstCall,
  hasRecorded,
  lineWith,
  menu,
  recordingOf,
  TONES,
  voicemail,
  waitingCases,
} from "../../harness/voice/spoken-flows.js";
import { pitchesIn, tone } from "../../harness/voice/tones.js";

describe("a spoken flow", needsPhones(), () => {
  let [server, account, pbx, speech, ana, rosa] = [];

  before(async () => {
    [server, pbx, speech] = await Promise.all([
      serve({ args: AT_LOOPBACK }),
      startPbx(),
      speechServer({ tones: TONES }),
    ]);
    account = await setUp(server.web, await server.link());
    [ana, rosa] = await Promise.all(["201", "+34600111222"].map((number) => phone(number)));
  });
  afterEach(() => Promise.all([ana.hangUp(), rosa.hangUp()]));
  after(cleanUp);

  it("takes sipp's captures of keys, also with 5 % loss and 40 ms of jitter", async () => {
    const firm = await centre(account, speech);
    const line = await lineWith(firm, pbx, [menu({ keys: "1 *" }, { Help: "code" }), ask("code"), bye]);
    const relays = await Promise.all([1, 2, 3].map((seed) => lossyRelay({ loss: 0.05, jitterMs: 40, seed })));
    const ways = [undefined, ...relays.map(({ address }) => address)];
    await Promise.all(ways.map((via, index) => callWithKeys(line.user, `+3460022200${index}`, "*90817226354#", via)));
    const runs = await Promise.all((await callsOf(firm)).map(({ id }) => endedRun(firm, id)));
    assert.deepEqual(
      runs.map(({ variables }) => variables),
      ways.map(() => ({ menu: "Help", code: "90817226354" })),
    );
    assert.ok(
      relays.every(({ lost }) => lost > 0),
      JSON.stringify(relays),
    );
  });

  it("keeps secret keys out of the recording and of the most detailed logs", async () => {
    const [pin, keyTonesHz, voiceHz, questionHz] = ["73915408", 700, 850, 1600];
    const detailed = ["--log", "info,web=trace,voice=trace,media=trace,messages=trace,rsipstack=trace"];
    const media = await startMediaServer({ args: detailed });
    const own = await serve({ args: [...AT_LOOPBACK, ...mediaConfig(media), ...detailed] });
    const firm = await recordingCompany(await setUp(own.web, await own.link()), pbx, ana);
    const desk = await silentDesk(firm.ana);
    await uploadPrompt(firm.admin, { name: "PIN", hz: questionHz, seconds: 90 });
    const question = ask("pin", { is_secret: true, prompt: "PIN" }, { answered: "agents" });
    const line = await lineWith(firm, pbx, [question, assign("agents", "Billing"), bye]);

    // Some networks leave the keys' tones in the audio. A tone in the first three seconds stands for those.
    const says = wavOf([...samplesOf(tone(keyTonesHz, 3)), ...samplesOf(tone(voiceHz, 100))]);
    const pepe = await phone("+34600111333", { says });
    const heard = pepe.record();
    pepe.dial(line.user);
    await until(() => heard().filter((pitch) => pitch === questionHz).length > 250);
    pepe.press(`${pin}#`);
    await ana.answer();
    await firm.hasStatus("recording");
    pepe.press(pin);
    await Promise.all([ana.hearsOnly(voiceHz), pepe.hearsOnly(ana)]);
    await pepe.hangUp();

    const call = await firm.lastCall();
    const run = await endedRun(firm, call.id);
    assert.deepEqual(channelsOf(await firm.fileOf(call)).map(voicesIn), [[voiceHz], [ana.pitch]]);
    assert.deepEqual([run.variables, ana.keys], [{ pin: "••••" }, []]);
    const logs = own.output + media.output;
    assert.match(logs, /DEBUG/);
    assert.doesNotMatch(JSON.stringify([run, desk, logs]), new RegExp(`${pin}|\\b[Kk]ey\\W{1,3}[\\d#]\\W`));
  });

  it("takes a voicemail after a wait in a queue, ends it at the hash key, and keeps its case until the caller is reached", async () => {
    const firm = await centre(account, speech);
    const agent = await agentAt(firm, "Ana", ana.number, [firm.billing, firm.support]);
    const { epoch } = await silentDesk(agent);
    await firm.admin.call("Admin/CreateQueue", { settings: { name: "Empty" } });
    await until(async () => (await firm.admin.call("flows/names")).queues.includes("Empty"));
    await dial(
      rosa,
      await lineWith(firm, pbx, [assign("wait", "Empty", { wait_s: 1 }, { timeout: "box" }), voicemail()]),
    );
    const { id } = await firstCall(firm);
    await hasRecorded(firm, id);
    rosa.press("#");
    await rosa.isIdle();
    await hasCalls(firm, "voicemail by system");
    const [waiting] = await waitingCases(firm);
    assert.deepEqual([waiting.queue, waiting.latest.number], [firm.billing, rosa.number]);

    await agent.call("calls/start", { continues: id, epoch });
    await ana.answer();
    await rosa.rings();
    await rosa.hangUp();
    await until(async () => (await waitingCases(firm))[0]?.latest.call.outcome === "busy");
  });

  it("keeps a voicemail when its instance is killed, and ends it at its limit", async () => {
    const firm = await centre(account, speech);
    const agent = await firm.agent("Ben", [firm.billing]);
    await dial(rosa, await lineWith(firm, pbx, [voicemail({ max_s: 10 })]));
    const { id } = await firstCall(firm);
    await hasRecorded(firm, id);
    await server.stop("SIGKILL");
    server = await server.again();
    await rosa.isIdle();
    await hasCalls(firm, "voicemail by system");
    assert.equal((await waitingCases(firm)).length, 1);
    const url = await until(async () => (await recordingOf(firm, id)).url);
    const response = await fetch(new URL(url, server.web), { headers: { cookie: agent.cookie } });
    assert.ok(pitchesIn(Buffer.from(await response.arrayBuffer()), 0).includes(rosa.pitch));
  });
});
