// The manual's examples run with a client that is generated from the OpenAPI file.

import { after, before, describe, it } from "node:test";
import { setUp } from "../harness/company.js";
import { cleanUp, folder, serve } from "../harness/processes.js";
import { companyWithData, runTool } from "./rest-api.js";
import { PAGE, TASKS } from "./rest-api-tasks.js";

const [, START] = PAGE.match(/```python\n(.*?)```/s);

describe("the manual's examples", () => {
  let firm, options;
  before(async () => {
    const server = await serve();
    firm = await companyWithData(await setUp(server.web, await server.link()));
    options = { cwd: folder(), env: { CENTRALITA_URL: server.web, CENTRALITA_KEY: firm.api.secret } };
    const command = PAGE.match(/^openapi-python-client (.*)/m)[1].replaceAll('"', "");
    const args = command.replace("$CENTRALITA_URL", server.web).split(" ");
    await runTool("openapi-python-client", [...args, "--fail-on-warning"], options);
  });
  after(cleanUp);

  for (const { heading, python, check } of TASKS)
    it(heading, () => check(firm, () => runTool("python", ["-c", START + python], options)));
});
