// The chaos kit, with light loads and wide margins. The shipped scenarios have bounds in seconds, and are run manually.

import assert from "node:assert/strict";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, describe, it } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import {
  BINARY,
  cleanUp,
  folder,
  freeAddress,
  launch,
  needsPostgres,
  onPath,
  start,
  succeed,
  until,
} from "../harness/processes.js";

const STEADY =
  'steady = { for = "1s", within = "5m", without_offers = "4s", without_messages = "1m", message_delay = "1m" }';
const CALLS = `${STEADY}\n[load]\nprobes = 1\ncalls = 2\n`;
const CENTRE = `${CALLS}[load.centre]
arrivals = { chat = 0.3, app = 0.3 }
conversations = { turns = 2, customer_typing = "1s", agent_typing = "1s", wrap_up = "100ms" }
queues = { offers = 1, flow = 1 }
staff = { agents = 6 }
`;

const fault = (at, seconds, keys) =>
  [
    "[[fault]]",
    ...Object.entries({ at, for: seconds, ...keys }).map(([key, to]) => `${key} = ${JSON.stringify(to)}`),
    "",
  ].join("\n");

/** Starts the kit. Its `result` has the exit code and the verdict. */
function kit(command, scenario, args = [], env = {}) {
  const report = folder();
  const file = join(report, "trial.toml");
  writeFileSync(file, scenario);
  const running = launch(`${BINARY}-chaos`, [command, file, "--report", report, ...args], { env });
  const read = (name) => readFileSync(join(report, name), "utf8");
  async function result() {
    const [status] = await running.ended;
    assert.notEqual(status, 2, running.output);
    const verdict = JSON.parse(read("verdict.json"));
    const named = (status) => verdict.checks.filter((check) => check.status === status).map(({ name }) => name);
    return { status, verdict, failed: named("failed"), passed: named("passed") };
  }
  const says = (words) => until(() => running.output.includes(words) || running.child.exitCode !== null, 400);
  return Object.assign(running, { result, read, says });
}

/** The processes whose command line names a folder. */
function usersOf(path) {
  const commandOf = (id) => {
    try {
      return readFileSync(`/proc/${id}/cmdline`, "utf8");
    } catch {
      return "";
    }
  };
  return readdirSync("/proc").filter((id) => /^\d+$/.test(id) && commandOf(id).includes(path));
}

describe("the chaos kit", () => {
  afterEach(cleanUp);

  it(
    "loses nothing through lost commits, wrong clocks, a slow disk, a partition, a freeze and a failover",
    needsPostgres,
    async () => {
      const faults = [
        fault(0, 4, { kind: "lose-commits" }),
        fault(0, 5, { kind: "clock", target: "instances", offset: "+1h" }),
        fault(6, 8, { kind: "slow-disk", target: "nodes", delay: "100ms" }),
        fault(15, 6, { kind: "partition", target: "nodes", from: "callers" }),
        fault(22, 13, { kind: "freeze", target: "instance-1", alerts: ["CentralitaInstanceDown"] }),
        fault(36, 1, { kind: "failover" }),
        fault(38, 10, { kind: "clock", target: "nodes", offset: "-50s" }),
      ];
      const run = kit("run", CENTRE + faults.join(""));
      const { status, verdict } = await run.result();
      assert.equal(status, 0, run.output);
      assert.ok(verdict.calls_acknowledged > 0 && verdict.messages_acknowledged > 0);
      assert.ok(verdict.faults[3].without_offers_s >= 5, run.output);
      assert.ok(verdict.troubles.some(({ cause }) => cause === "not_whole"));
      const instances = run.read("logs/instance-1.log") + run.read("logs/instance-2.log");
      assert.match(instances, /clock differs from the database's/);
      assert.doesNotMatch(instances, /the time of issue is in the future/);
      assert.match(run.read("logs/standby.log"), /selected new timeline/);
      if (onPath("prometheus"))
        assert.ok(
          verdict.faults[4].alerts.some(({ alert, owed }) => alert.endsWith("InstanceDown") && owed === "pending"),
        );
      assert.match(run.read("verdict.html"), /trial has passed.*<svg.*failover of the database/s);
      assert.match(run.read("junit.xml"), /failures="0"/);
    },
  );

  it("names answers that come before their sync, and a bound that breaks", async () => {
    const hasty = join(folder(), "hasty");
    writeFileSync(hasty, `#!/bin/sh\nCHAOS_CONTROLS= exec "${BINARY}" "$@"\n`, { mode: 0o755 });
    const slow = fault(0, 10, { kind: "slow-disk", target: "nodes", delay: "1m" });
    const run = kit("run", `${CALLS}[bounds]\nwithout_offers = "1ms"\n${slow}`, ["--centralita", hasty]);
    const { status, failed } = await run.result();
    assert.deepEqual([status, failed], [1, ["no answer comes before its sync", "faults stay within their bounds"]]);
    assert.match(run.read("junit.xml"), /<failure message="\d+ of \d+ calls were acknowledged before their sync/);
  });

  it("undoes its fault at an abort, and still judges the history", async () => {
    const run = kit(
      "run",
      `${CALLS}[abort]\nwithout_offers = "5s"\n${fault(0, "1h", { kind: "freeze", target: "majority" })}`,
    );
    const { status, failed, passed } = await run.result();
    assert.deepEqual([status, failed], [1, ["the run ends as planned"]], run.output);
    assert.ok(passed.includes("the routing invariants hold"));
    assert.match(run.output, /aborted: no offers for over 5s/);
  });

  it("leaves no process and no file when it is killed", async () => {
    const TMPDIR = folder();
    const run = kit("run", CALLS + fault(0, "1h", { kind: "freeze", target: "node-1" }), [], { TMPDIR });
    await run.says("s  freeze of node-1");
    assert.ok(usersOf(TMPDIR).length > 3, run.output);
    await run.stop();
    await until(() => usersOf(TMPDIR).length + readdirSync(TMPDIR).length === 0);
  });

  it("watches a fault of another tool until Ctrl-C, and uses its account again", async () => {
    const address = await freeAddress();
    const node = await start(["serve", "--data", folder(), "--shards", "1", "--listen", address]);
    const watch = kit("watch", CALLS, ["--target", address]);
    await watch.says("the steady state holds");
    node.child.kill("SIGSTOP");
    await sleep(6000);
    node.child.kill("SIGCONT");
    await watch.says("the steady state holds again");
    watch.child.kill("SIGINT");
    const { status, verdict } = await watch.result();
    assert.equal(status, 0, watch.output);
    assert.match(watch.output, /the steady state is lost: .*holds again/s);
    assert.ok(verdict.faults.some(({ without_offers_s }) => without_offers_s >= 5));

    const again = kit("watch", CALLS, ["--target", address, "--duration", "1s"]);
    assert.equal((await again.result()).status, 0, again.output);
    const { domains } = JSON.parse(await succeed("ctl", "--target", address, "--json", "list", "domains"));
    assert.equal(domains.length, 1);
  });
});
