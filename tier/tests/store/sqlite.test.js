// A smoke test of each feature on SQLite. The features' own files run on PostgreSQL.
// Reports and calls are covered by the tests of `try`, which always uses SQLite.

import assert from "node:assert/strict";
import { after, before, describe, it } from "node:test";
import { action, connect, outcomes, saveRule, settledRuns } from "../harness/automations/rules.js";
import { receiver } from "../harness/automations/webhook-receiver.js";
import { botServer, chatWith, newBot } from "../harness/bots/bots.js";
import { company, setUp } from "../harness/company.js";
import { assign, chatVisitor, endedRun, flowOf, pathOf, publish, step } from "../harness/flows.js";
import { fileOf, importCommand, manyContacts } from "../harness/imports.js";
import { ANA, mailServer, needsMail } from "../harness/mail/servers.js";
import { messengerPage, whatsappLine } from "../harness/messaging/meta.js";
import { digits, LOOPBACK, newNumber } from "../harness/messaging/mock-provider.js";
import { smsLine } from "../harness/messaging/twilio.js";
import { cleanUp, SQLITE, serve, until } from "../harness/processes.js";
import { assertEachChangeArrives } from "../integrations/change-feed.js";
import { newKey } from "../integrations/rest-api.js";

describe("on SQLite", () => {
  let server, account;
  before(async () => {
    server = await serve({ store: SQLITE, args: LOOPBACK });
    account = await setUp(server.web, await server.link());
  });
  after(cleanUp);

  /** An agent takes the company's first conversation and answers it. */
  async function answer(firm, text) {
    const desk = await (await firm.agent("Ana", [firm.support], "administrator")).desk();
    const thread = await until(() => desk.threads[0]?.summary && desk.threads[0]);
    await desk.say(thread.id, text);
    return { desk, thread };
  }

  it("the feed lists every kind of change", async () => {
    const firm = await company(account);
    await assertEachChangeArrives(firm, await newKey(account.web, firm));
  });

  it("an app's conversation with a file is answered, ended, rated and erased", async () => {
    const firm = await company(account);
    const app = await firm.app({ rating: {} }, firm.offered);
    const id = await app.begin("Carla", "Hello");
    const { number } = await app.call("Send", { thread: id, id: "file", file: { data: "AAEC" } });
    assert.equal((await app.call("GetFile", { thread: id, number })).data, "AAEC");
    const { desk, thread } = await answer(firm, "Solved");
    const { routing: conversation, contact } = thread.summary;
    await desk.command("EndContact", { conversation });
    await desk.command("Complete", { conversation, disposition: "Solved" });
    await firm.settle();
    assert.deepEqual(await firm.live(), []);
    await app.call("Rate", { thread: id, score: 4 });
    assert.equal((await until(() => thread.messages.find(({ event }) => event === "rated"))).rating, 4);
    assert.equal((await firm.admin.call("conversations/history")).rows.length, 1);
    await firm.admin.call("contacts/erase", { id: contact });
    await assert.rejects(app.call("ListMessages", { thread: id }), { status: 404 });
  });

  for (const [name, connectLine, customer] of [
    ["SMS", smsLine, newNumber],
    ["WhatsApp", whatsappLine, () => ({ number: newNumber() })],
    ["Messenger", messengerPage, digits],
  ])
    it(`a message by ${name} is answered`, async () => {
      const firm = await company(account);
      const line = await connectLine(firm);
      await line.write(customer(), "Where is my parcel?");
      await answer(firm, "On its way");
      await firm.settle();
      assert.equal(line.sent[0].text, "On its way");
    });

  it("an e-mail is answered", needsMail, async () => {
    const [firm, mail] = [await company(account), await mailServer()];
    await mail.touchpoint(firm);
    await mail.send({ subject: "Parcel" });
    await answer(firm, "On its way");
    assert.match((await mail.expect(ANA, "Parcel"))[0].text, /On its way/);
  });

  it("a flow asks a visitor and chooses the queue", async () => {
    const firm = await company(account);
    const exits = { answered: "billing", invalid: "billing", timeout: "billing" };
    const question = step("order", "question", { text: "Which order?", variable: "order", pause_s: 0 }, exits);
    const flow = await publish(firm, flowOf([question, assign("billing", "Billing")]));
    const visitor = await chatVisitor(await firm.chat({ flow }));
    assert.equal(await visitor.ask("Hello"), "Which order?");
    await visitor.write("58213");
    assert.equal(pathOf(await endedRun(firm, await visitor.conversation())), "order>answered billing");
  });

  it("a bot answers", async () => {
    const firm = await company(account);
    const { url } = await botServer(() => [{ text: "From 9 to 19." }]);
    const bot = await newBot(firm, { kind: "rasa", address: url });
    const visitor = await chatVisitor(await chatWith(firm, bot));
    assert.equal(await visitor.ask("When do you open?"), "From 9 to 19.");
  });

  it("a rule calls another system", async () => {
    const firm = await company(account);
    const hook = await connect(firm, await receiver("bearer"));
    const rule = await saveRule(firm, "started", [action("call", hook)]);
    await (await firm.app()).begin("Diego", "Hello");
    const [run] = await settledRuns(firm, { rule });
    assert.deepEqual(outcomes(run), ["done"]);
  });

  it("imported contacts are found", async () => {
    const { admin, domain } = await company(account);
    const place = ["--data", server.data, "--cluster", server.address, "--domain", domain];
    const { code, output } = await importCommand(["contacts", fileOf(manyContacts(3, "smoke")), ...place]);
    assert.equal(code, 0, output);
    assert.equal((await admin.call("contacts/search", { query: "nunez" })).length, 3);
  });
});
