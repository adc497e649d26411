// The phone in the browser: speech, outgoing calls, devices, colleagues, Firefox, and all that can interrupt a call.

import assert from "node:assert/strict";
import { after, afterEach, before, describe, it } from "node:test";
import { assertAccessible, button, closePages, fill, press, see, submit } from "../../harness/browser/chromium.js";
import * as firefox from "../../harness/browser/firefox.js";
import { company, meet, PASSWORD, setUp } from "../../harness/company.js";
import { example } from "../../harness/example.js";
import { assignment, withOrganisation } from "../../harness/organisation.js";
import { cleanUp, serve, until } from "../../harness/processes.js";
import { browserPhone, instrument } from "../../harness/voice/browser-phone.js";
import { AT_LOOPBACK, audioLine, hasCalls, PATIENT, ringing, settles, socketsOf } from "../../harness/voice/company.js";
import { playEarlyMedia } from "../../harness/voice/early-media.js";
import { mediaConfig, startMediaServer } from "../../harness/voice/media-server.js";
import { addDefaultRoute, addInterface, blockPort, needsPhones } from "../../harness/voice/namespace.js";
import { startPbx } from "../../harness/voice/pbx.js";
import { phone } from "../../harness/voice/phones.js";
import { listenFor, needsSpeech, spectrumOf, speechSample, wavOf } from "../../harness/voice/speech.js";
import { PITCHES } from "../../harness/voice/tones.js";

const OTHER_PITCH = PITCHES.at(-2);

const hearEachOther = (one, other) => Promise.all([one.hearsOnly(other), other.hearsOnly(one)]);
const mediaPortOf = ({ page }) =>
  page.evaluate(() => probe.peers.at(-1).remoteDescription.sdp.match(/(\d+) typ host/)[1]);

async function accountWith(...mediaServers) {
  const server = await serve({ args: [...AT_LOOPBACK, ...mediaConfig(...mediaServers)] });
  return setUp(server.web, await server.link());
}

async function openSettings(page) {
  await page.getByRole("banner").getByTitle("Ana").click();
  await press(page.getByRole("dialog"), "Your phone");
  await see(page, "Take calls");
}

describe("the phone in the browser", needsPhones(), () => {
  let account, servers, pbx, rosa;
  before(async () => {
    servers = [await startMediaServer(), await startMediaServer()];
    account = await accountWith(...servers);
    pbx = await startPbx();
    rosa = await phone("+34600111222", { name: "Rosa" });
  });
  afterEach(() => rosa.hangUp().then(closePages));
  after(cleanUp);

  async function centre(owner = account) {
    const firm = withOrganisation(owner, await company(owner, PATIENT));
    const line = await audioLine(firm, pbx, { mode: ringing(firm.billing) });
    return { firm, line, agent: await firm.agent("Ana", [firm.billing, firm.support]) };
  }

  async function connectedCall() {
    const { firm, line, agent } = await centre();
    const ana = await browserPhone(agent);
    rosa.dial(line.user);
    await ana.answer();
    await hearEachOther(ana, rosa);
    return { firm, agent, ana };
  }

  it("carries speech both ways, through the browser's voice processing", needsSpeech, async (t) => {
    const { line, agent } = await centre();
    const [ofAna, ofPepe] = ["vm-intro", "agent-alreadyon"].map(speechSample);
    const pepe = await phone("+34600111333", { says: wavOf(ofPepe, 300) });
    const ana = await browserPhone(agent, { says: wavOf(ofAna) });
    pepe.dial(line.user);
    await ana.answer();
    async function recognises(record, said, own) {
      const listeners = [said, own].map(listenFor);
      const spectra = await record(spectrumOf);
      let [ofOther, ofOwn] = [0, 0];
      await until(async () => {
        const heard = await spectra();
        [ofOther, ofOwn] = listeners.map((shareIn) => shareIn(heard));
        return ofOther > 0.8;
      }).finally(() => t.diagnostic(`heard ${ofOther} of the other's sentence, and ${ofOwn} of its own`));
      assert.ok(ofOwn < 0.5);
    }
    await recognises(ana.record, ofPepe, ofAna);
    await recognises(pepe.record, ofAna, ofPepe);
    await pepe.hangUp();
  });

  it("calls from a chat, with ringback, and with the network's early media", async () => {
    const { firm, agent } = await centre();
    const announcer = await phone("+34600111444", { answers: "early" });
    const ana = await browserPhone(agent);
    await meet(await (await firm.chat()).visit(), ana.page);
    await press(ana.page, "Call");
    await submit(ana.page, { Number: announcer.number }, "Call");
    const stopAnnouncement = await playEarlyMedia(announcer);
    await ana.hearsOnly(announcer);
    stopAnnouncement();
    await hasCalls(firm, "ringing_customer");
    await press(ana.bar, "Hang up");
    await see(ana.bar, "Call cancelled");

    await press(ana.page, "Call");
    await submit(ana.page, { Number: rosa.number }, "Call");
    await rosa.rings();
    await ana.hearsMusic();
    await rosa.answer();
    await hearEachOther(ana, rosa);
  });

  it("tests the echo, remembers devices, answers after a tone, and replaces an unplugged headset", async () => {
    const { line, agent } = await centre();
    const ana = await browserPhone(agent);
    const { page } = ana;
    await openSettings(page);
    await press(page, "Start echo test");
    await ana.hearsOnly(ana);
    await fill(page, { Microphone: "Fake Audio Input 2", Speaker: "Fake Audio Output 1" });
    await settles(ana.microphones, ["Fake Audio Input 2"]);
    await assertAccessible(page);
    await see(page, /connection\. Packet loss \d+%/);
    await settles(() => Promise.all(servers.map((server) => server.rooms())), [0, 0]);
    await submit(page, { "Answer automatically": true });

    await page.reload();
    await page.getByRole("main").click();
    rosa.dial(line.user);
    await hearEachOther(ana, rosa);
    assert.deepEqual(await ana.microphones(), ["Fake Audio Input 2"]);
    const speakers = await page.evaluate(async () => {
      const devices = await navigator.mediaDevices.enumerateDevices();
      return [...new Set(probe.players)].map(
        ({ sinkId }) => devices.find(({ deviceId }) => deviceId === sinkId)?.label,
      );
    });
    assert.deepEqual(speakers, ["Fake Audio Output 1", "Fake Audio Output 1"], "the tone and the call");

    // Chromium cannot unplug a fake device, so the page is shown what it would see.
    await page.evaluate(async () => {
      const rest = (await navigator.mediaDevices.enumerateDevices()).filter(({ label }) => !label.endsWith("Input 2"));
      navigator.mediaDevices.enumerateDevices = async () => rest;
      probe.microphones.at(-1).stop();
      navigator.mediaDevices.dispatchEvent(new Event("devicechange"));
    });
    await see(ana.bar, /now uses .Fake Default Audio Input/);
    await rosa.hearsOnly(ana);
    await page.evaluate(() => {
      delete navigator.mediaDevices.enumerateDevices;
      navigator.mediaDevices.dispatchEvent(new Event("devicechange"));
    });
    await settles(ana.microphones, ["Fake Audio Input 2"]);
  });

  it("explains a denied microphone and a page without HTTPS, and does not answer", async () => {
    const { firm, line, agent } = await centre();
    const ana = await browserPhone(agent, { isDenied: true });
    rosa.dial(line.user);
    await ana.answer();
    await see(ana.bar, "The microphone is blocked");
    await hasCalls(firm, "ringing_agent");
    await see(await agent.page("/desk", { via: account.web.replace("127.0.0.1", "desk.test") }), "without HTTPS");
  });

  it("reconnects after a short loss of the network, and names a blocked port", async (t) => {
    const { firm, ana } = await connectedCall();
    const port = await mediaPortOf(ana);
    const unblock = blockPort(port);
    t.after(unblock);
    await see(ana.bar, "Reconnecting…");
    unblock();
    await hearEachOther(ana, rosa);
    await ana.bar.getByText("Reconnecting…").waitFor({ state: "detached" });
    await hasCalls(firm, "talking");

    blockPort(port);
    await ana.page.reload();
    await see(ana.bar, "Audio cannot reach the media server");
  });

  it("follows the desk to a second tab, and gives the call back when that is closed", async () => {
    const { firm, agent, ana } = await connectedCall();
    const second = await browserPhone(agent, { pitch: OTHER_PITCH });
    await see(second.page, "Your desk is open in another window");
    await hearEachOther(ana, rosa);
    assert.deepEqual(await second.microphones(), []);
    await press(second.page, "Continue here");
    await hearEachOther(second, rosa);
    await settles(ana.microphones, []);

    await ana.page.close();
    await second.page.close();
    await rosa.hearsMusic();
    const ben = await browserPhone(await firm.agent("Ben", [firm.billing]));
    await ben.answer();
    await hearEachOther(ben, rosa);
  });

  it("moves to another media server when its own is killed", async (t) => {
    const { ana } = await connectedCall();
    const own = (await servers[0].rooms()) ? 0 : 1;
    const killedAt = Date.now();
    await servers[own].kill();
    await until(() => ana.page.evaluate(() => probe.peers[1]?.connectionState === "connected"));
    t.diagnostic(`connected again after ${Date.now() - killedAt} ms`);
    await hearEachOther(ana, rosa);
    servers[own] = await servers[own].again();
  });

  it("rings for a supervisor without a desk, and for a consulted colleague, who takes the call over", async () => {
    const { firm, ana } = await connectedCall();
    const supervisor = await firm.person("Sara", assignment("supervisor", "queues", firm.billing));
    const sara = await browserPhone(supervisor, { path: "/live", pitch: OTHER_PITCH });
    await press(sara.page.getByRole("main"), "Listen");
    await Promise.all([sara.hearsOnly(ana, rosa), hearEachOther(ana, rosa)]);
    await press(sara.bar, "Whisper");
    await Promise.all([ana.hearsOnly(rosa, sara), rosa.hearsOnly(ana)]);
    await press(sara.bar, "Mute");
    await ana.hearsOnly(rosa);
    await press(sara.bar, "Leave call");
    await settles(sara.microphones, []);
    await sara.page.close();

    const ben = await browserPhone(await firm.agent("Ben", [firm.billing]), { path: "/cases", pitch: OTHER_PITCH });
    await ben.page.getByRole("banner").getByRole("combobox").waitFor();
    await press(ana.bar, "Consult");
    await press(ana.page.getByRole("dialog"), /Ben/);
    await ben.answer();
    await Promise.all([hearEachOther(ana, ben), rosa.hearsMusic()]);
    await ana.bar.locator(".guest .primary").click();
    await hearEachOther(ben, rosa);
    await settles(ana.microphones, []);
    await button(ben.bar, "Hold").waitFor();
    await settles(() => button(ben.bar, "Mute").count(), 1);
  });

  it("lets a newcomer hear the example's menu and talk to Ana, or only listen without a microphone", async (test) => {
    test.after(addDefaultRoute());
    const { admin, server } = await example();
    const ana = await browserPhone(admin);
    for (const isDenied of [false, true]) {
      const customer = await browserPhone(admin, { path: "/try/call", pitch: OTHER_PITCH, isDenied });
      await press(customer.page, "Call the shop");
      await customer.hearsMusic();
      await press(customer.page, "1");
      await ana.answer();
      await see(customer.page, "Talking to an agent");
      await customer.hearsOnly(ana);
      await (isDenied ? see(customer.page, "you cannot be heard") : ana.hearsOnly(customer));
      await assertAccessible(customer.page);
      assert.deepEqual([...new Set(socketsOf(server).map(({ ip }) => ip))], ["127.0.0.1"]);
      await press(customer.page, "Hang up");
      await settles(ana.microphones, []);
      await customer.page.close();
      await fill(ana.page, { Disposition: "Solved" });
      await press(ana.page, "Finish wrap-up");
    }
  });

  it("works in Firefox", firefox.needsFirefox, async (t) => {
    const own = await accountWith(await startMediaServer({ ip: addInterface() }));
    const { firm, line, agent } = await centre(own);
    const page = await firefox.open(`${own.web}/sign-in`);
    t.after(() => page.close());
    const body = JSON.stringify({ email: agent.email, password: PASSWORD });
    await page.evaluate(async (body) => (await fetch("/sign-in/password", { method: "POST", body })).status, body);
    await page.evaluateOnNewDocument(instrument, false);
    await page.goto(`${own.web}/desk?domain=${firm.domain}`);
    rosa.dial(line.user);
    await firefox.see(page, "Answer");
    await page.click(".offer .primary");
    await firefox.see(page, "On a call with");
    await rosa.hearsOnly(firefox.MICROPHONE_HZ);
    // Without a sound card, Firefox runs no Web Audio, so only its statistics show what it receives.
    const statistics = () => page.evaluate(async () => [...(await probe.peers.at(-1).getStats()).values()]);
    const incoming = async () => (await statistics()).find(({ type }) => type === "inbound-rtp");
    await until(async () => (await incoming())?.audioLevel > 0.2);
    await page.waitForSelector(".audio-quality:not(.is-unknown)");
    await firefox.withAlt(page, "e");
    await rosa.hearsOnly();
    await firefox.withAlt(page, "g");
    await hasCalls(firm, "completed by agent");
    firefox.assertNoErrors();
  });
});
