// baresip phones at the PBX. Each sends a tone of its own, and records what it hears.

import assert from "node:assert/strict";
import { once } from "node:events";
import { readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { connect } from "node:net";
import { join } from "node:path";
import { defer, folder, until } from "../processes.js";
import { launchPeer, librariesOf, ownPorts } from "./namespace.js";
import { PBX } from "./pbx.js";
import { framesIn, mixOf, PITCHES, pitchesIn, tone, voicesOf } from "./tones.js";

/** A phone hangs up at the end of its tone. */
const TONE_S = 300;
/** Half a second. */
const FRAMES_HEARD = 25;
const SOUND_PORTS = 20;
/** During a call, baresip prints its bit rate ten times a second. */
const STATUS_LINES = /\s*\[[\d:]+\] audio=\S+ \(bit\/s\) */g;
const LOOPBACK = { address: "127.0.0.1", controlAddress: "127.0.0.1" };
let phones = 0;

const OPUS = ["opus_stereo no", "opus_sprop_stereo no", "ausrc_srate 8000", "module opus.so"].join("\n");

const configuration = (home, port, hasOnlyOpus, { address, controlAddress }) => `
module_path ${librariesOf("baresip")}/baresip/modules
net_interface ${address}
dns_server 127.0.0.1:${port + 3}
sip_listen ${address}:${port}
ctrl_tcp_listen ${controlAddress}:${port + 2}
rtp_ports ${port + 4}-${port + 3 + SOUND_PORTS}
audio_source aufile,${home}/tone.wav
audio_player aubridge,nowhere
audio_alert aubridge,bell
snd_path ${home}
${hasOnlyOpus ? OPUS : "module g711.so"}
module srtp.so
module aufile.so
module aubridge.so
module sndfile.so
module_tmp account.so
module_app menu.so
module_app ctrl_tcp.so
`;

/** The control port, which speaks JSON in netstrings. It returns a function that sends a command. */
async function control(address, port, hear) {
  const socket = await until(() => {
    const attempt = connect(port, address);
    return once(attempt, "connect").then(
      () => attempt,
      () => null,
    );
  });
  defer(() => socket.destroy());
  let rest = Buffer.alloc(0);
  socket.on("error", () => {});
  socket.on("data", (bytes) => {
    rest = Buffer.concat([rest, bytes]);
    for (let colon = rest.indexOf(":"); colon > 0; colon = rest.indexOf(":")) {
      const end = colon + 1 + Number(rest.subarray(0, colon));
      if (rest.length <= end) break;
      hear(JSON.parse(rest.subarray(colon + 1, end)));
      rest = rest.subarray(end + 1);
    }
  });
  return (command, params = "") => {
    const text = JSON.stringify({ command, params });
    socket.write(`${Buffer.byteLength(text)}:${text},`);
  };
}

/** A function that gives the tones which a phone has recorded from now on, one a frame. */
function record(home, measure) {
  const files = () => readdirSync(home).filter((name) => name.endsWith("-dec.wav"));
  const read = new Map(files().map((name) => [name, framesIn(statSync(join(home, name)).size)]));
  const tones = [];
  return () => {
    for (const name of files().sort()) {
      // A file is named after its second, so the next call may write it again.
      const frames = framesIn(statSync(join(home, name)).size);
      const first = frames < read.get(name) ? 0 : (read.get(name) ?? 0);
      if (frames === first) continue;
      const found = pitchesIn(readFileSync(join(home, name)), first, measure);
      read.set(name, first + found.length);
      tones.push(...found.filter((pitch) => pitch !== "silence"));
    }
    return tones;
  };
}

/**
 * A registered phone. With `answers` it does so at once; `name` is shown to those whom it calls. `says` is a WAV file
 * to send in place of its tone. `encryption` is baresip's `srtp` or `srtp-mand`. With `answers: "early"` it signals early media.
 * `keyMode` is baresip's `rtpevent` or `info`. In another `network` it does not register.
 */
export async function phone(
  number,
  {
    answers = false,
    name = "",
    hasOnlyOpus = false,
    encryption = "",
    says,
    keyMode = "rtpevent",
    network = LOOPBACK,
  } = {},
) {
  const [home, port, pitch] = [folder(), ownPorts(4 + SOUND_PORTS), PITCHES[phones++ % PITCHES.length]];
  const account = `<sip:${number}@${PBX.address}>;auth_pass=${PBX.password};regint=${network === LOOPBACK ? 3600 : 0};dtmfmode=${keyMode}${encryption && `;mediaenc=${encryption}`}`;
  writeFileSync(
    join(home, "accounts"),
    `${name && `"${name}" `}${account};answermode=${answers === true ? "auto" : answers || "manual"}\n`,
  );
  writeFileSync(join(home, "config"), configuration(home, port, hasOnlyOpus, network));
  writeFileSync(join(home, "tone.wav"), says ?? tone(pitch, TONE_S));
  const program = launchPeer("baresip", ["-4", "-s", "-f", home], { wrap: network.wrap });
  /** Its calls, oldest first. `state` is calling, ringing, talking or ended; `end` is baresip's reason. */
  const calls = [];
  const keys = [];
  /** Its statistics at each RTCP report that it has received. */
  const reports = [];
  const STATES = {
    CALL_INCOMING: "ringing",
    CALL_RINGING: "calling",
    CALL_ESTABLISHED: "talking",
    CALL_CLOSED: "ended",
  };
  const command = await control(
    network.controlAddress,
    port + 2,
    ({ type, id, peeruri, peerdisplayname, param, rtcp_stats }) => {
      if (type === "CALL_RTCP") reports.push(rtcp_stats);
      if (type === "CALL_DTMF_START") keys.push(param);
      if (!STATES[type]) return;
      if (!calls.some((call) => call.id === id)) calls.push({ id, peer: peeruri, name: peerdisplayname });
      const call = calls.find((one) => one.id === id);
      Object.assign(call, { state: STATES[type], end: type === "CALL_CLOSED" ? param : undefined });
    },
  );
  const lastLines = () => program.output.replace(STATUS_LINES, "").slice(-6000);
  const fail = (what) => assert.fail(`${number} ${what}: ${JSON.stringify(calls)}\n${lastLines()}`);
  const reaches = (state) =>
    until(() => calls.findLast((call) => call.state === state)).catch(() => fail(`has no call that is ${state}`));
  const endOf = (awaited) =>
    until(() => awaited.every(({ state }) => state === "ended")).then(
      () => awaited.at(-1),
      () => fail("stays in a call"),
    );

  async function hearsSteadily(expected) {
    const frames = record(home, (frame) => ({ mix: mixOf(frame), voices: voicesOf(frame) }));
    const audible = () => frames().filter(({ mix }) => mix !== "silence" || expected === "silence");
    const last = () => audible().slice(-FRAMES_HEARD);
    const isExpected = ({ mix, voices }) => mix === expected && (mix !== "other" || voices.length === 0);
    await until(() => last().filter(isExpected).length === FRAMES_HEARD).catch(() =>
      fail(`does not hear ${expected} but [${last().map(({ mix }) => mix)}]`),
    );
  }

  const own = {
    number,
    port,
    pitch,
    calls,
    command,
    /** All SIP that it has sent and received. */
    trace: () => program.output,
    dial: (other) => command("dial", `sip:${other}@${PBX.address}`),
    /** Each of these three waits for a call in that state, and returns it. */
    rings: () => reaches("ringing"),
    hearsRinging: () => reaches("calling"),
    talks: () => reaches("talking"),
    async answer() {
      await own.rings();
      command("accept");
      return own.talks();
    },
    /** While it rings, it answers *busy*; while it calls, it cancels. It may ring again at once. */
    hangUp() {
      command("hangup");
      return endOf([...calls]);
    },
    /** Waits until all its calls have ended, and returns the last. */
    isIdle: () => endOf(calls),
    record: (measure) => record(home, measure),
    /** Waits for half a second of fresh sound that is the other phone's tone and nothing else. */
    async hears(other) {
      const tones = record(home);
      const isPure = (last) => last.length === FRAMES_HEARD && last.every((one) => one === other.pitch);
      await until(() => isPure(tones().slice(-FRAMES_HEARD))).catch(() =>
        fail(`does not hear ${other.pitch} Hz of ${other.number} but [${tones().slice(-FRAMES_HEARD)}]`),
      );
    },
    /** Waits for half a second of exactly these phones or pitches, mixed. Without any, it waits for silence. */
    hearsOnly(...sources) {
      const pitches = sources.map((source) => source.pitch ?? source).sort((one, other) => one - other);
      return hearsSteadily(pitches.join("+") || "silence");
    },
    /** Waits for half a second of the built-in melody or of ringback, without any phone's tone. */
    hearsMusic: () => hearsSteadily("other"),
    /** A function that gives the set of all pitches that it has heard from now on, alone or in a mix. */
    listen() {
      const frames = record(home, voicesOf);
      return () => new Set(frames().flat());
    },
    /** Waits until it has measured a round trip, and for one more report, by which its own has been read. */
    hasExchangedReports: () =>
      until(() => reports.slice(0, -1).some(({ rtt }) => rtt > 0)).catch(() =>
        fail(`has measured no round trip in ${JSON.stringify(reports)}`),
      ),
    press: (keys) => command("sndcode", keys),
    /** The keys that it has received. */
    keys,
    stop: () => program.stop(),
  };
  if (network === LOOPBACK) await program.printed(/200 OK .*\[\d+ bindings?\]/);
  return own;
}

/** Each hears the other's tone alone. */
export const hearEachOther = (one, other) => Promise.all([one.hears(other), other.hears(one)]);
