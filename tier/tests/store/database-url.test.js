import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { chmodSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import {
  certificate,
  cleanUp,
  folder,
  freeAddress,
  launch,
  needsPostgres,
  onPath,
  postgres,
  start,
  unprivileged,
  until,
} from "../harness/processes.js";

const pgbouncer = onPath("pgbouncer", ["/usr/sbin"]);

describe("the store's address", needsPostgres, () => {
  let database, data, node;
  before(async () => {
    [database, data] = [await postgres({ tls: true }), folder()];
    node = await start(["serve", "--data", folder(), "--shards", "1", "--listen", await freeAddress()]);
  });
  after(cleanUp);

  const open = async (url, env) =>
    start(["web", "--cluster", node.address, "--data", data, "--web", await freeAddress(), "--store", url], env);

  /** Starts an instance, and asks the server whether its connections have TLS. */
  async function isEncrypted(url, env) {
    const own = "FROM pg_stat_ssl JOIN pg_stat_activity USING (pid) WHERE application_name = 'centralita'";
    await until(async () => (await database.sql(`SELECT COUNT(*) ${own}`)) === "0");
    const tier = await open(url, env);
    const answer = await database.sql(`SELECT DISTINCT ssl ${own}`);
    await tier.stop();
    assert.match(answer, /^[tf]$/);
    return answer === "t";
  }

  /** Replaces a file of the server while `work` runs. */
  async function withFile(name, text, work) {
    const file = join(database.data, name);
    const former = readFileSync(file);
    await database.stop();
    writeFileSync(file, text);
    await database.start();
    try {
      await work();
    } finally {
      await database.stop();
      writeFileSync(file, former);
      await database.start();
    }
  }

  const authority = () => `sslrootcert=${encodeURIComponent(database.trust.SSL_CERT_FILE)}`;
  /** A name of the server that its certificate lacks. */
  const unnamed = (query) => `${database.url.replace("127.0.0.1", "db.example")}?hostaddr=127.0.0.1&${query}`;

  it("each sslmode encrypts or not, as in libpq", async () => {
    for (const [query, encrypts] of [
      ["", true],
      ["sslmode=prefer&target_session_attrs=primary", true],
      ["sslmode=allow", false],
      ["sslmode=disable", false],
      ["sslmode=no-verify", true],
      [`sslmode=verify-full&${authority()}`, true],
    ])
      assert.equal(await isEncrypted(`${database.url}?${query}`), encrypts, query);
    for (const mode of ["require", "verify-ca"])
      assert.ok(await isEncrypted(unnamed(`sslmode=${mode}&${authority()}`)));
  });

  it("require still verifies authority and host, and a refusal names its remedy", async () => {
    assert.ok(await isEncrypted(`${database.url}?sslmode=require`, database.trust));
    const stranger = `sslrootcert=${certificate().trust.SSL_CERT_FILE}`;
    await assert.rejects(open(unnamed("sslmode=require"), database.trust), /sslmode=verify-ca/);
    await assert.rejects(open(unnamed(`sslmode=verify-full&${authority()}`)), /sslmode=verify-ca/);
    for (const [query, refusal] of [
      ["sslmode=require", /certificate.*sslrootcert=FILE or SSL_CERT_FILE/],
      ["sslrootcert=system", /certificate/],
      [`sslmode=verify-ca&${stranger}`, /certificate/],
      [`sslmode=require&${stranger}`, /certificate/],
      ["sslmode=verify-ca&sslrootcert=/no/such.pem", /sslrootcert \/no\/such.pem cannot be used/],
      ["sslmode=yes", /sslmode must be/],
      ["colour=blue", /unknown option `colour`/],
    ])
      await assert.rejects(open(`${database.url}?${query}`), refusal, query);
  });

  it("a server that demands TLS, or forbids it, is reached without an sslmode", async () => {
    await withFile("pg_hba.conf", "hostssl all all 127.0.0.1/32 trust", async () => {
      assert.ok(await isEncrypted(database.url));
      assert.ok(await isEncrypted(`${database.url}?sslmode=allow`));
    });
    await withFile("pg_hba.conf", "hostnossl all all 127.0.0.1/32 trust", async () => {
      assert.equal(await isEncrypted(database.url), false);
      await assert.rejects(open(`${database.url}?sslmode=no-verify`), /pg_hba.conf/);
    });
  });

  it("a certificate that is its own authority serves the server, and another the client", async () => {
    const selfSigned = (words) =>
      execFileSync("openssl", `req -x509 ${words}`.split(" "), { cwd: data, stdio: "ignore" });
    selfSigned(`-key ${database.data}/server.key -out own.crt -subj /CN=db -addext basicConstraints=CA:TRUE`);
    selfSigned("-newkey rsa:2048 -nodes -keyout client.key -out client.crt -subj /CN=centralita");
    writeFileSync(join(database.data, "clients.crt"), readFileSync(join(data, "client.crt")));
    await database.sql("ALTER SYSTEM SET ssl_ca_file = 'clients.crt'");
    const url = `${database.url}?sslmode=verify-ca&sslrootcert=${data}/own.crt`;
    await withFile("server.crt", readFileSync(join(data, "own.crt")), () =>
      withFile("pg_hba.conf", "hostssl all all 127.0.0.1/32 cert", async () => {
        await assert.rejects(open(url), /client certificate/);
        await (await open(`${url}&sslcert=${data}/client.crt&sslkey=${data}/client.key`)).stop();
      }),
    );
  });

  it("a database without a free connection names the limit to raise", async () => {
    await database.sql("CREATE ROLE limited LOGIN CONNECTION LIMIT 1");
    await assert.rejects(open(`postgres://limited@${database.address}/postgres`), /must allow 20 connections/);
  });

  it("PgBouncer serves in session mode, and is refused in transaction mode or with a small pool", {
    skip: !pgbouncer && "PgBouncer is not installed",
  }, async () => {
    const [dir, address] = [folder(), await freeAddress()];
    const server = `host=127.0.0.1 port=${database.address.split(":")[1]} dbname=postgres user=centralita`;
    const settings = [
      "[databases]",
      `by_session = ${server}`,
      `by_transaction = ${server} pool_mode=transaction`,
      `small_pool = ${server} pool_size=1`,
      "[pgbouncer]",
      "listen_addr = 127.0.0.1",
      `listen_port = ${address.split(":")[1]}`,
      "unix_socket_dir =",
      "auth_type = any",
    ];
    chmodSync(dir, 0o755);
    writeFileSync(join(dir, "pgbouncer.ini"), settings.join("\n"));
    await launch(pgbouncer, [join(dir, "pgbouncer.ini")], unprivileged).printed(/process up/);
    await assert.rejects(open(`postgres://centralita@${address}/by_transaction`), /use session mode/);
    await assert.rejects(open(`postgres://centralita@${address}/small_pool?connect_timeout=1`), /default_pool_size/);
    const tier = await open(`postgres://centralita@${address}/by_session`);
    assert.ok(await tier.link());
  });
});
