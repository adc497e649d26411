// What desks and callers get while an instance stops, waits for its store, or is overloaded.

import assert from "node:assert/strict";
import { once } from "node:events";
import { after, before, describe, it } from "node:test";
import WebSocket from "ws";
import { company, setUp, socket } from "../harness/company.js";
import { FOR_GENERATOR, generator } from "../harness/load-generator.js";
import { cleanUp, freeAddress, needsPostgres, postgres, serve, start, succeed, until } from "../harness/processes.js";
import { settle } from "../harness/settle.js";

const profile = (duration, arrivals, agents) => `duration = "${duration}"
[arrivals]
${arrivals}
[changes]
statuses = 5
sign_ins = 1
[conversations]
turns = 2
customer_typing = "200ms"
agent_typing = "200ms"
wrap_up = "100ms"
talk = "500ms"
[queues]
offers = 2
[staff]
agents = ${agents}
cases_screens = ${agents}`;

describe("peaks", needsPostgres, () => {
  let [database, server, address] = [];
  let firm;

  before(async () => {
    [database, address] = [await postgres({ isMigrated: true }), await freeAddress()];
    server = await serve({ address, args: ["--store", database.url, ...FOR_GENERATOR] });
    firm = await company(await setUp(server.web, await server.link()));
  });
  after(cleanUp);

  const place = () => ["--data", server.data, "--store", database.url];
  const newLink = async () =>
    `${server.web}/sign-in#${(await succeed("store", "link", ...place())).match(/#(\S+)/)[1]}`;

  /** A window as the page opens it. */
  function openWindow({ cookie }) {
    const heard = [];
    const url = `${server.web}/api/socket?domain=${firm.domain}&directory=parts`;
    const send = socket(
      url,
      { cookie },
      () => [{ type: "awake" }, { type: "desk", window: "one" }],
      (message) => {
        heard.push(message);
        if (!message.type) send({ type: "awake" });
      },
    );
    return { heard, directories: () => heard.flatMap(({ directory }) => directory ?? []) };
  }

  /** Opens 250 windows that do not dial again. Each has a promise of the time at which it closes. */
  async function openCrowd(web) {
    const url = `${web.replace("http", "ws")}/api/socket?domain=${firm.domain}&directory=parts`;
    const windows = [];
    for (const name of ["Ida", "Jon", "Kim", "Leo", "Mia"]) {
      const { cookie } = await firm.agent(name);
      for (let number = 0; number < 50; number++) {
        const window = new WebSocket(url, { headers: { origin: web, cookie } });
        await once(window, "message");
        windows.push({ closedAt: once(window, "close").then(() => Date.now()) });
      }
    }
    return windows;
  }

  it("a window gets the shared directory by its hash, and only what changes afterwards", async () => {
    const [ana, ben] = [await firm.agent("Ana"), await firm.agent("Ben")];
    const [anas, bens] = [openWindow(ana), openWindow(ben)];
    const first = await until(() => bens.directories()[0] && anas.directories()[0]);
    assert.deepEqual([first.user.name, first.queues, first.carriage], ["Ana", undefined, undefined]);
    const load = (hash, cookie = ana.cookie) => fetch(`${server.web}/api/directory/${hash}`, { headers: { cookie } });
    const shared = await load(first.shared);
    assert.match(shared.headers.get("cache-control"), /^private, .*immutable/);
    assert.equal(shared.headers.get("content-encoding"), "gzip");
    assert.ok((await shared.json()).queues.some(({ id }) => id === firm.support));
    assert.equal((await load(first.shared, "")).status, 401);

    await ana.call("me/signature", { html: "<p>Ana</p>" });
    await until(() => anas.directories().at(-1).signature === "<p>Ana</p>");
    await firm.admin.call("queues/add", { names: ["Repairs"] });
    const changed = await until(() => bens.directories().find(({ shared }) => shared !== first.shared));
    assert.deepEqual(Object.keys(changed).sort(), ["now", "shared"]);
    assert.equal(bens.directories().length, 2, "another's signature is no news");
    const outdated = await load(first.shared);
    assert.equal(outdated.headers.get("cache-control"), "no-store");
    assert.ok((await outdated.json()).queues.some(({ name }) => name === "Repairs"));
  });

  it("a window that waits for the store keeps its page and its session", async () => {
    const eva = await firm.agent("Eva");
    const { heard, directories } = openWindow(eva);
    await until(() => heard.some(({ status }) => status === "here"));
    await settle(server.web);
    const { epoch } = heard.findLast(({ status }) => status === "here");
    // The cache drops all signatures, and reading one then takes longer than a session lasts.
    await firm.admin.call("me/signature", { html: "<p>Admin</p>" });
    await database.sql(
      "ALTER TABLE signature RENAME TO stored_signature",
      `CREATE VIEW signature AS SELECT id AS staff, ('slow' || pg_sleep(13)) COLLATE "C" AS html FROM staff WHERE name = 'Eva'`,
    );
    const [since, began] = [heard.length, Date.now()];
    await eva.call("phones/save", { phone: "2001" });
    await until(() => directories().at(-1).signature === "slow");
    await database.sql("DROP VIEW signature", "ALTER TABLE stored_signature RENAME TO signature");
    const meanwhile = heard.slice(
      since,
      heard.findLastIndex(({ directory }) => directory),
    );
    assert.ok(meanwhile.filter(({ type }) => !type).length >= 3, "the page was pinged");
    // The cluster refuses a command of a session that has ended.
    await eva.call("AgentDesk/SetPresence", { epoch, intent: { unavailable: { reason: "break" } } });
    await settle(server.web);
    const offline = `SELECT COUNT(*) FROM presence WHERE agent = '${eva.agent}' AND online = 0 AND began_at >= ${began}`;
    assert.equal(await database.sql(offline), "0");
  });

  it("the desks of an instance that stops move to another, and lose no session", async () => {
    const second = await start([
      "web",
      "--cluster",
      address,
      "--web",
      await freeAddress(),
      ...place(),
      ...FOR_GENERATOR,
    ]);
    const crowd = await openCrowd(second.web);
    const urls = `${server.web},${second.web}`;
    const load = generator(await newLink(), profile("14s", "chat = 4", 40), "--url", urls, "--keep");
    await load.printed(/^stage 1,/m, 180);
    const began = Date.now();
    assert.equal(await second.stop("SIGTERM"), 0);
    // So few desks would keep their sessions even if all moved at once. These windows take two seconds.
    const ends = await Promise.all(crowd.map(({ closedAt }) => closedAt));
    assert.ok(Math.min(...ends) >= began, "the windows were open until the stop");
    assert.ok(Math.max(...ends) - Math.min(...ends) >= 500, "the windows closed a few at a time");
    const { status, output, report } = await load.result;
    assert.equal(status, 0, output);
    const { reconnect, status: statuses, cases } = report.stages[0].times;
    assert.ok(reconnect.count >= 15 && statuses.count > 0 && cases.count > 0, output);
    const ended = await database.sql(`SELECT COUNT(*) FROM presence
      WHERE online = 0 AND domain <> '${firm.domain}' AND began_at BETWEEN ${began} AND ${began + 14_000}`);
    assert.equal(ended, "0");
  });

  it("new callers are turned away while the follower is far behind, and calls under way go on", async () => {
    const text = profile("10m", "call = 4", 20).replace('talk = "500ms"', 'talk = "6s"');
    const load = generator(await newLink(), text, "--keep");
    const count = async (condition) => Number(await database.sql(`SELECT COUNT(*) FROM call WHERE ${condition}`));
    await until(async () => (await count("state = 'talking'")) >= 3, 180);
    await database.sql(
      `CREATE FUNCTION fall_behind() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
        INSERT INTO mark (name, made_at) VALUES ('backlog ' || NEW.subject, EXTRACT(EPOCH FROM now()) * 1000)
          ON CONFLICT (name) DO UPDATE SET made_at = excluded.made_at;
        NEW.lag_ms = 20000;
        RETURN NEW;
      END $$`,
      "CREATE TRIGGER behind BEFORE UPDATE ON lease FOR EACH ROW WHEN (NEW.subject LIKE 'dom%') EXECUTE FUNCTION fall_behind()",
    );
    await load.printed(/refused with 503/);
    await until(async () => (await count("ended_at IS NULL")) === 0);
    const served = await count("TRUE");
    assert.equal(await count("outcome = 'completed' AND ended_by = 'customer'"), served);
    await database.sql("DROP TRIGGER behind ON lease");
    await until(async () => (await count("answered_at IS NOT NULL")) > served);
    await load.stop();
  });
});
