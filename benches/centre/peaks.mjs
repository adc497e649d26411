// The measures of peaks. Each runs a shipped profile, for each build.

import { setTimeout as sleep } from "node:timers/promises";
import { shipped } from "./load.mjs";
import { show } from "./table.mjs";

const MINUTE_S = 60;
/** A killed instance is away for this long. Webhooks need its own address, and are given up after a minute. */
const RETURN_MS = 50_000;
const ROLLOUT_S = 420;
const CALLS_IN_OVERLOAD_PER_S = 3;

const without = (profile, ...keys) => profile.replace(new RegExp(`^(${keys.join("|")}) = .*\n`, "gm"), "");
const time = (measure, percentile) => (run) => run.stage.times[measure]?.[`${percentile}_ms`];
const sum = (counts, pattern) =>
  Object.entries(counts).reduce((all, [cause, count]) => all + (pattern.test(cause) ? count : 0), 0);
const cores = ({ stage }, ...names) => names.reduce((all, name) => all + stage.usage[name].cores, 0);

/** The greatest value that `read` gives, once a second, until `work` is done. */
async function peakDuring(work, read) {
  let [peak, isDone] = [0, false];
  const done = work.finally(() => (isDone = true));
  while (!isDone) {
    peak = Math.max(peak, await read());
    await Promise.race([sleep(1_000), done]);
  }
  return peak;
}

const followerLag = ({ database }, seconds) =>
  peakDuring(sleep(seconds * 1_000), async () => Number(await database.sql("SELECT MAX(lag_ms) FROM lease")));

const WAITS = {
  "a chat's wait, median, ms": time("wait", "p50"),
  "a chat's wait, p99, ms": time("wait", "p99"),
  "refusals of new chats": ({ stage }) => sum(stage.retries, /too many conversations/),
  "greatest lag of the follower, ms": ({ seen }) => seen,
  "cores of product and database": (run) => cores(run, "product", "database"),
};
const CALL_WAITS = {
  "a call's wait, median, ms": time("call_answer", "p50"),
  "a call's wait, p99, ms": time("call_answer", "p99"),
};

/** Restarts each of two instances, and then kills one. */
async function disturb({ instances, database }) {
  const memory = () => Math.max(...instances.map((one) => one.memoryMib()));
  async function observe(disturbance) {
    const began = Date.now();
    const memoryMib = await peakDuring(disturbance(), memory);
    const spans = `FROM presence WHERE began_at >= ${began} AND online =`;
    const lostSessions = Number(await database.sql(`SELECT COUNT(DISTINCT agent) ${spans} 0`));
    return { memoryMib, lostSessions };
  }
  const atRest = await observe(() => sleep(30_000));
  const rollout = await observe(async () => {
    for (const one of instances) {
      await one.process().stop("SIGTERM");
      await one.start();
      await sleep(15_000);
    }
  });
  // All desks are now at the first instance.
  const settled = await observe(() => sleep(30_000));
  const kill = await observe(() =>
    instances[0]
      .process()
      .stop("SIGKILL")
      .then(() => sleep(RETURN_MS)),
  );
  await instances[0].start();
  return { atRest, rollout, settled, kill };
}

export function peaks(builds, run) {
  async function compare(title, rows, purpose, load) {
    const runs = {};
    for (const build of builds) runs[build.name] = await run(build, purpose, load);
    show(title, rows, runs);
  }
  const minuteOf = (profile) => ({ profile, seconds: MINUTE_S, during: followerLag });

  return {
    async "shift-change"() {
      const profile = shipped("shift-change");
      for (const build of builds) {
        const alone = await run(build, "chats", minuteOf(without(profile, "statuses", "sign_ins")));
        const changing = await run(build, "shift-change", minuteOf(profile));
        show(`Chats with and without a shift change, in the build "${build.name}"`, WAITS, { changing, alone });
      }
    },
    outage: () => compare("An outage", { ...WAITS, ...CALL_WAITS }, "outage", minuteOf(shipped("outage"))),
    calls() {
      const perSecond = 10;
      const profile = without(shipped("outage"), "chat", "supervisors")
        .replace(/^call = .*/m, `call = ${perSecond}`)
        .replace(/^agents = .*/m, "agents = 200");
      const perCall =
        (...names) =>
        (run) =>
          (cores(run, ...names) * 1_000) / perSecond;
      const rows = {
        "product and database, ms a call": perCall("product", "database"),
        "product, ms a call": perCall("product"),
        "database, ms a call": perCall("database"),
        "statements a call": ({ rates }) => rates.statements / perSecond,
        "a call's wait, median, ms": time("call_answer", "p50"),
      };
      return compare(`At ${perSecond} calls a second`, rows, "calls", minuteOf(profile));
    },
    async recovery() {
      const [own] = builds;
      const profile = shipped("shift-change")
        .replace(/^chat = .*/m, `$&\ncall = ${CALLS_IN_OVERLOAD_PER_S / own.speed}`)
        .replace(/^wrap_up = .*/m, '$&\ntalk = "10s"');
      const rows = {
        ...WAITS,
        ...CALL_WAITS,
        "to the customer, median, ms": time("to_customer", "p50"),
        "to the customer, p99, ms": time("to_customer", "p99"),
        "greatest memory of the product, MiB": ({ stage }) => stage.usage.product.memory.max_mib,
        "from the last arrival to the end, s": ({ playedS }) => playedS - MINUTE_S,
        "conversations that did not end": ({ stage }) => stage.unfinished,
        "acknowledged messages": ({ delivery }) => delivery.acknowledged,
      };
      const overloaded = await run(own, "recovery", { ...minuteOf(profile), speed: own.speed });
      show(`A shift change at speed ${own.speed}, with calls`, rows, { overloaded });
    },
    rollout() {
      const rows = {
        "memory of an instance at rest, MiB": ({ seen }) => seen.atRest.memoryMib,
        "the same with all desks": ({ seen }) => seen.settled.memoryMib,
        "its peak in a rollout": ({ seen }) => seen.rollout.memoryMib,
        "its peak after a kill": ({ seen }) => seen.kill.memoryMib,
        "sessions lost in the rollout": ({ seen }) => seen.rollout.lostSessions,
        "sessions lost after the kill": ({ seen }) => seen.kill.lostSessions,
        "a desk's return, median, ms": time("reconnect", "p50"),
        "a desk's return, longest, ms": time("reconnect", "max"),
        "conversations that did not end": ({ stage }) => stage.unfinished,
        "missing messages": ({ delivery }) => delivery.missing,
      };
      const load = { profile: shipped("rollout"), seconds: ROLLOUT_S, instances: 2, isNodeApart: true };
      return compare("A rollout and a kill, with 5,000 desks", rows, "rollout", { ...load, during: disturb });
    },
  };
}
