// A call's guests in browsers, when colleagues fail to take over, and while the instance that controls the call is replaced.

import assert from "node:assert/strict";
import { afterEach, describe, it } from "node:test";
import { closePages, needsBrowser, press, see } from "../../harness/browser/chromium.js";
import { persist, setUp } from "../../harness/company.js";
import { cleanUp, folder, freeAddress, needsPostgres, postgres, start, until } from "../../harness/processes.js";
import { browserPhone } from "../../harness/voice/browser-phone.js";
import { AT_LOOPBACK, hasCalls, silentDesk } from "../../harness/voice/company.js";
import { allHearEachOther, connectedCall, startPhones } from "../../harness/voice/conference.js";
import { mediaConfig, startMediaServer } from "../../harness/voice/media-server.js";
import { needsPhones } from "../../harness/voice/namespace.js";
import { startPbx } from "../../harness/voice/pbx.js";
import { channelsOf, recordingCompany } from "../../harness/voice/recordings.js";
import { PITCHES, pitchesIn } from "../../harness/voice/tones.js";

/** A node, a web instance and a media server in separate processes. */
async function installation() {
  const [database, address, pbx] = await Promise.all([postgres(), freeAddress(), startPbx()]);
  await start(["serve", "--data", folder(), "--shards", "1", "--listen", address]);
  const places = ["--web", await freeAddress(), "--cluster", address, "--store", database.url, "--data", folder()];
  const args = ["web", ...places, ...AT_LOOPBACK, ...mediaConfig(await startMediaServer())];
  let instance = await start(args);
  const phones = await startPhones();
  const account = await setUp(instance.web, await instance.link());

  async function replaceInstance() {
    const holder = () => database.sql("SELECT holder FROM call");
    const previous = await holder();
    await instance.stop("SIGKILL");
    instance = await start(args);
    await until(async () => (await holder()) !== previous);
  }
  return { account, pbx, phones, replaceInstance };
}

async function installationWithCall() {
  const parts = await installation();
  return { ...parts, ...(await connectedCall(parts.account, parts.pbx, parts.phones)) };
}

describe("guests on a call", { ...needsPostgres, ...needsPhones() }, () => {
  afterEach(async () => {
    await closePages();
    await cleanUp();
  });

  it("rings a colleague and a supervisor in their browsers", needsBrowser, async () => {
    const { firm, phones, ana, act, supervisor, isOwnedBy } = await installationWithCall();
    const { rosa } = phones;
    const [carla, sara] = [await firm.agent("Carla", [firm.billing]), await supervisor()];
    for (const user of [carla, sara]) await user.call("browser-phone/save", { is_chosen: true });
    const live = await browserPhone(sara, { path: "/live", pitch: PITCHES.at(-2) });
    const heard = rosa.listen();
    await press(live.page.getByRole("main"), "Listen");
    await live.hearsOnly(rosa, phones.ana);
    await press(live.bar, "Whisper");
    await phones.ana.hearsOnly(rosa, live);
    await press(live.bar, "Leave call");
    await phones.ana.hearsOnly(rosa);
    assert.deepEqual(heard(), new Set([phones.ana.pitch]));
    await live.page.close();

    const desk = await browserPhone(carla);
    await until(async () => (await ana.call("agents/load")).some(({ id }) => id === carla.agent));
    await act(ana, "conferences/invite", { agent: carla.agent });
    await desk.isConnected();
    await desk.answer();
    await see(desk.bar, "The customer cannot hear you.");
    await allHearEachOther(desk, phones.ana);
    await act(ana, "conferences/leave");
    await isOwnedBy(carla);
    await allHearEachOther(desk, rosa);
    await press(desk.bar, "Hang up");
    await rosa.isIdle();
  });

  it("keeps the customer with the agent when a colleague declines, hangs up or cannot take over", async () => {
    const { firm, phones, ana, ben, hire, act, consult, events } = await installationWithCall();
    const { rosa } = phones;
    await act(ana, "conferences/invite", { agent: ben.agent });
    await Promise.all([phones.ben.rings(), rosa.hearsMusic()]);
    await ben.openDesk.command("Reject", { offer: (await until(() => ben.openDesk.offers[0])).id });
    await Promise.all([phones.ben.isIdle(), allHearEachOther(rosa, phones.ana)]);

    await consult(ben);
    await Promise.all([phones.ben.hangUp(), until(async () => (await events()).includes("guest_left Ben"))]);
    await phones.ana.hangUp();
    await phones.ana.answer();
    await rosa.hearsMusic();

    await act(ana, "conferences/merge", { guest: await consult(ben) });
    const sara = await hire("Sara", phones.sara);
    await act(ana, "conferences/remove", { guest: await consult(sara) });
    for (const { agent } of [ben, sara])
      await firm.admin.call("Supervisor/SetPresence", { agent, intent: { unavailable: { reason: "away" } } });
    await assert.rejects(act(ana, "conferences/invite", { agent: sara.agent }), /Sara cannot take a call/);
    await allHearEachOther(rosa, phones.ana, phones.ben);
    await phones.ana.hangUp();
    await phones.ana.answer();
    await allHearEachOther(rosa, phones.ana, phones.ben);
    assert.equal((await events()).at(-1), "transfer_failed Ben");
  });

  it("stops recording at a transfer to an outside number", async () => {
    const { account, pbx, phones } = await installation();
    const { ana, rosa, outside } = phones;
    const firm = await recordingCompany(account, pbx, ana);
    await silentDesk(firm.ana);
    rosa.dial(firm.line.user);
    await ana.answer();
    await firm.hasStatus("recording");
    await rosa.hearsOnly(ana);

    const call = await firm.lastCall();
    const heard = rosa.record();
    const outsideFrames = (pitches) => pitches.filter((pitch) => pitch === outside.pitch).length;
    await firm.ana.call("conferences/invite", { conversation: call.id, number: outside.number, takes_over: true });
    await outside.answer();
    await ana.isIdle();
    const atTransfer = outsideFrames(heard());
    await until(() => outsideFrames(heard()) > atTransfer + 300);
    await rosa.hangUp();

    const recorded = pitchesIn(channelsOf(await firm.fileOf(call))[1], 0);
    assert.ok(recorded.includes(ana.pitch));
    assert.ok(outsideFrames(recorded) < atTransfer + 150, "the talk after the transfer is not recorded");
  });

  it("resumes a consultation, a whisper and a transfer to an outside number after kills", async () => {
    const { firm, phones, ana, ben, act, consult, supervisor, isOwnedBy, replaceInstance } =
      await installationWithCall();
    const { rosa, outside } = phones;
    const heard = rosa.listen();
    await act(await supervisor(), "conferences/whisper");
    await phones.sara.answer();
    const guest = await consult(ben);
    await phones.ana.hearsOnly(phones.ben, phones.sara);

    await replaceInstance();
    await Promise.all([rosa.hearsMusic(), phones.ana.hearsOnly(phones.ben, phones.sara)]);
    assert.ok(!heard().has(phones.ben.pitch), "the customer has not heard the consultation");
    await persist(() => act(ana, "conferences/transfer", { guest }));
    await Promise.all([isOwnedBy(ben), allHearEachOther(rosa, phones.ben), phones.sara.isIdle()]);
    assert.equal(phones.ben.calls.length, 1);

    await act(ben, "conferences/invite", { number: outside.number, takes_over: true });
    await outside.answer();
    await Promise.all([hasCalls(firm, "completed by agent"), phones.ben.isIdle()]);
    await replaceInstance();
    await allHearEachOther(rosa, outside);
    await rosa.hangUp();
    await outside.isIdle();
    assert.ok(!heard().has(phones.sara.pitch), "the customer has not heard the whisper");
  });
});
