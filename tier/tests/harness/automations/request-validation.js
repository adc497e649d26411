// Has other people's libraries check the requests that a stand-in has received.

import { execFile } from "node:child_process";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { ROOT } from "../processes.js";

const PYTHON = process.env.CENTRALITA_PYTHON ?? join(ROOT, ".venv/bin/python");
const VALIDATOR = fileURLToPath(new URL("validate_services.py", import.meta.url));

/** The libraries' objections to requests for Zendesk, Slack or a token server. */
export async function validationErrors(requests) {
  const running = promisify(execFile)(PYTHON, [VALIDATOR]);
  running.child.stdin.end(JSON.stringify(requests));
  return JSON.parse((await running).stdout);
}
