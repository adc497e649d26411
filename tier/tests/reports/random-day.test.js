// A random day goes through two instances on PostgreSQL, and the test counts it apart from the product.
// SEED=… repeats a day's plan. Its times differ with each run. MORE_STORIES=… makes the day longer.

import assert from "node:assert/strict";
import { randomInt } from "node:crypto";
import { after, before, describe, it } from "node:test";
import { figureOf, recentService } from "../../pages/live/state/figures.js";
import { cleanUp, needsPostgres, succeed, until } from "../harness/processes.js";
import { reportingClient } from "../harness/reports/api-client.js";
import { NOON_ZONE } from "../harness/reports/company.js";
import { watcher } from "../harness/reports/live.js";
import { Centre, QUEUES } from "./random-day/centre.js";
import { assertCounted, counted, Reports, withKeys } from "./random-day/compare.js";
import { MEASURES } from "./random-day/measures.js";
import { play } from "./random-day/play.js";
import { Random } from "./random-day/random.js";
import { record } from "./random-day/record.js";

const SEED = process.env.SEED ?? randomInt(1e9);
const DAY_MS = 86_400_000;
const GENERAL_TARGET = 0.8;
const HEADLINES = [
  "inbound",
  "inbound_answered",
  "inbound_abandoned",
  "inbound_answer_mean_ms",
  "service_level",
  "service_target",
  "handling_mean_ms",
];
const OTHER_WORK = { name: "Other work", formula: "arrived - inbound", unit: "count" };
const HEADLINE_REPORT = { data_set: "legs", measures: HEADLINES, custom_measures: [OTHER_WORK] };
const otherWork = (day) => counted(day, "arrived") - counted(day, "inbound");

/** From yesterday to tomorrow, since a midnight may pass. */
function periodAroundNow(zone) {
  const day = (offset) => new Date(Date.now() + offset * DAY_MS).toLocaleDateString("sv", { timeZone: zone });
  return { from: day(-1), to: day(1), zone };
}

describe(`a random day, SEED=${SEED}`, needsPostgres, () => {
  let centre, visits, reports;

  /** All answers, once the sums have every change up to now. */
  async function figures() {
    await centre.settle();
    const { answer } = await reports.ask({ data_set: "legs", measures: ["arrived"] });
    assert.ok(answer.is_complete);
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
    const ofSide = (side) => [`${side}_loss`, `${side}_jitter`, `${side}_round_trip`];
    const ofAudio = ["calls_without_audio", ...ofSide("customer"), ...ofSide("agent")];
    const ofLaterDays = ["cases_reopened", "reopen_rate", "sla_missed"];
    // No break here lasts a minute: organisation/statuses.test.js has an overrun.
    const expected = ["uncertain", ...ofCarriedCalls, ...ofAudio, "overrun_ms", ...ofLaterDays];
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

    it("Live shows the counted figures, for the last minutes and for today", async () => {
      const day = record(centre, visits);
      const live = watcher(centre.instances[1].web, centre.firm.domain, centre.firm.admin, { zone: NOON_ZONE });
      await until(() => live.tag);
      const places = day.legs
        .filter(({ queue }) => queue)
        .flatMap(({ queue, channel }) => [{ queue }, { queue, channel }]);
      const check = (table, measures, keys) => {
        for (const measure of measures)
          assertCounted(figureOf(withKeys(live.rows(table), keys), measure), day, measure, keys);
      };
      for (const period of ["15", "60", "today"]) {
        await live.wish({ period });
        for (const keys of places) check("queue_tallies", HEADLINES, keys);
      }
      for (const { agent } of day.legs.filter((leg) => leg.agent))
        check("agent_tallies", ["handled", "handling_mean_ms", "first_reply_accepted_mean_ms"], { agent });
      assertCounted(recentService(live.rows("queues"), "").level, day, "service_level");
      assertCounted(recentService(live.rows("queues"), "email").level, day, "service_level", { channel: "email" });
      const soFar = live
        .rows("curves")
        .flatMap(({ inbound }) => inbound)
        .reduce((sum, count) => sum + count);
      const fromCustomers = visits.filter((visit) => visit.direction !== "outbound" && visit.events("arrived").length);
      assert.equal(soFar, fromCustomers.length);
      live.close();
    });

    it("a report's targets, the API and a custom measure have them too", async () => {
      const day = record(centre, visits);
      const { answer } = await reports.ask({ ...HEADLINE_REPORT, groupings: ["queue"] });
      for (const { keys, target = null } of answer.rows)
        assertCounted(target, day, "service_target", { queue: keys[0].id });
      const { secret } = await centre.call("report-keys/create", { name: "BI", access: "figures", queues: [] });
      const api = reportingClient(centre.instances[1].web, secret);
      const { totals } = await api.post("questions", { ...HEADLINE_REPORT, period: reports.period });
      for (const measure of HEADLINES) assertCounted(totals[measure], day, measure);
      assert.deepEqual([answer.totals.at(-1), totals["custom:Other work"]], [otherWork(day), otherWork(day)]);
      const overview = (await api.get("dashboards/overview", reports.period)).tiles[0].answer.totals;
      for (const measure of ["inbound", "inbound_wait_mean_ms", "arrived", "wait_mean_ms"])
        assertCounted(overview[measure], day, measure);
    });

    it("the alert's metrics have them, from one instance only", async () => {
      const day = record(centre, visits);
      const queues = Object.values(centre.queues);
      const measured = queues.filter((queue) => counted(day, "service_level", { queue }) !== null);
      assert.ok(measured.includes(centre.queues.Letters), "the inbox must count");
      const lines = (series) => series.map(({ queue, value }) => `${queue} ${value.toFixed(6)}`).sort();
      const wanted = (measure, listed) =>
        lines(listed.map((queue) => ({ queue, value: counted(day, measure, { queue }) ?? GENERAL_TARGET })));
      const expected = [wanted("service_level", measured), wanted("service_target", queues)];
      await centre.settle();
      const exported = [await centre.gauge("service_level_ratio"), await centre.gauge("service_target_ratio")];
      assert.deepEqual(exported.map(lines), expected);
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

    // The last, since it moves the clock.
    it("the next morning's e-mail has the counted figures, in its text and its file", async () => {
      const day = record(centre, visits);
      const content = { kind: "report", ...HEADLINE_REPORT };
      const { id } = await centre.call("reports/save", { name: "Headlines", span: "today", content });
      const plan = { hour: 6, zone: NOON_ZONE, addresses: ["boss@x.test"], attachment: "csv" };
      await centre.call("reports/schedule", { report: id, plan });
      await centre.advanceClock(DAY_MS);
      const { text, files } = await centre.postbox.mail("boss@x.test");
      const cells = String(files[0].bytes).split("\r\n")[1].split(",");
      for (const [column, measure] of HEADLINES.entries()) {
        const { title, unit } = reports.dictionary.measures.find(({ id }) => id === measure);
        // People get seconds and percentages, with one decimal.
        const wanted = counted(day, measure) * { count: 1, ms: 0.001, share: 100 }[unit];
        assert.ok(Math.abs(cells[column] - wanted) < 0.051, `${measure}: ${cells[column]}, counted ${wanted}`);
        assert.equal(Number.parseFloat(text.split(`\n${title}: `)[1]), Number(cells[column]), title);
      }
      assert.match(text, new RegExp(`, target\\s${cells[HEADLINES.indexOf("service_target")]}%`));
      assert.match(text, new RegExp(`Other work: ${otherWork(day)}\\s`));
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
