import { after, afterEach, before } from "node:test";
import { securedCluster } from "./auth/secured-cluster.js";
import { closePages } from "./browser/chromium.js";
import { setUp } from "./company.js";
import { cleanUp } from "./processes.js";

/** A closed cluster, a tier and one account for a file's tests; each test makes its own domain. `node` has the node's options. */
export function sharedAccount({ args = [], env, node } = {}) {
  const account = {};
  before(async () => {
    const cluster = await securedCluster(node);
    const server = await cluster.tier(args, env);
    Object.assign(account, { cluster, server, store: cluster.store }, await setUp(server.web, await cluster.link()));
  });
  afterEach(closePages);
  after(cleanUp);
  return account;
}
