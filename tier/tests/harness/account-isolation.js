// Two accounts at one instance: one does its ordinary work, and all servers of the other hang.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { createServer } from "node:net";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import { action, connect, saveRule } from "./automations/rules.js";
import { ANSWERS, botServer, newBot } from "./bots/bots.js";
import { company } from "./company.js";
import { assign, flowOf, publish, step } from "./flows.js";
import { defer, listen, until } from "./processes.js";

const MIB = 1 << 20;
const CUSTOMER = "ana@customer.test";
const WEIGHTS = [{ channel: "CHANNEL_EMAIL", points: 1 }];

/** As `until`, but it looks often enough for a measurement. */
async function soon(look) {
  for (const end = Date.now() + 60_000; Date.now() < end; await sleep(1)) if (look()) return look();
  throw new Error(`never seen: ${look}`);
}

/** A server of a protocol of lines. `session` gets a connection, and returns the reader of its lines. */
const lineServer = (greeting, session) =>
  listen(
    createServer({ noDelay: true }, (socket) => {
      defer(() => socket.destroy());
      socket.on("error", () => {}).write(`${greeting}\r\n`);
      const reply = (text) => socket.write(`${text}\r\n`);
      createInterface({ input: socket, crlfDelay: Infinity })
        .on("error", () => {})
        .on("line", session(reply, socket));
    }),
  );

/** An e-mail without `raw` is announced with its size, and its download never ends. */
async function imapServer() {
  const mails = [];
  const server = { listed: 0 };
  /** One function for each connection in IDLE. Another connection may be saving a copy of a sent e-mail. */
  const idlers = new Set();
  const date = new Date().toUTCString().replace(/^\w+, (\d+) (\w+) (\d+) (\S+) GMT$/, "$1-$2-$3 $4 +0000");
  server.port = await lineServer("* OK ready", (reply, socket) => {
    let idleTag;
    let known = 0;
    const announce = () => known < mails.length && reply(`* ${mails.length} EXISTS`);
    socket.on("close", () => idlers.delete(announce));
    return (line) => {
      const [tag, command, verb, set] = line.split(" ");
      idlers.delete(announce);
      if (line === "DONE") return reply(`${idleTag} OK done`);
      if (command === "IDLE") {
        idleTag = tag;
        reply("+ idling");
        idlers.add(announce);
        return announce();
      }
      if (command === "CAPABILITY") reply("* CAPABILITY IMAP4rev1 IDLE");
      if (command === "EXAMINE") reply("* OK [UIDVALIDITY 1] ok\r\n* OK [UIDNEXT 1] ok");
      if (verb === "SEARCH") {
        known = mails.length;
        reply(["* SEARCH", ...mails.map((_, at) => at + 1)].join(" "));
      }
      for (const uid of verb === "FETCH" ? set.split(",") : []) {
        const { raw, size = raw.length } = mails[uid - 1];
        if (line.includes("RFC822.SIZE")) {
          server.listed = Number(uid);
          reply(`* ${uid} FETCH (UID ${uid} RFC822.SIZE ${size} INTERNALDATE "${date}")`);
        } else if (raw) reply(`* ${uid} FETCH (UID ${uid} BODY[] {${size}}\r\n${raw})`);
        else return;
      }
      reply(`${tag} OK done`);
    };
  });
  server.add = (mail) => {
    mails.push(mail);
    for (const announce of idlers) announce();
    return mails.length;
  };
  return server;
}

async function smtpServer(hangs) {
  const server = { begun: 0, taken: 0 };
  server.port = await lineServer("220 ready", (reply, socket) => {
    let isInData = false;
    return (line) => {
      if (isInData && line !== ".") return;
      if (isInData) server.taken++;
      isInData = line === "DATA";
      if (line.startsWith("EHLO")) return reply("250-hello\r\n250 AUTH PLAIN");
      if (line.startsWith("AUTH")) return reply("235 ok");
      if (!isInData) return reply("250 ok");
      server.begun++;
      reply("354 go on");
      if (hangs) socket.pause();
    };
  });
  return server;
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
    const [imap, smtp] = [await imapServer(), await smtpServer(smtpHangs)];
    const address = `${randomUUID()}@centre.test`;
    const routing = { address, channel: "CHANNEL_EMAIL", ...firm.offered };
    const { id: touchpoint } = await firm.admin.call("Admin/CreateTouchpoint", { settings: routing });
    const settings = {
      address,
      ...{ imap_host: "127.0.0.1", imap_port: imap.port, imap_security: "plain" },
      ...{ smtp_host: "127.0.0.1", smtp_port: smtp.port, smtp_security: "plain" },
    };
    await firm.admin.call("entrances/save", {
      touchpoint,
      channel: "email",
      settings,
      credentials: { password: "secret" },
    });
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
