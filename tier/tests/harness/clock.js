// The tier's clock, which a debug build lets a test move forward.

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { company, PASSWORD, setUp, signIn, user } from "./company.js";
import { folder, serve, until } from "./processes.js";

export const HOUR_MS = 3_600_000;

/** A company on a server of its own. */
export async function companyWithClock(args, store, settings) {
  const file = join(folder(), "clock");
  const server = await serve({ args, store, env: { TEST_CLOCK_FILE: file } });
  const account = await setUp(server.web, await server.link());
  const firm = await company(account, settings);
  let aheadMs = 0;
  let { cookie } = account;
  const newSession = (email = "admin@example.com") => signIn(server.web, "password", { email, password: PASSWORD });

  /** The time on the staff's page. It has none once the clock has ended the session. */
  async function shown() {
    const page = await fetch(server.web, { headers: { cookie } });
    const now = (await page.text()).match(/"now":(\d+)/)?.[1];
    if (!now) cookie = await newSession();
    return Number(now);
  }

  return Object.assign(firm, {
    web: server.web,
    now: () => Date.now() + aheadMs,
    /** A user with a new session, for a test whose days outlast the old one. */
    signInAgain: async (email) => user({ web: server.web, cookie: await newSession(email) }, firm.domain),
    async advance(ms) {
      aheadMs += ms;
      const wanted = firm.now();
      writeFileSync(file, `${aheadMs}`);
      await until(async () => (await shown()) >= wanted);
    },
  });
}
