// Counts the statements, transactions and returned rows that reach a PostgreSQL server, from the messages of its protocol.

import { connect, createServer } from "node:net";
import { FOR_GENERATOR } from "../load-generator.js";
import { defer, listen, postgres, serve } from "../processes.js";

const WRITES = /^(INSERT|UPDATE|DELETE)/;

/** Calls `take` with the type and body of each message that a server sends. */
function onMessages(socket, take) {
  let unread = Buffer.alloc(0);
  socket.on("data", (bytes) => {
    unread = Buffer.concat([unread, bytes]);
    while (unread.length >= 5) {
      const end = 1 + unread.readUInt32BE(1);
      if (unread.length < end) return;
      take(unread.toString("latin1", 0, 1), unread.subarray(5, end));
      unread = unread.subarray(end);
    }
  });
}

/** `BEGIN`, `SET` and `COMMIT` count as statements, and a statement outside a transaction counts as one. A commit is a
 * transaction that writes. */
export async function statementCounter(database) {
  const counts = { statements: 0, transactions: 0, commits: 0, rows: 0 };
  const server = createServer({ noDelay: true }, (client) => {
    const backend = connect({ host: "127.0.0.1", port: database.address.split(":")[1], noDelay: true });
    let [hasRun, hasWritten] = [false, false];
    onMessages(backend, (type, body) => {
      const isComplete = type === "C" || type === "E";
      const isOutsideTransaction = type === "Z" && String(body) === "I";
      if (type === "D") counts.rows += 1;
      if (isComplete) counts.statements += 1;
      if (isOutsideTransaction && hasRun) counts.transactions += 1;
      if (isOutsideTransaction && hasWritten) counts.commits += 1;
      hasWritten = !isOutsideTransaction && (hasWritten || (type === "C" && WRITES.test(body)));
      hasRun = isComplete || (hasRun && !isOutsideTransaction);
    });
    for (const [from, to] of [
      [client, backend],
      [backend, client],
    ]) {
      from.on("error", () => to.destroy()).pipe(to);
      defer(() => from.destroy());
    }
  });
  return { url: `postgres://centralita@127.0.0.1:${await listen(server)}/postgres?sslmode=disable`, counts };
}

/** A node and its tier on a database whose work is counted. */
export async function countedServer(args = []) {
  const database = await postgres();
  const { url, counts } = await statementCounter(database);
  const server = await serve({ args: ["--store", url, ...FOR_GENERATOR, ...args] });
  return { database, counts, web: server.web, link: await server.link() };
}
