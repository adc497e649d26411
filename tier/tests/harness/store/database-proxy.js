// An address in front of database servers, as a proxy or a floating IP address is.

import { connect, createServer } from "node:net";
import { defer, listen } from "../processes.js";

export async function databaseProxy(first) {
  const calls = new Set();
  let target = first;
  const port = await listen(
    createServer({ noDelay: true }, (client) => {
      const server = connect({ host: "127.0.0.1", port: target.address.split(":")[1], noDelay: true });
      const call = { ends: [client, server], isSilent: false };
      calls.add(call);
      for (const [from, to] of [call.ends, call.ends.toReversed()]) {
        from.on("data", (bytes) => call.isSilent || to.write(bytes));
        from.on("error", () => {}).on("close", () => call.isSilent || to.end());
      }
    }),
  );
  defer(() => {
    for (const { ends } of calls) for (const end of ends) end.destroy();
  });
  return {
    url: `postgres://centralita@127.0.0.1:${port}/postgres`,
    /** Applies to new connections. */
    leadTo(database) {
      target = database;
    },
    /** The current connections stay open, and pass nothing more. */
    silence() {
      for (const call of calls) call.isSilent = true;
    },
  };
}
