// Redaction, export and erasure cover a whole case, with its side conversations.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { randomUUID } from "node:crypto";
import { it } from "node:test";
import { agentAtDesk, caseOf, threadOf } from "../harness/cases/company.js";
import { company } from "../harness/company.js";
import { lineMailbox } from "../harness/mail/line-servers.js";
import { LOOPBACK } from "../harness/messaging/mock-provider.js";
import { until } from "../harness/processes.js";
import { sharedAccount } from "../harness/shared-account.js";
import { runSql } from "../harness/store/sql.js";

const account = sharedAccount({ args: LOOPBACK });
const CARD = "4111 1111 1111 1111";
const UNZIP = `import io, sys, zipfile
archive = zipfile.ZipFile(io.BytesIO(sys.stdin.buffer.read()))
for name in archive.namelist(): sys.stdout.buffer.write(archive.read(name))`;

/** An agent has taken the case of an e-mail with a text. */
async function takenCase(text) {
  const firm = await company(account);
  const mailbox = await lineMailbox(firm, { mode: { simplified: { queues: [firm.support] } } });
  const [sender, first] = [`${randomUUID()}@customer.test`, `<${randomUUID()}@customer.test>`];
  const receive = (headers, body) =>
    mailbox.imap.add({
      raw: `From: ${sender}\r\nTo: ${mailbox.address}\r\nSubject: Order\r\n${headers}\r\n\r\n${body}\r\n`,
    });
  receive(`Message-ID: ${first}`, text);
  const [{ id, touchpoint }] = await until(() => firm.admin.call("cases").then(({ rows }) => rows.length && rows));
  const ana = await agentAtDesk(firm, "Ana");
  return {
    ...{ firm, ana, id },
    conversation: await ana.take(id),
    reply: (body) => receive(`Message-ID: <${randomUUID()}@customer.test>\r\nIn-Reply-To: ${first}`, body),
    ask: (subject, text) =>
      ana.call("cases/ask", { id, touchpoint, message_id: "question", to: ["finance@centre.test"], subject, text }),
  };
}

it("a redacted passage leaves the whole case", async () => {
  const { firm, ana, id, conversation, reply, ask } = await takenCase(`My card is ${CARD}`);
  await firm.admin.call("search/save", { is_enabled: true });
  await firm.admin.call("fields/save", { field: { entity: "case", label: "Payment", kind: "text" } });
  await ana.call("cases/update", { id, update: { subject: `Refund to ${CARD}`, fields: { payment: CARD } } });
  await ask(`About ${CARD}`, `Was ${CARD} charged?`);
  await ana.leave(id, { state: "pending" });
  reply(`Any news?\r\n\r\n> My card is ${CARD}`);
  await until(async () => (await caseOf(firm, id)).conversations.length === 3);
  async function everything() {
    await firm.settle();
    const found = await firm.admin.call("conversations/history", { filter: { search: "4111" } });
    return JSON.stringify([
      await firm.admin.call("cases"),
      await caseOf(firm, id),
      await threadOf(firm, id),
      found.rows,
    ]);
  }
  assert.ok((await everything()).split(CARD).length > 6);

  await firm.admin.call("conversations/redact", { conversation, number: 1, passage: CARD });
  const redacted = await everything();
  assert.doesNotMatch(redacted, /4111 1111/);
  assert.match(redacted, /Refund to ████.*Was ████ charged\?.*\[\]\]$/);
});

it("a side conversation follows its case's customer into her export and her erasure", async () => {
  const { firm, ana, id, conversation, ask } = await takenCase("A customer of our shop complains");
  await ask("About Carla Ruiz", "Did Carla Ruiz return it?");
  await ana.call("conversations/change-customer", { conversation, email: `${randomUUID()}@ruiz.test`, name: "Carla" });
  await ana.leave(id, { state: "solved" });
  await ana.call("cases/save-draft", { id, draft: { text: "We owe you an apology" } });
  await firm.settle();
  const root = runSql(account.server, `SELECT root FROM contact WHERE id = '${(await caseOf(firm, id)).contact}'`);

  const input = Buffer.from(await (await firm.admin.download("person", { id: root })).arrayBuffer());
  const exported = `${execFileSync("python3", ["-c", UNZIP], { input })}`;
  assert.match(exported, /Did Carla Ruiz return it/);
  assert.match(exported, /We owe you an apology/);
  await firm.admin.call("contacts/erase", { id: root });
  assert.deepEqual((await firm.admin.call("conversations/history")).rows, []);
  await assert.rejects(caseOf(firm, id), { reason: "UNKNOWN" });
});
