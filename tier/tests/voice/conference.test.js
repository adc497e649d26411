// Consultations, conferences, transfers and supervisors. Each phone sends its own tone, and what it hears is measured.

import assert from "node:assert/strict";
import { afterEach, before, describe, it } from "node:test";
import { assertAccessible, needsBrowser, press, see } from "../harness/browser/chromium.js";
import { assignment } from "../harness/organisation.js";
import { sharedAccount } from "../harness/shared-account.js";
import { AT_LOOPBACK, callsOf, hasCalls, nothingIsHeld, settles } from "../harness/voice/company.js";
import { allHearEachOther, connectedCall, startPhones } from "../harness/voice/conference.js";
import { needsPhones } from "../harness/voice/namespace.js";
import { startPbx } from "../harness/voice/pbx.js";

const bar = (page) => page.getByRole("region", { name: "Call", exact: true });

describe("guests on a call", needsPhones(), () => {
  const account = sharedAccount({ args: AT_LOOPBACK });
  let pbx;
  let phones;

  before(async () => {
    pbx = await startPbx();
    phones = await startPhones();
  });
  afterEach(() => Promise.all(Object.values(phones).map((one) => one.hangUp())));

  it("consults a colleague, who gets no other call, switches, and transfers on the same line", async () => {
    const { rosa, outside } = phones;
    const { firm, line, ana, ben, act, consult, isOwnedBy, events } = await connectedCall(account, pbx, phones);
    await act(ana, "calls/hold", { is_held: true });
    await Promise.all([rosa.hearsMusic(), phones.ana.hearsOnly()]);
    await act(ana, "calls/hold", { is_held: false });

    const heard = rosa.listen();
    const guest = await consult(ben);
    const callCount = phones.ben.calls.length;
    await Promise.all([rosa.hearsMusic(), allHearEachOther(phones.ana, phones.ben)]);
    assert.deepEqual((await ana.call("conferences/busy-agents")).sort(), [ana.agent, ben.agent].sort());
    await assert.rejects(act(ana, "conferences/invite", { number: outside.number }), /under way/);
    await assert.rejects(act(ben, "conferences/merge", { guest }), { reason: "NOT_OWNER" });

    outside.dial(line.user);
    await settles(async () => (await callsOf(firm)).map(({ stage }) => stage), ["assigned", "queued"]);
    await act(ana, "calls/hold", { is_held: false });
    await Promise.all([phones.ben.hearsMusic(), allHearEachOther(phones.ana, rosa)]);
    await settles(() => ben.openDesk.offers, []);
    await outside.hangUp();
    await hasCalls(firm, "talking", "abandoned by customer");
    assert.ok(!heard().has(phones.ben.pitch), "the customer has not heard the colleague");

    await act(ana, "conferences/transfer", { guest });
    await Promise.all([isOwnedBy(ben), phones.ana.isIdle(), allHearEachOther(phones.ben, rosa)]);
    assert.equal(phones.ben.calls.length, callCount, "the colleague's phone has not rung again");
    await settles(events, ["guest_consulted Ben", "transfer Ben"]);
    await phones.ben.hangUp();
    await Promise.all([rosa.isIdle(), nothingIsHeld(firm)]);
  });

  it("keeps the customer through every other hang-up in a conference", async () => {
    const { rosa, outside } = phones;
    const { ana, ben, hire, act, consult, isOwnedBy } = await connectedCall(account, pbx, phones);
    await act(ana, "conferences/merge", { guest: await consult(ben) });
    await allHearEachOther(rosa, phones.ana, phones.ben);
    await assert.rejects(act(ana, "conferences/invite", { agent: ben.agent }), /Ben is on a call/);

    const second = await consult(await hire("Sara", phones.sara));
    await Promise.all([rosa.hearsMusic(), phones.ben.hearsMusic(), allHearEachOther(phones.ana, phones.sara)]);
    await act(ana, "conferences/remove", { guest: second });
    await Promise.all([phones.sara.isIdle(), rosa.hearsOnly(phones.ana, phones.ben)]);
    await act(ana, "conferences/merge", { guest: await consult({ phone: outside }) });
    await allHearEachOther(rosa, phones.ana, phones.ben, outside);
    rosa.press("41#");
    await settles(() => [outside, phones.ana, phones.ben].map(({ keys }) => keys.join("")), ["41#", "", ""]);

    await phones.ana.hangUp();
    await isOwnedBy(ben);
    await allHearEachOther(rosa, phones.ben, outside);
    await outside.hangUp();
    await allHearEachOther(rosa, phones.ben);
  });

  it("transfers to an outside number within the line's limits, and returns the customer if that fails", async () => {
    const { rosa, outside } = phones;
    const { firm, line, ana, act, events } = await connectedCall(account, pbx, phones);
    const transfer = (number) => act(ana, "conferences/invite", { number, takes_over: true });
    const limitCalls = (total) =>
      firm.admin.call("daily-limits/save", { id: line.touchpoint, kind: "calls", limit: { total } });
    await assert.rejects(transfer("+44 20 7946 0000"), /may not dial/);

    await limitCalls(1);
    await transfer(outside.number);
    await outside.rings();
    await phones.ana.hangUp();
    await rosa.hearsMusic();
    await outside.hangUp();
    await phones.ana.answer();
    await allHearEachOther(rosa, phones.ana);
    await assert.rejects(transfer(outside.number), /daily limit/);

    await limitCalls(10);
    await transfer(" +34 600-999 888 ");
    await outside.answer();
    await Promise.all([phones.ana.isIdle(), hasCalls(firm, "completed by agent"), nothingIsHeld(firm)]);
    await allHearEachOther(rosa, outside);
    await outside.hangUp();
    await rosa.isIdle();
    const expected = ["guest_unreached", "call_forwarded", "forwarded_call_ended"];
    await settles(
      events,
      expected.map((event) => `${event} ${outside.number}`),
    );
  });

  it("lets a supervisor listen, whisper and join within her scope, and audits each", async () => {
    const { rosa, outside } = phones;
    const { firm, conversation, ana, ben, act, consult, supervisor, events } = await connectedCall(
      account,
      pbx,
      phones,
    );
    const stranger = await supervisor(assignment("supervisor", "queues", firm.support));
    await assert.rejects(act(stranger, "conferences/listen"), /outside your queues/);
    assert.equal(await stranger.call("conferences/call-of-agent", { id: ana.agent }), null);
    await assert.rejects(act(ben, "conferences/listen"), { reason: "FORBIDDEN" });

    const sara = await supervisor();
    assert.equal(await sara.call("conferences/call-of-agent", { id: ana.agent }), conversation);
    const heard = { rosa: rosa.listen(), outside: outside.listen(), ana: phones.ana.listen() };
    await act(sara, "conferences/listen");
    await phones.sara.answer();
    await phones.sara.hearsOnly(rosa, phones.ana);
    assert.deepEqual(heard.ana(), new Set([rosa.pitch]));
    assert.equal(await ana.call("conferences/own"), null, "the agent does not see a listener");

    await act(sara, "conferences/whisper");
    await Promise.all([phones.ana.hearsOnly(rosa, phones.sara), rosa.hearsOnly(phones.ana)]);
    const guest = await consult({ phone: outside });
    await phones.ana.hearsOnly(outside, phones.sara);
    await act(ana, "conferences/merge", { guest });
    await Promise.all([phones.ana.hearsOnly(rosa, outside, phones.sara), rosa.hearsOnly(phones.ana, outside)]);
    await act(ana, "conferences/remove", { guest });
    await outside.isIdle();
    assert.deepEqual(heard.rosa(), new Set([phones.ana.pitch, outside.pitch]), "the customer heard no whisper");
    assert.deepEqual(heard.outside(), new Set([phones.ana.pitch, rosa.pitch]), "the outside party heard no whisper");

    await act(sara, "conferences/join");
    await allHearEachOther(rosa, phones.ana, phones.sara);
    await ana.openDesk.command("Transfer", {
      conversation: ana.openDesk.work[0].routing,
      target: { agent: ben.agent },
    });
    await phones.ben.answer();
    await Promise.all([phones.sara.isIdle(), allHearEachOther(rosa, phones.ben)]);

    const { rows } = await firm.admin.call("audit", { actor: sara.email });
    const actions = rows.filter(({ subject }) => subject.includes(conversation)).map(({ action }) => action);
    assert.deepEqual(actions, ["conferences/join", "conferences/whisper", "conferences/listen"]);
    assert.deepEqual(
      (await events()).filter((event) => event.endsWith("Sara")),
      ["guest_joined Sara"],
    );
  });

  it("offers all of it in the call bar and in Live", needsBrowser, async () => {
    const { firm, ana, supervisor } = await connectedCall(account, pbx, phones, { openDesk: (agent) => agent.page() });
    const desk = ana.openDesk;
    const live = await (await supervisor()).page("/live");
    await press(live.getByRole("main"), "Listen");
    await phones.sara.answer();
    await see(bar(live), "Nobody hears you.");
    await press(bar(live), "Whisper");
    await see(bar(desk), "is whispering to you");
    await assertAccessible(live);
    await press(bar(live), "Leave call");
    await phones.sara.isIdle();

    await press(bar(desk), "Consult");
    await press(desk.getByRole("dialog"), /Ben/);
    await phones.ben.answer();
    await press(bar(desk), "Switch");
    await see(bar(desk), "They cannot hear you.");
    await assertAccessible(desk);
    await press(bar(desk), "Conference");
    await see(desk, "Ben joined the conference");
    await press(bar(desk), "Remove");
    await phones.ben.isIdle();

    await press(bar(desk), "Transfer call");
    await desk.getByRole("dialog").getByRole("searchbox").fill("+34 600 999 888");
    await press(desk.getByRole("dialog"), /600 999 888/);
    await phones.outside.answer();
    await hasCalls(firm, "completed by agent");
  });
});
