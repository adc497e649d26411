// An apply is interrupted while its request for a queue is on its way to the cluster, and that request arrives late.

import assert from "node:assert/strict";
import { connect, createServer } from "node:net";
import { afterEach, describe, it } from "node:test";
import { setUp } from "../harness/company.js";
import { cleanUp, folder, freeAddress, listen, needsPostgres, postgres, start, until } from "../harness/processes.js";
import { commandWith, emptyWorkspace, folderOf } from "./configuration-files.js";

const NAMES = ["Billing", "Delayed", "Support"];
const FILES = { "queues.json": NAMES.map((name) => ({ name })) };

/** A network to the node. It holds back the first request that contains a text, and loses the rest of its connection. */
async function delayingNetwork(node, text) {
  const network = {};
  const server = createServer({ noDelay: true }, (client) => {
    const upstream = connect({ host: "127.0.0.1", port: node.split(":")[1], noDelay: true }).unref();
    let isHeld = false;
    upstream.on("data", (bytes) => client.write(bytes)).on("error", () => {});
    client.on("error", () => {});
    client.on("data", (bytes) => {
      if (isHeld) return;
      if (network.deliver || !bytes.includes(text)) return upstream.write(bytes);
      isHeld = true;
      network.deliver = () => new Promise((resolve) => upstream.write(bytes, resolve));
    });
  });
  return Object.assign(network, { address: `127.0.0.1:${await listen(server)}` });
}

/** Starts an apply at one of two instances, and returns once its request for the second queue is held back. */
async function delayedApply() {
  const [database, node] = [await postgres(), await freeAddress()];
  const network = await delayingNetwork(node, "Delayed");
  await start(["serve", "--data", folder(), "--shards", "1", "--listen", node, "--advertise", network.address]);
  const shared = ["--cluster", network.address, "--store", database.url, "--data", folder()];
  const instance = async () => start(["web", "--web", await freeAddress(), ...shared]);
  const healthy = await instance();
  const { admin, api, config } = await emptyWorkspace(await setUp(healthy.web, await healthy.link()));
  const server = await instance();
  const outcome = commandWith(server.web, api.secret).run(["config", "apply", folderOf(FILES)]);
  await until(() => network.deliver);
  const queueNames = async () => (await admin.call("Admin/ListQueues")).queues.map(({ settings }) => settings.name);
  assert.deepEqual(await queueNames(), ["Billing"]);

  async function finishAndDeliver() {
    await config.apply(FILES);
    await network.deliver();
    // The node takes this after the late request.
    await admin.call("Admin/CreateQueue", { settings: { name: "Last" } });
    assert.deepEqual(await queueNames(), [...NAMES, "Last"]);
  }
  return { server, outcome, finishAndDeliver };
}

describe("the next apply finishes the work, and the late request creates no second queue", needsPostgres, () => {
  afterEach(cleanUp);

  it("after a server is killed", async () => {
    const { server, outcome, finishAndDeliver } = await delayedApply();
    await server.stop();
    assert.match((await outcome).said, /run this again to make the rest/);
    await finishAndDeliver();
  });

  it("after a server has frozen, whose apply stops when it wakes", async () => {
    const { server, outcome, finishAndDeliver } = await delayedApply();
    server.child.kill("SIGSTOP");
    await finishAndDeliver().finally(() => server.child.kill("SIGCONT"));
    assert.notEqual((await outcome).status, 0);
  });

  it("after the cluster has not answered in time", async () => {
    const { outcome, finishAndDeliver } = await delayedApply();
    assert.match((await outcome).said, /queues 'Delayed': .*the next apply continues/);
    await finishAndDeliver();
  });
});
