// Phones bind their sockets to every address. So tests of voice run in a network namespace with loopback alone.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readFileSync, realpathSync } from "node:fs";
import { dirname, join } from "node:path";
import { launch, onPath } from "../processes.js";

const PROGRAMS = ["baresip", "kamailio", "sipp", "ip", "ss"];
/** A user who is not root gets the right to make one from a user namespace. */
const AS_USER = process.getuid() === 0 ? [] : ["--map-current-user", "--keep-caps"];
const UNSHARE = ["--net", ...AS_USER, "sh", "-c", 'ip link set lo up && exec "$@"', "sh"];
const isInside = process.env.TEST_NAMESPACE === "own";

/**
 * Runs this whole test file again in a namespace, with all that it starts, and ends this process as that one ends.
 * There it returns the options of the file's tests. Where no namespace can be made, these skip them.
 */
export function needsPhones() {
  if (isInside) return {};
  if (!PROGRAMS.every((name) => onPath(name))) return { skip: "the phones need `./test voice`" };
  if (spawnSync("unshare", [...UNSHARE, "true"]).status !== 0) return { skip: "no network namespace can be made" };
  const again = [process.execPath, ...process.execArgv, ...process.argv.slice(1)];
  // No existing Citus cluster can be reached from there.
  const env = { ...process.env, TEST_NAMESPACE: "own", CITUS: "" };
  process.exit(spawnSync("unshare", [...UNSHARE, ...again], { stdio: "inherit", env }).status ?? 1);
}

/** Starts a phone, the PBX or sipp; nowhere but in the namespace. */
export function launchPeer(name, args, options) {
  const routes = readFileSync("/proc/net/route", "utf8").trim().split("\n").slice(1);
  assert.ok(isInside && routes.length === 0, `${name} runs only after needsPhones()`);
  return launch(onPath(name), args, { stdio: ["ignore", "pipe", "pipe"], ...options });
}

/** The folder `lib` of a program, installed or unpacked. */
export const librariesOf = (name) => join(dirname(realpathSync(onPath(name))), "../lib");

let lastPort = 5100;

/** The first of so many ports, an even one. Nothing else in the namespace takes them. */
export function ownPorts(count = 2) {
  const first = lastPort;
  lastPort += count + (count % 2);
  return first;
}
