// Compares two builds under the load of a whole centre, on PostgreSQL. See ../web-tier.md.

import { existsSync, mkdirSync } from "node:fs";
import { resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { cleanUp, needsPostgres } from "../../tier/tests/harness/processes.js";
import { runner } from "./load.mjs";
import { measures } from "./measures.mjs";

const HELP = `Usage: node benches/centre/main.mjs [MEASURE...] [FLAG...]

Measures a build, or compares two, under the load of a whole centre on PostgreSQL.
Name the measures that you want, or all. The default is limit and cost.
Those that depend on a limit share one search for it.

Measures of each build:
  limit      The highest message rate at which it keeps the threshold.
  cost       Processor time, statements, transactions and database log per message, at half its limit.
  light      The same figures at 20 messages per second, with the median time to the desk.
  idle       Statements per second, with the centre set up and no desk open.
  calls      Processor time and statements per call, at 10 calls per second.
  outage     Waits, refusals and the follower's lag with the profile outage.
  shift-change  The same with that profile, and with its chats alone.
  rollout    Lost sessions and memory with that profile, when two instances restart and one is then killed.

Measures of this build:
  delay      The limit with and without 2 ms more on each round trip to the database. A relay adds
             the delay, and takes processor time itself. The title gives the delay that it achieved.
  overload   The rate that it serves at twice its limit's load, and the limit.
  recovery   Calls, open conversations and the time to recover, when the profile shift-change
             overloads it. Give it a --speed at which new chats are refused.
  desks      The cost with ten times the agents and with the usual number, at half its limit.
  instances  The cost with one, two and three instances beside the node, at 200 messages per second.
  huge-limit The limit with the profile huge-centre. Give it --seconds for twice a conversation.
  huge-cost  The cost and the memory with that profile at --speed. It needs the same --seconds.
  hour       An hour of that profile at --speed, with the trend of the memory.

Flags:
  --binary FILE         This build's centralita. The default is in target/release.
  --generator FILE      This build's centralita-sim. The default is in target/release.
  --against FILE        The other build's centralita.
  --max THRESHOLD       The threshold. The default is to_desk.p99=250ms.
  --seconds N           How long customers arrive in each stage. The default is 90.
                        The figures come from the second half.
  --speed N             The speed at which this build's search starts. The default is 1.
                        One near the limit saves stages.
  --against-speed N     The same for the other build.
  --agents N            The usual number of agents. The default is 500.
  --database-delay MS   Time that a relay adds to each round trip to the database. The default is 0.
  --database-setting NAME=VALUE
                        A further setting of PostgreSQL for both builds. It can be repeated.
  --reports FOLDER      A folder for each run's profile, reports and server log.
  -h, --help            Prints this text.`;

const built = (name) => fileURLToPath(new URL(`../../target/release/${name}`, import.meta.url));
const text = (preset) => ({ type: "string", default: preset });

function readArguments() {
  return parseArgs({
    allowPositionals: true,
    options: {
      help: { type: "boolean", short: "h" },
      binary: text(built("centralita")),
      against: { type: "string" },
      generator: text(built("centralita-sim")),
      max: text("to_desk.p99=250ms"),
      seconds: text("90"),
      speed: text("1"),
      "against-speed": text("1"),
      agents: text("500"),
      "database-delay": text("0"),
      "database-setting": { type: "string", multiple: true, default: [] },
      reports: { type: "string" },
    },
  });
}

function readOptions({ values, positionals }) {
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
    delayMs: number("database-delay", 0),
    databaseSettings: Object.fromEntries(values["database-setting"].map(setting)),
    reports: values.reports,
  };
}

async function main() {
  const given = readArguments();
  if (given.values.help) return console.log(HELP);
  if (needsPostgres.skip) throw new Error(needsPostgres.skip);
  const options = readOptions(given);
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
