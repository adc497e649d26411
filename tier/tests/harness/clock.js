// The tier's clock, which a debug build lets a test move forward.

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { company, PASSWORD, setUp, signIn, user } from "./company.js";
import { folder, serve } from "./processes.js";
import { settleWith } from "./settle.js";

export const HOUR_MS = 3_600_000;
/** The jobs of a killed instance wait this long for another. */
export const JOB_LEASE_MS = 20_000;

/** A company on a server of its own. */
export async function companyWithClock(args, store, settings) {
  const file = join(folder(), "clock");
  const env = { TEST_CLOCK_FILE: file };
  const server = await serve({ args, store, env });
  const account = await setUp(server.web, await server.link());
  const firm = await company(account, settings);
  let aheadMs = 0;
  const newSession = (email = "admin@example.com") => signIn(server.web, "password", { email, password: PASSWORD });

  return Object.assign(firm, {
    server,
    /** A further instance needs this to follow the clock. */
    env,
    web: server.web,
    now: () => Date.now() + aheadMs,
    /** A user with a new session, for a test whose days outlast the old one. */
    signInAgain: async (email) => user({ web: server.web, cookie: await newSession(email) }, firm.domain),
    /** Moves the clock, and waits for the work that this makes due. */
    async advance(ms) {
      aheadMs += ms;
      writeFileSync(file, `${aheadMs}`);
      await settleWith({ notBefore: firm.now() }, server.web);
    },
  });
}
