// An SMTP server that a test can make fail, and that reads its e-mails with Python's own parser.

import { execFileSync } from "node:child_process";
import { createServer } from "node:net";
import { createInterface } from "node:readline";
import { listen, until } from "../processes.js";

const READ = `
import base64, email, email.policy, json, sys
mail = email.message_from_binary_file(sys.stdin.buffer, policy=email.policy.strict)
body = lambda kind: mail.get_body((kind,)).get_content()
files = [
    {"name": part.get_filename(), "bytes": base64.b64encode(part.get_payload(decode=True)).decode()}
    for part in mail.iter_attachments()
]
json.dump({"headers": mail.keys(), "subject": mail["subject"], "text": body("plain"), "html": body("html"), "files": files}, sys.stdout)
`;

function read(source) {
  const mail = JSON.parse(execFileSync("python3", ["-c", READ], { input: source, maxBuffer: 1 << 26 }));
  return { ...mail, files: mail.files.map(({ name, bytes }) => ({ name, bytes: Buffer.from(bytes, "base64") })) };
}

/** `url` is the value of `--smtp`. */
export async function reportSmtpSink() {
  const taken = [];
  const postbox = {
    /** The answer to RCPT by address, if it is not 250. */
    refusals: new Map(),
    /** The addresses whose mail is taken without an answer. */
    silent: new Set(),
    count: (address) => taken.filter(({ to }) => to === address).length,
    /** Waits for an address's mail with this number, from 1. */
    async mail(address, number = 1) {
      return read((await until(() => taken.filter(({ to }) => to === address)[number - 1])).source);
    },
  };
  const serve = (socket) => {
    let [to, lines] = ["", undefined];
    const reply = (text) => socket.write(`${text}\r\n`);
    function hear(line) {
      if (lines && line !== ".") return lines.push(line.replace(/^\./, ""));
      if (lines) {
        taken.push({ to, source: lines.join("\r\n") });
        lines = undefined;
        return postbox.silent.has(to) || reply("250 ok");
      }
      if (line.startsWith("RCPT")) {
        to = line.match(/<(.*)>/)[1];
        return reply(postbox.refusals.get(to) ?? "250 ok");
      }
      if (line === "DATA") lines = [];
      reply(lines ? "354 go on" : "250 ok");
    }
    socket.on("error", () => {});
    reply("220 ready");
    createInterface({ input: socket, crlfDelay: Infinity })
      .on("error", () => {})
      .on("line", hear);
  };
  const port = await listen(createServer(serve));
  return Object.assign(postbox, { url: `smtp://127.0.0.1:${port}?from=desk@centre.test&tls=off` });
}
