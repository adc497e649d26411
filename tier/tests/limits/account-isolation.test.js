// One account's hanging servers do not hold up another's work. `benchmarks/account-isolation.js` times the same tasks.

import assert from "node:assert/strict";
import { before, describe, it } from "node:test";
import { hangingAccount, workingAccount } from "../harness/account-isolation.js";
import { setUp } from "../harness/company.js";
import { LOOPBACK } from "../harness/messaging/mock-provider.js";
import { sharedAccount } from "../harness/shared-account.js";

const account = sharedAccount({ args: LOOPBACK });

describe("while an account's mail servers, HTTP endpoints and bots hang", { concurrency: true }, () => {
  let tasks, addSoundMailbox;
  before(async () => {
    tasks = await workingAccount(account);
    const neighbour = await setUp(account.web, await account.cluster.link(), "neighbour@example.com");
    addSoundMailbox = await hangingAccount(neighbour, 12);
  });

  it("another account's mail, files, HTTP calls and bots go through", async () => {
    const failure = ([name, task]) =>
      task().then(
        () => [],
        (error) => [`${name}: ${error.message}`],
      );
    assert.deepEqual((await Promise.all(Object.entries(tasks).map(failure))).flat(), []);
  });

  it("its own sound mailbox is still read", async () => {
    const { receive } = await addSoundMailbox();
    assert.equal((await receive()).files.length, 1);
  });
});
