// The audio of a carrier's trunk: its keys, its faults and its quality.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { afterEach, before, describe, it } from "node:test";
import { assertAccessible, needsBrowser, see } from "../harness/browser/chromium.js";
import { company } from "../harness/company.js";
import { endedRun } from "../harness/flows.js";
import { onPath, until } from "../harness/processes.js";
import { NOON_ZONE } from "../harness/reports/company.js";
import { sharedAccount } from "../harness/shared-account.js";
import { browserPhone } from "../harness/voice/browser-phone.js";
import {
  AT_LOOPBACK,
  agentAt,
  audioLine,
  callsOf,
  nothingIsHeld,
  PATIENT,
  ringing,
  settles,
  silentDesk,
} from "../harness/voice/company.js";
import { playEarlyMedia } from "../harness/voice/early-media.js";
import { gatewayCall, keyTones } from "../harness/voice/gateway.js";
import { blockPort, needsPhones } from "../harness/voice/namespace.js";
import { startPbx } from "../harness/voice/pbx.js";
import { hearEachOther, phone } from "../harness/voice/phones.js";
import { channelsOf, recordingCompany } from "../harness/voice/recordings.js";
import { callWithKeys } from "../harness/voice/sipp.js";
import { samplesOf } from "../harness/voice/speech.js";
import { speechServer } from "../harness/voice/speech-server.js";
import { ask, bye, centre, lineWith, TONES } from "../harness/voice/spoken-flows.js";

const CODE = "41120#";
const HEALTH = "127.0.0.1:5000";
const CARD = "4929170386";
const needsDecoder = { skip: !onPath("multimon-ng") && "the decoder of tones needs `./test voice`" };

/** The keys that multimon-ng finds. It takes raw samples at 22,050 Hz. */
function decodedKeys(samples) {
  const sampleAt = (time) => {
    const before = Math.floor(time);
    return samples[before] + (time - before) * ((samples[before + 1] ?? 0) - samples[before]);
  };
  const length = Math.floor((samples.length * 22_050) / 8000);
  const input = Int16Array.from({ length }, (_, at) => sampleAt((at * 8000) / 22_050));
  const output = execFileSync(onPath("multimon-ng"), ["-q", "-c", "-a", "DTMF", "-t", "raw", "-"], { input });
  return String(output).replace(/DTMF: |\n/g, "");
}

describe("the audio of a trunk", needsPhones(), () => {
  const account = sharedAccount({ args: [...AT_LOOPBACK, "--health", HEALTH] });
  let pbx, ana;
  before(async () => {
    pbx = await startPbx();
    ana = await phone("201", { answers: true });
  });
  afterEach(() => ana.hangUp());

  const lastCall = async (firm) => (await callsOf(firm)).at(-1);
  const qualityOf = (firm) =>
    until(async () => {
      const { audio_quality } = (await lastCall(firm)).call;
      return audio_quality.length > 0 && audio_quality;
    });

  it("has its keys read once, however they are sent", async () => {
    const firm = await centre(account, await speechServer({ tones: TONES }));
    const line = await lineWith(firm, pbx, [ask("code", {}), bye]);
    const gateway = (options, way) => async () => (await gatewayCall(line, options)).press(CODE, way);
    const baresip = (number, keyMode) => async () => {
      const caller = await phone(number, { keyMode });
      caller.dial(line.user);
      await caller.talks();
      caller.press(CODE);
    };
    const senders = {
      "events and INFO": gateway({}, { events: true, info: true }),
      "events after 80 ms of their tones": gateway({}, { tonesMs: 80, events: true }),
      tones: gateway({ hasEvents: false }, { tonesMs: 60 }),
      "tones and INFO": gateway({ hasEvents: false }, { tonesMs: 100, info: true }),
      "baresip's events": baresip("+34600111001", "rtpevent"),
      "baresip's INFO": baresip("+34600111002", "info"),
      "sipp's captures": () => callWithKeys(line.user, "+34600111003", CODE),
    };
    for (const [count, [name, send]] of Object.entries(senders).entries()) {
      await send();
      const call = await until(async () => (await callsOf(firm))[count]);
      assert.deepEqual((await endedRun(firm, call.id)).variables, { code: "41120" }, name);
    }
  });

  it("leaves no key in a recording", needsDecoder, async () => {
    assert.equal(decodedKeys(keyTones(CARD)), CARD);
    const firm = await recordingCompany(account, pbx, ana);
    await silentDesk(firm.ana);
    for (const [hasEvents, ...ways] of [
      [true, { events: true }, { tonesMs: 40, events: true }, { tonesMs: 80, events: true }],
      [false, { tonesMs: 100 }, { tonesMs: 100, info: true }],
    ]) {
      const caller = await gatewayCall(firm.line, { hasEvents });
      const call = await until(async () =>
        (await callsOf(firm)).find(({ call }) => call.recording === "recording" && !call.outcome),
      );
      for (const way of ways) await caller.press(CARD, way);
      await caller.hangUp();
      await nothingIsHeld(firm);
      const channels = channelsOf(await firm.fileOf(call)).map(samplesOf);
      assert.ok(channels[0].length > ways.length * CARD.length * 1600);
      assert.deepEqual(channels.map(decodedKeys), ["", ""]);
    }
  });

  it("tells the agent and the line's log why a caller is not heard, and ends no call", needsBrowser, async () => {
    const firm = await company(account, PATIENT);
    const line = await audioLine(firm, pbx);
    const agent = await agentAt(firm, "Ana", ana.number);
    const desk = await agent.page();
    const log = async () =>
      (await firm.admin.call("entrances/log", { touchpoint: line.touchpoint }))
        .filter(({ cause }) => cause)
        .map(({ cause, detail }) => `${cause}: ${detail}`);
    const health = async () => (await firm.admin.call("entrances/health")).map(({ cause }) => cause).filter(Boolean);

    const caller = await gatewayCall(line, { hasOtherPort: true });
    await see(desk, "No audio arrives from");
    await assertAccessible(desk);
    const address = `127.0.0.1:${caller.audioPort}`;
    await settles(log, [
      `missing_audio: the audio of the customer comes from ${address} instead of the address in its SDP`,
    ]);
    assert.deepEqual([(await lastCall(firm)).call.state, await health()], ["talking", []]);
    const metrics = await (await fetch(`http://${HEALTH}/metrics`)).text();
    assert.match(metrics, /^centralita_voice_missing_audio_total\{.*side="customer".* [1-9]/m);
    assert.match(metrics, /^centralita_recording_uncompressed_seconds_total\S* 0/m);
    await caller.hangUp();
    assert.equal((await qualityOf(firm))[0].problem, "other_address");
    const history = await firm.admin.page(`/history/${(await lastCall(firm)).id}`);
    await see(history, "The audio came from an unexpected address");
    await see(history, "Audio of");
    await assertAccessible(history);

    // These wait in the queue, and make three in a row.
    await firm.admin.call("Supervisor/SetPresence", { agent: agent.agent, intent: { unavailable: {} } });
    await Promise.all([1, 2].map(() => gatewayCall(line, { isSilent: true })));
    await settles(health, ["line_without_audio"]);
    const working = await gatewayCall(line);
    await settles(health, []);
    working.stopAudio();
    await until(async () => (await log()).includes("missing_audio: the audio of the customer has stopped"));
  });

  it("is measured by RTCP on both sides, also with SRTP, for History and reports", async () => {
    const firm = await company(account, PATIENT);
    const line = await audioLine(firm, pbx, { srtp: "optional", mode: ringing(firm.billing) });
    const plain = await phone("202", { answers: true });
    const agent = await agentAt(firm, "Ana", plain.number, [firm.billing]);
    await silentDesk(agent);
    const rosa = await phone("+34600111222", { encryption: "srtp-mand" });
    rosa.dial(line.user);
    await hearEachOther(plain, rosa);
    // A phone measures its round trip only from a report of ours that answers one of its own.
    await Promise.all([rosa, plain].map((one) => one.hasExchangedReports()));
    await rosa.hangUp();
    await nothingIsHeld(firm);

    const sides = await qualityOf(firm);
    assert.deepEqual(
      sides.map((side) => side.agent),
      ["", agent.agent],
    );
    for (const { received, sent, sent_lost, jitter_ms, round_trip_ms, problem } of sides) {
      assert.ok(received > 250 && sent > 250 && problem === "", JSON.stringify(sides));
      assert.ok([sent_lost, jitter_ms, round_trip_ms].every(Number.isInteger), JSON.stringify(sides));
    }
    const figures = ({ received, lost, sent, sent_lost, jitter_ms, round_trip_ms }) => [
      (lost + sent_lost) / (received + lost + sent),
      jitter_ms,
      round_trip_ms,
    ];
    const measures = ["customer", "agent"].flatMap((side) =>
      ["loss", "jitter", "round_trip"].map((one) => `${side}_${one}`),
    );
    await firm.settle();
    const reports = [{ data_set: "legs", measures: [...measures, "calls_without_audio"] }];
    const { results } = await firm.admin.call("reports/ask", { reports, span: "today", zone: NOON_ZONE });
    assert.deepEqual(results[0].answer.totals, [...sides.flatMap(figures), 0]);
  });

  it("gives way to ringing when its early media stops", async () => {
    const firm = await company(account, PATIENT);
    await audioLine(firm, pbx);
    const agent = await agentAt(firm, "Ana", ana.number);
    const { epoch } = await silentDesk(agent);
    const announcer = await phone("+34600111444", { answers: "early" });
    await agent.call("calls/start", { number: announcer.number, epoch });
    const stopAnnouncement = await playEarlyMedia(announcer);
    await ana.hearsOnly(announcer);
    stopAnnouncement();
    await ana.hearsMusic();
  });

  it("has music while the network of an agent's browser is down", needsBrowser, async () => {
    const firm = await company(account, PATIENT);
    const line = await audioLine(firm, pbx, { mode: ringing(firm.billing) });
    const browser = await browserPhone(await firm.agent("Ana", [firm.billing]));
    const rosa = await phone("+34600111555");
    rosa.dial(line.user);
    await browser.answer();
    await Promise.all([browser.hearsOnly(rosa), rosa.hearsOnly(browser)]);
    const answer = await browser.page.evaluate(() => probe.peers.at(-1).remoteDescription.sdp);
    const unblock = blockPort(answer.match(/ udp \d+ \S+ (\d+) typ host/)[1]);
    await rosa.hearsMusic().finally(unblock);
    await rosa.hearsOnly(browser);
    await rosa.hangUp();
    const [, { received, jitter_ms }] = await qualityOf(firm);
    assert.ok(received > 0 && Number.isInteger(jitter_ms));
  });
});
