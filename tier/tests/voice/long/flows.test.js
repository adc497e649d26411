// Spoken flows when things go wrong: a bad network, a busy customer, and a kill.

import assert from "node:assert/strict";
import { after, afterEach, before, describe, it } from "node:test";
import { setUp } from "../../harness/company.js";
import { assign, endedRun } from "../../harness/flows.js";
import { cleanUp, serve, until } from "../../harness/processes.js";
import { AT_LOOPBACK, agentAt, callsOf, hasCalls, silentDesk } from "../../harness/voice/company.js";
import { lossyRelay } from "../../harness/voice/lossy-relay.js";
import { needsPhones } from "../../harness/voice/namespace.js";
import { startPbx } from "../../harness/voice/pbx.js";
import { phone } from "../../harness/voice/phones.js";
import { callWithKeys } from "../../harness/voice/sipp.js";
import { speechServer } from "../../harness/voice/speech-server.js";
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
import { pitchesIn } from "../../harness/voice/tones.js";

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
