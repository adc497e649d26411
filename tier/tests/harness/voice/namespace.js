// Phones bind their sockets to every address. So tests of voice run in a network namespace with loopback alone.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readFileSync, realpathSync } from "node:fs";
import { dirname, join } from "node:path";
import { launch, onPath, ROOT } from "../processes.js";

const PROGRAMS = ["baresip", "kamailio", "sipp", "ip", "ss"];
/** A user who is not root gets the right to make one from a user namespace. */
const AS_USER = process.getuid() === 0 ? [] : ["--map-current-user", "--keep-caps"];
const UNSHARE = ["--net", ...AS_USER, "sh", "-c", 'ip link set lo up && exec "$@"', "sh"];
export const OWN_RESOLVER = join(ROOT, "tests/peers/resolv.conf");
/** The mount is seen only by the programs that this command starts. */
const WITH_RESOLVER = [
  "unshare",
  "--mount",
  "sh",
  "-c",
  'mount --bind "$0" /etc/resolv.conf && exec "$@"',
  OWN_RESOLVER,
];
const isInside = process.env.TEST_NAMESPACE === "own";

/**
 * Runs this whole test file again in a namespace, with all that it starts, and ends this process as that one ends.
 * There it returns the options of the file's tests. Where no namespace can be made, these skip them.
 * With `hasNameServer`, names are looked up at 127.0.0.1, if the system allows that.
 */
export function needsPhones({ hasNameServer = false } = {}) {
  if (isInside) return {};
  if (!PROGRAMS.every((name) => onPath(name))) return { skip: "the phones need `./test voice`" };
  if (spawnSync("unshare", [...UNSHARE, "true"]).status !== 0) return { skip: "no network namespace can be made" };
  const again = [process.execPath, ...process.execArgv, ...process.argv.slice(1)];
  if (hasNameServer && spawnSync("unshare", [...UNSHARE, ...WITH_RESOLVER, "true"]).status === 0)
    again.unshift(...WITH_RESOLVER);
  // No existing Citus cluster can be reached from there.
  const env = { ...process.env, TEST_NAMESPACE: "own", CITUS: "" };
  process.exit(spawnSync("unshare", [...UNSHARE, ...again], { stdio: "inherit", env }).status ?? 1);
}

/** Starts a phone, the PBX or sipp; nowhere but in the namespace. */
export function launchPeer(name, args, { wrap = (program) => program, ...options } = {}) {
  const routes = readFileSync("/proc/net/route", "utf8").trim().split("\n").slice(1);
  assert.ok(isInside && routes.length === 0, `${name} runs only after needsPhones()`);
  return launch(wrap(onPath(name)), args, { stdio: ["ignore", "pipe", "pipe"], ...options });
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

/** Drops all packets to a port, as a firewall would, until the returned function is called. */
export function blockPort(port) {
  return addRules(`pref 5 dport ${port} blackhole`);
}

/** Adds routing rules that also apply to this machine's own addresses, until the returned function is called. */
export function addRules(...rules) {
  assert.ok(isInside, "rules are added only after needsPhones()");
  const rule = (words) => spawnSync("ip", ["rule", ...words.split(" ")]).status;
  // The rule for local addresses comes first, unless it is moved.
  if (rule("add pref 10 table local") === 0) rule("del pref 0");
  for (const words of rules) assert.equal(rule(`add ${words}`), 0, words);
  return () => rules.map((words) => rule(`del ${words}`));
}

export const ip = (command) => assert.equal(spawnSync("ip", command.split(" ")).status, 0, command);

/** Adds an interface that leads nowhere, and returns its address. Firefox makes no WebRTC connection over loopback. */
export function addInterface() {
  assert.ok(isInside, "an interface is added only after needsPhones()");
  const address = "192.0.2.1";
  const commands = [
    "link add own0 type veth peer name own1",
    `address add ${address}/32 dev own0`,
    "link set own0 up",
    "link set own1 up",
    // The phones must send from the address in their SDP, or a media server drops their packets.
    `route replace table local local ${address} dev lo src 127.0.0.1`,
  ];
  for (const command of commands) ip(command);
  return address;
}

/** Adds a network address with a default route that leads nowhere, until the returned function is called. */
export function addDefaultRoute() {
  assert.ok(isInside, "a route is added only after needsPhones()");
  ip("link add way0 type veth peer name way1");
  ip("address add 198.51.100.2/24 dev way0");
  ip("link set way0 up");
  ip("link set way1 up");
  ip("route add default via 198.51.100.1");
  return () => ip("link delete way0");
}
