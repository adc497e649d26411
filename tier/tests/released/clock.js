// A server whose clock goes on from the time of a recording. Runs, jobs, logs and sessions expire, and some of their times
// are encrypted, so the test cannot move them in the store.

import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { folder, onPath } from "../harness/processes.js";

export const needsFaketime = { skip: !onPath("faketime") && "faketime is not installed" };

/** `env` is the server's environment. `skip` moves the tier's clock forward, once. */
export function clockAt(unixMs) {
  const start = new Date(unixMs).toISOString().slice(0, 19).replace("T", " ");
  const file = join(folder(), "clock");
  // The command itself would fork, and leave the server behind.
  const library = execFileSync("faketime", ["-m", "-f", "+0", "printenv", "LD_PRELOAD"], { encoding: "utf8" });
  return {
    env: {
      LD_PRELOAD: library.trim(),
      FAKETIME: `@${start}`,
      TZ: "UTC",
      FAKETIME_DONT_FAKE_MONOTONIC: "1",
      TEST_CLOCK_FILE: file,
    },
    skip: (seconds) => writeFileSync(file, `${1000 * seconds}`),
  };
}
