// The library of prompts, speech servers, and what callers hear in a queue.

import assert from "node:assert/strict";
import { after, afterEach, before, describe, it } from "node:test";
import { assertAccessible, closePages, fill, needsBrowser, press, see, submit } from "../harness/browser/chromium.js";
import { company, setUp } from "../harness/company.js";
import { cleanUp, serve, until } from "../harness/processes.js";
import { browserPhone } from "../harness/voice/browser-phone.js";
import { AT_LOOPBACK, agentAt, audioLine, callsOf, PATIENT, silentDesk } from "../harness/voice/company.js";
import { needsPhones } from "../harness/voice/namespace.js";
import { startPbx } from "../harness/voice/pbx.js";
import { phone } from "../harness/voice/phones.js";
import { connectSpeech, saveQueueAudio, speechServer, uploadPrompt } from "../harness/voice/speech-server.js";
import { mixOf, pitchesIn, tone } from "../harness/voice/tones.js";

const [MUSIC, MESSAGE, NEXT, SECOND, OFFER, BOOKED, REFUSED, WAIT] = [1000, 1150, 1300, 1450, 1600, 1750, 1900, 2050];
const tones = {
  "next in line": NEXT,
  "number 2 ": SECOND,
  "press 5": OFFER,
  Goodbye: BOOKED,
  Sorry: REFUSED,
  "expected wait": WAIT,
};
const WITH_CALLBACK = { callback_key: 5, callback_after_s: 0, interval_s: 10 };

const promptsOf = async (admin) => (await admin.call("prompts/list")).prompts;

async function pitchesOf(admin, { id }) {
  const { content } = await admin.call("prompts/audio", { id });
  return [...new Set(pitchesIn(Buffer.from(content, "base64"), 0, mixOf).map(Number))];
}

describe("prompts", needsPhones(), () => {
  let account, pbx, ana, rosa, abroad, late;
  before(async () => {
    const server = await serve({ args: AT_LOOPBACK });
    [account, pbx] = await Promise.all([setUp(server.web, await server.link()), startPbx()]);
    [ana, rosa, abroad, late] = await Promise.all(
      ["201", "+34600111222", "+33612345678", "+34600111333"].map((number) => phone(number)),
    );
  });
  afterEach(() => Promise.all([closePages(), ...[ana, rosa, abroad, late].map((one) => one.hangUp())]));
  after(cleanUp);

  it("are replaced at any time, but not deleted or renamed while in use", async () => {
    const { admin, support } = await company(account);
    const prompt = await uploadPrompt(admin, { name: " Hold  music", language: "ES_mx", hz: MUSIC });
    const { id, name, language } = prompt;
    assert.deepEqual([name, language, await pitchesOf(admin, prompt)], ["Hold music", "es-MX", [MUSIC]]);
    await assert.rejects(uploadPrompt(admin, { name: "HOLD MUSIC", language }), { code: "prompt_exists" });
    await assert.rejects(saveQueueAudio(admin, support, { music: "Jazz" }), { code: "prompt_unknown" });

    await saveQueueAudio(admin, support, { music: "hold music" });
    await assert.rejects(admin.call("queue-audio/save", { queue: support }), { code: "audio_settings_changed" });
    assert.deepEqual((await promptsOf(admin))[0].users, [{ kind: "queue", name: "Support" }]);
    const inUse = { code: "prompt_in_use", values: { name: "Support" } };
    await assert.rejects(admin.call("prompts/delete", { id }), inUse);
    await assert.rejects(admin.call("prompts/save", { id, name: "Jazz" }), inUse);
    await uploadPrompt(admin, { id, name, hz: MESSAGE });
    assert.deepEqual(await pitchesOf(admin, prompt), [MESSAGE]);

    const other = (await company(account)).admin;
    for (const endpoint of ["prompts/audio", "prompts/save", "prompts/delete"])
      await assert.rejects(other.call(endpoint, { id, name }), { values: { what: "prompt" } });
    await assert.rejects(saveQueueAudio(other, support, {}), { values: { what: "queue" } });

    await admin.call("queue-audio/remove", { queue: support });
    await admin.call("prompts/delete", { id });
    assert.deepEqual(await promptsOf(admin), []);
  });

  it("refuse a file with the cause", async () => {
    const { admin } = await company(account);
    const files = {
      prompt_not_wav: Buffer.from("ID3"),
      prompt_damaged: tone(MUSIC, 1).subarray(0, 30),
      prompt_silent: tone(0, 1),
      prompt_too_long: tone(MUSIC, 301),
    };
    for (const [code, file] of Object.entries(files))
      await assert.rejects(uploadPrompt(admin, { name: "Greeting", file }), { code });
  });

  it("are made once for each sentence and voice, unless they are recorded", async () => {
    const { admin, support } = await company(account);
    const settings = {
      ...WITH_CALLBACK,
      languages: [{ code: "en", phrases: { callback_offer: "Press {number}." } }, { code: "es-MX" }],
    };
    await assert.rejects(saveQueueAudio(admin, "", settings), {
      code: "speech_not_set_up",
      values: { text: "Press 5." },
    });
    const french = { ...settings, languages: [{ code: "fr" }] };
    await assert.rejects(saveQueueAudio(admin, "", french), { code: "queue_sentence_missing" });
    const { id } = await uploadPrompt(admin, { name: "Offer", text: "press  5." });

    const speech = await speechServer();
    const newVoices = () =>
      speech.requests
        .splice(0)
        .map(({ voice }) => voice)
        .sort();
    await connectSpeech(admin, speech.address, { voices: { es: "lola" } });
    await saveQueueAudio(admin, "", settings);
    assert.deepEqual(newVoices(), ["alloy", "alloy", "lola", "lola", "lola"]);
    await assert.rejects(admin.call("prompts/delete", { id }), { code: "prompt_in_default" });
    await connectSpeech(admin, speech.address, { voice: "nova", voices: { es: "lola" } });
    await saveQueueAudio(admin, support, settings);
    assert.deepEqual(newVoices(), ["nova", "nova"]);

    const limit = (await admin.call("daily-limits")).find(({ kind }) => kind === "spoken_characters");
    await admin.call("daily-limits/save", { ...limit, limit: { total: limit.used } });
    await assert.rejects(saveQueueAudio(admin, "", { says_wait: true }), { code: "speech_budget" });
    assert.deepEqual(newVoices(), []);
  });

  it("have a speech server whose key goes only to its own address", async () => {
    const { admin } = await company(account);
    const speech = await speechServer({ key: "sk-secret" });
    const elsewhere = await speechServer({ speak: () => "Not audio" });
    const saved = await connectSpeech(admin, speech.address, { keys: { synthesis: "sk-secret\n" } });
    assert.doesNotMatch(JSON.stringify(saved), /sk-secret/);
    const server = saved.settings.synthesis;
    const test = (more) => admin.call("speech/test", { purpose: "synthesis", server, text: "Hello", ...more });
    assert.ok((await test()).audio.content);
    await assert.rejects(test({ purpose: "transcription" }), { code: "speech_key" });
    await test({ purpose: "transcription", key: "sk-secret" });
    await assert.rejects(test({ server: { ...server, address: elsewhere.address } }), { code: "speech_unusable" });
    assert.equal(elsewhere.requests[0].authorization, undefined);
  });

  /** Support has these settings. The speech server is gone before the first call. */
  async function centre(settings) {
    const firm = await company(account, PATIENT);
    const speech = await speechServer({ tones });
    await connectSpeech(firm.admin, speech.address);
    await uploadPrompt(firm.admin, { name: "Music", hz: MUSIC });
    await uploadPrompt(firm.admin, { name: "Message", hz: MESSAGE });
    await saveQueueAudio(firm.admin, "", { music: "Message" });
    await saveQueueAudio(firm.admin, firm.support, { music: "Music", ...settings });
    speech.close();
    return { firm, line: await audioLine(firm, pbx) };
  }

  it("tell callers their position, and a callback by key keeps it", async () => {
    const { firm, line } = await centre({ ...WITH_CALLBACK, message: "Message", says_position: true, says_wait: true });
    const [first, second] = [rosa.listen(), abroad.listen()];
    rosa.dial(line.user);
    await rosa.hearsOnly(MUSIC);
    abroad.dial(line.user);
    await until(() => first().has(OFFER) && second().has(SECOND));
    // This number is outside the line's prefixes.
    abroad.press("5");
    rosa.press("5");
    await Promise.all([rosa.isIdle(), abroad.hearsOnly(MUSIC)]);
    assert.deepEqual(first(), new Set([MUSIC, MESSAGE, NEXT, OFFER, BOOKED]));
    assert.deepEqual(second(), new Set([MUSIC, MESSAGE, SECOND]));

    const agent = await agentAt(firm, "Ana", ana.number, [firm.support]);
    const desk = await silentDesk(agent);
    await ana.answer();
    await rosa.answer();
    await rosa.hears(ana);
    const calls = (await firm.admin.call("daily-limits")).find(({ kind }) => kind === "calls");
    assert.equal(calls.used, 1);
    await until(() => desk.work.length > 0);
    await agent.call("calls/hold", { conversation: (await callsOf(firm))[0].id, is_held: true });
    await rosa.hearsOnly(MUSIC);

    // An estimate needs an agent, and a caller ahead whose wait it can go by.
    const third = late.listen();
    late.dial(line.user);
    await until(() => third().has(WAIT));
    await Promise.all([abroad.hangUp(), late.hangUp()]);
  });

  it("keep a caller in line whose callback a daily limit refuses", async () => {
    const { firm, line } = await centre(WITH_CALLBACK);
    await firm.admin.call("daily-limits/save", { id: line.touchpoint, kind: "calls", limit: { per_customer: 1 } });
    async function askForCallback(answer) {
      const heard = rosa.listen();
      rosa.dial(line.user);
      await until(() => heard().has(OFFER));
      rosa.press("5");
      await until(() => heard().has(answer));
    }
    await askForCallback(BOOKED);
    // Hanging up during the confirmation does not lose the callback.
    await rosa.hangUp();
    await askForCallback(REFUSED);
    await rosa.hearsOnly(MUSIC);
    const calls = (await callsOf(firm)).map(({ call }) => `${call.direction} ${call.state}`);
    assert.deepEqual(calls, ["callback waiting", "inbound waiting"]);
  });

  it("are recorded, uploaded and made from text in the browser", needsBrowser, async () => {
    const { admin } = await company(account, PATIENT);
    const { page, microphones } = await browserPhone(admin, { path: "/admin/prompts", pitch: MESSAGE });
    const open = (name) => page.getByRole("link", { name, exact: true }).first().click();
    await press(page, "New prompt");
    await press(page, "Record");
    await see(page, /Recording: [1-9]/);
    await assertAccessible(page);
    await submit(page, { Name: "<b>Message", Language: "English" });
    await see(page, "<b>Message");
    assert.ok((await pitchesOf(admin, (await promptsOf(admin))[0])).includes(MESSAGE));
    assert.deepEqual(await microphones(), []);

    await open("Speech servers");
    await press(page.getByRole("region", { name: "Text to speech" }), "Set up");
    await fill(page, { URL: (await speechServer({ tones })).address, Model: "tts-1", Voice: "alloy" });
    await press(page, "Test");
    await see(page, "The server works");
    await press(page, "Save");
    await see(page, "Transcription");

    await open("Prompts");
    await press(page, "Add a language");
    await submit(page, { Language: "Irish", "Spoken words": "Goodbye" });
    assert.deepEqual(await pitchesOf(admin, (await promptsOf(admin))[1]), [BOOKED]);

    await open("Queue audio");
    await press(page.getByRole("region", { name: "Default for all queues" }), "Edit");
    await press(page.locator(".prompt-picker").first(), "New prompt");
    const choose = (buffer) =>
      page.locator("[type=file]").setInputFiles({ name: "jazz.wav", mimeType: "audio/wav", buffer });
    await choose(Buffer.from("Not audio"));
    await see(page, "cannot read the file");
    await choose(tone(MUSIC, 60));
    await submit(page, { Name: "Jazz" });
    await press(page.locator(".prompt-picker").first(), "Play");
    await press(page, "Stop");
    await fill(page, { "Repeated message": "<b>Message", "Key for a callback": "0" });
    await assertAccessible(page);
    await press(page, "Save");
    await see(page, "Key 0, after");
    const [{ settings }] = (await admin.call("queue-audio/list")).entries;
    assert.deepEqual([settings.music, settings.message], ["Jazz", "<b>Message"]);
  });
});
