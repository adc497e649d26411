// A recorded call while its web instance, its media server, the cluster or the store fails, and during an upgrade.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { afterEach, describe, it } from "node:test";
import { company, persist, relay, setUp } from "../../harness/company.js";
import {
  allowError,
  cleanUp,
  folder,
  freeAddress,
  needsPostgres,
  postgres,
  start,
  until,
} from "../../harness/processes.js";
import { browserPhone } from "../../harness/voice/browser-phone.js";
import {
  AT_LOOPBACK,
  agentAt,
  audioLine,
  callsOf,
  hasCalls,
  nothingIsHeld,
  PATIENT,
  portsOf,
  ringing,
  silentDesk,
} from "../../harness/voice/company.js";
import { mediaConfig, startMediaServer } from "../../harness/voice/media-server.js";
import { needsPhones } from "../../harness/voice/namespace.js";
import { startPbx } from "../../harness/voice/pbx.js";
import { hearEachOther, phone } from "../../harness/voice/phones.js";
import { uploadPrompt } from "../../harness/voice/speech-server.js";
import { firstChannel, pitchesIn, recordedPitchOf } from "../../harness/voice/tones.js";

const FRAMES_A_SECOND = 50;
const RECORDING_LOSS_S_MAX = 5;

/** A node, two instances behind a balancer, and a recorded line. Without media servers, each instance embeds one. */
async function installation({ mediaServers = 2, transport = "udp" } = {}) {
  const [database, address, pbx] = await Promise.all([
    postgres(),
    freeAddress(),
    startPbx({ hasTcp: transport === "tcp" }),
  ]);
  const node = await start(["serve", "--data", folder(), "--shards", "1", "--listen", address]);
  const servers = await Promise.all(Array.from({ length: mediaServers }, () => startMediaServer()));
  const shared = ["--cluster", address, "--store", database.url, "--data", folder(), ...AT_LOOPBACK];
  if (mediaServers > 0) shared.push(...mediaConfig(...servers));
  const instance = async () => start(["web", "--web", await freeAddress(), ...shared]);
  const instances = [await instance(), await instance()];
  const balancer = await relay(...instances.map(({ web }) => web));
  const firm = await company(await setUp(balancer.url, await instances[0].link()), PATIENT);
  await uploadPrompt(firm.admin, { name: "Notice", hz: 3000 });
  const { settings } = await firm.admin.call("recordings/settings");
  await firm.admin.call("recordings/save-settings", {
    ...settings,
    records_all_incoming: true,
    announcement: "Notice",
  });
  const line = await audioLine(firm, pbx, { mode: ringing(firm.billing), transport });
  const socket = execFileSync("ss", ["-Hanp", `--${transport}`, "sport", line.port], { encoding: "utf8" });
  const holder = instances.find(({ child }) => socket.includes(`pid=${child.pid},`));
  const other = instances.find((one) => one !== holder);
  const busyServer = async () => servers[(await servers[0].rooms()) > 0 ? 0 : 1];
  const holderName = () => database.sql("SELECT holder FROM call");

  /** Causes a fault, and waits until another switchboard has the call. */
  async function replaceHolder(fault) {
    const previous = await holderName();
    await fault();
    await until(async () => (await holderName()) !== previous);
  }
  return { web: balancer.url, database, node, servers, firm, line, holder, other, busyServer, replaceHolder };
}

/** Follows what one phone hears of another. */
function meter(listener, speaker) {
  const tones = listener.record();
  const seconds = () => tones().filter((pitch) => pitch === speaker.pitch).length / FRAMES_A_SECOND;
  async function hearsFor(more) {
    const wanted = seconds() + more;
    await until(() => seconds() >= wanted);
  }
  /** Reports how much audio a fault has cost. */
  async function during(t, name, fault) {
    const startedAt = performance.now();
    const heard = seconds();
    await fault();
    await hearsFor(2);
    const missing = (performance.now() - startedAt) / 1000 - (seconds() - heard);
    t.diagnostic(`${name}: ${missing.toFixed(1)} s without audio`);
  }
  return { seconds, hearsFor, during };
}

/** Rosa has talked to Ana for longer than a recording may lose. */
async function talk(t, { web, firm, line }) {
  const [ana, ben, rosa] = await Promise.all(["201", "202", "+34600111222"].map((number) => phone(number)));
  const agent = await agentAt(firm, "Ana", ana.number, [firm.billing]);
  const colleague = await agentAt(firm, "Ben", ben.number, [firm.support]);
  await Promise.all([silentDesk(agent), silentDesk(colleague)]);
  const heard = meter(ana, rosa);
  rosa.dial(line.user);
  await ana.answer();
  await hasCalls(firm, "talking");
  await heard.hearsFor(RECORDING_LOSS_S_MAX + 2);
  const [{ id: conversation, routing }] = await callsOf(firm);
  const recording = async () => (await persist(() => firm.admin.call("recordings", { conversation }))).recordings[0];

  /** The recording is paused from here on, so that it can be compared with what Ana has heard so far. */
  async function holdTransferAndHangUp() {
    await hearEachOther(ana, rosa);
    await persist(() => agent.call("recordings/pause", { conversation }));
    await until(async () => (await persist(() => callsOf(firm)))[0].call.recording === "paused");
    const spoken = heard.seconds();
    await persist(() => agent.call("calls/hold", { conversation, is_held: true }));
    await rosa.hearsMusic();
    await persist(() =>
      firm.admin.call("Supervisor/Transfer", { conversation: routing, target: { agent: colleague.agent } }),
    );
    await ben.answer();
    await hearEachOther(ben, rosa);
    await rosa.hangUp();
    await Promise.all([ana.isIdle(), ben.isIdle()]);
    await hasCalls(firm, "completed by customer");
    await nothingIsHeld(firm);
    assert.equal(ana.calls.length, 1);
    return spoken;
  }

  async function checkRecording(spoken) {
    const url = await until(async () => (await recording())?.url);
    const response = await fetch(`${web}${url}?domain=${firm.domain}`, { headers: { cookie: firm.admin.cookie } });
    const pitches = pitchesIn(firstChannel(Buffer.from(await response.arrayBuffer())), 0, recordedPitchOf);
    const lost = spoken - pitches.filter((pitch) => pitch === rosa.pitch).length / FRAMES_A_SECOND;
    t.diagnostic(`the recording lacks ${lost.toFixed(1)} s of ${spoken.toFixed(1)} s`);
    assert.ok(lost <= RECORDING_LOSS_S_MAX);
  }

  return {
    survives: (name, fault) => heard.during(t, name, fault),
    endsWell: async () => checkRecording(await holdTransferAndHangUp()),
  };
}

describe("a call with its own audio", { ...needsPostgres, ...needsPhones() }, () => {
  afterEach(cleanUp);

  for (const [kind, options] of [
    ["separate media servers", {}],
    ["embedded media servers", { mediaServers: 0 }],
    ["SIP over TCP", { transport: "tcp" }],
  ])
    it(`survives a kill of its instance, with ${kind}`, async (t) => {
      const centre = await installation(options);
      const call = await talk(t, centre);
      await call.survives("kill", () => centre.replaceHolder(() => centre.holder.stop("SIGKILL")));
      await centre.holder.again();
      await call.survives("stop", () => centre.replaceHolder(() => centre.other.stop("SIGTERM")));
      await centre.other.again();
      await call.endsWell();
    });

  it("is left alone by an instance that wakes from a freeze", async (t) => {
    const centre = await installation();
    const { holder, line } = centre;
    const call = await talk(t, centre);
    await call.survives("freeze", () => centre.replaceHolder(() => holder.child.kill("SIGSTOP")));
    await call.survives("thaw", async () => {
      holder.child.kill("SIGCONT");
      await until(() => !portsOf(holder).includes(`udp ${line.port}`));
    });
    await call.endsWell();
  });

  it("moves when its media server is killed or frozen", async (t) => {
    const centre = await installation();
    const call = await talk(t, centre);
    const first = await centre.busyServer();
    await call.survives("kill", first.kill);
    await first.again();
    const second = await centre.busyServer();
    await call.survives("freeze", second.freeze);
    await call.survives("thaw", second.thaw);
    await call.endsWell();
  });

  it("keeps its audio without the cluster and the store", async (t) => {
    allowError(/takes no writes/);
    const centre = await installation();
    const call = await talk(t, centre);
    await call.survives("kill of the node", () => centre.node.stop("SIGKILL"));
    await call.survives("then of the instance", () => centre.replaceHolder(() => centre.holder.stop("SIGKILL")));
    await call.survives("then of the store", () => centre.database.kill());
    await centre.database.start();
    await centre.node.again();
    await centre.holder.again();
    await call.endsWell();
  });

  it("survives a rolling restart of everything", async (t) => {
    const centre = await installation();
    const call = await talk(t, centre);
    const restart = (member) => member.stop("SIGTERM").then(member.again);
    await call.survives("node", () => restart(centre.node));
    for (const server of centre.servers) await call.survives("media server", () => restart(server));
    for (const instance of [centre.holder, centre.other]) await call.survives("instance", () => restart(instance));
    await call.endsWell();
  });

  it("keeps a browser through the loss of a media server and of an instance", async (t) => {
    const { firm, line, holder, busyServer, replaceHolder } = await installation();
    const rosa = await phone("+34600111222");
    const ana = await browserPhone(await firm.agent("Ana", [firm.billing]));
    rosa.dial(line.user);
    await ana.answer();
    const hearBothWays = () => Promise.all([rosa.hearsOnly(ana), ana.hearsOnly(rosa)]);
    await hearBothWays();
    const heard = meter(rosa, ana);
    await heard.during(t, "kill of the media server", (await busyServer()).kill);
    await hearBothWays();
    await heard.during(t, "kill of the instance", () => replaceHolder(() => holder.stop("SIGKILL")));
    await holder.again();
    await hearBothWays();
    await rosa.hangUp();
    await hasCalls(firm, "completed by customer");
  });

  it("is refused while there is no media server, which the line's health shows", async () => {
    const { firm, line, servers } = await installation({ mediaServers: 1 });
    const rosa = await phone("+34600111222");
    const isReported = async () =>
      (await firm.admin.call("entrances/health")).some(({ cause }) => cause === "no_media_server");
    await servers[0].kill();
    rosa.dial(line.user);
    await hasCalls(firm, "failed by system");
    assert.match((await rosa.isIdle()).end, /^480/);
    await until(isReported);
    await servers[0].again();
    rosa.dial(line.user);
    await rosa.hearsMusic();
    await until(async () => !(await isReported()));
  });
});
