// Other people's tools try the OpenAPI file. OpenAPI Generator makes a client in TypeScript from it, which runs the
// manual's examples. Schemathesis sends valid and invalid requests to every operation, and checks the answers.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { copyFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { promisify } from "node:util";
import { setUp } from "../harness/company.js";
import { cleanUp, folder, ROOT, serve } from "../harness/processes.js";
import { companyWithData, runTool, submittedReview } from "./rest-api.js";
import { TASKS } from "./rest-api-tasks.js";

// A schema cannot say which ids, cursors and addresses exist or are usable, so a valid request may get 422. Never 400.
const SETTINGS = `
[checks.positive_data_acceptance]
expected-statuses = ["2xx", "403", "404", "409", "422"]

[parameters]
`;

let server, firm;
before(async () => {
  server = await serve();
  firm = await companyWithData(await setUp(server.web, await server.link()));
});
after(cleanUp);

describe("a client from OpenAPI Generator", () => {
  let examples;
  before(async () => {
    const cwd = folder();
    const generate = [
      "generate",
      "-g",
      "typescript-fetch",
      "-o",
      "centralita",
      "-i",
      `${server.web}/api/v1/openapi.json`,
    ];
    // The run is too short for Java's optimising compiler to pay.
    await runTool("openapi-generator-cli", generate, { cwd, env: { JAVA_OPTS: "-XX:TieredStopAtLevel=1" } });
    copyFileSync(new URL("rest-api-examples.ts", import.meta.url), join(cwd, "examples.ts"));
    // This checks the types of the whole client too.
    const compile = ["--strict", "--target", "es2023", "--module", "node16", "examples.ts"];
    await promisify(execFile)(join(ROOT, "tier/node_modules/.bin/tsc"), compile, { cwd }).catch(({ message, stdout }) =>
      assert.fail(message + stdout),
    );
    ({ examples } = await import(join(cwd, "examples.js")));
  });

  for (const { heading, check } of TASKS)
    it(heading, () =>
      check(firm, async () => {
        let output = "";
        await examples(server.web, firm.api.secret, (line) => (output += `${line}\n`))[heading]();
        return output;
      }),
    );
});

it("Schemathesis finds no server error and no answer outside the schema", async (test) => {
  const { api, ids, liveConversation: live } = firm;
  // It finds the ids of teams, contacts and companies by itself.
  const review_id = await submittedReview(firm, ids.team_id);
  const known = { person_id: ids.person_id, conversation_id: live.id, case_id: live.case_id, review_id };
  const parameters = Object.entries(known).map(([name, id]) => `"path.${name}" = "${id}"\n`);
  const cwd = folder();
  writeFileSync(join(cwd, "schemathesis.toml"), SETTINGS + parameters.join(""));
  const options = {
    header: `Authorization: Bearer ${api.secret}`,
    seed: process.env.SEED ?? 1,
    "max-examples": process.env.EXAMPLES ?? 5,
    "generation-database": "none",
    "suppress-health-check": "all",
  };
  const flags = Object.entries(options).map(([name, value]) => `--${name}=${value}`);
  const report = await runTool("schemathesis", ["run", `${server.web}/api/v1/openapi.json`, "--no-shrink", ...flags], {
    cwd,
  });
  test.diagnostic(report.slice(report.indexOf("SUMMARY")));
  assert.match(report, /Selected: (\d+)\/\1\s+Tested: \1\b/);
});
