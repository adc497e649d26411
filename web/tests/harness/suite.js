import { after, afterEach, before } from "node:test";
import { closePages } from "./browser.js";
import { closedCluster } from "./closed.js";
import { setUp } from "./company.js";
import { cleanUp, postgres } from "./processes.js";

/** A closed cluster, a tier and one account for a file's tests; each test makes its own domain. STORE=postgres runs them on PostgreSQL. */
export function sharedAccount({ args = [], env } = {}) {
  const account = {};
  before(async () => {
    const store = process.env.STORE === "postgres" ? ["--store", (await postgres()).url] : [];
    const cluster = await closedCluster({ store });
    const server = await cluster.tier(args, env);
    Object.assign(account, { cluster, server, store }, await setUp(server.web, await cluster.link()));
  });
  afterEach(closePages);
  after(cleanUp);
  return account;
}
