// Two accounts at one instance: one does its ordinary work, and all servers of the other hang.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { action, connect, saveRule } from "./automations/rules.js";
import { ANSWERS, botServer, newBot } from "./bots/bots.js";
import { company } from "./company.js";
import { assign, flowOf, publish, step } from "./flows.js";
import { lineMailbox } from "./mail/line-servers.js";
import { until } from "./processes.js";

const MIB = 1 << 20;
const CUSTOMER = "ana@customer.test";
const WEIGHTS = [{ channel: "CHANNEL_EMAIL", points: 1 }];

/** As `until`, but it looks often enough for a measurement. */
async function soon(look) {
  for (const end = Date.now() + 60_000; Date.now() < end; await sleep(1)) if (look()) return look();
  throw new Error(`never seen: ${look}`);
}

/** An e-mail with a file that is large enough to need a part of the memory for e-mails. */
const rawMail = (to, text) =>
  [
    `From: ${CUSTOMER}\r\nTo: ${to}\r\nSubject: ${text}\r\nMessage-ID: <${text}@customer.test>`,
    'MIME-Version: 1.0\r\nContent-Type: multipart/mixed; boundary="part"\r\n',
    `--part\r\nContent-Type: text/plain\r\n\r\n${text}`,
    '--part\r\nContent-Type: application/pdf; name="a.pdf"\r\nContent-Transfer-Encoding: base64\r\n',
    `${`${"A".repeat(76)}\r\n`.repeat(3000)}--part--\r\n`,
  ].join("\r\n");

/** A company with an agent, an app whose flow asks a bot, and a rule that calls an HTTP endpoint. */
async function office(account, hangs) {
  const firm = await company(account, { weights: WEIGHTS });
  const agent = await firm.agent("Ana");
  const desk = await agent.desk();

  const endpoint = await botServer(() => !hangs && {});
  endpoint.connection = { service: "http", settings: { address: endpoint.url, auth: "none" }, credentials: {} };
  await saveRule(firm, "started", [action("call", await connect(firm, endpoint))]);
  const brain = await botServer(() => !hangs && { messages: [{ text: "From the bot" }] });
  const bot = await newBot(firm, { kind: "webhook", address: brain.url, time_limit_s: 120 });
  const exits = { solved: "person", hand_over: "person", silence: "person" };
  const steps = [step("bot", "bot", { bot: bot.name, pause_s: 0 }, exits), assign("person", "Billing")];
  const webhook = await botServer(() => !hangs && {});
  const app = await firm.app({ flow: await publish(firm, flowOf(steps)), webhook: webhook.url });

  async function mailbox(smtpHangs = hangs) {
    const { imap, smtp, address } = await lineMailbox(firm, { smtpHangs });
    function receive() {
      const text = randomUUID();
      imap.add({ raw: rawMail(address, text) });
      return soon(() => desk.threads.flatMap(({ messages }) => messages).find((one) => one.text === text));
    }
    return { imap, smtp, receive };
  }

  async function answer({ conversation, number: about }, bytes) {
    const query = new URLSearchParams({ domain: firm.domain, conversation, name: "a.pdf" });
    const headers = { cookie: agent.cookie, origin: account.web };
    const stored = await fetch(`${account.web}/api/uploads?${query}`, {
      method: "POST",
      body: Buffer.alloc(bytes),
      headers,
    });
    const { upload } = await stored.json();
    await desk.say(conversation, "Attached", { letter: { about, to: [CUSTOMER], subject: "File" }, uploads: [upload] });
  }

  return { firm, endpoint, brain, webhook, mailbox, answer, write: () => app.begin(randomUUID(), "Hello") };
}

/** An account whose servers work. It returns its tasks by name; each resolves when its result has arrived. */
export async function workingAccount(account) {
  const { firm, endpoint, webhook, mailbox, answer, write } = await office(account, false);
  const { smtp, receive } = await mailbox();
  let latest = await receive();
  const rule = await saveRule(firm, "manual", [action("call", endpoint, { path: "manual" })], { is_manual: true });

  async function increases(count, cause) {
    const before = count();
    await cause();
    await soon(() => count() > before);
  }

  return {
    async "a mail reaches the desk"() {
      latest = await receive();
    },
    "a mail with a file leaves": () =>
      increases(
        () => smtp.taken,
        () => answer(latest, MIB / 4),
      ),
    "a rule calls an HTTP endpoint": () =>
      increases(
        () => endpoint.requests.filter(({ path }) => path.endsWith("manual")).length,
        () => firm.admin.call("conversations/run-rule", { conversation: latest.conversation, rule }),
      ),
    "a bot's answer reaches an app": () =>
      increases(() => webhook.requests.filter(({ raw }) => raw.includes("From the bot")).length, write),
    async "a new bot learns and answers"() {
      const bot = await newBot(firm, {}, { answers: ANSWERS });
      assert.ok((await bot.ask("when do you open")).reply);
    },
  };
}

/** Makes an account wait for its mail servers, HTTP endpoints and bots. It returns a function that adds a sound mailbox. */
export async function hangingAccount(account, conversations) {
  const { endpoint, brain, mailbox, answer, write } = await office(account, true);
  const boxes = await Promise.all([mailbox(), mailbox(), mailbox()]);
  const mails = await Promise.all(boxes.map(({ receive }) => receive()));
  await Promise.all(mails.map((mail) => answer(mail, 22 * MIB)));
  await until(() => boxes.filter(({ smtp }) => smtp.begun).length >= 2);
  for (const { imap } of boxes) {
    const uid = imap.add({ size: 35 * MIB });
    await until(() => imap.listed === uid);
  }
  for (let count = 0; count < conversations; count++) await write();
  await until(() => endpoint.requests.length && brain.requests.length);
  return () => mailbox(false);
}
