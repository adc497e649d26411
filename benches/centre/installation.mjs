// A new installation of one build, with a PostgreSQL of its own.

import { readFileSync } from "node:fs";
import { FOR_GENERATOR } from "../../tier/tests/harness/load-generator.js";
import { folder, freeAddress, launch, postgres } from "../../tier/tests/harness/processes.js";
import { delayLine } from "./delay-line.mjs";

const DATABASE_SETTINGS = {
  shared_buffers: "4GB",
  max_wal_size: "8GB",
  shared_preload_libraries: "pg_stat_statements",
};
const COUNTS = `SELECT (SELECT sum(calls) FROM pg_stat_statements(false)), sum(xact_commit + xact_rollback),
  pg_current_wal_lsn() - '0/0' FROM pg_stat_database`;
const READY = /\{.*"ready".*\}/;
const range = (length) => [...Array(length).keys()];

async function startDatabase(furtherSettings) {
  const database = await postgres();
  const settings = Object.entries({ ...DATABASE_SETTINGS, ...furtherSettings });
  const changes = settings.map(([name, value]) => `ALTER SYSTEM SET ${name} = '${value}'`);
  await database.sql(...changes, "CREATE EXTENSION pg_stat_statements");
  await database.stop();
  await database.start();
  return { ...database, pid: (await database.sql("SELECT pg_read_file('postmaster.pid')")).split("\n")[0] };
}

/** An instance of the web tier, which can be started again at its address. */
async function instance(program, args) {
  const web = await freeAddress();
  const runs = [];
  async function start() {
    runs.push(launch(program, [...args, "--web", web, ...FOR_GENERATOR]));
    await runs.at(-1).printed(READY);
  }
  await start();
  return {
    url: `http://${web}`,
    start,
    process: () => runs.at(-1),
    log: () => runs.map(({ output }) => output).join(""),
    /** Without mapped files, and 0 while it is stopped. */
    memoryMib() {
      const { pid, exitCode, signalCode } = runs.at(-1).child;
      if (exitCode !== null || signalCode) return 0;
      return Number(/RssAnon:\s*(\d+)/.exec(readFileSync(`/proc/${pid}/status`, "utf8"))?.[1] ?? 0) / 1024;
    },
  };
}

/** The first instance is also the node, unless `isNodeApart`. `delayMs` is added to each round trip to the database. */
export async function install(program, { instances: count = 1, isNodeApart, delayMs = 0, databaseSettings } = {}) {
  const [database, data, address] = [await startDatabase(databaseSettings), folder(), await freeAddress()];
  const line = delayMs ? await delayLine(database.address, delayMs) : undefined;
  const store = line ? database.url.replace(database.address, line.address) : database.url;
  const serving = ["serve", "--listen", address, "--data", data];
  const node = isNodeApart ? launch(program, serving) : undefined;
  await node?.printed(READY);
  const instances = [];
  for (const index of range(count)) {
    const role = index || node ? ["web", "--cluster", address, "--data", data] : serving;
    instances.push(await instance(program, [...role, "--store", store]));
  }
  const [link] = await instances
    .at(-1)
    .process()
    .printed(/http\S+#\S+/);
  const watched = (name, { child }) => ["--process", `${name}=${child.pid}`];
  return {
    line,
    database,
    instances,
    log: () => instances.map((one) => one.log()).join("") + (node?.output ?? ""),
    generatorFlags: [
      ...["--link", link, "--url", instances.map(({ url }) => url).join(",")],
      ...instances.flatMap((one) => watched("product", one.process())),
      ...(node ? instances.flatMap((one, at) => watched(`instance-${at + 1}`, one.process())) : []),
      ...(node ? watched("product", node) : []),
      ...["--process", `database=${database.pid}`],
    ],
    /** The database's work a second, while `wait` runs. */
    async rates(wait) {
      const read = async () => [performance.now() / 1000, ...(await database.sql(COUNTS)).split("|").map(Number)];
      const before = await read();
      await wait();
      const [seconds, ...counts] = (await read()).map((value, at) => value - before[at]);
      const [statements, transactions, logBytes] = counts.map((count) => count / seconds);
      return { statements, transactions, logBytes };
    },
  };
}
