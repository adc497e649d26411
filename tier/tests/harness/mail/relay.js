// A way to the real mail server that can fail. It takes plain SMTP, so that it sees where an e-mail ends.

import { readFileSync } from "node:fs";
import { createServer } from "node:net";
import { connect } from "node:tls";
import { listen } from "../processes.js";
import { SALES } from "./servers.js";

const FINAL_DOT = "\r\n.\r\n";

/** The connection of an account at the mail server itself, for `connect`. */
export function mailAccount(mail, from = SALES) {
  const { smtp_host, smtp_port, authority } = mail.settings(from);
  const settings = { from, smtp_host, smtp_port, authority };
  return { connection: { service: "mail", settings, credentials: { password: "secret" } } };
}

/**
 * `fault` is asked once for each session. It gives nothing; "down", which greets with 421; "cut", which breaks the
 * connection at DATA; or "lost", which breaks it in place of the server's answer to the final dot.
 */
export async function mailRelay(mail) {
  const happened = [];
  const relay = { fault: () => undefined, count: (fault) => happened.filter((one) => one === fault).length };

  function serve(client) {
    const fault = relay.fault();
    client.on("error", () => {});
    if (fault === "down") return happened.push(fault) && client.end("421 try again later\r\n");
    const server = connect({ host: "127.0.0.1", port: mail.ports.submissions, ca: readFileSync(mail.ca) });
    const cut = () => happened.push(fault) && client.destroy();
    let tail = "";
    client.on("data", (bytes) => {
      tail = (tail + bytes.toString("latin1")).slice(-8);
      return fault === "cut" && tail.endsWith("DATA\r\n") ? cut() : server.write(bytes);
    });
    server.on("data", (bytes) => (fault === "lost" && tail.endsWith(FINAL_DOT) ? cut() : client.write(bytes)));
    server.on("error", () => {}).on("close", () => client.end());
    client.on("close", () => server.end());
  }

  const { connection } = mailAccount(mail);
  Object.assign(connection.settings, { smtp_port: await listen(createServer(serve)), smtp_security: "plain" });
  return Object.assign(relay, { connection });
}
