import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { dirname, join } from "node:path";
import { before, describe, it } from "node:test";
import { identityProvider } from "../harness/auth/scim.js";
import { company } from "../harness/company.js";
import { onPath, ROOT } from "../harness/processes.js";
import { sharedAccount } from "../harness/shared-account.js";

const PYTHON = process.env.CENTRALITA_PYTHON ?? join(ROOT, ".venv/bin/python");

/** The exit code and the output of a program from tests/requirements.txt. */
function runSuite(name, ...args) {
  const program = onPath(name, [dirname(PYTHON)]);
  assert.ok(program, `${name} is not installed: run ./test scim`);
  const options = { env: { ...process.env, no_proxy: "127.0.0.1" }, timeout: 600_000, maxBuffer: 16 << 20 };
  return new Promise((resolve) => {
    const child = execFile(program, args, options, (error, stdout, stderr) =>
      resolve({ code: error ? (error.code ?? error.signal) : 0, stdout, stderr }),
    );
    child.stdin.end();
  });
}

describe("outside SCIM suites, with their defaults", () => {
  const account = sharedAccount();
  let scim;
  before(async () => {
    scim = await identityProvider(account.web, (await company(account)).admin);
  });

  it("scim2-tester passes every check", async (context) => {
    const header = `Authorization: Bearer ${scim.key}`;
    const { code, stdout, stderr } = await runSuite("scim2", "--url", scim.url, "--header", header, "test");
    const verdicts = stdout.match(/^[A-Z]{5,}\b.*/gm) ?? [];
    assert.deepEqual(
      verdicts.filter((line) => !line.startsWith("SUCCESS")),
      [],
      stdout.replace(/^SUCCESS.*\n( .*\n)*/gm, ""),
    );
    assert.equal(code, 0, stderr);
    assert.ok(verdicts.length >= 300, stdout);
    context.diagnostic(`${verdicts.length} checks`);
  });

  it("scim-sanity finds no failure and has no warning", async (context) => {
    const options = ["--token", scim.key, "--i-accept-side-effects", "--json-output"];
    const { code, stdout, stderr } = await runSuite("scim-sanity", "probe", scim.url, ...options);
    assert.equal(code, 0, stdout + stderr);
    const { summary } = JSON.parse(stdout);
    assert.deepEqual([summary.failed, summary.errors, summary.warnings], [0, 0, 0], stdout);
    assert.ok(summary.passed >= 25, stdout);
    context.diagnostic(JSON.stringify(summary));
  });
});
