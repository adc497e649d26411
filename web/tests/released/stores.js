// A recorded store is an archive: `data/` is the node's folder with the master key and, for SQLite, the store; `dump.sql`
// is PostgreSQL's; `recorded.json` has the test's keys and all that the release showed.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { folder, freeAddress, postgres, python, serve, start } from "../harness/processes.js";
import { receiver } from "./clients.js";
import { writeHistory } from "./history.js";
import { readAll } from "./reading.js";
import { fileOf } from "./releases.js";

export const KINDS = ["sqlite", "postgres"];
const LOOPBACK_WEBHOOKS = ["--webhook-networks", "127.0.0.1"];
/** A node keeps its first address, and names it to clients as the leader's. No other program can ever have this one. */
const NO_ADDRESS = ["--advertise", "127.0.0.1:0"];

export const archiveOf = (release, kind) => fileOf(release, `${kind}.tar.gz`);

export async function recordStore(release, kind) {
  const place = folder();
  const data = join(place, "data");
  mkdirSync(data);
  const database = kind === "postgres" && (await postgres());
  const [address, hook] = [await freeAddress(), await receiver()];
  const node = await start(["serve", "--data", data, "--shards", "1", "--listen", address, ...NO_ADDRESS]);
  const own = ["--data", data, ...LOOPBACK_WEBHOOKS, ...(database ? ["--store", database.url] : [])];
  const tier = await start(["web", "--cluster", address, "--web", await freeAddress(), ...own]);

  const known = await writeHistory(tier, hook, async () => assert.equal(await node.stop("SIGTERM"), 0));
  const recorded = { at: Date.now(), known, shown: await readAll(tier.web, known) };
  assert.equal(await tier.stop("SIGTERM"), 0);
  writeFileSync(join(place, "recorded.json"), JSON.stringify(recorded, null, 1));
  if (database) {
    const dump = execFileSync("pg_dump", ["--no-owner", database.url], { encoding: "utf8" });
    // An older psql does not know these two commands.
    writeFileSync(join(place, "dump.sql"), dump.replace(/^\\(un)?restrict .*\n/gm, ""));
  }
  execFileSync("tar", [
    "--owner=0",
    "--group=0",
    "--numeric-owner",
    "-czf",
    archiveOf(release, kind),
    "-C",
    place,
    ".",
  ]);
}

/**
 * The only changes to a copy, in the release's own schema. Sessions and the audit log, which expire, keep the age that they
 * had; and the webhook leads to this test, since another program may have the recorded port.
 */
function adjustments({ at, known }, hook) {
  const age = Date.now() - at;
  return `
    UPDATE audit SET made_at = made_at + ${age};
    UPDATE session SET created_at = created_at + ${age}, expires_at = expires_at + ${age};
    UPDATE entrance SET settings = REPLACE(settings, '${known.app.webhook}', '${hook.url}');`;
}

const RUN_SQLITE = `
import sqlite3, sys
store = sqlite3.connect(sys.argv[1])
store.executescript(sys.argv[2])
store.close()`;

/** Starts today's build on a copy of a recorded store. */
export async function openStore(release, kind) {
  const place = folder();
  execFileSync("tar", ["--no-same-owner", "-xzf", archiveOf(release, kind), "-C", place]);
  const recorded = JSON.parse(readFileSync(join(place, "recorded.json"), "utf8"));
  const [data, hook, args] = [join(place, "data"), await receiver(), [...LOOPBACK_WEBHOOKS, ...NO_ADDRESS]];
  const sql = adjustments(recorded, hook);
  if (kind === "postgres") {
    const { url } = await postgres();
    const psql = (...what) => execFileSync("psql", ["-X", "-q", "-v", "ON_ERROR_STOP=1", ...what, url]);
    psql("-1", "-f", join(place, "dump.sql"));
    psql("-c", sql);
    args.push("--store", url);
  } else {
    const script = python(RUN_SQLITE, [join(data, "messages.sqlite"), sql]);
    assert.deepEqual(await script.ended, [0, null], script.output);
  }
  const { web } = await serve({ data, args });
  return { ...recorded, web, hook };
}
