// A new installation of one build, with a PostgreSQL of its own.

import { folder, freeAddress, launch, postgres } from "../../tier/tests/harness/processes.js";
import { delayLine } from "./delay-line.mjs";

const DATABASE_SETTINGS = {
  shared_buffers: "4GB",
  max_wal_size: "8GB",
  shared_preload_libraries: "pg_stat_statements",
};
/** The generator makes all people as one user. */
const FLAGS = "--web-proxies 127.0.0.1 --webhook-networks 127.0.0.1/32 --web-limits user_calls=600000".split(" ");
const COUNTS = `SELECT (SELECT sum(calls) FROM pg_stat_statements(false)), sum(xact_commit + xact_rollback),
  pg_current_wal_lsn() - '0/0' FROM pg_stat_database`;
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

/** The first instance is also the node. `delayMs` is added to each round trip to the database. */
export async function install(program, { instances = 1, delayMs = 0, databaseSettings } = {}) {
  const [database, data, node] = [await startDatabase(databaseSettings), folder(), await freeAddress()];
  const line = delayMs ? await delayLine(database.address, delayMs) : undefined;
  const store = line ? database.url.replace(database.address, line.address) : database.url;
  const started = [];
  for (const index of range(instances)) {
    const role = index ? ["web", "--cluster", node] : ["serve", "--listen", node];
    const web = await freeAddress();
    const server = launch(program, [...role, "--data", data, "--store", store, "--web", web, ...FLAGS]);
    await server.printed(/\{.*"ready".*\}/);
    started.push({ server, url: `http://${web}` });
  }
  const [link] = await started.at(-1).server.printed(/http\S+#\S+/);
  return {
    line,
    log: () => started.map(({ server }) => server.output).join(""),
    generatorFlags: [
      ...["--link", link, "--url", started.map(({ url }) => url).join(",")],
      ...started.flatMap(({ server }) => ["--process", `product=${server.child.pid}`]),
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
