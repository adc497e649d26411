// A plain SMTP server that keeps the product's own e-mails.

import { createServer } from "node:net";
import { createInterface } from "node:readline";
import { listen } from "../processes.js";

const unquoted = (text) =>
  Buffer.from(
    text.replaceAll("=\n", "").replace(/=([0-9A-F]{2})/g, (_, hex) => String.fromCharCode(Number.parseInt(hex, 16))),
    "latin1",
  ).toString();

function parsed(to, lines) {
  const [head, body] = [lines.slice(0, lines.indexOf("")), lines.slice(lines.indexOf("") + 1)].map((part) =>
    part.join("\n"),
  );
  if (/base64/i.test(head)) return { to, head, text: Buffer.from(body, "base64").toString() };
  return { to, head, text: /quoted-printable/i.test(head) ? unquoted(body) : body };
}

/** `url` is the value of `--smtp`. `onSession` is given each new socket. */
export async function smtpSink(onSession = () => {}) {
  const mails = [];
  const port = await listen(
    createServer((socket) => {
      let [to, lines] = [[], undefined];
      const reply = (text) => socket.write(`${text}\r\n`);
      socket.on("error", () => {});
      onSession(socket);
      reply("220 ready");
      createInterface({ input: socket, crlfDelay: Infinity })
        .on("error", () => {})
        .on("line", (line) => {
          if (lines && line !== ".") return lines.push(line);
          if (lines) mails.push(parsed(to.splice(0), lines));
          if (line.startsWith("EHLO")) return reply("250-hello\r\n250 AUTH PLAIN");
          if (line.startsWith("AUTH")) return reply("235 ok");
          if (line.startsWith("RCPT")) to.push(line.match(/<(.*)>/)[1]);
          lines = line === "DATA" ? [] : undefined;
          reply(lines ? "354 go on" : "250 ok");
        });
    }),
  );
  return { mails, port, url: `smtp://127.0.0.1:${port}?from=desk@centre.test&tls=off` };
}
