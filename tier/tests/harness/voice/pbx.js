// Kamailio as a company's PBX: phones register, calls are challenged and record-routed.

import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { folder, ROOT, until } from "../processes.js";
import { launchPeer, librariesOf } from "./namespace.js";
import { sipPeer } from "./sip.js";

const CONFIGURATION = join(ROOT, "tests/peers/kamailio.cfg");
export const PBX = { port: 21650, address: "127.0.0.1:21650", password: "secret" };

function modules() {
  const libraries = librariesOf("kamailio");
  const places = [".", ...readdirSync(libraries)].map((place) => join(libraries, place, "kamailio/modules"));
  return places.find(existsSync);
}

/** It keeps its registrations in memory, so a stop loses them. */
export async function startPbx({ hasTcp = false } = {}) {
  const [home, probe] = [folder(), await sipPeer(PBX.port)];
  const args = ["-DD", "-E", "-f", CONFIGURATION, "-Y", home, "-w", home, "-L", modules()];
  if (hasTcp) args.push("-A", "WITH_TCP");
  let server;
  const own = {
    async start() {
      server = launchPeer("kamailio", args, { killSignal: "SIGTERM" });
      await probe.ask("OPTIONS", "anybody");
    },
    stop: () => server.stop("SIGTERM"),
    /** The ports at which an account is registered. */
    async portsOf(user) {
      const { text } = await probe.askAs(user, PBX.password, "REGISTER", user);
      return [...text.matchAll(/<sip:[^>]*@127\.0\.0\.1:(\d+)[^>]*>;expires/g)].map(([, port]) => Number(port));
    },
    /** Waits until an account is registered, and gives its newest port. */
    registered: (user, seconds) => until(async () => (await own.portsOf(user)).at(-1), seconds),
    /** Registers a program that does not do so itself. */
    register: (user, port) =>
      probe.askAs(user, PBX.password, "REGISTER", user, { Contact: `<sip:${user}@127.0.0.1:${port}>` }),
  };
  await own.start();
  return own;
}
