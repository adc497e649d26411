// Runs the load generator.

import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { BINARY, folder, launch } from "./processes.js";

/** The tier's flags for a generator on loopback, which makes all people as one user. */
export const FOR_GENERATOR = [
  ...["--web-proxies", "127.0.0.1", "--webhook-networks", "127.0.0.1/32"],
  ...["--sip-listen", "127.0.0.1", "--web-limits", "user_calls=600000"],
];

/** Starts a generator. Its `result` has the exit code and the report. */
export function generator(link, text, ...args) {
  const [file, json] = ["profile.toml", "report.json"].map((name) => join(folder(), name));
  writeFileSync(file, text);
  const env = { CENTRALITA_LINK: link, CENTRALITA_MAIL_PASSWORD: "secret" };
  const running = launch(BINARY, ["centre", "--profile", file, "--json", json, ...args], { env });
  const result = new Promise((resolve) => running.child.on("close", resolve)).then((status) => {
    const written = existsSync(json) && readFileSync(json, "utf8");
    return { status, json, output: running.output, report: written && JSON.parse(written) };
  });
  return Object.assign(running, { result });
}
