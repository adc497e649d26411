// Direct access to a server's store, on either database.

import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { postgresProgram } from "../processes.js";

const SQLITE = `import sqlite3, sys
with sqlite3.connect(sys.argv[1], timeout=60) as store:
    for row in store.execute(sys.argv[2]): print(*("" if value is None else value for value in row), sep="|")`;

/** Runs one statement. It returns a line for each row, with `|` between the values. */
export function runSql({ store, data }, sql) {
  const [, url] = store;
  const output = url
    ? execFileSync(postgresProgram("psql"), ["-XAtq", "-vON_ERROR_STOP=1", "-c", sql, url])
    : execFileSync("python3", ["-c", SQLITE, join(data, "messages.sqlite"), sql]);
  return String(output).trim();
}
