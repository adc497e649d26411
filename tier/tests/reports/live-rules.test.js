// The rules of Live and the wallboard, without a browser or a server.

import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { agentAfterKey } from "../../pages/live/agents/grid-keys.js";
import { NO_FILTER } from "../../pages/live/state/filtering.js";
import { liveStateOf } from "../../pages/live/state/live-state.js";
import { problemsOf } from "../../pages/live/state/problems.js";
import { byTeam, countAgents, isCountedIn } from "../../pages/live/state/teams.js";
import { closeGaps } from "../../pages/live/state/widths.js";
import { Rotation } from "../../pages/live/wallboard/rotation.js";

const MINUTE_MS = 60_000;
const NOW = 1000 * MINUTE_MS;
const LAYOUT = {
  thresholds: {
    waiting: { warning: 5, critical: 15 },
    wait_ms: {},
    inbox_ms: {},
    reply_ms: {},
    shortfall: { warning: 1 },
  },
  own_thresholds: {},
  away_ms: { warning: 30 * MINUTE_MS, critical: 60 * MINUTE_MS },
};
const STATUSES = [
  { reason: "training", expected_minutes: 120 },
  { reason: "coffee", expected_minutes: 10 },
];

const ids = (rows) => rows.map(({ id }) => id);
const agent = (id, more) => ({ id, name: id, team: "", queues: [], is_online: true, presence: "available", ...more });
const away = (id, reason, minutes, more) =>
  agent(id, { presence: `unavailable:${reason}`, since: NOW - minutes * MINUTE_MS, ...more });
const queue = (id, more) => ({ id, name: id, is_open: true, service: [], channel_targets: {}, ...more });
const waiting = (id, queued) => ({ id, queue: id, queues: [id], channel: "chat", queued, in_inbox: 0 });

function sourceOf(tables, filter = {}) {
  const names = ["agents", "queues", "loads", "touchpoints", "queue_tallies"];
  const maps = names.map((name) => [name, new Map(tables[name]?.map((row) => [row.id, row]))]);
  const picture = { ...Object.fromEntries(maps), status: {} };
  return { picture, filter: { ...NO_FILTER, ...filter }, layout: LAYOUT, statuses: STATUSES, now: NOW };
}

describe("what needs attention", () => {
  const figures = { service_level: { dividend: 7, divisor: 10 }, service_target: { dividend: 8, divisor: 10 } };
  const centre = {
    queues: [
      ...["Calm", "Crowded", "Unstaffed"].map((id) => queue(id)),
      queue("Closed", { is_open: false }),
      queue("Slow", { service: [{ minutes: 15, figures }] }),
    ],
    loads: [waiting("Calm", 4), waiting("Crowded", 15), waiting("Unstaffed", 1), waiting("Closed", 1)],
    touchpoints: [{ id: "Working" }, { id: "Late", late: 1 }, { id: "Broken", failure: { is_lasting: true } }].map(
      (touchpoint) => ({ ...touchpoint, queues: ["Calm"] }),
    ),
    agents: [
      agent("Ana", { queues: ["Calm", "Crowded"], since: 0 }),
      away("Ben", "coffee", 11),
      away("Carl", "lunch", 60),
      away("Dora", "lunch", 29),
      away("Eva", "training", 119),
      away("Fay", "lunch", 500, { is_online: false }),
    ],
  };

  it("is listed worst first, with agents after all that affects customers", () => {
    assert.deepEqual(ids(problemsOf(liveStateOf(sourceOf(centre)))), [
      ...["touchpoint Broken", "queue Crowded"],
      ...["touchpoint Late", "queue Unstaffed", "queue Slow"],
      ...["agent Carl", "agent Ben"],
    ]);
  });

  it("includes an open queue in which a wait has passed the target of its channel", () => {
    const channel_targets = { email: { percent: 90, within_ms: 60 * MINUTE_MS } };
    const targets = { target_percent: 80, target_ms: MINUTE_MS, channel_targets };
    for (const [channel, minutes, settings, count] of [
      ["chat", 1, targets, 0],
      ["chat", 2, targets, 1],
      ["email", 2, targets, 0],
      ["email", 61, targets, 1],
      ["chat", 2, { ...targets, is_open: false }, 0],
      ["chat", 2, {}, 0],
    ]) {
      const load = { ...waiting("Orders", 0), channel, in_inbox: 1, in_inbox_since: NOW - minutes * MINUTE_MS };
      const liveState = liveStateOf(sourceOf({ queues: [queue("Orders", settings)], loads: [load] }));
      assert.equal(problemsOf(liveState).length, count, `${channel} after ${minutes} min`);
    }
  });

  it("follows the filter, but a queue that another team staffs is not unstaffed", () => {
    const liveState = liveStateOf(sourceOf(centre, { queue: "Calm", team: "north" }));
    assert.deepEqual(ids(problemsOf(liveState)), ["touchpoint Broken", "touchpoint Late"]);
  });
});

describe("the grid of agents", () => {
  const agents = [
    agent("Zoe", { team: "north", load: { places: { chat: 0 } } }),
    agent("Íñigo", { team: "north" }),
    away("Ben", "lunch", 45, { team: "deleted" }),
    agent("Ana", { team: "east", is_online: false }),
  ];

  it("has everyone once, and each count equals what its filter shows", () => {
    const states = liveStateOf(sourceOf({ agents })).agents;
    const teams = ["north", "west", "east"].map((id) => ({ id, name: id }));
    const listed = byTeam(states, teams).map(({ id, members }) => `${id}: ${ids(members)}`);
    assert.deepEqual(listed, ["east: Ana", "north: Íñigo,Zoe", ": Ben"]);
    const counts = countAgents(states);
    assert.deepEqual(counts, { online: 3, free: 1, full: 1, unavailable: 1, too_long: 1, offline: 1 });
    for (const [name, count] of Object.entries(counts))
      assert.equal(states.filter((one) => isCountedIn(one, name)).length, count, name);
  });

  it("searches and sorts by the current names", () => {
    const source = sourceOf({ agents }, { search: "inigo" });
    assert.deepEqual(ids(liveStateOf(source).agents), ["Íñigo"]);
    source.picture.agents.set("Zoe", agent("Zoe", { name: "Alba Iñigo" }));
    assert.deepEqual(ids(liveStateOf(source).agents), ["Zoe", "Íñigo"]);
  });

  it("moves by keys across teams and short rows", () => {
    // With three columns, the rows are abc, d and ef.
    const teams = ["abcd", "ef"].map((letters) => ({ members: [...letters].map((id) => ({ id })) }));
    for (const [from, key, to] of [
      ["c", "ArrowDown", "d"],
      ["d", "ArrowDown", "e"],
      ["d", "ArrowRight", "e"],
      ["b", "ArrowUp", "b"],
      ["a", "ArrowLeft", "a"],
      ["b", "PageDown", "f"],
      ["f", "Home", "a"],
      ["a", "Tab", undefined],
      ["gone", "End", undefined],
    ])
      assert.equal(agentAfterKey(teams, 3, from, key), to, `${key} from ${from}`);
  });
});

it("a hidden widget's room goes to its own row", () => {
  const widgets = ["full", "half", "quarter", "quarter", "half"].map((width, at) => ({ width, at }));
  const without = (...hidden) => closeGaps(widgets, ({ at }) => hidden.includes(at)).map(({ width }) => width);
  assert.deepEqual(without(0, 2, 3), ["full", "half"]);
  assert.deepEqual(without(1), ["full", "three_quarters", "quarter", "half"]);
});

it("a wallboard's sections take turns, reach all their pages, and may shrink", () => {
  const rotation = new Rotation();
  function turn(pageCounts) {
    const { section, page } = rotation.current(pageCounts);
    rotation.advance();
    return `${"ABC"[section]}${page + 1}`;
  }
  assert.equal(Array.from({ length: 8 }, () => turn([2, 0, 3])).join(" "), "A1 C1 A2 C2 A1 C3 A2 C1");
  assert.equal(turn([0, 0, 1]), "C1");
  assert.equal(rotation.current([0, 0, 0]), undefined);
});
