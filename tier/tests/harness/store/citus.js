// Databases in an existing Citus cluster. CITUS is the address of a superuser at its coordinator.

import { execFile } from "node:child_process";
import { randomUUID } from "node:crypto";
import { promisify } from "node:util";

/** Few, so that a database is soon made; enough for two on each of two workers. */
const SHARDS = 4;

async function psql(url, ...statements) {
  const args = ["-XAtq", "-vON_ERROR_STOP=1", String(url), ...statements.flatMap((one) => ["-c", one])];
  return (await promisify(execFile)("psql", args)).stdout.trim();
}

/** An empty database on the coordinator and on each of its workers. `defer` takes the work that drops it. */
export async function citusDatabase(defer) {
  const name = `test_${randomUUID().slice(0, 8)}`;
  const coordinator = new URL(process.env.CITUS);
  const rows = await psql(coordinator, "SELECT nodename || ':' || nodeport FROM pg_dist_node WHERE groupid <> 0");
  const workers = rows.split("\n").map((host) => Object.assign(new URL(coordinator), { host }));
  const own = (server) => Object.assign(new URL(server), { pathname: `/${name}` });
  for (const server of [...workers, coordinator]) {
    await psql(server, `CREATE DATABASE ${name}`, `ALTER DATABASE ${name} SET citus.shard_count = ${SHARDS}`);
    defer(() => psql(server, `DROP DATABASE ${name} WITH (FORCE)`));
    await psql(own(server), "CREATE EXTENSION citus");
  }
  const place = ({ hostname, port }) => `'${hostname}', ${port || 5432}`;
  const sql = (...statements) => psql(own(coordinator), ...statements);
  await sql(
    `SELECT citus_set_coordinator_host(${place(coordinator)})`,
    ...workers.map((worker) => `SELECT citus_add_node(${place(worker)})`),
  );
  return { url: String(own(coordinator)), sql };
}
