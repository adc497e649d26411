// An agent's home: a second network namespace, whose only link leads into that of the test.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { folder, launch } from "../processes.js";
import { addRules, ip } from "./namespace.js";

/** The test's two addresses on the link, and the home's. */
export const [PAGES_ADDRESS, RELAY_ADDRESS, HOME_ADDRESS] = ["198.51.100.1", "198.51.100.2", "198.51.100.9"];

const FORWARD = `
const { connect, createServer } = require("node:net");
const [from, fromPort, to, toPort] = process.argv.slice(1);
createServer((client) => {
  const server = connect(toPort, to);
  for (const [one, other] of [[client, server], [server, client]]) one.on("error", () => other.destroy()).pipe(other);
}).listen(fromPort, from, () => console.log("listening"));`;

/** The home can reach only TCP port 443. Its browser finds the pages at their usual address `web`, through that port. */
export async function homeBehindFirewall(web) {
  const holder = launch("unshare", ["--net", "sh", "-c", "echo ready && exec sleep 3600"]);
  await holder.printed(/ready/);
  const atHome = ["--target", `${holder.child.pid}`, "--net"];
  ip(`link add office type veth peer name home netns ${holder.child.pid}`);
  // Phones start only while the main table has no route.
  for (const address of [PAGES_ADDRESS, RELAY_ADDRESS]) ip(`address add ${address}/32 dev office`);
  ip("link set office up");
  ip(`route add ${HOME_ADDRESS} dev office table 100`);
  addRules("pref 3 iif office ipproto tcp dport 443 table local", "pref 4 iif office blackhole", "pref 20 table 100");
  const commands = ["link set lo up", `address add ${HOME_ADDRESS}/24 dev home`, "link set home up"];
  // The rule above also stops the question for our hardware address.
  const [{ address: hardware }] = JSON.parse(spawnSync("ip", ["-json", "link", "show", "office"]).stdout);
  commands.push(
    ...[PAGES_ADDRESS, RELAY_ADDRESS].map((address) => `neighbour add ${address} lladdr ${hardware} dev home`),
  );
  for (const command of [...commands, `route add default via ${PAGES_ADDRESS}`])
    assert.equal(spawnSync("nsenter", [...atHome, "ip", ...command.split(" ")]).status, 0, command);

  const { port } = new URL(web);
  const forward = (...ends) => [process.execPath, "-e", FORWARD, ...ends];
  await launch("env", forward(PAGES_ADDRESS, "443", "127.0.0.1", port)).printed(/listening/);
  await launch("nsenter", [...atHome, ...forward("127.0.0.1", port, PAGES_ADDRESS, "443")]).printed(/listening/);
  return {
    /** A script that runs a program there. */
    wrap(program) {
      const script = join(folder(), "at-home");
      writeFileSync(script, `#!/bin/sh\nexec nsenter ${atHome.join(" ")} '${program}' "$@"\n`, { mode: 0o755 });
      return script;
    },
  };
}
