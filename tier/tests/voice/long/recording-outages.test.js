// A recording goes on through the loss of its web instance, its media server and its database.

import assert from "node:assert/strict";
import { afterEach, describe, it } from "node:test";
import { gzipSync } from "node:zlib";
import { persist, setUp } from "../../harness/company.js";
import { allowError, cleanUp, needsPostgres, postgres, serve, until } from "../../harness/processes.js";
import { minio, needsMinio } from "../../harness/store/minio.js";
import { runSql } from "../../harness/store/sql.js";
import { AT_LOOPBACK, hasCalls, silentDesk } from "../../harness/voice/company.js";
import { mediaConfig, startMediaServer } from "../../harness/voice/media-server.js";
import { needsPhones } from "../../harness/voice/namespace.js";
import { startPbx } from "../../harness/voice/pbx.js";
import { phone } from "../../harness/voice/phones.js";
import { channelsOf, recordingCompany } from "../../harness/voice/recordings.js";
import { samplesOf, wavOf } from "../../harness/voice/speech.js";
import { PITCHES, pitchesIn, recordedPitchOf, tone } from "../../harness/voice/tones.js";

/** The customer plays these again and again, one a second, so that a missing or repeated second shows. */
const SCALE = PITCHES.slice(0, 11);
const says = wavOf(
  SCALE.flatMap((pitch) => [...samplesOf(tone(pitch, 1))]),
  300,
);

const notesOf = (pitches) =>
  pitches
    .map((pitch) => SCALE.indexOf(pitch))
    .filter((note) => note >= 0)
    .filter((note, at, all) => note !== all[at - 1]);

describe("a recording in an outage", needsPhones(), () => {
  afterEach(cleanUp);

  async function recordedCall({ args = [], store, env } = {}) {
    const [server, pbx] = await Promise.all([serve({ args: [...AT_LOOPBACK, ...args], store, env }), startPbx()]);
    const [ana, rosa] = await Promise.all([phone("201", { answers: true }), phone("+34600111222", { says })]);
    const firm = await recordingCompany(await setUp(server.web, await server.link()), pbx, ana);
    await silentDesk(firm.ana);
    const tones = ana.record();
    const heard = () => notesOf(tones());
    rosa.dial(firm.line.user);
    await firm.hasStatus("recording");
    const call = await firm.lastCall();

    /** Waits until the agent has heard so many further seconds. */
    function talk(seconds) {
      const wanted = heard().length + seconds;
      return until(() => heard().length >= wanted, 120);
    }

    /** Ends the call, and counts the seconds that the agent heard and the recording lacks. */
    async function missingSeconds() {
      const before = heard().length;
      await talk(2);
      await rosa.hangUp();
      const [said] = channelsOf(await persist(() => firm.fileOf(call)));
      const recorded = notesOf(pitchesIn(said, 0, recordedPitchOf));
      const expected = heard();
      // The agent may miss a second while a phone reconnects, but a repeated part would add more.
      assert.ok(recorded.length <= expected.length + 2, `${recorded} against ${expected}`);
      return expected.slice(1, before).filter((note) => !take(recorded, note)).length;
    }
    return { server, firm, call, talk, missingSeconds };
  }

  it("loses nothing when its web instance is killed", async () => {
    const { server, firm, call, talk, missingSeconds } = await recordedCall({
      args: mediaConfig(await startMediaServer()),
    });
    await until(() => firm.recordingOf(call), 120);
    await talk(3);
    const holder = () => runSql(server, "SELECT holder FROM call");
    const former = holder();
    await server.stop("SIGKILL");
    await server.again();
    await until(() => ![former, ""].includes(holder()));
    await talk(3);
    assert.equal(await missingSeconds(), 0);
  });

  it("loses at most five seconds when one media server drains and the next is killed", async (context) => {
    const servers = await Promise.all([1, 2, 3].map(() => startMediaServer()));
    const { talk, missingSeconds } = await recordedCall({ args: mediaConfig(...servers) });
    for (const stop of ["drain", "kill"]) {
      await talk(6);
      const rooms = await Promise.all(servers.map((server) => server.rooms()));
      await servers.splice(rooms.indexOf(1), 1)[0][stop]();
    }
    await talk(3);
    const missing = await missingSeconds();
    context.diagnostic(`${missing} s are missing`);
    assert.ok(missing <= 5);
  });

  it("loses at most five seconds when an instance is killed with its embedded server", async (context) => {
    const { server, talk, missingSeconds } = await recordedCall();
    await talk(11);
    await server.stop("SIGKILL");
    await server.again();
    await talk(3);
    const missing = await missingSeconds();
    context.diagnostic(`${missing} s are missing`);
    assert.ok(missing <= 5);
  });

  it("is ready to play as soon as its call has ended for lack of a media server", async () => {
    const media = await startMediaServer();
    const { server, firm, call } = await recordedCall({ args: mediaConfig(media) });
    await until(() => firm.recordingOf(call), 120);
    await server.stop("SIGKILL");
    await media.kill();
    await server.again();
    await until(async () => (await persist(firm.lastCall)).call.state === "ended", 120);
    await hasCalls(firm, "interrupted by system");
    const [said] = channelsOf(await firm.fileOf(call));
    assert.ok(notesOf(pitchesIn(said, 0, recordedPitchOf)).length >= 25);
  });

  it("is encrypted in a bucket, loses nothing while that is down, and is deleted from it", needsMinio, async () => {
    const bucket = await minio();
    const env = { ...bucket.env, CENTRALITA_STORE_FILES: "s3://files/calls" };
    const { firm, call, talk, missingSeconds } = await recordedCall({ env });
    const earlier = bucket.objects();
    const parts = () => bucket.objects().filter((name) => !earlier.includes(name));
    await talk(10);
    const part = bucket.curl(`/${await until(() => parts()[0])}`);
    assert.ok(part.length > 6000 && gzipSync(part).length > part.length, "plain tones would compress");
    await bucket.process.stop("SIGKILL");
    await talk(6);
    await bucket.start();
    assert.equal(await missingSeconds(), 0);
    await firm.admin.call("recordings/delete", { conversation: call.id });
    await until(() => parts().length === 0, 120);
  });

  it("stores what was said while the database was down", needsPostgres, async () => {
    allowError(/the message store takes no writes/);
    const database = await postgres();
    const { talk, missingSeconds } = await recordedCall({ store: ["--store", database.url] });
    await talk(5);
    await database.stop();
    await talk(10);
    await database.start();
    assert.equal(await missingSeconds(), 0);
  });
});

/** Removes the first notes up to this one. False if it is not among the next three. */
function take(notes, note) {
  const at = notes.slice(0, 3).indexOf(note);
  notes.splice(0, at + 1);
  return at >= 0;
}
