// pages/cluster.d.ts is generated. Run this test with CENTRALITA_WRITE_DOCS=1 to write it again.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { it } from "node:test";
import { ROOT } from "../harness/processes.js";

const PYTHON = process.env.CENTRALITA_PYTHON ?? join(ROOT, ".venv/bin/python");
const GENERATOR = join(ROOT, "tier/tests/harness/pages/cluster_types.py");
const TYPES = join(ROOT, "tier/pages/cluster.d.ts");

it("the pages' types of the cluster's responses match the .proto files", () => {
  const env = { ...process.env, PYTHONPATH: join(ROOT, "proto/proto") };
  const current = execFileSync(PYTHON, [GENERATOR], { env, encoding: "utf8" });
  if (process.env.CENTRALITA_WRITE_DOCS) writeFileSync(TYPES, current);
  assert.ok(readFileSync(TYPES, "utf8") === current, "run this test with CENTRALITA_WRITE_DOCS=1");
});
