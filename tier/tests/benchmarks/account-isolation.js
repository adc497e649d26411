// Prints an account's median times alone, and while another account's mail servers, HTTP endpoints and bots hang.
// Usage: CENTRALITA=../target/release/centralita node tests/benchmarks/account-isolation.js [CONVERSATIONS]

import { setTimeout as sleep } from "node:timers/promises";
import { hangingAccount, workingAccount } from "../harness/account-isolation.js";
import { securedCluster } from "../harness/auth/secured-cluster.js";
import { setUp } from "../harness/company.js";
import { LOOPBACK } from "../harness/messaging/mock-provider.js";
import { cleanUp } from "../harness/processes.js";

/** Each round puts an e-mail on the desk, which watches 32 conversations at most. */
const ROUNDS = 13;
/** The neighbour's conversations that wait for its bot. The default is more than a touchpoint may run at once. */
const conversations = Number(process.argv[2] ?? 300);

async function medians(tasks, rounds) {
  const times = Object.values(tasks).map(() => []);
  for (let round = 0; round < rounds; round++) {
    for (const [at, task] of Object.values(tasks).entries()) {
      const began = performance.now();
      await task();
      times[at].push(performance.now() - began);
      // The work that follows one task must not count for the next.
      await sleep(50);
    }
  }
  return times.map((all) => all.sort((one, other) => one - other)[rounds >> 1]);
}

try {
  const cluster = await securedCluster();
  const { web } = await cluster.tier(LOOPBACK);
  const tasks = await workingAccount(await setUp(web, await cluster.link()));
  // A cold instance is slow, which would flatter the ratio.
  await medians(tasks, 3);
  const alone = await medians(tasks, ROUNDS);
  await hangingAccount(await setUp(web, await cluster.link(), "neighbour@example.com"), conversations);
  const beside = await medians(tasks, ROUNDS);

  console.log("| task | alone, ms | beside the hanging account, ms | ratio |\n| --- | --- | --- | --- |");
  for (const [at, name] of Object.keys(tasks).entries())
    console.log(
      `| ${name} | ${alone[at].toFixed(1)} | ${beside[at].toFixed(1)} | ${(beside[at] / alone[at]).toFixed(2)} |`,
    );
} finally {
  await cleanUp();
}
