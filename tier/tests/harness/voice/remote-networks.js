// Further network namespaces, each with one link into that of the test: an agent's home, and a phone behind NAT.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { folder, launch, onPath } from "../processes.js";
import { addRules, ip } from "./namespace.js";

/** The test's addresses towards the home. */
export const [PAGES_ADDRESS, RELAY_ADDRESS] = ["198.51.100.1", "198.51.100.2"];
/** The test's address towards the NAT, and the NAT's public one. */
export const [SIP_ADDRESS, NAT_ADDRESS] = ["203.0.113.1", "203.0.113.9"];

const FORWARD = `
const { connect, createServer } = require("node:net");
const [from, fromPort, to, toPort] = process.argv.slice(1);
createServer((client) => {
  const server = connect(toPort, to);
  for (const [one, other] of [[client, server], [server, client]]) one.on("error", () => other.destroy()).pipe(other);
}).listen(fromPort, from, () => console.log("listening"));`;

/** A namespace at `address`, whose default route leads to the first of our `ownAddresses` on this link. */
async function remoteNetwork(link, ownAddresses, address) {
  const holder = launch("unshare", ["--net", "sh", "-c", "echo ready && exec sleep 3600"]);
  await holder.printed(/ready/);
  const there = ["--target", `${holder.child.pid}`, "--net"];
  const run = (...command) => assert.equal(spawnSync("nsenter", [...there, ...command]).status, 0, `${command}`);
  const ipThere = (command) => run("ip", ...command.split(" "));
  ip(`link add ${link} type veth peer name outside netns ${holder.child.pid}`);
  ip(`link set ${link} up`);
  for (const command of ["link set lo up", `address add ${address}/24 dev outside`, "link set outside up"])
    ipThere(command);
  // A firewall's rule also stops the question for our hardware address.
  const [{ address: hardware }] = JSON.parse(spawnSync("ip", ["-json", "link", "show", "dev", link]).stdout);
  for (const own of ownAddresses) {
    ip(`address add ${own}/32 dev ${link}`);
    ipThere(`neighbour add ${own} lladdr ${hardware} dev outside`);
  }
  ipThere(`route add default via ${ownAddresses[0]}`);
  // Phones start only while the main table has no route.
  ip(`route add ${address} dev ${link} table 100`);
  addRules(`pref 20 to ${address} table 100`);
  return {
    there,
    run,
    ipThere,
    /** A script that runs a program there. */
    wrap(program) {
      const script = join(folder(), "there");
      writeFileSync(script, `#!/bin/sh\nexec nsenter ${there.join(" ")} '${program}' "$@"\n`, { mode: 0o755 });
      return script;
    },
  };
}

/** The home can reach only TCP port 443. Its browser finds the pages at their usual address `web`, through that port. */
export async function homeBehindFirewall(web) {
  const { there, wrap } = await remoteNetwork("home", [PAGES_ADDRESS, RELAY_ADDRESS], "198.51.100.9");
  addRules("pref 3 iif home ipproto tcp dport 443 table local", "pref 4 iif home blackhole");
  const { port } = new URL(web);
  const forward = (...ends) => [process.execPath, "-e", FORWARD, ...ends];
  await launch("env", forward(PAGES_ADDRESS, "443", "127.0.0.1", port)).printed(/listening/);
  await launch("nsenter", [...there, ...forward("127.0.0.1", port, PAGES_ADDRESS, "443")]).printed(/listening/);
  return { wrap };
}

/** A network for `phone`. Linux translates its private address, and gives each destination another random port. */
export async function networkBehindNat() {
  const { run, ipThere, wrap } = await remoteNetwork("nat", [SIP_ADDRESS], NAT_ADDRESS);
  const address = "192.168.1.2";
  ipThere(`address add ${address}/32 dev lo`);
  ipThere(`route replace default via ${SIP_ADDRESS} src ${address}`);
  const rules = [
    "add table ip nat",
    "add chain ip nat out { type nat hook postrouting priority srcnat; }",
    "add rule ip nat out oifname outside masquerade fully-random",
  ];
  run(onPath("nft"), rules.join("; "));
  return { wrap, address, controlAddress: NAT_ADDRESS };
}
