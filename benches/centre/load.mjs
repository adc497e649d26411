// One run of the load generator against a new installation.

import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { cleanUp, folder, launch } from "../../tier/tests/harness/processes.js";
import { install } from "./installation.mjs";

/** The text of a shipped profile. */
export const shipped = (name) =>
  readFileSync(new URL(`../../simulator/profiles/${name}.toml`, import.meta.url), "utf8");

const LARGE_CENTRE = shipped("large-centre");
/** Of that profile at its own speed: eight conversations a second, with 9.17 messages each. */
const MESSAGES_PER_S = 73.3;
/** After a run, its desks' sessions end and its last figures are summed. */
const SETTLING_MS = 30_000;
const IDLE_MS = 30_000;

/** The large centre with pauses of 3 s. */
const profile = (agents, messagesPerS) =>
  LARGE_CENTRE.replace(/^(customer_typing|agent_typing|wrap_up) = .*/gm, '$1 = "3s"')
    .replace(/^(chat|app|sms) = (.*)/gm, (_, channel, rate) => `${channel} = ${(rate * messagesPerS) / MESSAGES_PER_S}`)
    .replace(/^agents = .*/m, `agents = ${agents}`);

/** Resolves when the first stage begins, or with false if the generator ends before that. */
const firstStage = (generator) =>
  new Promise((resolve) => {
    generator.child.stderr.on("data", () => /^stage 1,/m.test(generator.output) && resolve(true));
    generator.ended.then(() => resolve(false));
  });

/** The database's work in the second half of the arrivals, in which the generator also takes its figures. */
async function steadyRates(site, generator, seconds) {
  const half = () => Promise.race([sleep(seconds * 500, undefined, { ref: false }), generator.ended]);
  await half();
  return site.rates(half);
}

/** The clock ticks of all processors so far, and those that a virtual machine's host has given to others. */
function processorTicks() {
  const ticks = readFileSync("/proc/stat", "utf8").split(/\s+/, 9).slice(1).map(Number);
  return { all: ticks.reduce((sum, count) => sum + count), stolen: ticks.at(-1) };
}

/**
 * Gives the function that makes a run. Progress goes to standard error. A load may have its own `profile`, and a function
 * `during` that acts on the installation while customers arrive.
 */
export function runner(options) {
  async function run(site, name, { speed = 1, agents = options.agents, messagesPerS = MESSAGES_PER_S, ...more }) {
    const { seconds = options.seconds, isSearch, endsIdle, during } = more;
    const files = join(options.reports ?? folder(), name);
    const json = join(folder(), "report.json");
    const played = more.profile ?? profile(agents, messagesPerS);
    writeFileSync(`${files}.toml`, played);
    const before = processorTicks();
    const generator = launch(options.generator, [
      ...["centre", ...site.generatorFlags, "--profile", `${files}.toml`, "--keep"],
      ...["--speed", `${speed}`, "--duration", `${seconds}s`, "--json", json, "--html", `${files}.html`],
      ...(isSearch ? ["--find-limit", "--max", options.threshold] : []),
    ]);
    for (const stream of [generator.child.stdout, generator.child.stderr]) stream.pipe(process.stderr);
    const isMeasured = !isSearch && (await firstStage(generator));
    const began = performance.now();
    const [rates, seen] = isMeasured
      ? await Promise.all([steadyRates(site, generator, seconds), during?.(site, seconds)])
      : [];
    await generator.ended;
    const playedS = (performance.now() - began) / 1000;
    const after = processorTicks();
    const stolenShare = (after.stolen - before.stolen) / (after.all - before.all);
    writeFileSync(`${files}.log`, site.log());
    // A stage that breaks sets the exit code too, so only the report tells whether there was a run.
    if (!existsSync(json)) throw new Error(`the run ${name} has failed: see the generator's output above`);
    writeFileSync(`${files}.json`, readFileSync(json));

    const { stages, delivery, is_interrupted } = JSON.parse(readFileSync(json, "utf8"));
    if (is_interrupted) throw new Error(`the run ${name} was interrupted`);
    if (delivery.missing || delivery.repeated || delivery.out_of_order) {
      console.log(`FAULT in the run ${name}: ${JSON.stringify(delivery)}`);
      process.exitCode = 1;
    }
    // A Live that fails costs less than one that works, and would improve the figures.
    if (/^supervisors = [1-9]/m.test(played) && !stages.some(({ times }) => times.live_gap)) {
      console.log(`FAULT in the run ${name}: no supervisor got an update of Live; see the server's log`);
      process.exitCode = 1;
    }
    const idleRates = endsIdle && (await sleep(SETTLING_MS).then(() => site.rates(() => sleep(IDLE_MS))));
    const delayMs = site.line?.meanMs();
    return { stages, stage: stages[0], delivery, seen, rates, idleRates, playedS, stolenShare, delayMs };
  }

  return async (build, purpose, load) => {
    const name = `${build.name}-${purpose}`;
    console.error(`\n== ${name}`);
    try {
      const site = await install(build.program, {
        delayMs: options.delayMs,
        ...load,
        databaseSettings: options.databaseSettings,
      });
      return await run(site, name, load);
    } finally {
      await cleanUp();
    }
  };
}
