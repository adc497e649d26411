// Schemathesis sends valid and invalid requests to every operation, and compares the answers with the OpenAPI file.

import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, it } from "node:test";
import { setUp } from "../harness/company.js";
import { cleanUp, folder, serve } from "../harness/processes.js";
import { companyWithData, runTool } from "./rest-api.js";

// A schema cannot say which ids, cursors and addresses exist or are usable, so a valid request may get 422. Never 400.
const SETTINGS = `
[checks.positive_data_acceptance]
expected-statuses = ["2xx", "403", "404", "409", "422"]

[parameters]
`;

after(cleanUp);

it("Schemathesis finds no server error and no answer outside the schema", async (test) => {
  const server = await serve();
  const { api, ids, liveConversation: live } = await companyWithData(await setUp(server.web, await server.link()));
  // It finds the ids of teams, contacts and companies by itself.
  const known = { person_id: ids.person_id, conversation_id: live.id, case_id: live.case_id };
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
