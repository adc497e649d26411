// The data folder of an empty PostgreSQL server. A copy of it takes a tenth of the time of `initdb`.

import { execFile } from "node:child_process";
import { existsSync, mkdirSync, renameSync, rmSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";

const TEMPLATES = fileURLToPath(new URL("../../../../target/postgres-templates", import.meta.url));
const OPTIONS = ["-U", "centralita", "-A", "trust", "-E", "UTF8", "--no-locale", "--no-sync"];

const run = promisify(execFile);
const copy = (from, to) => run("cp", ["-a", `${from}/.`, to]);

/** Fills the empty folder `data` as the program `initdb` does when `user` runs it. */
export async function initialise(initdb, data, user) {
  const template = join(TEMPLATES, `${process.getuid()}-${statSync(initdb).mtimeMs}`);
  if (existsSync(template)) {
    await copy(template, data);
    if (user.uid) await run("chown", ["-R", `${user.uid}:${user.gid}`, data]);
    return;
  }
  await run(initdb, ["-D", data, ...OPTIONS], user);
  const unfinished = `${template}-${crypto.randomUUID()}`;
  mkdirSync(dirname(template), { recursive: true });
  await copy(data, unfinished);
  try {
    renameSync(unfinished, template);
  } catch {
    // Another test has made the template meanwhile.
    rmSync(unfinished, { recursive: true });
  }
}
