// `centralita media` as a process of its own.

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { folder, freeAddress, start } from "../processes.js";

/** The flags that name a file with the shared secret. */
export function secretFlags(secret = "the secret of the tests") {
  const file = join(folder(), "media.secret");
  writeFileSync(file, `${secret}\n`);
  return ["--media-secret-file", file];
}

/** The flags with which a web instance uses these servers. Each needs only an `address`, and may start later. */
export const mediaConfig = (...servers) => [
  ...["--media-servers", servers.map((server) => server.address).join(",")],
  ...secretFlags(),
];

/** The sum of the series at a health port that have this name and contain `label`. */
export async function metricAt(health, name, label = "") {
  const lines = (await (await fetch(`http://${health}/metrics`)).text()).split("\n");
  const series = lines.filter((line) => line.split(/[{ ]/)[0] === name && line.includes(label));
  return series.reduce((sum, line) => sum + Number(line.split(" ").at(-1)), 0);
}

/** Starts a server whose audio ports are at `ip`. `again()` starts its successor at the same addresses. */
export async function startMediaServer({ address, health, ip = "127.0.0.1", args = [] } = {}) {
  address ??= await freeAddress();
  health ??= await freeAddress();
  const ports = ["--media-listen", address, "--health", health, "--media-address", ip, "--media-webrtc-port", "0"];
  const server = await start(["media", ...ports, ...secretFlags(), ...args]);
  return Object.assign(server, {
    address,
    health,
    kill: () => server.stop("SIGKILL"),
    /** Gives the exit code when the calls have moved. */
    drain: () => server.stop("SIGTERM"),
    freeze: () => server.child.kill("SIGSTOP"),
    thaw: () => server.child.kill("SIGCONT"),
    metric: (name, label) => metricAt(health, name, label),
    rooms: () => metricAt(health, "centralita_media_rooms"),
    again: () => startMediaServer({ address, health, ip, args }),
  });
}
