// Calls whose audio passes through a media server: who hears what, and a restart during a call.

import assert from "node:assert/strict";
import { after, afterEach, before, describe, it } from "node:test";
import { company, setUp } from "../harness/company.js";
import { flowOf, publish, step } from "../harness/flows.js";
import { cleanUp, serve, until } from "../harness/processes.js";
import {
  agentAt,
  audioLine,
  callsOf,
  hasCalls,
  nothingIsHeld,
  PATIENT,
  ringing,
  settles,
  silentDesk,
} from "../harness/voice/company.js";
import { needsPhones } from "../harness/voice/namespace.js";
import { startPbx } from "../harness/voice/pbx.js";
import { hearEachOther, phone } from "../harness/voice/phones.js";
import { OFFER, sipPeer } from "../harness/voice/sip.js";

describe("a line that carries audio", needsPhones(), () => {
  let [server, account, pbx, ana, ben, rosa] = [];

  before(async () => {
    const args = ["--webhook-networks", "127.0.0.1/32", "--sip-listen", "127.0.0.1"];
    [server, pbx] = await Promise.all([serve({ args }), startPbx()]);
    account = await setUp(server.web, await server.link());
    [ana, ben, rosa] = await Promise.all(["201", "202", "+34600111222"].map((number) => phone(number)));
  });
  afterEach(() => Promise.all([ana, ben, rosa].map((one) => one.hangUp())));
  after(cleanUp);

  async function centre(settings) {
    const firm = await company(account, PATIENT);
    const line = await audioLine(firm, pbx, { mode: ringing(firm.billing), ...(await settings?.(firm)) });
    const agent = await agentAt(firm, "Ana", ana.number, [firm.billing]);
    const hold = async (is_held) => agent.call("calls/hold", { conversation: (await callsOf(firm))[0].id, is_held });
    return { firm, line, agent, hold };
  }

  it("plays music to a caller, connects an agent, holds and transfers", async () => {
    const { firm, line, agent, hold } = await centre();
    rosa.dial(line.user);
    await rosa.hearsMusic();
    const desk = await silentDesk(agent);
    await ana.answer();
    await hearEachOther(ana, rosa);
    await until(() => desk.work.length > 0);

    await hold(true);
    await Promise.all([rosa.hearsMusic(), ana.hearsOnly()]);
    await hold(false);
    await hearEachOther(ana, rosa);
    ana.command("hold");
    await rosa.hearsMusic();
    ana.command("resume");
    // After its own hold, baresip no longer records what it hears.
    await rosa.hears(ana);

    const colleague = await agentAt(firm, "Ben", ben.number, [firm.support]);
    await silentDesk(colleague);
    const [{ routing }] = await callsOf(firm);
    await desk.command("Transfer", { conversation: routing, target: { agent: colleague.agent } });
    await ben.answer();
    await hearEachOther(ben, rosa);
    await ana.isIdle();
    await ben.hangUp();
    await rosa.isIdle();
    await hasCalls(firm, "completed by agent");
  });

  it("gives an agent ringback, and passes on the agent's keys but not the customer's", async () => {
    const { firm, agent } = await centre();
    await agent.call("calls/start", { number: rosa.number, epoch: (await silentDesk(agent)).epoch });
    await ana.answer();
    await rosa.rings();
    await ana.hearsMusic();
    await rosa.answer();
    await hearEachOther(ana, rosa);
    rosa.press("9");
    ana.press("4");
    await settles(() => rosa.keys, ["4"]);
    await hearEachOther(ana, rosa);
    assert.deepEqual(ana.keys, []);
    await rosa.hangUp();
    await hasCalls(firm, "completed by customer");
  });

  it("calls a customer back, with a new room for each attempt", async () => {
    const { firm, line, agent } = await centre(async (firm) => ({
      flow: await publish(firm, flowOf([step("later", "callback", { queue: "Billing" })])),
    }));
    const earlier = rosa.calls.length;
    rosa.dial(line.user);
    await until(() => rosa.calls[earlier]?.state === "ended");
    await silentDesk(agent);
    await ana.answer();
    await rosa.rings();
    await rosa.hangUp();
    await ana.answer();
    await rosa.answer();
    await hearEachOther(ana, rosa);
    await rosa.hangUp();
    await hasCalls(firm, "completed by customer");
    await nothingIsHeld(firm);
  });

  it("rejects a call whose audio is at an address that the network rules forbid", async () => {
    const { firm, line } = await centre();
    const caller = await sipPeer(line.port);
    const target = await sipPeer(line.port, "127.0.0.2");
    const offer = OFFER.join("\r\n").replaceAll("127.0.0.1", "127.0.0.2").replace("audio 9", `audio ${target.port}`);
    const invite = caller.request("INVITE", line.user, { "Content-Length": offer.length });
    await caller.send(invite.replace(OFFER.join("\r\n"), offer));
    await settles(() => caller.heard.at(-1)?.status, 488);
    await hasCalls(firm);
    assert.deepEqual(target.heard, []);
  });

  it("continues a call after a kill and a restart", async () => {
    const { firm, line, agent, hold } = await centre();
    const desk = await silentDesk(agent);
    rosa.dial(line.user);
    await ana.answer();
    await hasCalls(firm, "talking");
    await until(() => desk.work.length > 0);
    await hold(true);
    await hasCalls(firm, "held");
    await server.stop("SIGKILL");
    server = await server.again();

    await rosa.hearsMusic();
    await hold(false);
    await hearEachOther(ana, rosa);
    await rosa.hangUp();
    await ana.isIdle();
    await hasCalls(firm, "completed by customer");
    await nothingIsHeld(firm);
  });
});
