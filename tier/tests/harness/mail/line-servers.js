// Small stand-ins for IMAP and SMTP servers, for tests that are not about e-mail itself.

import { randomUUID } from "node:crypto";
import { createServer } from "node:net";
import { createInterface } from "node:readline";
import { defer, listen } from "../processes.js";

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

/** A touchpoint with servers of its own. Further options are its settings. */
export async function lineMailbox(firm, { smtpHangs = false, mode = firm.offered, ...more } = {}) {
  const [imap, smtp] = [await imapServer(), await smtpServer(smtpHangs)];
  const address = `${randomUUID()}@centre.test`;
  const routing = { address, channel: "CHANNEL_EMAIL", ...mode };
  const { id: touchpoint } = await firm.admin.call("Admin/CreateTouchpoint", { settings: routing });
  const settings = {
    address,
    ...{ imap_host: "127.0.0.1", imap_port: imap.port, imap_security: "plain" },
    ...{ smtp_host: "127.0.0.1", smtp_port: smtp.port, smtp_security: "plain" },
    ...more,
  };
  await firm.admin.call("entrances/save", {
    touchpoint,
    channel: "email",
    settings,
    credentials: { password: "secret" },
  });
  return { imap, smtp, address };
}
