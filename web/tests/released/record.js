// Records the tier of a release: CENTRALITA=BINARY node tests/released/record.js COMMIT. A file that exists stays as it is.

import assert from "node:assert/strict";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { closePages } from "../harness/browser.js";
import { cleanUp, ROOT } from "../harness/processes.js";
import { Facts } from "./facts.js";
import { LISTS } from "./lists.js";
import { fileOf } from "./releases.js";
import { archiveOf, KINDS, recordStore } from "./stores.js";

/** A fact counts if every run has it, which leaves out random values. */
const RUNS = 3;
/** Gauges are a few seconds old. */
const SETTLE_MS = 15_000;

const [release] = process.argv.slice(2);
assert.ok(release && process.env.CENTRALITA, "usage: CENTRALITA=BINARY node tests/released/record.js COMMIT");

async function steadyFacts(note) {
  const runs = [];
  while (runs.length < RUNS) {
    const facts = new Facts();
    let since;
    await note(facts, () => {
      since ??= Date.now();
      return Date.now() - since > SETTLE_MS;
    });
    await closePages();
    runs.push(facts.lines);
  }
  return [...runs[0]].filter((fact) => runs.every((run) => run.has(fact))).sort();
}

/** The table of access is made from the code. `Watch` is gRPC's alone. */
function assertEveryRoute(facts) {
  const table = readFileSync(join(ROOT, "docs/reference/access.md"), "utf8");
  const routes = [...table.matchAll(/^\| `((?:GET|POST) \S+)`/gm)].map(([, route]) => route);
  const isToured = (route) => facts.some((fact) => fact.replace("SOCKET", "GET").startsWith(`${route} `));
  const missed = routes.filter((route) => !isToured(route) && route !== "POST /apps/v1/Watch");
  assert.deepEqual(missed, [], "add these routes to tour.js");
}

mkdirSync(fileOf(release), { recursive: true });
try {
  for (const kind of KINDS.filter((kind) => !existsSync(archiveOf(release, kind)))) {
    await recordStore(release, kind);
    await cleanUp();
  }
  for (const [name, { note }] of Object.entries(LISTS)) {
    const file = fileOf(release, `${name}.txt`);
    if (existsSync(file)) continue;
    const facts = await steadyFacts(note);
    if (name === "routes") assertEveryRoute(facts);
    writeFileSync(file, `${facts.join("\n")}\n`);
    await cleanUp();
  }
} finally {
  await cleanUp();
}
