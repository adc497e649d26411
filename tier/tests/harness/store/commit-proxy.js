// A proxy before PostgreSQL that ends a connection at a chosen commit, so that its client never learns the outcome.

import { connect, createServer } from "node:net";
import { defer, listen } from "../processes.js";

const COMMIT = Buffer.from("Q\0\0\0\x0bCOMMIT\0");
/** The server's confirmation of a commit. */
const COMMITTED = Buffer.from("C\0\0\0\x0bCOMMIT\0");

export async function commitProxy(database) {
  let plan;
  const server = createServer({ noDelay: true }, (client) => {
    const backend = connect({ host: "127.0.0.1", port: database.address.split(":")[1], noDelay: true });
    let doomed, markedPlan;
    function cut({ resolve }) {
      client.destroy();
      backend.destroy();
      resolve(true);
    }
    client.on("data", (bytes) => {
      if (plan && bytes.includes(plan.text)) markedPlan = plan;
      const isCounted = plan && plan === markedPlan && bytes.subarray(-COMMIT.length).equals(COMMIT);
      if (isCounted && --plan.remaining === 0) {
        [doomed, plan] = [plan, undefined];
        if (!doomed.takesEffect) return cut(doomed);
      }
      backend.write(bytes);
    });
    backend.on("data", (bytes) => (doomed && bytes.includes(COMMITTED) ? cut(doomed) : client.write(bytes)));
    for (const [from, to] of [
      [client, backend],
      [backend, client],
    ]) {
      from.on("error", () => {}).on("close", () => to.end());
      defer(() => from.destroy());
    }
  });
  return {
    url: `postgres://centralita@127.0.0.1:${await listen(server)}/postgres?sslmode=disable`,
    /**
     * Loses the answer to the commit with a number, counted from 1 and from now. It resolves to whether that came.
     * With `text`, only the commits of connections that have sent it count.
     */
    lose: (number, takesEffect, text = "") =>
      new Promise((resolve) => {
        plan = { remaining: number, takesEffect, text, resolve };
      }),
    /** Loses no further commit. */
    disarm() {
      plan?.resolve(false);
      plan = undefined;
    },
  };
}
