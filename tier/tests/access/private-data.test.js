// Customers' data and secrets in places where they do not belong.

import assert from "node:assert/strict";
import { after, before, describe, it } from "node:test";
import { saveRule, settledRuns } from "../harness/automations/rules.js";
import { company, setUp } from "../harness/company.js";
import { assign, flowOf, publish, say, step } from "../harness/flows.js";
import { LOOPBACK, newNumber } from "../harness/messaging/mock-provider.js";
import { smsLine } from "../harness/messaging/twilio.js";
import { cleanUp, needsPostgres, postgres, serve, until } from "../harness/processes.js";

describe("private data", needsPostgres, () => {
  let database, server, account;
  before(async () => {
    database = await postgres();
    server = await serve({ args: ["--store", database.url, ...LOOPBACK] });
    account = await setUp(server.web, await server.link());
  });
  after(cleanUp);

  async function office() {
    const firm = await company(account);
    const agent = await firm.agent("Eva");
    const desk = await agent.desk();
    const taken = () => until(() => desk.threads[0]?.summary?.owner && desk.threads[0]);
    return { firm, agent, desk, taken };
  }

  async function refusedAnswer(refusal) {
    const { firm, desk, taken } = await office();
    const line = await smsLine(firm);
    await line.write(newNumber(), "Hello");
    const thread = await taken();
    line.answer = () => refusal(line);
    await desk.say(thread.id, "Good morning");
    const { delivery } = await until(() => thread.messages.find((one) => one.delivery?.detail));
    return { firm, line, delivery };
  }

  it("a provider's error text is shown at its message, and is neither stored nor logged in clear", async () => {
    const message = "Too many messages for Itziar Olano";
    const { firm, line, delivery } = await refusedAnswer(() => [429, { code: 20429, message }]);
    assert.equal(delivery.detail, `20429: ${message}`);
    await server.printed(/a call keeps failing.*20429/);
    for (const table of ["delivery", "job", "exchange", "health"])
      assert.doesNotMatch(await database.sql(`SELECT detail FROM ${table}`), /Itziar/, table);
    assert.doesNotMatch(server.output, /Itziar/);
    assert.equal((await firm.admin.call("entrances/log", line))[0].detail, "20429");
    await database.sql("UPDATE job SET created_at = created_at - 10000");
    assert.equal((await firm.admin.call("failures")).troubles[0].detail, delivery.detail);
  });

  it("a quoted Authorization header is not shown", async () => {
    const { delivery } = await refusedAnswer((line) => [400, { code: 21211, message: `Got ${line.authorization()}` }]);
    assert.equal(delivery.detail, "21211: Got Basic …");
  });

  for (const [what, passage] of [
    ["passage", "ES91 2100 0418"],
    ["short passage", "2100"],
    ["message", ""],
  ])
    it(`a redacted ${what} goes from the copies that rules and flows have made`, async () => {
      const { firm, agent, desk, taken } = await office();
      await saveRule(firm, "started", [{ kind: "note", text: "Case 721005 began with: {message}" }]);
      const flow = await publish(
        firm,
        flowOf([
          step("keep", "set", { target: "variable", field: "words", value: "{message}" }, { next: "save" }),
          step("save", "set", { target: "property", field: "words", value: "{message}" }, { next: "echo" }),
          say("echo", "You wrote: {vars.words}", "agent"),
          assign("agent", "Support"),
        ]),
      );
      await (await smsLine(firm, { flow })).write(newNumber(), "Pay to ES91 2100 0418 please");
      const { id: conversation, summary } = await taken();
      await settledRuns(firm);
      await desk.say(conversation, "We close at 2100");
      await agent.call("conversations/redact", { conversation, number: 1, passage });

      const transcript = await (await firm.admin.download("transcript", { conversation })).text();
      assert.doesNotMatch(transcript, /2100 0418/);
      for (const kept of [/Case 721005 began with: .*████/, /You wrote: .*████/, /We close at 2100/])
        assert.match(transcript, kept);
      const run = JSON.stringify(await firm.admin.call("conversations/run", { id: conversation }));
      assert.match(run, /████/);
      assert.doesNotMatch(run, /2100 0418/);
      const contact = JSON.stringify(await firm.admin.call("contacts/get", { id: summary.contact }));
      assert.equal(contact.includes("2100 0418"), what === "short passage");
    });

  it("an agent cannot gain lasting access by mentioning herself", async () => {
    const { firm, agent, desk, taken } = await office();
    await (await firm.app({}, firm.offered)).begin("Carla", "Hello");
    await assert.rejects(desk.say((await taken()).id, "For later", { note: true, mentions: [agent.id] }), {
      reason: "UNKNOWN",
    });
    assert.deepEqual(await agent.call("mentions"), []);
  });
});
