// What is recorded for replays. The tests of tier/workforce have the rules for versions of the configuration.

import assert from "node:assert/strict";
import { after, before, it } from "node:test";
import { company, setUp } from "../harness/company.js";
import { cleanUp, folder, freeAddress, newStore, serve, succeed, until } from "../harness/processes.js";
import { runSql } from "../harness/store/sql.js";

let firm;
let agent;
let ctl;
let rows;

before(async () => {
  const place = { address: await freeAddress(), data: folder(), store: await newStore({ isMigrated: true }) };
  const server = await serve(place);
  firm = await company(await setUp(server.web, await server.link()));
  ({ agent } = await firm.agent("Ana"));
  await firm.admin.call("Supervisor/SetSkills", { agent, skills: [{ name: "es", level: 1 }] });
  ctl = (...args) => succeed("ctl", "--target", place.address, ...args);
  rows = (sql) => runSql(place, sql).split("\n").filter(Boolean);
});
after(cleanUp);

it("each segment keeps the queues and skills that it began with", async () => {
  const queues = [firm.support, firm.billing];
  const app = await firm.app({}, { to_queue: { ...firm.offered.to_queue, queues } });
  const criteria = [{ required: [{ name: "es", level: 3 }], lasts_ms: 600_000 }];
  await ctl("criteria", app.touchpoint, JSON.stringify({ steps: criteria }));
  await app.begin("Carla", "Hola");
  await firm.settle();
  const [{ routing, stage }] = await firm.live();
  assert.equal(stage, "queued");
  await firm.admin.call("Supervisor/Transfer", { conversation: routing, target: { inbox: firm.billing } });

  await firm.settle();
  const segments = rows("SELECT requirements FROM leg ORDER BY part").map((row) => JSON.parse(row));
  assert.deepEqual(segments, [
    { queues, criteria },
    { is_inbox: true, criteria },
  ]);
});

it("a segment keeps its first queue when a rule lets another queue offer it", async () => {
  const policy = { rules: [{ after_ms: 1000, add_queue: firm.billing }] };
  await firm.admin.call("Admin/ChangeQueue", { queue: firm.support, policy, mask: ["policy"] });
  const ben = await firm.agent("Ben", [firm.billing]);
  await ben.desk();
  const app = await firm.app({}, firm.offered);
  await app.begin("Dora", "Hello");

  const answered = await until(() => rows(`SELECT queue, requirements FROM leg WHERE agent = '${ben.agent}'`)[0]);
  assert.equal(answered, `${firm.billing}|${JSON.stringify({ queues: [firm.support] })}`);
});

it("the configuration is recorded again after a change of skills", async () => {
  async function recorded() {
    await firm.settle();
    // This skips the delay before a recording.
    rows("UPDATE configuration_due SET due_at = 0");
    await firm.settle();
    return (
      rows(`SELECT hash FROM configuration_version WHERE domain = '${firm.domain}'`)[0] ?? assert.fail("no version")
    );
  }
  const first = await recorded();
  await firm.admin.call("Supervisor/SetSkills", { agent, skills: [{ name: "es", level: 5 }] });
  assert.notEqual(await recorded(), first);
});
