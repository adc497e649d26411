// The measures. Each is a ratio: between the two builds, or between two runs of this one.

import { shipped } from "./load.mjs";
import { peaks } from "./peaks.mjs";
import { figure, show } from "./table.mjs";

const DELAY_MS = 2;
const LIGHT_MESSAGES_PER_S = 20;
/** Three instances must fit on the processors that carry the limit with one. */
const SHARED_MESSAGES_PER_S = 200;
const DESKS_FACTOR = 10;
const HOUR_S = 3_600;
/** A search that has ended by itself has a broken stage within this factor of its limit. */
const PRECISION = 1.101;

const cost = ({ stage }, ...names) => names.reduce((ms, name) => ms + (stage.usage[name]?.ms_per_message ?? NaN), 0);
const busiest = (run) => Math.max(...[1, 2, 3].map((number) => cost(run, `instance-${number}`) || 0));
const toDesk = ({ stage }) => stage.times.to_desk ?? {};
const perMessage = ({ stage, rates }, name) => rates[name] / stage.messages_per_s;

const LOAD = {
  "messages a second": ({ stage }) => stage.messages_per_s,
  speed: ({ stage }) => stage.speed,
  "to the desk, median, ms": (run) => toDesk(run).p50_ms,
  "to the desk, p99, ms": (run) => toDesk(run).p99_ms,
  "steal time in the whole run, %": ({ stolenShare }) => stolenShare * 100,
};
const COSTS = {
  ...LOAD,
  "product and database, ms a message": (run) => cost(run, "product", "database"),
  "product, ms a message": (run) => cost(run, "product"),
  "database, ms a message": (run) => cost(run, "database"),
  "generator, ms a message": (run) => cost(run, "generator"),
  "statements a message": (run) => perMessage(run, "statements"),
  "transactions a message": (run) => perMessage(run, "transactions"),
  "log a message, kB": (run) => perMessage(run, "logBytes") / 1000,
};
const memory = ({ stage }) => stage.usage.product.memory;
const ENDURANCE = {
  ...COSTS,
  "acknowledged messages": ({ delivery }) => delivery.acknowledged,
  "least memory of the product, MiB": (run) => memory(run).min_mib,
  "greatest memory of the product, MiB": (run) => memory(run).max_mib,
  "its trend, MiB an hour": (run) => memory(run).mib_per_hour,
};

/** A function that runs once for each build. */
function once(work) {
  const results = new Map();
  return (build) => results.get(build) ?? results.set(build, work(build)).get(build);
}

export function measures({ builds, threshold, agents }, run) {
  const [own] = builds;
  const huge = { profile: shipped("huge-centre"), speed: own.speed };

  async function search(build, purpose, load) {
    const found = await run(build, purpose, { ...load, isSearch: true });
    const [stage] = found.stages.filter(({ breaches }) => !breaches.length).sort((a, b) => b.speed - a.speed);
    if (!stage) throw new Error(`no stage of ${build.name}-${purpose} has held: loosen --max, or start more slowly`);
    const isClose = found.stages.some(({ speed }) => speed > stage.speed && speed <= stage.speed * PRECISION);
    return { ...found, stage, remark: !isClose && "the search ended early, so the limit may be higher" };
  }
  const limit = once((build) => search(build, "limit", { speed: build.speed }));
  const atShare = async (build, share, purpose, load) =>
    run(build, purpose, { ...load, speed: (await limit(build)).stage.speed * share });
  const atHalf = once((build) => atShare(build, 0.5, "cost"));

  async function compare(title, rows, measure) {
    const runs = {};
    for (const build of builds) runs[build.name] = await measure(build);
    show(title, rows, runs);
  }

  return {
    limit: () => compare(`The limit at ${threshold}`, LOAD, limit),
    cost: () => compare("Each build at half its limit", COSTS, atHalf),
    light: () =>
      compare(`At ${LIGHT_MESSAGES_PER_S} messages a second`, COSTS, (build) =>
        run(build, "light", { messagesPerS: LIGHT_MESSAGES_PER_S }),
      ),
    idle: () =>
      compare("Idle, without desks", { "statements a second": ({ idleRates }) => idleRates.statements }, (build) =>
        run(build, "idle", { messagesPerS: LIGHT_MESSAGES_PER_S, seconds: 4, endsIdle: true }),
      ),
    async delay() {
      const direct = await limit(own);
      const delayed = await search(own, "delay", { speed: direct.stage.speed, delayMs: DELAY_MS });
      show(`The limit with ${figure(delayed.delayMs)} ms more to the database`, LOAD, { delayed, direct });
    },
    async overload() {
      const [atLimit, twice] = [await limit(own), await atShare(own, 2, "overload")];
      show("Twice the limit's load", LOAD, { twice, limit: atLimit });
    },
    async desks() {
      const many = agents * DESKS_FACTOR;
      const [usual, more] = [await atHalf(own), await atShare(own, 0.5, "desks", { agents: many })];
      show("The same load with more desks", COSTS, { [`${many} desks`]: more, [`${agents} desks`]: usual });
    },
    async instances() {
      const withInstances = (instances) =>
        run(own, `instances-${instances}`, { instances, isNodeApart: true, messagesPerS: SHARED_MESSAGES_PER_S });
      const rows = { ...COSTS, "busiest instance, ms a message": busiest };
      const one = await withInstances(1);
      show("The same load with two instances", rows, { two: await withInstances(2), one });
      show("The same load with three instances", rows, { three: await withInstances(3), one });
    },
    async "huge-limit"() {
      const found = await search(own, "huge-limit", huge);
      show(`The limit of the huge centre at ${threshold}`, COSTS, { found });
    },
    async "huge-cost"() {
      show("The cost of the huge centre", ENDURANCE, { huge: await run(own, "huge-cost", huge) });
    },
    async hour() {
      show("An hour of the huge centre", ENDURANCE, { hour: await run(own, "hour", { ...huge, seconds: HOUR_S }) });
    },
    ...peaks(builds, run),
  };
}
