// What a voice touchpoint refuses: other peers, forbidden numbers, broken messages, and text that would be a header.

import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:net";
import { afterEach, before, describe, it } from "node:test";
import { company } from "../harness/company.js";
import { listen, until } from "../harness/processes.js";
import { sharedAccount } from "../harness/shared-account.js";
import {
  AT_LOOPBACK,
  agentAt,
  hasCalls,
  nothingIsHeld,
  PATIENT,
  portsOf,
  registeredLine,
  ringing,
  settles,
  silentDesk,
  voiceLine,
} from "../harness/voice/company.js";
import { needsPhones } from "../harness/voice/namespace.js";
import { startPbx } from "../harness/voice/pbx.js";
import { hearEachOther, phone } from "../harness/voice/phones.js";
import { sipPeer } from "../harness/voice/sip.js";

const ROSA = "+34600111222";
const TRUNK = "127.0.0.2";

describe("a voice touchpoint", needsPhones(), () => {
  const account = sharedAccount({ args: AT_LOOPBACK });
  let pbx;
  let ana;
  let rosa;

  before(async () => {
    pbx = await startPbx();
    [ana, rosa] = await Promise.all([phone("201", { answers: true }), phone(ROSA, { answers: true })]);
  });
  afterEach(() => Promise.all([ana.hangUp(), rosa.hangUp()]));

  async function centre(settings) {
    const firm = await company(account, PATIENT);
    const line = await registeredLine(firm, pbx, { mode: ringing(firm.billing), ...settings });
    const agent = await agentAt(firm, "Ana", ana.number, [firm.billing]);
    const { epoch } = await silentDesk(agent);
    return { firm, line, agent, start: (more) => agent.call("calls/start", { epoch, ...more }) };
  }

  /** The line works, and all that it was sent before has left no call. */
  async function takesOnlyARealCall({ firm, line }) {
    rosa.dial(line.user);
    await hearEachOther(ana, rosa);
    await rosa.hangUp();
    await hasCalls(firm, "completed by customer");
    await nothingIsHeld(firm);
  }

  it("has a port only while it is enabled", async () => {
    const usual = portsOf(account.server);
    assert.deepEqual(usual, [`tcp ${new URL(account.web).port}`]);
    const firm = await company(account, PATIENT);
    const [first, second] = [await voiceLine(firm), await registeredLine(firm, pbx)];
    assert.deepEqual(portsOf(account.server), [...usual, `udp ${second.port}`]);
    assert.deepEqual(await pbx.portsOf(first.user), []);

    await second.save({ is_enabled: false });
    await settles(async () => [portsOf(account.server), await pbx.portsOf(second.user)], [usual, []]);
  });

  it("takes no call from another peer, even one that names the PBX", async () => {
    const own = await centre({ other_peers: [TRUNK] });
    const { firm, line } = own;
    const strangers = [await sipPeer(line.port, "127.0.0.3"), await sipPeer(line.port, "127.0.0.4")];
    for (const stranger of strangers) {
      await stranger.send(stranger.request("INVITE", line.user));
      await stranger.send(
        stranger.request("INVITE", line.user, { Via: "SIP/2.0/UDP 127.0.0.1:21650;branch=z9hG4bK1" }),
      );
    }
    await takesOnlyARealCall(own);
    assert.deepEqual(
      strangers.flatMap(({ heard }) => heard.filter(({ status }) => !(status >= 400))),
      [],
    );

    const trunk = await sipPeer(line.port, TRUNK);
    assert.equal((await trunk.ask("INVITE", line.user)).status, 200, "the same INVITE from an allowed peer");
    assert.equal((await firm.live()).length, 1);
  });

  it("refuses malformed and huge messages of an allowed peer, and works on", async () => {
    const own = await centre({ other_peers: [TRUNK] });
    const trunk = await sipPeer(own.line.port, TRUNK);
    const invite = (more) => trunk.request("INVITE", own.line.user, more);
    const without = (header) => invite().replace(new RegExp(`${header}: .*\r\n`), "");
    const messages = [
      ...["", "\r\n\r\n", "INVITE", "SIP/2.0 200 OK\r\n\r\n", "GET / HTTP/1.1\r\nHost: x\r\n\r\n"],
      Buffer.from(Array.from({ length: 2000 }, (_, at) => (at * 151) % 256)),
      ...[20, 100, 200].map((length) => invite().slice(0, length)),
      ...["Via", "From", "To", "Call-ID", "CSeq"].map(without),
      ...["-1", "99999999999999999999", "5000"].map((length) => invite({ "Content-Length": length })),
      ...["one INVITE", "99999999999999999999 INVITE", "1 BYE"].map((CSeq) => invite({ CSeq })),
      invite({ From: '"unclosed <sip:' }),
      invite({ "X-Long": "x".repeat(60_000) }),
      invite(Object.fromEntries(Array.from({ length: 5000 }, (_, at) => [`X-${at}`, 1]))),
    ];
    for (const message of messages) {
      await trunk.send(message);
      assert.equal((await trunk.ask("OPTIONS", own.line.user)).status, 200, `after ${message.slice(0, 400)}`);
    }
    const taken = trunk.heard.filter(({ status, text }) => status < 400 && !text.includes("1 OPTIONS"));
    assert.deepEqual(taken, []);
    await takesOnlyARealCall(own);
  });

  it("cuts a connection on which a message has no end", async () => {
    const server = createServer();
    const [port, connected] = [await listen(server), once(server, "connection")];
    const firm = await company(account, PATIENT);
    const line = await voiceLine(firm, { is_enabled: true, transport: "tcp", server: `127.0.0.1:${port}` });
    const [socket] = await connected;
    // Every request is granted, so that the line has no other reason to close.
    socket.on("error", () => {}).on("data", (request) => socket.write(`${request}`.replace(/^.*/, "SIP/2.0 200 OK")));
    await once(socket, "data");
    socket.write(`INVITE sip:${line.user}@127.0.0.1 SIP/2.0\r\nX-Long: ${"x".repeat(8 << 20)}`);
    await until(() => socket.closed);
    await line.save({ is_enabled: false });
  });

  it("dials no number and no agent's phone outside its prefixes", async () => {
    const { firm, agent, start } = await centre();
    const abroad = await phone("+442079460123", { answers: true });
    for (const number of [abroad.number, "00442079460123", "+34 806 123 456"])
      await assert.rejects(start({ number }), /may not dial/, number);
    await agent.call("phones/save", { phone: abroad.number });
    await assert.rejects(start({ number: ROSA }), /may not dial your phone/);
    await hasCalls(firm);

    const { user } = await registeredLine(firm, pbx, { mode: ringing(firm.billing) });
    await silentDesk(await agentAt(firm, "Ben", ana.number, [firm.billing]));
    rosa.dial(user);
    await hearEachOther(ana, rosa);
    assert.deepEqual(abroad.calls, []);
    await abroad.stop();
  });

  it("makes no header of a typed number or name", async () => {
    const { firm, line, agent, start } = await centre();
    const endings = ["\r\nX-Evil: 1", "%0d%0aX-Evil:1", ">;X-Evil=1", "?X-Evil=1"];
    const isRefusal = ({ status }) => status >= 400 && status < 500;
    await assert.rejects(start({ number: `${ROSA}@127.0.0.3` }), isRefusal);
    for (const ending of endings) {
      await assert.rejects(start({ number: ROSA + ending }), isRefusal, ending);
      await assert.rejects(agent.call("phones/save", { phone: `201${ending}` }), isRefusal, ending);
      for (const field of ["user", "music", "number"])
        await assert.rejects(line.save({ [field]: `700${ending}` }), isRefusal, field + ending);
    }

    const [app, eve] = [await firm.app(), await phone("+34600111333", { answers: true })];
    const name = 'Eve" <sip:evil@127.0.0.3>\r\nX-Evil: 1\r\nX: "\\';
    await app.call("Start", { customer: { id: "eve", name, phone: eve.number } });
    const [{ contact }] = await firm.admin.call("contacts/search", { query: eve.number });
    await start({ contact: contact.id });
    await hearEachOther(ana, eve);
    const shown = await ana.talks();
    assert.match(shown.name, /^Eve/);
    assert.ok(shown.peer.startsWith(`sip:${line.user}@`), shown.peer);
    assert.doesNotMatch(ana.trace() + eve.trace(), /^X-Evil|<sip:evil/m);
  });
});
