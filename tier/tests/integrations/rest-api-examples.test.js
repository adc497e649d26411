// The manual's examples run with a client that is generated from the OpenAPI file.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { setUp } from "../harness/company.js";
import { cleanUp, folder, ROOT, serve } from "../harness/processes.js";
import { companyWithData, runTool } from "./rest-api.js";

const PAGE = readFileSync(join(ROOT, "docs/integrate/rest-api-examples.md"), "utf8");
const [START, ...EXAMPLES] = [...PAGE.matchAll(/```python\n(.*?)```/gs)].map((match) => match[1]);

describe("the manual's examples", () => {
  let [firm, run] = [];
  before(async () => {
    const server = await serve();
    firm = await companyWithData(await setUp(server.web, await server.link()));
    const options = { cwd: folder(), env: { CENTRALITA_URL: server.web, CENTRALITA_KEY: firm.api.secret } };
    const command = PAGE.match(/^openapi-python-client (.*)/m)[1].replaceAll('"', "");
    const args = command.replace("$CENTRALITA_URL", server.web).split(" ");
    await runTool("openapi-python-client", [...args, "--fail-on-warning"], options);
    run = (index) => runTool("python", ["-c", START + EXAMPLES[index]], options);
    assert.equal(EXAMPLES.length, 5);
  });
  after(cleanUp);

  it("add a colleague, once", async () => {
    assert.equal(await run(0), "Marta Vidal has joined Night shift\n");
    await run(0);
    const [{ id }] = await firm.api.all("/people?email=Marta@example.com");
    const { desk } = await firm.admin.call("people/get", { id });
    assert.deepEqual([desk.queues, desk.skills], [[firm.support], [{ name: "Spanish", level: 3 }]]);
  });

  it("copy a customer", async () => {
    assert.equal(await run(1), "Ida Berg has the plan Premium\n");
    assert.equal((await firm.admin.call("contacts/search", { query: "Ida Berg" })).length, 1);
  });

  it("archive transcripts", async () => {
    assert.match(await run(2), /^\S+ \S+ \S+ customer: My helmet is too small\n$/);
  });

  it("tell waiting customers of an outage, once", async () => {
    const { id } = firm.liveConversation;
    await firm.api.post(`/conversations/${id}/tags`, { add: ["outage"] });
    assert.match(await run(3), /^Case \d+ now has priority 5\n$/);
    await run(3);
    const { messages } = await firm.admin.call("cases/messages", { conversation: id });
    const replies = messages.filter(({ author }) => author === "agent");
    assert.deepEqual(
      replies.map(({ kind, name }) => [kind, name]),
      [["text", "Service status"]],
    );
  });

  it("erase a customer", async () => {
    assert.equal(await run(4), "Erased Ida Berg\n");
    assert.deepEqual(await firm.admin.call("contacts/search", { query: "Ida Berg" }), []);
  });
});
