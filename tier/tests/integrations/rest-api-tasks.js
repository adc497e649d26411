// The tasks of the manual's REST API examples, and what a client must achieve with each.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "../harness/processes.js";

export const PAGE = readFileSync(join(ROOT, "docs/integrate/rest-api-examples.md"), "utf8");

/** By the example's heading. `firm` is from `companyWithData`, and `run` runs the example and returns its output. */
const CHECKS = {
  async "Add a new colleague"(firm, run) {
    assert.equal(await run(), "Marta Vidal has joined Night shift\n");
    await run();
    const [{ id }] = await firm.api.all("/people?email=Marta@example.com");
    const { desk } = await firm.admin.call("people/get", { id });
    assert.deepEqual([desk.queues, desk.skills], [[firm.support], [{ name: "Spanish", level: 3 }]]);
  },

  async "Copy a customer from your CRM"(firm, run) {
    assert.equal(await run(), "Ida Berg has the plan Premium\n");
    assert.equal((await firm.admin.call("contacts/search", { query: "Ida Berg" })).length, 1);
  },

  async "Archive transcripts"(_, run) {
    assert.match(await run(), /^\S+ \S+ \S+ customer: My helmet is too small\n$/);
    assert.equal(await run(), "");
  },

  async "Tell waiting customers of an outage"(firm, run) {
    const { id } = firm.liveConversation;
    await firm.api.post(`/conversations/${id}/tags`, { add: ["outage"] });
    assert.match(await run(), /^Case \d+ now has priority 5\n$/);
    await run();
    const { messages } = await firm.admin.call("cases/messages", { conversation: id });
    const replies = messages.filter(({ author }) => author === "agent");
    assert.deepEqual(
      replies.map(({ kind, name }) => [kind, name]),
      [["text", "Service status"]],
    );
  },

  async "Open a case with a file"(firm, run) {
    const [, number] = (await run()).match(/^Opened case (\d+)\n$/);
    const [{ conversation_id }] = await firm.api.all(`/cases?search=${number}`);
    const [{ email, files }] = await firm.api.all(`/conversations/${conversation_id}/messages`);
    assert.deepEqual([email.sender, files[0].name, files[0].size_bytes], ["leo@example.com", "order.txt", 18]);
  },

  async "Erase a customer"(firm, run) {
    assert.equal(await run(), "Erased Ida Berg\n");
    assert.deepEqual(await firm.admin.call("contacts/search", { query: "Ida Berg" }), []);
  },
};

const missing = () => assert.fail("this example has no check: add one to rest-api-tasks.js");

/** The page's examples, in its order. */
export const TASKS = [...PAGE.matchAll(/^## (.*?)\n.*?```python\n(.*?)```/gms)].map(([, heading, python]) => ({
  heading,
  python,
  check: CHECKS[heading] ?? missing,
}));
assert.ok(TASKS.length >= Object.keys(CHECKS).length, "a check has no example");
