// The providers' own specifications, and others' payloads. They lie beside CENTRALITA_DATA.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { ROOT } from "../processes.js";

const FOLDER = join(process.env.CENTRALITA_DATA ?? "/nowhere", "../webhooks");
const VALIDATOR = fileURLToPath(new URL("validate_requests.py", import.meta.url));
const SERVERS = { twilio: "https://api.twilio.com", whatsapp: "https://graph.facebook.com" };
const LIBRARIES = fileURLToPath(new URL("messaging_libraries.py", import.meta.url));
const PYTHON = process.env.CENTRALITA_PYTHON ?? join(ROOT, ".venv/bin/python");
/** The excerpts of the specifications lack these: accounts, apps, their numbers and subscriptions, and an image's upload. */
const UNSPECIFIED = {
  twilio: /\/(AC\w+|IncomingPhoneNumbers|ShortCodes)\.json/,
  whatsapp:
    /\/(phone_numbers|subscribed_apps|subscriptions|debug_token|uploads|upload:\w+)(\?|$)|fields=(business_verification|status)/,
};

export const needsPayloads = { skip: !existsSync(FOLDER) && "no folder of webhooks lies beside CENTRALITA_DATA" };
export const payload = (name) => readFileSync(join(FOLDER, name), "utf8");

/** All that the stand-ins of this process were sent. */
export const requests = { twilio: [], whatsapp: [], messenger: [] };

export function schemaErrorsOf(provider, all) {
  const input = JSON.stringify(all.map((one) => ({ ...one, body: one.body.toString("base64") })));
  return JSON.parse(
    execFileSync(PYTHON, [VALIDATOR, join(FOLDER, `specs/${provider}.json`), SERVERS[provider]], { input }),
  );
}

export function assertSpecified(t) {
  for (const provider of Object.keys(SERVERS)) {
    const specified = requests[provider].filter(({ url }) => !UNSPECIFIED[provider].test(url));
    t.diagnostic(`${provider}: ${specified.length} of ${requests[provider].length} requests are in the specification`);
    assert.deepEqual(schemaErrorsOf(provider, specified), []);
  }
}

/** Calls a function of messaging_libraries.py once for each list of arguments, and returns the results. */
export const byOfficialLibrary = (name, calls) =>
  JSON.parse(execFileSync(PYTHON, [LIBRARIES, name], { input: JSON.stringify(calls) }));
