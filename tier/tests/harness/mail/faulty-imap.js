// A small IMAP server that fails on single e-mails, which Dovecot cannot be made to do.

import { createServer } from "node:net";
import { createInterface } from "node:readline";
import { listen } from "../processes.js";

const literal = (text) => `{${Buffer.byteLength(text)}}\r\n${text}`;

/**
 * An e-mail's `fault` is "no body", which leaves out its content and headers; "refused", which ends the answer with NO;
 * "unlisted", which leaves it out of every answer; or "cut", which breaks the connection.
 */
export async function faultyMailbox(firm, settings = {}) {
  const mails = [];
  const [, day, month, year, time] = new Date().toUTCString().split(" ");

  function item({ from, subject, text, headers, fault }, wanted) {
    const head = `${[`From: ${from}`, `Subject: ${subject}`, ...headers].join("\r\n")}\r\n\r\n`;
    if (wanted.includes("SIZE")) return ` RFC822.SIZE 500 INTERNALDATE "${day}-${month}-${year} ${time} +0000"`;
    if (wanted.includes("ENVELOPE"))
      return ` ENVELOPE (NIL "${subject}" ((NIL NIL "${from.replace("@", '" "')}")) NIL NIL NIL NIL NIL NIL NIL)`;
    if (fault === "no body") return "";
    return wanted.includes("HEADER") ? ` BODY[HEADER] ${literal(head)}` : ` BODY[] ${literal(head + text)}`;
  }

  function serve(socket) {
    const say = (line) => socket.write(`${line}\r\n`);
    let idleTag;

    function answer(line) {
      const [tag, command, kind, set] = line.split(" ");
      if (tag === "DONE") return say(`${idleTag} OK done`);
      if (command === "IDLE") {
        idleTag = tag;
        setTimeout(() => say(`* ${mails.length} EXISTS`), 200);
        return say("+ idling");
      }
      if (command === "CAPABILITY") say("* CAPABILITY IMAP4rev1 IDLE");
      if (command === "EXAMINE") say("* OK [UIDVALIDITY 1] valid\r\n* OK [UIDNEXT 1] next");
      if (kind === "SEARCH") say(["* SEARCH", ...mails.map((_, index) => index + 1)].join(" "));
      for (const uid of kind === "FETCH" ? set.split(",") : []) {
        const mail = mails[uid - 1];
        if (line.includes("[]") && mail.fault === "cut") return socket.destroy();
        if (line.includes("[]") && mail.fault === "refused") return say(`${tag} NO cannot convert the message`);
        if (mail.fault !== "unlisted") say(`* ${uid} FETCH (UID ${uid}${item(mail, line)})`);
      }
      say(`${tag} OK done`);
    }

    socket.on("error", () => {});
    createInterface({ input: socket })
      .on("line", answer)
      .on("error", () => {});
    say("* OK ready");
  }

  const port = await listen(createServer({ noDelay: true }, serve));
  const address = "help@shop.test";
  const { id: touchpoint } = await firm.admin.call("Admin/CreateTouchpoint", {
    settings: { address, channel: "CHANNEL_EMAIL", ...firm.offered },
  });
  const servers = {
    imap_host: "127.0.0.1",
    imap_port: port,
    imap_security: "plain",
    smtp_host: "127.0.0.1",
    smtp_port: port,
  };
  await firm.admin.call("entrances/save", {
    touchpoint,
    channel: "email",
    settings: { address, ...servers, ...settings },
    credentials: { password: "secret" },
  });
  return {
    /** Returns the mail, whose `fault` can be changed later. */
    add(subject, more) {
      mails.push({ from: "ines@home.test", subject, text: "Hello", headers: [], ...more });
      return mails.at(-1);
    },
  };
}
