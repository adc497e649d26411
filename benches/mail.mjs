// Mails a second from IMAP to the inbox, and the time from a mail's arrival to a desk. See README.md.

import { readFileSync } from "node:fs";
import { connect } from "node:net";
import { delimiter, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { connect as connectTls } from "node:tls";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";

const inCheckout = (path) => fileURLToPath(new URL(`../${path}`, import.meta.url));
const { values: options } = parseArgs({
  options: {
    binary: { type: "string", default: inCheckout("target/release/centralita") },
    mails: { type: "string", default: "1000" },
    postgres: { type: "boolean", default: false },
  },
});
// The harness reads these as it loads.
process.env.CENTRALITA = resolve(options.binary);
process.env.PATH += delimiter + inCheckout("target/tools/bin");
const { company, relay, setUp } = await import("../tier/tests/harness/company.js");
const { LOOPBACK, mailServer, needsMail, SALES, SUPPORT } = await import("../tier/tests/harness/mail/servers.js");
const { cleanUp, defer, postgres, SQLITE, serve, until } = await import("../tier/tests/harness/processes.js");

const MAILS = Number(options.mails);
const SENDERS = 4;
const BARE_ROUNDS = 5;
const ARRIVALS = 200;
const ARRIVAL_GAP_MS = 75;
/** At four points a mail, each takes 25. A window watches at most 32. */
const DESKS = 9;
const PATIENCE_S = 300;
/** Places in /proc/PID/stat, after the name. */
const [USER_TICKS, SYSTEM_TICKS] = [11, 12];
const TICK_MS = 10;
const PARAGRAPH = "My order has not come yet, although it was promised for Friday. Where is it?\r\n".repeat(5);
const range = (length) => [...Array(length).keys()];
const quantile = (values, share) => values.toSorted((a, b) => a - b)[Math.ceil(share * values.length) - 1];

/** A new customer's mail, as text and HTML. */
const compose = (to, subject) =>
  [
    `From: Customer <${subject}@elsewhere.test>`,
    `To: ${to}`,
    `Subject: ${subject}`,
    `Date: ${new Date().toUTCString()}`,
    `Message-ID: <${subject}@client.test>`,
    "MIME-Version: 1.0",
    "Content-Type: multipart/alternative; boundary=part\r\n",
    "--part\r\nContent-Type: text/plain; charset=utf-8\r\n",
    `${PARAGRAPH}\r\n`.repeat(4),
    "--part\r\nContent-Type: text/html; charset=utf-8\r\n",
    `<p style="color:#333">${PARAGRAPH}</p>`.repeat(4),
    "--part--",
  ].join("\r\n");

/** Gives a function that writes a line, and waits for the answer's last line. The bytes before that are dropped. */
function dialogue(socket, lastLine, success) {
  defer(() => socket.destroy());
  const chunks = socket.setNoDelay().iterator();
  async function say(line) {
    if (line) socket.write(`${line}\r\n`);
    let tail = "";
    while (!lastLine.test(tail)) {
      const { value, done } = await chunks.next();
      if (done) throw new Error(`the server hung up: ${tail}`);
      tail = (tail + value.subarray(-1_000).toString("latin1")).slice(-1_000);
    }
    if (!success.test(tail)) throw new Error(`the server refuses: ${tail}`);
    return tail;
  }
  return say;
}

/** Gives a function that returns when Postfix has accepted a mail. */
async function sender(mail) {
  const say = dialogue(connect(mail.ports.smtp, mail.host), /^\d{3} .*\r\n/m, /^[23]/);
  for (const line of ["", "HELO client.test"]) await say(line);
  return async (to, subject) => {
    for (const line of ["MAIL FROM:<customer@elsewhere.test>", `RCPT TO:<${to}>`, "DATA"]) await say(line);
    await say(`${compose(to, subject)}\r\n.`);
  };
}

/** Connects, signs in and reads all mails by one command. It neither parses nor stores them. */
async function bareFetch(mail) {
  const began = performance.now();
  const socket = connectTls(mail.ports.imaps, mail.host, { ca: readFileSync(mail.ca) });
  const say = dialogue(socket, /^bare .*\r\n/m, /^bare OK/m);
  await say(`bare LOGIN ${SALES} ${mail.password}`);
  const count = Number((await say("bare EXAMINE INBOX")).match(/(\d+) EXISTS/)[1]);
  if (count === MAILS) await say("bare UID FETCH 1:* (UID BODY.PEEK[])");
  socket.destroy();
  return count === MAILS && MAILS / ((performance.now() - began) / 1_000);
}

async function fill(mail) {
  let next = 0;
  await Promise.all(
    range(SENDERS).map(async () => {
      const send = await sender(mail);
      while (next < MAILS) await send(SALES, `backlog${next++}`);
    }),
  );
  await until(() => bareFetch(mail), PATIENCE_S);
}

function processorMs({ child }) {
  const fields = readFileSync(`/proc/${child.pid}/stat`, "utf8").split(") ")[1].split(" ");
  return TICK_MS * (Number(fields[USER_TICKS]) + Number(fields[SYSTEM_TICKS]));
}

async function measureRate(mail, server, firm, agent) {
  const bareRates = [];
  for (const _ of range(BARE_ROUNDS)) bareRates.push(await bareFetch(mail));

  // The relay shows when the instance begins to connect.
  const line = await relay(`imaps://${mail.host}:${mail.ports.imaps}`);
  let began;
  line.tap = () => {
    began ??= performance.now();
  };
  const usedBefore = processorMs(server);
  const mode = { simplified: { queues: [firm.support] } };
  await mail.touchpoint(firm, { address: SALES, mode, imap_port: Number(new URL(line.url).port) });
  // A page beyond the last has only the count, and costs the instance little.
  const filter = { after: [Number.MAX_SAFE_INTEGER, ""] };
  await until(async () => (await agent.call("conversations/inbox", { filter })).count >= MAILS, PATIENCE_S);
  const [rate, bare] = [MAILS / ((performance.now() - began) / 1_000), quantile(bareRates, 0.5)];
  console.log(`${MAILS} mails of ${compose(SALES, "backlog0").length} bytes`);
  console.log(`bare IMAP fetch: ${bare.toFixed(0)} a second (rounds: ${bareRates.map(Math.round).join(", ")})`);
  console.log(
    `IMAP to the inbox: ${rate.toFixed(0)} a second, ${(rate / bare).toFixed(3)} of the bare rate (aim: 0.5)`,
  );
  console.log(`processor time: ${((processorMs(server) - usedBefore) / MAILS).toFixed(1)} ms a mail`);
}

async function measureArrival(mail, firm, agents) {
  const desks = await Promise.all(agents.map((agent) => agent.desk()));
  const [acceptedAt, shownAt] = [new Map(), new Map()];
  const watch = setInterval(() => {
    for (const { summary, messages } of desks.flatMap(({ threads }) => threads))
      if (!shownAt.has(summary?.subject) && messages.some(({ kind }) => kind === "text"))
        shownAt.set(summary.subject, performance.now());
  }, 5);
  defer(() => clearInterval(watch));
  await mail.touchpoint(firm);
  const send = await sender(mail);
  // Not counted: it shows that the mailbox is being read.
  await send(SUPPORT, "first");
  await until(() => shownAt.size);

  const began = performance.now();
  for (const number of range(ARRIVALS)) {
    await sleep(Math.max(0, began + number * ARRIVAL_GAP_MS - performance.now()));
    await send(SUPPORT, `arrival${number}`);
    acceptedAt.set(`arrival${number}`, performance.now());
  }
  await until(() => shownAt.size > ARRIVALS, PATIENCE_S);
  const waits = [...acceptedAt].map(([subject, at]) => shownAt.get(subject) - at);
  const [median, p99] = [0.5, 0.99].map((share) => Math.round(quantile(waits, share)));
  console.log(`arrival to a desk, ${ARRIVALS} mails: median ${median} ms, p99 ${p99} ms (aim: 2000)`);
}

try {
  if (needsMail.skip) throw new Error(needsMail.skip);
  const store = options.postgres ? ["--store", (await postgres()).url] : SQLITE;
  const [mail, server] = [await mailServer(), await serve({ store, args: LOOPBACK })];
  const account = await setUp(server.web, await server.link());
  const firm = await company(account, { weights: [{ channel: "CHANNEL_EMAIL", points: 4 }] });
  const agents = await Promise.all(range(DESKS).map((number) => firm.agent(`Agent ${number}`)));
  await fill(mail);
  await measureRate(mail, server, firm, agents[0]);
  await measureArrival(mail, firm, agents);
} finally {
  await cleanUp();
}
