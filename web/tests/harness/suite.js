import { after, afterEach, before } from "node:test";
import { closePages } from "./browser.js";
import { setUp } from "./company.js";
import { cleanUp, postgres, serve } from "./processes.js";

/** One server and one account for a file's tests; each test makes its own domain. STORE=postgres runs them on PostgreSQL. */
export function sharedAccount({ args = [], env } = {}) {
  const account = {};
  before(async () => {
    const store = process.env.STORE === "postgres" ? ["--store", (await postgres()).url] : [];
    const server = await serve({ args: [...store, ...args], env });
    Object.assign(account, { server, store }, await setUp(server.web, await server.link()));
  });
  afterEach(closePages);
  after(cleanUp);
  return account;
}
