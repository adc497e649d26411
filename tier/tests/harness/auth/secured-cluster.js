// A node that requires TLS and tokens, and instances of the tier in front of it.

import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { folder, freeAddress, newStore, start, succeed } from "../processes.js";

/** `store` has the store's flags, by default those of a new one; `args` are further ones of the node, and `env` its variables. */
export async function securedCluster({ store, args = [], env } = {}) {
  store ??= await newStore({ isMigrated: true });
  const [dir, data, address] = [folder(), folder(), await freeAddress()];
  const file = (name) => join(dir, name);
  const keys = ["--keys", file("keys.json")];
  const newKey = (name) =>
    succeed("token", "key", "--key", file(name), ...keys, "--role", "administrator,supervisor,agent,service");
  const certify = (kind) => succeed("certs", kind, "--dir", dir, "--host", "127.0.0.1");
  await succeed("certs", "ca", "--dir", dir);
  await certify("node");
  await certify("web");
  await newKey("tier.key");
  await succeed("token", "key", "--key", file("operator.key"), ...keys);
  writeFileSync(
    file("token"),
    await succeed("token", "issue", "--key", file("operator.key"), "--role", "operator", "--name", "test"),
  );

  const trust = ["--tls-ca", file("ca.crt")];
  const tls = (name) => ["--tls-cert", file(`${name}.crt`), "--tls-key", file(`${name}.key`)];
  const shared = ["--data", data, ...store, ...trust, "--token-signing-key", file("tier.key")];
  const own = ["--listen", address, "--shards", "1", "--token-keys", file("keys.json")];
  const node = await start(["serve", ...own, ...shared, ...tls("node"), ...args], env);
  const ctl = (...words) => succeed("ctl", "--target", address, ...trust, "--token-file", file("token"), ...words);
  const operate = (...words) => succeed("store", ...words, "--data", data, ...store);
  return {
    node,
    store,
    file,
    newKey,
    certify,
    tls,
    ctl,
    operate,
    async tier(more = [], env = {}) {
      const tier = await start(["web", "--cluster", address, "--web", await freeAddress(), ...shared, ...more], env);
      return Object.assign(tier, { data, store });
    },
    /** The setup link of a new account. */
    async link() {
      const [account] =
        (await ctl("create", "account", crypto.randomUUID())).match(/acct_\d+/) ?? assert.fail("no account");
      return operate("link", "--account", account);
    },
  };
}
