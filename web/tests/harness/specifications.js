// The providers' own specifications, and others' payloads. They lie beside CENTRALITA_DATA.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { ROOT } from "./processes.js";

const FOLDER = join(process.env.CENTRALITA_DATA ?? "/nowhere", "../webhooks");
const VALIDATOR = fileURLToPath(new URL("validate_requests.py", import.meta.url));
const SERVERS = { twilio: "https://api.twilio.com", whatsapp: "https://graph.facebook.com" };
/** The excerpt of Meta's specification lacks these: an account, its numbers and subscription, and a picture's upload. */
const UNSPECIFIED = /\/(phone_numbers|subscribed_apps|uploads|upload:\w+)(\?|$)|fields=business_verification/;

export const needsPayloads = { skip: !existsSync(FOLDER) && "no folder of webhooks lies beside CENTRALITA_DATA" };
export const payload = (name) => readFileSync(join(FOLDER, name), "utf8");

/** All that the stand-ins of this process were sent. */
export const requests = { twilio: [], whatsapp: [], messenger: [] };

export function faultsOf(provider, all) {
  const python = process.env.CENTRALITA_PYTHON ?? join(ROOT, ".venv/bin/python");
  const input = JSON.stringify(all.map((one) => ({ ...one, body: one.body.toString("base64") })));
  return JSON.parse(
    execFileSync(python, [VALIDATOR, join(FOLDER, `specs/${provider}.json`), SERVERS[provider]], { input }),
  );
}

export function assertSpecified(t) {
  for (const provider of Object.keys(SERVERS)) {
    const specified = requests[provider].filter(({ url }) => !UNSPECIFIED.test(url));
    t.diagnostic(`${provider}: ${specified.length} of ${requests[provider].length} requests are in the specification`);
    assert.deepEqual(faultsOf(provider, specified), []);
  }
}
