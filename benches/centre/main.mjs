// Compares two builds under the load of a whole centre, on PostgreSQL. See ../web-tier.md.

import { existsSync, mkdirSync } from "node:fs";
import { resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { cleanUp, needsPostgres } from "../../tier/tests/harness/processes.js";
import { runner } from "./load.mjs";
import { measures } from "./measures.mjs";

const built = (name) => fileURLToPath(new URL(`../../target/release/${name}`, import.meta.url));
const text = (preset) => ({ type: "string", default: preset });

function readOptions() {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      binary: text(built("centralita")),
      against: { type: "string" },
      generator: text(built("centralita-sim")),
      max: text("to_desk.p99=250ms"),
      seconds: text("90"),
      speed: text("1"),
      "against-speed": text("1"),
      agents: text("500"),
      "database-setting": { type: "string", multiple: true, default: [] },
      reports: { type: "string" },
    },
  });
  const program = (flag) => {
    if (existsSync(values[flag])) return resolve(values[flag]);
    throw new Error(`there is no ${values[flag]}: build it, or give another as --${flag}`);
  };
  const number = (flag, least) => {
    if (Number(values[flag]) >= least) return Number(values[flag]);
    throw new Error(`--${flag} must be a number from ${least} on`);
  };
  const setting = (given) => {
    const match = /^(\w+)=([^']+)$/.exec(given);
    if (match) return match.slice(1);
    throw new Error(`--database-setting must have the form NAME=VALUE, without quotation marks: ${given}`);
  };
  const builds = [{ name: "this", program: program("binary"), speed: number("speed", 0.125) }];
  if (values.against)
    builds.push({ name: "other", program: program("against"), speed: number("against-speed", 0.125) });
  return {
    wanted: positionals.length ? positionals : ["limit", "cost"],
    builds,
    generator: program("generator"),
    threshold: values.max,
    seconds: Math.round(number("seconds", 4)),
    agents: Math.round(number("agents", 20)),
    databaseSettings: Object.fromEntries(values["database-setting"].map(setting)),
    reports: values.reports,
  };
}

async function main() {
  if (needsPostgres.skip) throw new Error(needsPostgres.skip);
  const options = readOptions();
  const all = measures(options, runner(options));
  const names = options.wanted.flatMap((name) => (name === "all" ? Object.keys(all) : name));
  const unknown = names.find((name) => !Object.hasOwn(all, name));
  if (unknown) throw new Error(`'${unknown}' is no measure: use all, or some of ${Object.keys(all).join(", ")}`);
  if (options.reports) mkdirSync(options.reports, { recursive: true });
  for (const { name, program } of options.builds) console.log(`${name}: ${program}`);
  for (const name of names) await all[name]();
}

for (const signal of ["SIGINT", "SIGTERM"]) process.once(signal, () => cleanUp().finally(() => process.exit(1)));
try {
  await main();
} catch (error) {
  console.error(`error: ${error.message}`);
  process.exitCode = 1;
}
