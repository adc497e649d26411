import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { get } from "node:https";
import { dirname, join } from "node:path";
import { afterEach, describe, it } from "node:test";
import { company, persist, setUp } from "../harness/company.js";
import {
  allowError,
  BINARY,
  cleanUp,
  defer,
  folder,
  freeAddress,
  launch,
  needsPostgres,
  postgres,
  ROOT,
  run,
  SQLITE,
  serve,
  start,
  succeed,
  until,
} from "../harness/processes.js";
import { runSql } from "../harness/store/sql.js";

const canMount = spawnSync("unshare", ["-rm", "mount", "-t", "tmpfs", "none", "/tmp"]).status === 0;

/** The first block of code after a heading of the manual. */
function printed(page, heading, language) {
  const section = readFileSync(join(ROOT, "docs/operate", page), "utf8").split(`# ${heading}\n`)[1];
  return section.split(`\`\`\`${language}\n`)[1].split("```")[0];
}

function assertRefused(args, words) {
  const { status, stderr } = run(...args);
  assert.match(stderr, words);
  assert.notEqual(status, 0);
}

const filesWith = (text, path) =>
  spawnSync("grep", ["-rlia", "--exclude-dir=pg_wal", text, path], { encoding: "utf8" }).stdout.trim();

/** An app's customer whose conversation is over, and who is then erased. */
async function eraseCustomer(server, name, beforehand) {
  const firm = await company(await setUp(server.web, await server.link()));
  const app = await firm.app();
  await app.begin("Stays", "Hello");
  const thread = await app.begin(name, "Hello");
  await firm.settle();
  const { contact } = (await firm.live()).find((row) => row.name === name && row.stage === "inbox");
  await app.call("Close", { thread });
  await firm.settle();
  assert.equal((await firm.live()).length, 1);
  await beforehand();
  await firm.admin.call("contacts/erase", { id: contact });
}

describe("the store", () => {
  afterEach(cleanUp);

  it("only a store with Citus is distributed, and the refusal says what to do", needsPostgres, async () => {
    const server = await serve({ store: SQLITE });
    assertRefused(["store", "distribute", "--data", server.data], /SQLite file cannot be distributed.*store move/);
    assertRefused(["store", "distribute", "--store", (await postgres()).url], /install it.*CREATE EXTENSION citus/);
  });

  it("a conversation that waits some seconds for the follower causes no warning", async () => {
    const server = await serve();
    const firm = await company(await setUp(server.web, await server.link()));
    const app = await firm.app();
    // As after the crash of an instance that held the lease.
    runSql(server, `UPDATE lease SET holder = 'gone', leased_until = ${Date.now() + 3_000} WHERE kind = 'events'`);
    await app.begin("Carla", "Hello");
    await firm.settle();
    assert.equal((await firm.live())[0].stage, "inbox");
    const waits = [...server.output.matchAll(/a call keeps failing.* waited_ms=(\d+)/g)].map(([, ms]) => Number(ms));
    assert.deepEqual(
      waits.filter((ms) => ms < 10_000),
      [],
    );
  });

  it("a full disk shows in the probes, the log and the metrics", {
    skip: !canMount && "mounts are not allowed",
  }, async () => {
    allowError(/the message store takes no writes/);
    const [disk, health] = [folder(), await freeAddress()];
    const small = ["unshare", "-rm", "sh", "-c", `mount -t tmpfs -o size=8m none ${disk} && exec "$@"`, "sh"];
    const addresses = ["--listen", await freeAddress(), "--web", await freeAddress(), "--health", health];
    const store = ["--store", join(disk, "messages.sqlite")];
    const server = await start(["serve", "--data", folder(), "--shards", "1", ...addresses, ...store], {}, small);
    const app = await (await company(await setUp(server.web, await server.link()))).app();
    const thread = await app.begin("Carla", "Before");
    const probes = () =>
      Promise.all([`http://${health}/readyz`, `${server.web}/health`].map(async (url) => (await fetch(url)).status));
    const shows = (line) => until(async () => line.test(await (await fetch(`http://${health}/metrics`)).text()), 20);

    const filler = `/proc/${server.child.pid}/root${disk}/filler`;
    assert.throws(() => writeFileSync(filler, Buffer.alloc(8 << 20)), /ENOSPC/);
    const send = () => app.call("Send", { thread, id: crypto.randomUUID(), text: "x".repeat(9000) });
    await until(() =>
      send().then(
        () => false,
        ({ status }) => status === 503,
      ),
    );
    await until(async () => String(await probes()) === "503,503", 20);
    await until(async () => {
      assert.deepEqual(await probes(), [503, 503]);
      return /ERROR.*takes no writes.*disk is full/.test(server.output);
    });
    await shows(/^centralita_disk_available_bytes\{disk="store".*\} 0$/m);
    await shows(/^centralita_disk_available_bytes(?!.*disk="store").* [1-9]/m);
    await shows(/^centralita_store_writable.* 0$/m);
    await shows(/^centralita_store_size_bytes.* [1-9]/m);

    rmSync(filler);
    await until(async () => String(await probes()) === "200,200");
    await send();
  });

  it("an erased name leaves SQLite's files while the server runs", async () => {
    const server = await serve({ store: SQLITE });
    const found = () => filesWith("Etxeberria", server.data);
    await eraseCustomer(server, "Etxeberria", () => assert.match(found(), /messages.sqlite/));
    assert.equal(found(), "");
  });

  it(
    "the manual's purge takes an erased name out of PostgreSQL's files, without a superuser",
    needsPostgres,
    async () => {
      const database = await postgres();
      await database.sql("CREATE ROLE tenant LOGIN", "ALTER DATABASE postgres OWNER TO tenant");
      const server = await serve({ args: ["--store", database.url.replace("centralita@", "tenant@")] });
      async function assertPurged(name) {
        await database.sql("VACUUM", "CHECKPOINT");
        assert.notEqual(filesWith(name, database.data), "");
        await database.sql(
          "SET ROLE tenant",
          ...printed("store.md", "Erased data", "sql")
            .trim()
            .split(/(?<=;)\n(?=[A-Z])/),
        );
        assert.equal(filesWith(name, database.data), "");
        await database.sql("CHECKPOINT");
        assert.equal(filesWith(name, database.data), "");
      }
      await eraseCustomer(server, "Etxeberria", () => database.sql("ANALYZE"));
      await assertPurged("Etxeberria");

      // ANALYZE leaves the samples of a table that has become empty.
      await server.stop();
      await database.sql(
        "INSERT INTO term (account, term, contact, words) VALUES ('', 'Zubizarreta', '', '')",
        "ANALYZE",
      );
      await database.sql("DELETE FROM term; DELETE FROM address; DELETE FROM message; DELETE FROM contact");
      await assertPurged("Zubizarreta");
    },
  );

  it("customers write at once, whatever isolation level PostgreSQL defaults to", needsPostgres, async () => {
    const database = await postgres();
    await database.sql("ALTER DATABASE postgres SET default_transaction_isolation = 'repeatable read'");
    const server = await serve({ args: ["--store", database.url] });
    const firm = await company(await setUp(server.web, await server.link()));
    const chat = await firm.chat();
    const visitors = await Promise.all(Array.from({ length: 20 }, () => chat.visitor()));
    await Promise.all(visitors.map((visitor) => visitor.call("send", { id: "1", text: "Hello" })));
    assert.doesNotMatch(server.output, /could not serialize/);
  });

  for (const kind of ["SQLite", "PostgreSQL"])
    it(
      `a move from ${kind} is refused while the tier runs, and retires the old store`,
      kind === "SQLite" ? {} : needsPostgres,
      async () => {
        const store = kind === "SQLite" ? [] : ["--store", (await postgres({ isMigrated: true })).url];
        const server = await serve({ store });
        const app = await (await company(await setUp(server.web, await server.link()))).app();
        const thread = await app.begin("Carla", "Before");
        const [own, elsewhere] = [["--data", server.data, ...store], folder()];
        const [moved, backup] = [join(elsewhere, "moved"), join(elsewhere, "backup")];
        assertRefused(["store", "move", ...own, moved], /stop every instance/);
        assert.ok(!existsSync(moved));
        await server.stop();
        assertRefused(["store", "move", ...own, `postgres://nobody@${await freeAddress()}/none`], /refused/);
        await succeed("store", "move", ...own, moved);

        await assert.rejects(server.again(), /was moved to .*moved: give that with --store/);
        assertRefused(["store", "move", ...own, join(elsewhere, "again")], /was moved/);
        await succeed("store", "backup", ...own, backup);
        assert.match(await succeed("store", "link", "--data", server.data, "--store", backup), /sign-in#/);
        const addresses = ["--listen", server.address, "--web", new URL(server.web).host];
        await start(["serve", "--data", server.data, "--shards", "1", ...addresses, "--store", moved]);
        assert.equal((await persist(() => app.call("ListMessages", { thread }))).messages[0].text, "Before");
      },
    );

  it("a dry run finds a backup sound, or names its damage", async () => {
    const server = await serve({ store: SQLITE });
    const app = await (await company(await setUp(server.web, await server.link()))).app();
    const thread = await app.begin("Carla", "Hello");
    await app.call("Send", { thread, id: "f", file: { data: Buffer.alloc(1_000_000).toString("base64") } });
    const [dir, empty] = [folder(), folder()];
    const [backup, broken] = [join(dir, "backup"), join(dir, "broken")];
    await succeed("store", "backup", "--data", server.data, backup);
    const bytes = readFileSync(backup);
    const check = (file, data = server.data) => ["store", "restore", file, "--dry-run", "--data", data];

    assert.match(await succeed(...check(backup)), /contacts: 1\n.*files: 1\n.*newest message: 20.*opens with/s);
    assert.match(await succeed(...check(backup, empty)), /were not opened/);
    assert.ok(!existsSync(join(empty, "messages.sqlite")));
    assert.ok(bytes.equals(readFileSync(backup)));
    writeFileSync(join(empty, "messages.key"), btoa("x".repeat(32)));
    assertRefused(check(backup, empty), /another key/);

    const flipped = Buffer.from(bytes);
    flipped[bytes.length - 100 * 4096 + 2000] ^= 1;
    for (const [damaged, words] of [
      [flipped, /file cannot be decrypted/],
      [bytes.subarray(0, bytes.length / 2), /malformed/],
      [Buffer.alloc(0), /no backup/],
      [Buffer.from("A text file. ".repeat(100)), /not a database/],
    ]) {
      writeFileSync(broken, damaged);
      assertRefused(check(broken), words);
    }
  });

  it("a certificate without its authority asks for the folder", () => {
    assertRefused(["certs", "web", "--dir", folder(), "--host", "127.0.0.1"], /give --dir with the folder/);
  });

  it("the manual's complete example runs as printed", needsPostgres, async () => {
    const [cwd, database] = [folder(), await postgres()];
    let script = printed("web.md", "A complete example", "sh").replace(/postgres:\/\/[^"]+/, database.url);
    const ports = {};
    for (const address of new Set(script.match(/127\.0\.0\.1:7\d+/g))) ports[address] = await freeAddress();
    script = script.replace(/127\.0\.0\.1:7\d+/g, (address) => ports[address]);
    const env = { PATH: `${dirname(BINARY)}:${process.env.PATH}`, no_proxy: "127.0.0.1" };
    const shell = launch("sh", ["-ec", script], { cwd, env, detached: true });
    defer(() => process.kill(-shell.child.pid, "SIGKILL"));
    assert.equal((await shell.ended)[0], 0, shell.output);
    await shell.printed(/https:\S+\/sign-in#\S+/);
    await shell.printed(/^centralita_store_writable.* 1$/m);

    const ca = readFileSync(join(cwd, "keys/ca.crt"));
    const status = (address, path) =>
      new Promise((resolve, reject) =>
        get(`https://${ports[address]}${path}`, { ca, agent: false }, (answer) =>
          resolve(answer.resume().statusCode),
        ).on("error", reject),
      );
    for (const instance of [1, 2]) {
      assert.equal(await status(`127.0.0.1:748${instance}`, "/health"), 200);
      assert.equal(await status(`127.0.0.1:749${instance}`, "/metrics"), 401);
    }
    assert.doesNotMatch(shell.output, /ERROR|needs no token/);
  });
});
