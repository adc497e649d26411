// A backup in the middle of mixed traffic is restored after that traffic has gone on.

import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { createServer } from "node:http";
import { createServer as createTlsServer } from "node:https";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { after, before, describe, it } from "node:test";
import { action, connect, runsOf, saveRule } from "../harness/automations/rules.js";
import { slack } from "../harness/automations/slack.js";
import { receiver } from "../harness/automations/webhook-receiver.js";
import { company, setUp } from "../harness/company.js";
import { flowOf, publish, say, step } from "../harness/flows.js";
import { mailAccount } from "../harness/mail/relay.js";
import { ANA, BEN, mailServer, needsMail } from "../harness/mail/servers.js";
import { LOOPBACK, newNumber } from "../harness/messaging/mock-provider.js";
import { smsLine } from "../harness/messaging/twilio.js";
import {
  certificate,
  cleanUp,
  folder,
  freeAddress,
  listen,
  needsPostgres,
  postgres,
  start,
  succeed,
  until,
} from "../harness/processes.js";
import { settle } from "../harness/settle.js";

const skip = needsMail.skip || needsPostgres.skip;
const keyOf = ({ headers }) => headers["idempotency-key"];
/** Waits for up to five seconds within the database, since each new connection costs as much as many looks. */
const waitFor = (condition) =>
  `DO $$ BEGIN FOR turn IN 1..50 LOOP EXIT WHEN ${condition}; PERFORM pg_sleep(0.1); END LOOP; END $$`;
/** Nobody reads these accounts, so their e-mails stay new. */
const countMails = ({ home }, account) => readdirSync(join(home, "mail", account, "Maildir/new")).length;

/** A server that comes back at the same addresses after a restore. */
async function installation(env) {
  const [database, address, web, backups] = [
    await postgres({ isMigrated: true }),
    await freeAddress(),
    await freeAddress(),
    folder(),
  ];
  let data = folder();
  const store = ["--store", database.url, "--store-key-file", join(backups, "key")];
  const serve = () =>
    start(["serve", "--data", data, "--shards", "1", "--listen", address, "--web", web, ...store, ...LOOPBACK], env);
  const server = await serve();
  return {
    account: await setUp(server.web, await server.link()),
    sql: database.sql,
    serve,
    /** Waits until a condition holds in the store and no job is left. */
    async settles(condition = "TRUE") {
      const isDone = `${condition} AND NOT EXISTS (SELECT 1 FROM job)`;
      await until(async () => (await database.sql(waitFor(isDone), `SELECT ${isDone}`)) === "t");
      await settle(server.web);
    },
    async backUp() {
      await succeed("ctl", "--target", address, "backup", join(backups, "cluster"));
      await succeed("store", "backup", ...store, join(backups, "store"));
    },
    async restore(withCluster) {
      await server.stop();
      if (withCluster) {
        data = folder();
        await succeed("restore", join(backups, "cluster"), "--data", data, "--advertise", address);
      }
      await database.sql("DROP SCHEMA public CASCADE", "CREATE SCHEMA public");
      await succeed("store", "restore", ...store, join(backups, "store"));
    },
  };
}

/** Rules that post, mail and call; a mailbox that replies; a line that asks for ratings; flows on a line and two apps. */
async function office(account, mail) {
  const firm = await company(account);
  const [team, hook] = [await connect(firm, await slack()), await connect(firm, await receiver())];
  const sender = await connect(firm, mailAccount(mail));
  for (const text of ["started", "ended"])
    await saveRule(firm, text, [
      action("slack", team, { text }),
      action("mail", sender, { to: [BEN], subject: text, text }),
      action("call", hook),
    ]);
  let bookings = 0;
  const port = await listen(
    createServer((_, response) => {
      bookings += 1;
      response.end("{}");
    }),
  );
  const booking = { address: `http://127.0.0.1:${port}/book`, method: "post", timeout_s: 10 };
  const flow = await publish(
    firm,
    flowOf([
      step("first", "wait", { wait_s: 600 }, { next: "news" }),
      say("news", "Your repair is booked", "second"),
      step("second", "wait", { wait_s: 1 }, { next: "bye" }),
      step("bye", "close", { text: "See you" }),
    ]),
  );
  const bookingSteps = [
    step("first", "wait", { wait_s: 600 }, { next: "book" }),
    step("book", "look_up", booking, { found: "bye", refused: "bye" }),
    step("bye", "close", { text: "Booked" }),
  ];
  const bookingFlow = await publish(firm, flowOf(bookingSteps));
  const bookingApp = await firm.app({ flow: bookingFlow }, firm.offered);
  await mail.touchpoint(firm, { auto_reply: "We have your mail", mode: { simplified: { queues: [firm.billing] } } });
  const [served, automatic] = [await smsLine(firm, { rating: {} }), await smsLine(firm, { flow })];
  const app = await firm.app({ flow }, firm.offered);
  const updates = [];
  /** Everything that has left so far. */
  async function sent() {
    await until(mail.isIdle);
    updates.push(...(await app.call("Poll", { after: updates.at(-1)?.cursor ?? 0 })).updates);
    return {
      texts: served.sent.length + automatic.sent.length,
      replies: countMails(mail, ANA),
      updates: updates.length,
      posts: team.posts.length,
      mails: countMails(mail, BEN),
      calls: hook.requests.length,
      bookings,
    };
  }
  return { firm, hook, served, automatic, app, bookingApp, sent };
}

describe("nothing leaves twice unless staff send it again", { skip, concurrency: 2 }, () => {
  const mailServers = [];
  before(async () => mailServers.push(await mailServer(), await mailServer()));
  after(cleanUp);

  for (const withCluster of [false, true])
    it(`after a restore of the store ${withCluster ? "and the cluster" : "alone"}`, async () => {
      const site = await installation();
      const mail = mailServers.pop();
      const { firm, hook, served, automatic, app, bookingApp, sent } = await office(site.account, mail);
      const eva = await firm.agent("Eva");
      const desk = await eva.desk();
      const runs = (count) => `(SELECT count(*) FROM firing) = ${count}`;
      await served.write(newNumber(), "My brakes squeak");
      await automatic.write(newNumber(), "A repair, please");
      await app.begin("Carla", "For me too");
      await bookingApp.begin("Diego", "Tomorrow, please");
      const { id, summary } = await until(() => desk.threads[0]?.summary?.owner && desk.threads[0]);
      await desk.say(id, "Clean the rims");
      await site.settles(runs(4));
      await site.backUp();

      // In place of ten minutes' wait, both copies of the store get the same earlier deadline.
      const endWaits = `UPDATE run SET due_at = ${Date.now()}; UPDATE thread SET version = version + 1`;
      await site.sql(endWaits);
      const end = async () => {
        const conversation = summary.routing;
        await until(() => desk.command("EndContact", { conversation }).catch(() => false));
        await desk.command("Complete", { conversation, disposition: "Solved" });
      };
      await end();
      await mail.send({ subject: "Opening hours" });
      await site.settles(runs(9));
      const once = await sent();
      assert.deepEqual(once, { texts: 4, replies: 1, updates: 3, posts: 9, mails: 9, calls: 9, bookings: 1 });

      await site.restore(withCluster);
      await site.sql(endWaits);
      await site.serve();
      for (const person of [firm.admin, eva]) await person.signInAgain();
      if (withCluster) {
        await site.settles("EXISTS (SELECT 1 FROM conversation WHERE stage = 'inbox')");
        await end();
      }
      // The booking is not repeated, so its conversation goes to an agent and does not end.
      // A cluster that went on also ends the mail's first conversation. The store has lost that, so no rule runs for it.
      await site.settles(runs(8));
      assert.deepEqual(await sent(), once);
      const { rows } = await firm.admin.call("failures");
      assert.deepEqual(
        rows.map(({ cause }) => cause),
        Array(7).fill("restored"),
      );

      await firm.admin.call("failures/retry");
      for (const { deeds } of (await runsOf(firm)).slice(4))
        await firm.admin.call("rules/retry", { deed: deeds[2].id });
      await site.settles();
      const retried = { ...once, texts: 7, replies: 2, updates: 6, calls: 13 };
      assert.deepEqual(await sent(), retried);
      assert.equal(new Set(hook.requests.map(keyOf)).size, 9, "a retried call has its original key");

      // New work is not held, even if its sender's clock is wrong.
      await mail.send({
        raw: `From: ${ANA}\r\nTo: support@centre.test\r\nDate: Mon, 1 Jan 2024 10:00:00 +0000\r\nSubject: New\r\n\r\nHello\r\n`,
      });
      await site.settles(runs(9));
      assert.deepEqual(await sent(), { ...retried, replies: 3, posts: 10, mails: 10, calls: 14 });
    });

  it("after a restore with an app's webhook in the queue", async () => {
    const tls = certificate();
    const site = await installation(tls.trust);
    const [firm, accepted] = [await company(site.account), []];
    let isUp = true;
    const port = await listen(
      createTlsServer(tls, async (request, response) => {
        const { message } = await json(request);
        if (isUp && message.text) accepted.push(message.text);
        response.writeHead(isUp ? 200 : 503).end();
      }),
    );
    const app = await firm.app({ webhook: `https://127.0.0.1:${port}/hook` }, firm.offered);
    const desk = await (await firm.agent("Eva")).desk();
    await app.begin("Carla", "Hello");
    const { id } = await until(() => desk.threads[0]?.summary?.owner && desk.threads[0]);
    await site.settles();
    isUp = false;
    await desk.say(id, "Your refund is on its way");
    await site.backUp();
    isUp = true;
    await site.settles();

    await site.restore(false);
    await site.serve();
    await firm.admin.signInAgain();
    await site.settles();
    assert.deepEqual(accepted, ["Your refund is on its way"]);
    await firm.admin.call("failures/retry");
    await firm.settle();
    assert.equal(accepted.length, 2);
  });
});
