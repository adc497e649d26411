// A random day goes through two instances on PostgreSQL, and the test counts it apart from the product.
// SEED=… repeats a day's plan. Its times differ with each run.

import assert from "node:assert/strict";
import { randomInt } from "node:crypto";
import { after, before, describe, it } from "node:test";
import { cleanUp, needsPostgres, succeed, until } from "../harness/processes.js";
import { Centre, QUEUES } from "./random-day/centre.js";
import { Reports } from "./random-day/compare.js";
import { MEASURES } from "./random-day/measures.js";
import { play } from "./random-day/play.js";
import { Random } from "./random-day/random.js";
import { record } from "./random-day/record.js";

const SEED = process.env.SEED ?? randomInt(1e9);
const DAY_MS = 86_400_000;

/** From yesterday to tomorrow, since a midnight may pass. */
function periodAroundNow(zone) {
  const day = (offset) => new Date(Date.now() + offset * DAY_MS).toLocaleDateString("sv", { timeZone: zone });
  return { from: day(-1), to: day(1), zone };
}

describe(`a random day, SEED=${SEED}`, needsPostgres, () => {
  let centre, visits, reports;

  /** All answers, once the sums have every change up to now. */
  async function figures() {
    const now = Date.now();
    await until(async () => {
      const { answer } = await reports.ask({ data_set: "legs", measures: ["arrived"] });
      return answer.is_complete && answer.as_of > now;
    });
    return reports.askAll();
  }

  const differences = (results) => {
    const day = record(centre, visits);
    return [...new Set(results.flatMap((result) => reports.differences(day, result)))];
  };
  const values = (results) => results.map(({ question, answer: { rows, totals } }) => ({ question, rows, totals }));

  before(async () => {
    const random = new Random(SEED);
    centre = await Centre.open();
    visits = await play(centre, random);
    const zone = random.pick(["UTC", "Europe/Madrid", "Asia/Kathmandu", "America/St_Johns"]);
    reports = await Reports.open(centre, periodAroundNow(zone));
  });
  after(cleanUp);

  it("every measure agrees with the count, in total and by each dimension", async (t) => {
    const names = reports.dictionary.measures.map(({ id }) => id);
    assert.deepEqual(names.toSorted(), [...MEASURES.keys()].sort(), "random-day/measures.js must count each measure");
    const results = await figures();
    assert.deepEqual(differences(results), []);

    const shown = results.flatMap(({ answer }) => answer.measures.filter((_, column) => answer.totals[column] > 0));
    const zeros = names.filter((name) => !shown.includes(name));
    const ofCarriedCalls = ["calls", "talk_ms", "talk_mean_ms", "hold_mean_ms"];
    const ofLaterDays = ["cases_reopened", "reopen_rate", "sla_missed"];
    // No break here lasts a minute: organisation/statuses.test.js has an overrun.
    const expected = ["uncertain", ...ofCarriedCalls, "overrun_ms", ...ofLaterDays];
    assert.deepEqual(zeros, expected, "the day must have something for each measure");
    const cells = results.reduce((sum, { answer }) => sum + (answer.rows.length + 1) * answer.measures.length, 0);
    t.diagnostic(`${visits.length} conversations, ${centre.events.length} events, ${cells} figures`);
  });

  it("each queue's service level is the core's", async () => {
    const measures = ["answered", "in_time", "abandoned", "short_abandons", "service_level"];
    const { rows } = (await reports.ask({ data_set: "legs", measures, groupings: ["queue"] })).answer;
    const { legs } = record(centre, visits);
    const { queues } = await centre.call("Admin/ListQueues");
    for (const { id, settings, policy } of queues.filter(({ settings }) => QUEUES[settings.name].targetMs)) {
      const core = policy.service.find(({ minutes }) => minutes === 60);
      const [answered, inTime, abandoned, short, level] = rows.find(({ keys }) => keys[0].id === id).values;
      const close = closeCalls(legs.filter(({ queue }) => queue === id));
      assert.deepEqual(
        { answered, within: inTime + close.inTime, abandoned: abandoned - short - close.short },
        { answered: Number(core.answered), within: Number(core.within), abandoned: Number(core.abandoned) },
        settings.name,
      );
      // The core rounds down to whole percent.
      const percent = level === null ? undefined : Math.floor(100 * level + 1e-9);
      if (!close.inTime && !close.short) assert.equal(percent, core.percent, settings.name);
    }
  });

  describe("after all agents have left", () => {
    let running;

    before(async () => {
      await centre.logOutAll();
      running = await figures();
    });

    it("the time of agents stands still, and every measure agrees", () => {
      assert.deepEqual(differences(running), []);
    });

    it("an erasure of all previous customers changes no figure", async () => {
      const ended = (await centre.call("conversations/history")).rows;
      for (const id of new Set(ended.map(({ root }) => root))) await centre.call("contacts/erase", { id });
      assert.deepEqual((await centre.call("conversations/history")).rows, []);
      assert.deepEqual(values(await figures()), values(running));
    });

    it("aggregates that are rebuilt equal the running ones", async () => {
      // Without them, a rebuild that does nothing could not pass.
      await centre.database.sql("DELETE FROM fact_sum");
      await succeed("store", "rebuild-sums", ...centre.storeArguments);
      assert.deepEqual(values(await figures()), values(running));
    });
  });
});

/**
 * The core times a wait in microseconds, and from its rule's deadline after an overflow. Facts have whole milliseconds of
 * the events. These are the segments that the core therefore counts beyond the facts: almost always none.
 */
function closeCalls(legs) {
  const beyond = (byCore, byFacts) => legs.filter(byCore).length - legs.filter(byFacts).length;
  const hasLeft = (leg) => leg.outcome === "abandoned" && !leg.answeredAt;
  return {
    inTime: beyond(
      (leg) => leg.answeredAtUs - leg.standsSinceUs <= leg.targetMs * 1000,
      (leg) => leg.answeredAt - leg.waitingAt <= leg.targetMs,
    ),
    short: beyond(
      (leg) => hasLeft(leg) && leg.endedAtUs - leg.standsSinceUs < leg.shortAbandonMs * 1000,
      (leg) => hasLeft(leg) && leg.endedAt - leg.waitingAt < leg.shortAbandonMs,
    ),
  };
}
