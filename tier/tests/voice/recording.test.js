// Recordings and transcripts of calls between real phones. The speech server is a stand-in.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { after, afterEach, before, describe, it } from "node:test";
import { assertAccessible, button, closePages, needsBrowser, press, see, submit } from "../harness/browser/chromium.js";
import { eventually } from "../harness/browser/eventually.js";
import { openHistory } from "../harness/browser/navigation.js";
import { company, setUp, socket } from "../harness/company.js";
import { assignment } from "../harness/organisation.js";
import { cleanUp, folder, freeAddress, run, serve, succeed, until } from "../harness/processes.js";
import { QUESTIONS } from "../harness/reports/quality-reviews.js";
import { runSql } from "../harness/store/sql.js";
import { AT_LOOPBACK, agentAt, nothingIsHeld, settles, silentDesk } from "../harness/voice/company.js";
import { metricAt } from "../harness/voice/media-server.js";
import { needsPhones } from "../harness/voice/namespace.js";
import { startPbx } from "../harness/voice/pbx.js";
import { hearEachOther, phone } from "../harness/voice/phones.js";
import { ANNOUNCEMENT_HZ, channelsOf, recordingCompany, voicesIn } from "../harness/voice/recordings.js";
import { connectSpeech, speechServer } from "../harness/voice/speech-server.js";
import { pitchesIn } from "../harness/voice/tones.js";
import { newKey } from "../integrations/rest-api.js";

const UNZIP_WAV = `import io, sys, zipfile
archive = zipfile.ZipFile(io.BytesIO(sys.stdin.buffer.read()))
sys.stdout.buffer.write(archive.read(next(name for name in archive.namelist() if name.endswith(sys.argv[1]))))`;
const SQLITE = "import sqlite3, sys\nwith sqlite3.connect(sys.argv[1]) as store: store.execute(sys.argv[2])";

describe("recording", needsPhones(), () => {
  let server, database, health, account, pbx, firm, admin, desk, speech;
  let ana, ben, rosa;
  /** The first call, and its WAV file. */
  let first, file;

  function transcribe(wav) {
    const voices = voicesIn(wav);
    const text = voices.includes(rosa.pitch) ? " My parcel went to Zanzibar. " : "I will send <b>another</b>.";
    const ofSilence = [
      { start: 0.1, text: " [BLANK_AUDIO]" },
      { start: 900, text: "Thanks for watching!" },
    ];
    return { text, segments: [{ start: 0.1, text: voices.length > 1 ? "Mixed channels" : text }, ...ofSilence] };
  }

  before(async () => {
    health = await freeAddress();
    [server, pbx] = await Promise.all([serve({ args: [...AT_LOOPBACK, "--health", health] }), startPbx()]);
    database = { data: server.data, store: server.store };
    account = await setUp(server.web, await server.link());
    [ana, ben, rosa] = await Promise.all(["201", "202", "+34600111222"].map((number) => phone(number)));
    speech = await speechServer({ transcribe, key: "right" });
    firm = await recordingCompany(account, pbx, ana);
    admin = firm.admin;
    desk = await silentDesk(firm.ana);
  });
  afterEach(() => Promise.all([ana, ben, rosa].map((one) => one.hangUp())));
  after(cleanUp);

  const count = (rows) => Number(runSql(database, `SELECT COUNT(*) FROM ${rows}`));
  const audited = (action) => count(`audit WHERE action = '${action}' AND outcome = 'OK'`);
  const usedBytes = async () => (await admin.call("recordings/settings")).used_bytes;
  const found = async (search) =>
    (await admin.call("conversations/history", { filter: { search } })).rows.map(({ id }) => id);

  async function connect(status = "recording", { line, hasStatus, lastCall } = firm) {
    rosa.dial(line.user);
    await ana.answer();
    await hasStatus(status);
    await hearEachOther(ana, rosa);
    await until(async () => (await lastCall()).owner);
    return lastCall();
  }

  async function end(own = firm) {
    await rosa.hangUp();
    await nothingIsHeld(own);
  }

  it("announces first, keeps the sides apart, and leaves out what is heard during a pause", async () => {
    await assert.rejects(firm.configure({ announcement: "" }), { code: "recording_needs_announcement" });
    const heard = rosa.listen();
    first = await connect();
    const conversation = first.id;
    const order = [...heard()];
    assert.deepEqual(order.slice(-2), [ANNOUNCEMENT_HZ, ana.pitch]);
    await assert.rejects(admin.call("recordings/pause", { conversation }), { reason: "NOT_OWNER" });
    await firm.ana.call("recordings/pause", { conversation });
    await firm.hasStatus("paused");

    // Ben is on the call only during the pause.
    const colleague = await agentAt(firm, "Ben", ben.number, [firm.billing]);
    const bensDesk = await silentDesk(colleague);
    await desk.command("Transfer", { conversation: first.routing, target: { agent: colleague.agent } });
    await ben.answer();
    await Promise.all([hearEachOther(ben, rosa), ana.isIdle()]);
    await bensDesk.command("Transfer", { conversation: first.routing, target: { agent: firm.ana.agent } });
    await ana.answer();
    await hearEachOther(ana, rosa);
    await admin.call("Supervisor/SetPresence", { agent: colleague.agent, intent: { unavailable: {} } });
    await until(async () => (await firm.lastCall()).owner === firm.ana.agent);
    await firm.ana.call("recordings/resume", { conversation });
    await firm.hasStatus("recording");
    await hearEachOther(ana, rosa);

    await until(() => firm.recordingOf(first));
    assert.equal((await firm.fetchAudio(first)).status, 404);
    await assert.rejects(admin.call("recordings/delete", { conversation }), { code: "recording_is_open" });
    await assert.rejects(admin.call("contacts/erase", { id: first.root }), { code: "contact_is_live" });
    await end();
    file = await firm.fileOf(first);
    assert.deepEqual(channelsOf(file).map(voicesIn), [[rosa.pitch], [ana.pitch]]);
    const frames = pitchesIn(channelsOf(file)[0], 0).join(" ");
    assert.match(frames, new RegExp(`${rosa.pitch}.*( silence){25}.* ${rosa.pitch}`));
    assert.deepEqual(["recordings/pause", "recordings/resume", "download/recording"].map(audited), [1, 1, 1]);
    const stored = runSql(
      database,
      "SELECT SUM(LENGTH(bytes)) FROM chunk WHERE blob IN (SELECT blob FROM recording_part)",
    );
    assert.ok(
      (await usedBytes()) > 0.9 * stored && (await usedBytes()) <= stored,
      "only the encryption is not counted",
    );
    const bytesOfG711 = (file.length - 44) / 2;
    assert.ok(stored <= bytesOfG711 / 4, `${stored} of ${bytesOfG711}`);
  });

  it("serves ranges with one audit entry, and only within the right's scope", async () => {
    const last = file.length - 1;
    for (const [range, start, end] of [
      ["0-1", 0, 1],
      ["41-50", 41, 50],
      ["127001-", 127_001, last],
      ["-3", last - 2, last],
      ["47-99999999999", 47, last],
    ]) {
      const response = await firm.fetchAudio(first, admin, { range: `bytes=${range}` });
      assert.equal(response.headers.get("content-range"), `bytes ${start}-${end}/${file.length}`);
      assert.ok(file.subarray(start, end + 1).equals(Buffer.from(await response.arrayBuffer())), range);
    }
    assert.equal((await firm.fetchAudio(first, admin, { range: `bytes=${file.length}-` })).status, 416);
    assert.equal(audited("recordings/play"), 1);

    const [reads, plays] = [await firm.role(["conversations.view"]), await firm.role(["recordings.play"])];
    const listenerOf = (queue) =>
      firm.person("Lena", assignment(reads, "domains", firm.domain), assignment(plays, "queues", queue));
    const [within, outside] = [await listenerOf(firm.billing), await listenerOf(firm.support)];
    const statusFor = async (reader) => (await firm.fetchAudio(first, reader, { range: "bytes=0-1" })).status;
    assert.deepEqual(
      await Promise.all([within, outside, firm.ana, { cookie: "" }].map(statusFor)),
      [206, 403, 403, 401],
    );
    const { url, waveform } = await firm.recordingOf(first, outside);
    assert.deepEqual([url, waveform], [null, []]);
    await firm.configure({ agents_play_own: true });
    assert.equal(await statusFor(firm.ana), 206);
    const elsewhere = (await company(account)).admin;
    for (const name of ["recordings", "recordings/delete", "recordings/transcribe"])
      await assert.rejects(elsewhere.call(name, { conversation: first.id }), { reason: "UNKNOWN" });
  });

  it("is listed and downloaded by the REST API, with an audit entry", async () => {
    const api = await newKey(server.web, firm);
    const path = `/conversations/${first.id}/recordings`;
    const [{ id, state, channels, duration_ms }] = await api.all(path);
    assert.deepEqual([id, state, channels, duration_ms], ["call", "finished", 2, (file.length - 44) / 32]);
    const earlier = audited("download/recording");
    const headers = { authorization: `Bearer ${api.secret}` };
    const response = await fetch(`${server.web}/api/v1${path}/call/audio`, { headers });
    assert.ok(file.equals(Buffer.from(await response.arrayBuffer())));
    assert.equal(audited("download/recording"), earlier + 1);
    assert.equal((await api.send("GET", `${path}/voicemail/audio`)).code, "not_found");
  });

  it("shows a failed transcript, retries it, and finds its words without reopening or counting anything", async () => {
    const ask = () => admin.call("recordings/transcribe", { conversation: first.id });
    const state = async () => {
      const { transcript, failure } = await firm.recordingOf(first);
      return [transcript, failure?.cause];
    };
    await assert.rejects(ask(), { code: "transcript_needs_server" });
    await admin.call("search/save", { is_enabled: true });
    await connectSpeech(admin, speech.address);
    await firm.configure({ language: "en-GB" });
    const effects = () => ["traffic", "delivery", "conversation WHERE ended_at IS NULL"].map(count);
    const before = effects();
    await ask();
    await settles(state, ["failed", "wrong_key"]);
    assert.equal((await admin.call("recordings/settings")).transcripts.failed, 1);

    await connectSpeech(admin, speech.address, { keys: { transcription: "right" } });
    await admin.call("recordings/retry-transcripts");
    await settles(state, ["done", undefined]);
    await ask();
    const lines = (await firm.linesOf(first)).map(String);
    assert.deepEqual(
      new Set(lines),
      new Set(["customer,My parcel went to Zanzibar.", "agent,I will send <b>another</b>."]),
    );
    assert.deepEqual(
      speech.requests.map(({ language }) => language),
      lines.map(() => "en"),
    );
    await firm.settle();
    assert.deepEqual(await found("zanzibar"), [first.id]);
    assert.deepEqual(effects(), before);
  });

  it("shows the transcript only to its agent, and to those who have its right", async () => {
    const conversation = first.id;
    const scorecard = await admin.call("quality/scorecards/save", {
      scorecard: { name: "Calls", questions: QUESTIONS },
    });
    const review = await admin.call("quality/reviews/add", { conversation, scorecard: scorecard.id });
    const ways = {
      desk: (reader) =>
        new Promise((resolve) => {
          const watch = () => [{ type: "watch", tag: 0, conversation }];
          const url = `${server.web}/api/socket?domain=${firm.domain}`;
          socket(url, { cookie: reader.cookie }, watch, ({ type, messages }) => type === "thread" && resolve(messages));
        }),
      case: (reader) => reader.call("cases/messages", { conversation }),
      review: (reader) => reader.call("quality/reviews/messages", { id: review.id }),
      download: async (reader) => (await reader.download("transcript", { conversation })).text(),
      api: (_, api) => api.all(`/conversations/${conversation}/messages`),
      async search(reader) {
        const { rows } = await reader.call("conversations/history", { filter: { search: "zanzibar" } });
        return rows.map(() => "Zanzibar");
      },
    };
    for (const rights of [[], ["recordings.read_transcripts"]]) {
      const role = assignment(
        await firm.role(["conversations.view", "quality.review", ...rights]),
        "domains",
        firm.domain,
      );
      const [reader, api] = [await firm.person("Tess", role), await newKey(server.web, firm, role)];
      for (const [name, read] of Object.entries(ways))
        assert.equal(JSON.stringify(await read(reader, api)).includes("Zanzibar"), rights.length > 0, name);
      assert.equal((await firm.recordingOf(first, reader)).may_read_transcript, rights.length > 0);
    }
    assert.match(await ways.download(firm.ana), /Zanzibar/);
    assert.equal((await firm.ana.call("conversations/own-history", { filter: { search: "zanzibar" } })).rows.length, 1);
  });

  it("records outgoing calls only if they are chosen", async () => {
    for (const records_outgoing of [false, true]) {
      await firm.configure({ records_outgoing });
      const heard = rosa.listen();
      await firm.ana.call("calls/start", { id: crypto.randomUUID(), epoch: desk.epoch, number: rosa.number });
      await ana.answer();
      await rosa.answer();
      await hearEachOther(ana, rosa);
      await firm.hasStatus(records_outgoing ? "recording" : "");
      assert.equal(heard().has(ANNOUNCEMENT_HZ), records_outgoing);
      await end();
    }
  });

  it("leaves out a hold unless that is chosen, and is paused by a payment system", async () => {
    const own = await recordingCompany(account, pbx, ana);
    await silentDesk(own.ana);
    const api = await newKey(server.web, own);
    /** Whether the customer's channel has a silence, after a call in which the customer has spoken throughout. */
    async function hasSilenceAfter(interruption) {
      const call = await connect("recording", own);
      await interruption(call.id);
      await hearEachOther(ana, rosa);
      await end(own);
      const frames = pitchesIn(channelsOf(await own.fileOf(call))[0], 0).join(" ");
      return new RegExp(`${rosa.pitch}.*( silence){25}.* ${rosa.pitch}`).test(frames);
    }
    async function hold(conversation) {
      await own.ana.call("calls/hold", { conversation, is_held: true });
      await rosa.hearsMusic();
      await rosa.hearsMusic();
      await own.ana.call("calls/hold", { conversation, is_held: false });
    }
    async function pay(conversation) {
      const status = async () => (await own.lastCall()).call.recording;
      const setPaused = (is_paused) => api.patch(`/conversations/${conversation}/recording`, { is_paused });
      await setPaused(true);
      await setPaused(true);
      assert.equal(await status(), "paused");
      await hearEachOther(ana, rosa);
      await hearEachOther(ana, rosa);
      await setPaused(false);
      assert.equal(await status(), "recording");
    }
    assert.equal(await hasSilenceAfter(hold), true);
    await own.configure({ records_hold: true });
    assert.equal(await hasSilenceAfter(hold), false);
    assert.equal(await hasSilenceAfter(pay), true);

    const { id } = await own.lastCall();
    const transcript = await (await own.admin.download("transcript", { conversation: id })).text();
    assert.match(transcript, new RegExp(`recording.paused.*${api.name}|${api.name} paused`));
    assert.equal((await api.send("PATCH", `/conversations/${id}/recording`, { is_paused: true })).status, 409);
  });

  it("stops in a queue that is not recorded", async () => {
    const own = await recordingCompany(account, pbx, ana);
    const anasDesk = await silentDesk(own.ana);
    const { id: payments } = await own.admin.call("Admin/CreateQueue", { settings: { name: "Payments" } });
    await silentDesk(await agentAt(own, "Ben", ben.number, [payments]));
    const call = await connect("recording", own);
    await anasDesk.command("Transfer", { conversation: call.routing, target: { queue: payments } });
    await ben.answer();
    await own.hasStatus("stopped");
    await hearEachOther(ben, rosa);
    await end(own);
    assert.deepEqual(channelsOf(await own.fileOf(call)).map(voicesIn), [[rosa.pitch], [ana.pitch]]);
  });

  it("follows the queue that offers a call which waits in several", async () => {
    const own = await recordingCompany(account, pbx, ben);
    await own.configure({ queues: [own.support] });
    const support = await silentDesk(await agentAt(own, "Sam", ana.number, [own.support]));
    const { routing: conversation } = await connect("recording", own);
    await support.command("EndContact", { conversation });
    await support.command("Complete", { conversation, disposition: "Solved" });
    await end(own);
  });

  it("connects a call unrecorded when the storage is full or the announcement is unreadable", async () => {
    const own = await recordingCompany(account, pbx, ana);
    await silentDesk(own.ana);
    const addUsage = (bytes) => runSql(database, `UPDATE recording_usage SET bytes = bytes + ${bytes}`);
    addUsage(2 ** 40);
    const calls = [await connect("storage_full", own)];
    await end(own);
    addUsage(-(2 ** 40));
    runSql(database, `DELETE FROM prompt WHERE domain = '${own.domain}'`);
    calls.push(await connect("no_announcement", own));
    await assert.rejects(own.ana.call("recordings/pause", { conversation: calls[1].id }), {
      code: "call_not_recorded",
    });
    await end(own);
    for (const call of calls) assert.equal(await own.recordingOf(call), undefined);
    for (const outcome of ["storage_full", "no_announcement"])
      assert.equal(await metricAt(health, "centralita_recording_calls_total", outcome), 1);
  });

  it("is set up, paused, played, reviewed and deleted on the pages", needsBrowser, async () => {
    const own = await recordingCompany(account, pbx, ana, { queues: [] });
    await connectSpeech(own.admin, speech.address, { keys: { transcription: "right" } });
    const scorecard = await own.admin.call("quality/scorecards/save", {
      scorecard: { name: "Calls", questions: QUESTIONS },
    });
    const page = await own.admin.page("/admin/recording");
    await page.getByLabel("Billing").check();
    await page.getByLabel("Transcribe every recorded call").check();
    await press(page, "Save");
    await see(page, "Saved");
    await assertAccessible(page);

    const agentsPage = await own.ana.page();
    await connect("recording", own);
    await press(agentsPage, "Pause recording");
    await see(agentsPage, "Recording paused");
    await assertAccessible(agentsPage);
    await press(agentsPage, "Resume recording");
    await own.hasStatus("recording");
    await end(own);
    await agentsPage.close();

    const call = await own.lastCall();
    await openHistory(page);
    await page.locator(`a[href^="/history/${call.id}"]`).click();
    await see(page, "Ana paused the recording");
    await see(page, "The transcript is automatic");
    await page.getByLabel("Speed").selectOption("2");
    const audio = page.locator("audio");
    await audio.evaluate((one) => {
      one.onseeked = () => Object.assign(one, { afterSeek: [one.currentTime, one.playbackRate] });
    });
    await page.getByText("I will send <b>another</b>.").last().click();
    await eventually(async () => assert.ok(await audio.evaluate((one) => one.played.length && one.afterSeek)));
    const played = await audio.evaluate((one) => one.afterSeek);
    await page.locator(".transcript-time[aria-current]").waitFor();
    assert.ok(played[0] >= 0.09 && played[1] === 2, String(played));
    await assertAccessible(page);

    const review = await own.admin.call("quality/reviews/add", { conversation: call.id, scorecard: scorecard.id });
    await press(page, "Review");
    await page.waitForURL(new RegExp(`/quality/all/${review.id}`));
    await page.getByText(QUESTIONS[0].text).first().waitFor();
    await button(page, "Play").waitFor();
    await press(page, "Delete the recording");
    await submit(page, {}, "Delete");
    await see(page, "Its audio and its transcript were deleted.");
    assert.doesNotMatch(String(await own.linesOf(call)), /Zanzibar/);
    assert.equal((await own.fetchAudio(call)).status, 404);
    await closePages();
  });

  it("is exported after a merge, and is checked in a backup", async () => {
    const { id: into } = await admin.call("contacts/create", { name: "Rosa Díaz" });
    await admin.call("contacts/merge", { id: first.root, into });
    const input = Buffer.from(await (await admin.download("person", { id: into })).arrayBuffer());
    const options = { input, maxBuffer: 2 * file.length };
    assert.ok(file.equals(execFileSync("python3", ["-c", UNZIP_WAV, `${first.id}/call.wav`], options)));

    const backup = join(folder(), "backup");
    const store = ["store", "--data", database.data, ...database.store];
    await succeed(...store, "backup", backup);
    await succeed(...store, "restore", backup, "--dry-run");
    execFileSync("python3", ["-c", SQLITE, backup, "UPDATE chunk SET bytes = substr(bytes, 2)"]);
    assert.match(run(...store, "restore", backup, "--dry-run").stderr, /a recording of \S+ cannot be decrypted/);
  });

  it("expires before its transcript, and goes with its contact", async () => {
    const recent = await connect();
    await end();
    await firm.fileOf(recent);
    await firm.configure({ retention_days: 30 });
    await server.stop();
    runSql(
      database,
      `UPDATE recording SET started_at = started_at - ${31 * 86_400_000} WHERE conversation = '${first.id}'`,
    );
    server = await server.again();
    await firm.settle();
    assert.equal((await firm.recordingOf(first)).state, "expired");
    assert.equal(count(`recording_part WHERE conversation = '${first.id}'`), 0);
    assert.deepEqual(await found("zanzibar"), [first.id]);
    assert.equal((await firm.recordingOf(recent)).state, "finished");

    await admin.call("contacts/erase", { id: recent.root });
    assert.deepEqual(["recording", "recording_part", "blob WHERE expires_at IS NULL"].map(count), [0, 0, 0]);
    assert.equal(await usedBytes(), 0);
  });
});
