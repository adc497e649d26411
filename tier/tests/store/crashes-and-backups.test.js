import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, describe, it } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { company, persist, relay, setUp, socket, user } from "../harness/company.js";
import {
  allowError,
  cleanUp,
  defer,
  folder,
  freeAddress,
  needsPostgres,
  newStore,
  postgres,
  run,
  serve,
  start,
  until,
} from "../harness/processes.js";

/** Half are chats, and half an app's. */
const CONVERSATIONS = Number(process.env.CONVERSATIONS ?? 80);
/** Both sides of each conversation write twice during each kill. */
const MESSAGES_PER_KILL = 4 * CONVERSATIONS;
const ARRIVALS_PER_KILL = 5;
const CONVERSATIONS_PER_AGENT = 25;

const range = (length) => [...Array(length).keys()];
const texts = (messages) => messages.map(({ text }) => text).filter(Boolean);

function succeed(...args) {
  const { status, stdout, stderr } = run(...args);
  assert.equal(status, 0, stderr);
  return stdout;
}

/** Visitors, and customers of an app. Each keeps all that it is sent, repetitions too. */
async function customers(firm) {
  const [chat, app, all] = [await firm.chat(), await firm.app({}, firm.offered), []];
  for (const number of range(CONVERSATIONS / 2)) {
    const headers = { "x-forwarded-for": `192.0.2.${number}` };
    const { ticket, call } = await chat.visitor("", headers);
    const visitor = { seen: [], say: (text) => call("send", { id: text, text }) };
    socket(
      `${chat.url}/socket`,
      headers,
      () => [{ ticket, thread: visitor.thread, after: visitor.seen.at(-1)?.number }],
      ({ thread, messages = [] }) => {
        visitor.thread ||= thread;
        visitor.seen.push(...messages);
      },
    );
    await visitor.say("c0");
    const thread = await app.begin(`Customer ${number}`, "c0");
    all.push(visitor, { thread, isApp: true, seen: [], say: (text) => app.call("Send", { thread, id: text, text }) });
  }
  let polling = true;
  defer(() => {
    polling = false;
  });
  (async () => {
    for (let after = 0; polling; ) {
      for (const { cursor, thread, message } of (await app.call("Poll", { after }).catch(() => sleep(200)))?.updates ??
        []) {
        all.find((one) => one.thread === thread)?.seen.push(message);
        after = cursor;
      }
    }
  })();
  return { all, app };
}

describe("failures", () => {
  afterEach(cleanUp);

  it(
    `${CONVERSATIONS} conversations go on through kill -9 of both instances, the cluster's leader and PostgreSQL`,
    needsPostgres,
    async (t) => {
      const addresses = await Promise.all(range(3).map(freeAddress));
      const members = addresses.flatMap((address, at) => ["--member", `${at + 1}=${address}`]);
      const nodes = await Promise.all(
        range(3).map((at) =>
          start(["serve", "--data", folder(), "--shards", "1", "--node", String(at + 1), ...members]),
        ),
      );
      const database = await postgres();
      allowError(/the message store takes no writes/);
      const shared = [
        "--cluster",
        String(addresses),
        "--store",
        database.url,
        "--data",
        folder(),
        "--web-proxies",
        "127.0.0.1",
      ];
      const tier = await Promise.all(range(2).map(async () => start(["web", "--web", await freeAddress(), ...shared])));
      const balancer = await relay(...tier.map(({ web }) => web));
      const weights = ["CHANNEL_CHAT", "CHANNEL_DIGITAL_CONNECT"].map((channel) => ({ channel, points: 4 }));
      const firm = await company(await setUp(balancer.url, await tier[0].link()), { weights });
      const total = CONVERSATIONS + 4 * ARRIVALS_PER_KILL;
      // There is room to spare, so that a conversation which is routed twice is also offered twice.
      const numbers = range(Math.floor(total / CONVERSATIONS_PER_AGENT) + 1);
      const desks = await Promise.all(numbers.map(async (number) => (await firm.agent(`Agent ${number}`)).desk()));
      const { all, app } = await customers(firm);
      const shown = () =>
        desks.flatMap((desk) => desk.threads.filter(({ summary }) => summary).map((view) => ({ desk, view })));
      await until(() => shown().length === CONVERSATIONS && all.every(({ thread }) => thread), 120);
      const pairs = all.map((customer) => ({
        customer,
        ...shown().find(({ view }) => view.summary.thread === customer.thread),
      }));

      const restart = async (server) => {
        await server.stop();
        await sleep(1000);
        await server.again();
      };
      const leader = () =>
        nodes[JSON.parse(succeed("ctl", "--target", String(addresses), "--json", "cluster")).shards.at(-1).leader - 1];
      const kills = [
        () => restart(tier[0]),
        () => leader().stop(),
        () => database.kill().then(database.start),
        () => restart(tier[1]),
      ];
      let [attempts, stored] = [0, 0];
      async function say(round, send) {
        await sleep(10 * CONVERSATIONS * Math.random());
        for (const number of [2 * round + 1, 2 * round + 2]) {
          await persist(() => {
            attempts++;
            return send(number).catch((error) => sleep(500).then(() => Promise.reject(error)));
          });
          stored++;
        }
      }
      for (const [round, kill] of kills.entries()) {
        const writing = pairs.flatMap(({ customer, desk, view }) => [
          say(round, (n) => customer.say(`c${n}`)),
          say(round, (n) => desk.say(view.id, `a${n}`, { id: `a${n}` })),
        ]);
        await until(() => stored > (round + 1 / 8) * MESSAGES_PER_KILL);
        // A kill alone seldom falls between a commit and its answer.
        await balancer.loseAnswers(CONVERSATIONS / 5);
        assert.ok(stored < (round + 1) * MESSAGES_PER_KILL, "the kill comes in the middle");
        const arriving = range(ARRIVALS_PER_KILL).map((n) =>
          persist(() => app.call("Start", { customer: { id: `new ${round} ${n}` } })),
        );
        await Promise.all([kill(), ...writing, ...arriving]);
      }

      for (const { customer, view } of pairs) {
        await until(
          () => texts(view.messages).length >= 17 && texts(customer.seen).length >= (customer.isApp ? 8 : 17),
          120,
        );
        const [written, answered] = ["c", "a"].map((side) => texts(view.messages).filter((text) => text[0] === side));
        assert.deepEqual([written, answered], [range(9).map((n) => `c${n}`), range(8).map((n) => `a${n + 1}`)]);
        assert.deepEqual(texts(customer.seen), customer.isApp ? answered : texts(view.messages));
        assert.deepEqual(
          view.messages.map(({ number }) => number - 1),
          range(view.messages.length),
        );
      }
      await until(() => shown().length >= total);
      const { agents } = await persist(() => firm.admin.call("Admin/ListAgents"));
      assert.equal(
        agents.flatMap(({ holdings, offers }) => [...holdings, ...offers]).length,
        total,
        "each arrival was routed once",
      );
      assert.ok(attempts > stored);
      t.diagnostic(`${stored} messages in ${attempts} attempts`);
    },
  );

  it("backups of cluster and store come back together, with their own key alone", async () => {
    const server = await serve();
    const account = await setUp(server.web, await server.link());
    const firm = await company(account);
    const [app, backups, data] = [await firm.app(), folder(), folder()];
    const waiting = (admin, count) =>
      until(async () => {
        const { rows } = (await admin.call("live")).conversations;
        return rows.filter(({ stage }) => stage === "inbox").length === count && rows;
      });
    await app.begin("Carla", "In both backups");
    await waiting(firm.admin, 1);
    succeed("ctl", "--target", server.address, "backup", join(backups, "cluster"));
    await app.begin("Diego", "In the store's backup alone");
    const before = await waiting(firm.admin, 2);
    succeed("store", "backup", "--data", server.data, ...server.store, join(backups, "store"));
    assert.match(
      run("store", "backup", "--data", server.data, ...server.store, join(backups, "store")).stderr,
      /give a new file/,
    );
    await server.stop();

    succeed("restore", join(backups, "cluster"), "--data", data, "--advertise", server.address);
    const store = await newStore();
    succeed("store", "restore", "--data", data, ...store, join(backups, "store"));
    await assert.rejects(serve({ address: server.address, data, store }), /give the file that the store was made with/);
    writeFileSync(join(data, "messages.key"), btoa("x".repeat(32)));
    await assert.rejects(serve({ address: server.address, data, store }), /encrypted with another key/);
    const { web } = await serve({
      address: server.address,
      data,
      store,
      args: ["--store-key-file", join(server.data, "messages.key")],
    });
    const admin = user({ ...account, web }, firm.domain);
    await admin.signInAgain();
    await until(async () => (await admin.call("conversations/history")).rows[0]?.ending === "unknown");
    const after = await waiting(admin, 2);
    assert.deepEqual(
      [after[0].id, after[1].continues],
      before.map(({ id }) => id),
    );
    assert.match(
      await (await admin.download("transcript", { conversation: after[0].id })).text(),
      /In both backups.* gap/s,
    );
  });

  it("a store moves from SQLite to PostgreSQL, over TLS", needsPostgres, async () => {
    const [node, database, data, address] = [
      await start(["serve", "--data", folder(), "--shards", "1", "--listen", await freeAddress()]),
      await postgres({ tls: true }),
      folder(),
      await freeAddress(),
    ];
    const args = ["web", "--cluster", node.address, "--data", data, "--web", address];
    const first = await start(args);
    const app = await (await company(await setUp(first.web, await first.link()))).app();
    const thread = await app.begin("Carla", "Before");
    const { number } = await app.call("Send", { thread, id: "f", file: { data: "AAEC" } });
    assert.equal(await first.stop("SIGTERM"), 0);
    succeed("store", "move", "--data", data, database.url);
    args.push("--store", `${database.url}?sslmode=require`);
    await assert.rejects(start(args), /certificate/);
    await start(args, database.trust);
    await persist(() => app.begin("Carla", "After"));
    assert.deepEqual(texts((await app.call("ListMessages", { thread })).messages), ["Before", "After"]);
    assert.equal((await app.call("GetFile", { thread, number })).data, "AAEC");
  });
});
