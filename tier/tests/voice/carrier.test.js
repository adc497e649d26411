// Trunks as carriers run them: SRTP, Opus, PRACK, SRV records, TLS connections to us, and a second trunk.

import assert from "node:assert/strict";
import { once } from "node:events";
import { before, describe, it } from "node:test";
import { connect } from "node:tls";
import { assertAccessible, fill, needsBrowser, press } from "../harness/browser/chromium.js";
import { saveForm } from "../harness/browser/page-form.js";
import { company } from "../harness/company.js";
import { certificate, folder, until } from "../harness/processes.js";
import { sharedAccount } from "../harness/shared-account.js";
import { agentAt, audioLine, PATIENT, portsOf, settles, silentDesk, voiceLine } from "../harness/voice/company.js";
import { nameServer, needsNameServer } from "../harness/voice/name-server.js";
import { needsPhones, ownPorts } from "../harness/voice/namespace.js";
import { PBX, startPbx } from "../harness/voice/pbx.js";
import { hearEachOther, phone } from "../harness/voice/phones.js";
import { sipPeer } from "../harness/voice/sip.js";
import { sipp } from "../harness/voice/sipp.js";
import { mixOf } from "../harness/voice/tones.js";
import { REFUSAL, sipTrunk } from "../harness/voice/trunk.js";

const ROSA = "+34600111222";
/** A private address that the operator has not listed. */
const UNLISTED = "127.0.0.2";

/** Waits for half a second of another phone's tone. With Opus baresip records at 48 kHz, so five of six samples go. */
function hearsWithOpus(listener, { pitch }) {
  const recorded = listener.record((frame) => Buffer.from(frame.subarray(0, 320)));
  return until(() => {
    const sound = Buffer.concat(recorded()).filter((_, at) => at % 12 < 2);
    const mixes = Array.from({ length: sound.length / 320 }, (_, at) => mixOf(sound.subarray(320 * at)));
    return mixes.filter((mix) => mix === `${pitch}`).length >= 25;
  });
}

describe("a line at a carrier", needsPhones({ hasNameServer: true }), () => {
  const account = sharedAccount({ args: ["--webhook-networks", "127.0.0.1/32", "--sip-listen", "127.0.0.1"] });
  let pbx;
  before(async () => {
    pbx = await startPbx();
  });

  const ask = ({ admin }, name, { touchpoint }, more) => admin.call(name, { touchpoint, ...more });
  const logged = (firm, line, cause) =>
    until(async () => (await ask(firm, "entrances/log", line)).find((entry) => entry.cause === cause));
  const causes = async ({ admin }) => (await admin.call("entrances/health")).map(({ cause }) => cause).filter(Boolean);

  /** Changes some settings of a company's only line, and enters only these credentials. */
  async function change(firm, line, changed, credentials = {}) {
    const { settings } = (await firm.admin.call("entrances")).find(({ channel }) => channel === "voice");
    const request = { channel: "voice", connector: "sip", settings: { ...settings, ...changed }, credentials };
    return ask(firm, "entrances/save", line, request);
  }

  async function staffedLine(number, settings) {
    const firm = await company(account, PATIENT);
    const line = await audioLine(firm, pbx, settings);
    await silentDesk(await agentAt(firm, "Ana", number));
    return { firm, line };
  }

  async function succeeds(program) {
    const [status] = await program.ended;
    assert.equal(status, 0, `${program.output.slice(-2000)}\n${program.errors()}`);
  }

  it("encrypts both sides of a call, also after a hold, and says why it refuses a plain one", async () => {
    const { firm, line } = await staffedLine("201", { srtp: "required" });
    const ana = await phone("201", { answers: true, encryption: "srtp-mand" });
    const rosa = await phone(ROSA, { encryption: "srtp-mand" });
    rosa.dial(line.user);
    await hearEachOther(ana, rosa);
    for (const one of [ana, rosa]) assert.match(one.trace(), /SRTP is Enabled/);
    rosa.command("hold");
    await until(() => /a=recvonly.*\nACK /s.test(rosa.trace()));
    rosa.command("resume");
    await until(() => /a=recvonly.*a=sendrecv.*\nACK /s.test(rosa.trace()));
    // After its own hold, baresip no longer records what it hears.
    await ana.hears(rosa);
    await rosa.hangUp();
    await ana.isIdle();

    const plain = await sipPeer(line.port);
    assert.equal((await plain.ask("INVITE", line.user)).status, 488);
    assert.match((await logged(firm, line, "unusable_audio")).detail, /has no SRTP/);
  });

  it("connects an encrypted caller who has only Opus to a plain phone with G.711", async () => {
    const { line } = await staffedLine("202", { srtp: "optional" });
    const ana = await phone("202", { answers: true });
    const pepe = await phone("+34600111333", { hasOnlyOpus: true, encryption: "srtp" });
    pepe.dial(line.user);
    await Promise.all([ana.hearsOnly(pepe), hearsWithOpus(pepe, ana)]);
    assert.match(pepe.trace(), /SRTP is Enabled/);
    assert.match(pepe.trace(), /audio decoder: opus/);
    await pepe.hangUp();
  });

  it("uses PRACK and a session timer in both directions", async () => {
    const firm = await company(account, PATIENT);
    const oneCall = ["-m", 1, "-recv_timeout", 60_000];
    const callee = sipp("prack-callee.xml", folder(), oneCall);
    const outgoing = await voiceLine(firm, { carries_audio: true, server: `127.0.0.1:${callee.port}` });
    assert.equal((await ask(firm, "calls/test", outgoing, { number: ROSA })).failure, null);
    await succeeds(callee);

    const { line } = await staffedLine("203");
    await phone("203", { answers: true });
    await succeeds(sipp("prack-caller.xml", folder(), [...oneCall, "-s", line.user, `127.0.0.1:${line.port}`]));
  });

  it("finds its server by SRV records, and uses no unlisted private address", needsNameServer, async () => {
    await nameServer([
      { name: "_sip._udp.carrier.test", priority: 1, port: PBX.port, target: "inner.carrier.test" },
      { name: "_sip._udp.carrier.test", priority: 2, port: PBX.port, target: "edge.carrier.test" },
      { name: "_sip._udp.private.test", priority: 1, port: PBX.port, target: "inner.carrier.test" },
      { name: "inner.carrier.test", address: UNLISTED },
      { name: "edge.carrier.test", address: "127.0.0.1" },
    ]);
    const firm = await company(account);
    const line = await audioLine(firm, pbx, { server: "carrier.test" });
    const failureAt = async (server) =>
      (await ask(firm, "entrances/test", await voiceLine(firm, { server }))).failure.cause;
    assert.equal(await failureAt("private.test"), "private_address");
    assert.equal(await failureAt("inner.carrier.test"), "private_address", "a name without SRV records is resolved");
    assert.equal(await failureAt(`carrier.test:${PBX.port}`), "exchange_down", "a port turns SRV off");

    const peer = await sipPeer(line.port);
    peer.send(peer.request("INVITE", line.user).replace("c=IN IP4 127.0.0.1", `c=IN IP4 ${UNLISTED}`));
    assert.match((await logged(firm, line, "unusable_audio")).detail, /127\.0\.0\.2.*media_latch_networks/);
  });

  it("accepts TLS connections with a certificate, whose key is checked and never shown", async () => {
    const firm = await company(account);
    const { cert, key } = certificate();
    const port = ownPorts();
    const line = await voiceLine(firm, { transport: "tls", registers: false, port });
    const save = (certificate, private_key) => change(firm, line, { is_enabled: true, certificate }, { private_key });
    await assert.rejects(save(`${cert}`, ""), /needs its private key/);
    await assert.rejects(save(`${cert}${key}`, `${key}`), /includes its private key/);
    await assert.rejects(save(`${cert}`, `${certificate().key}`), /does not fit the certificate/);
    await save(`${cert}`, `${key}`.replaceAll("\n", ""));
    const shown = await save(`${cert}`, "");
    assert.deepEqual(shown.has_credentials, ["password", "private_key"]);
    assert.doesNotMatch(JSON.stringify([shown, await firm.admin.call("audit")]), /PRIVATE KEY/);

    await until(() => portsOf(account.server).includes(`tcp ${port}`));
    const socket = connect({ host: "127.0.0.1", port, ca: cert });
    socket.write((await sipPeer(port)).request("OPTIONS", line.user));
    const [response] = await once(socket, "data");
    socket.destroy();
    assert.match(`${response}`, /^SIP\/2.0 200/);
  });

  it("makes and takes calls at the second trunk while the first is down", async () => {
    const firm = await company(account, PATIENT);
    const first = await sipTrunk({ password: "another", refuse: () => REFUSAL.overRate });
    const second = { second_transport: "udp", second_server: PBX.address, second_user: "spare" };
    const line = await voiceLine(firm, { carries_audio: true, server: first.address, ...second });
    await change(firm, line, { is_enabled: true }, { password: "another", second_password: PBX.password });
    await pbx.registered("spare");
    const agent = await agentAt(firm, "Ana", "204");
    const { epoch } = await silentDesk(agent);
    const ana = await phone("204", { answers: true });
    const luz = await phone("+34600111444", { answers: true });
    luz.dial("spare");
    await hearEachOther(ana, luz);
    assert.deepEqual(
      first.dialled.map(({ number, status }) => [number, status]),
      [["204", 503]],
    );
    await luz.hangUp();
    await ana.isIdle();

    const { has_credentials } = await change(firm, line, { server: "gone.invalid" });
    assert.deepEqual(has_credentials, ["second_password"]);
    await settles(() => causes(firm), ["first_trunk_down"]);
    await agent.call("calls/start", { number: luz.number, epoch });
    await luz.talks();
    await hearEachOther(ana, luz);
    await luz.hangUp();
  });

  it("gets a second trunk in the form, keeps the first password, and tests the second", needsBrowser, async () => {
    const firm = await company(account);
    const line = await audioLine(firm, pbx);
    const second = await sipTrunk({ password: "another" });
    const page = await firm.admin.page(`/admin/touchpoints/${line.touchpoint}/settings`);
    await page.getByLabel("Show all settings").check();
    await fill(page, {
      "Second trunk": "Over UDP",
      "Second trunk’s server": second.address,
      "Second trunk’s user": "spare",
      "Second trunk’s password": "another",
    });
    await assertAccessible(page);
    await saveForm(page);
    const stored = (await firm.admin.call("entrances")).find(({ channel }) => channel === "voice");
    assert.deepEqual(stored.has_credentials, ["password", "second_password"]);

    await press(page, "Test call");
    const dialog = page.getByRole("dialog", { name: "Test call" });
    await fill(dialog, { "Number or extension": ROSA, "Call through the second trunk": true });
    await press(dialog, "Call now");
    await settles(() => second.dialled.map(({ number }) => number), [ROSA]);
    await settles(() => second.hungUp.size, 1);
  });
});
