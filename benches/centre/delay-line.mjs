// A relay on loopback that holds each answer of a server back.

import { connect, createServer } from "node:net";
import { listen } from "../../tier/tests/harness/processes.js";

/** Timers are late on a busy machine, so `meanMs` tells the delay that there really was. */
export async function delayLine(target, delayMs) {
  const [host, port] = target.split(":");
  let [count, sumMs] = [0, 0];
  const relay = createServer({ noDelay: true }, (client) => {
    const server = connect({ host, port, noDelay: true });
    // Timers of one length ring in the order of their setting.
    const later = (work) => setTimeout(work, delayMs);
    server.on("data", (bytes) => {
      const cameAt = performance.now();
      later(() => {
        count += 1;
        sumMs += performance.now() - cameAt;
        if (!client.write(bytes)) server.pause();
      });
    });
    server.on("close", () => later(() => client.end())).on("error", () => {});
    client.on("drain", () => server.resume());
    client.on("close", () => server.destroy()).on("error", () => {});
    client.pipe(server);
  });
  return { address: `127.0.0.1:${await listen(relay)}`, meanMs: () => sumMs / count };
}
