// The proxy in front of the desks fails during calls. With `./test voice` that lasts two minutes, during 50 calls.

import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { needsBrowser, press } from "../harness/browser/chromium.js";
import { company, relay, user } from "../harness/company.js";
import { eachOf } from "../harness/people.js";
import { defer, until } from "../harness/processes.js";
import { sharedAccount } from "../harness/shared-account.js";
import { browserPhone } from "../harness/voice/browser-phone.js";
import {
  AT_LOOPBACK,
  agentAt,
  audioLine,
  callOutcome,
  callsOf,
  hasCalls,
  PATIENT,
  ringing,
  settles,
  silentDesk,
  voiceLine,
} from "../harness/voice/company.js";
import { blockPort, needsPhones, ownPorts } from "../harness/voice/namespace.js";
import { startPbx } from "../harness/voice/pbx.js";
import { hearEachOther, phone } from "../harness/voice/phones.js";
import { sipTrunk, udpSocket } from "../harness/voice/trunk.js";

const IS_LONG = Number(process.env.CALLS) > 100;
/** The calls beside those of Ana and Ben. */
const CROWD = IS_LONG ? 48 : 2;
// biome-ignore lint/suspicious/noThenProperty: the field of a lease
const requeueAfter = (channel, grace_ms) => ({ channel, grace_ms, then: "LEASE_LOSS_REQUEUE" });
/** A session ends after 10 s. The outage lasts until a chat has left its desk, which is later than a call would. */
const LEASES = IS_LONG
  ? [requeueAfter("CHANNEL_DIGITAL_CONNECT", 113_000)]
  : [requeueAfter("CHANNEL_DIGITAL_CONNECT", 3000), requeueAfter("CHANNEL_VOICE", 500)];

/** A trunk whose phones and callers send back all audio. */
async function echoingTrunk() {
  const echo = await udpSocket();
  defer(() => echo.close());
  echo.on("message", (packet, { port }) => echo.send(packet, port, "127.0.0.1"));
  return sipTrunk({ audioPort: echo.address().port });
}

describe("calls whose desks are disconnected", needsPhones(), () => {
  const account = sharedAccount({ args: AT_LOOPBACK });

  it("go on, unless the agent's phone is silent too", needsBrowser, async (t) => {
    const [pbx, trunk, proxy] = [await startPbx(), await echoingTrunk(), await relay(account.web)];
    const firm = await company(account, { ...PATIENT, leases: LEASES });
    const queue = async (name) => (await firm.admin.call("Admin/CreateQueue", { settings: { name } })).id;
    const behindProxy = (agent) => user({ web: proxy.url, cookie: agent.cookie }, firm.domain);
    const states = async () => (await callsOf(firm)).map(callOutcome);
    const talking = (count) => Array(count).fill("talking");

    const [sales, port] = [await queue("Sales"), ownPorts(2)];
    const atTrunk = { server: trunk.address, registers: false, port, carries_audio: true, calls_per_second: 1000 };
    const line = await audioLine(firm, pbx, { mode: ringing(firm.billing) });
    const [rosa, pepe, luz] = await Promise.all(["222", "333", "444"].map((end) => phone(`+34600111${end}`)));
    const [ben, eva] = await Promise.all(["202", "203"].map((number) => phone(number, { answers: true })));

    // Eva has an incoming call at a SIP phone, Ana one in the browser, and Ben an outgoing one.
    await silentDesk(behindProxy(await agentAt(firm, "Eva", eva.number, [firm.billing])));
    luz.dial(line.user);
    await hasCalls(firm, "talking");
    const anasUser = await firm.agent("Ana", [firm.billing]);
    const ana = await browserPhone(behindProxy(anasUser));
    rosa.dial(line.user);
    await ana.answer();
    const bensDesk = behindProxy(await agentAt(firm, "Ben", ben.number, [await queue("Renewals")]));
    await bensDesk.call("calls/start", { number: pepe.number, epoch: (await silentDesk(bensDesk)).epoch });
    await pepe.answer();
    const { touchpoint } = await voiceLine(firm, { is_enabled: true, mode: ringing(sales), ...atTrunk });
    const numbers = Array.from({ length: CROWD }, (_, at) => `${2100 + at}`);
    await eachOf(numbers, async (number) => silentDesk(behindProxy(await agentAt(firm, number, number, [sales]))));
    await until(async () => (await firm.admin.call("entrances/log", { touchpoint })).length);
    for (const [at, number] of numbers.entries()) {
      trunk.call(port, `+3462200${number}`);
      await until(() => trunk.dialled.length > at);
    }
    await hasCalls(firm, ...talking(3 + CROWD));
    const writer = await behindProxy(await firm.agent("Tom")).desk();
    await (await firm.app({}, firm.offered)).begin("Ines", "Hello");
    await until(() => writer.work.length);

    const failedAt = performance.now();
    const repair = blockPort(new URL(proxy.url).port);
    await eva.stop();
    await luz.hearsMusic();
    const chatStage = async () => (await firm.live()).find(({ channel }) => channel !== "voice").stage;
    await settles(chatStage, "queued", 180);
    t.diagnostic(`the desks were disconnected for ${Math.round((performance.now() - failedAt) / 1000)} s`);
    assert.deepEqual(await states(), ["waiting", ...talking(2 + CROWD)]);
    await Promise.all([ana.hearsOnly(rosa), rosa.hearsOnly(ana), hearEachOther(ben, pepe)]);
    assert.deepEqual([...trunk.hungUp], []);

    await luz.hangUp();
    await ben.hangUp();
    repair();
    await press(ana.bar, "Hold");
    await rosa.hearsMusic();
    await press(ana.bar, "Resume");
    await rosa.hearsOnly(ana);

    // Now only her socket fails, and she can still hang up.
    await ana.page.evaluate(() => {
      WebSocket.prototype.send = () => {};
    });
    const agents = async () => (await firm.admin.call("Admin/ListAgents", { limit: 1000 })).agents;
    await settles(async () => (await agents()).find(({ id }) => id === anasUser.agent).lease, "lost");
    await press(ana.bar, "Hang up");
    await hasCalls(firm, "completed by customer", "completed by agent", "completed by agent", ...talking(CROWD));
  });
});
