import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, afterEach, before, describe, it } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { closePages, fill, needsBrowser, press, see, write } from "../harness/browser/chromium.js";
import { company, meet, PASSWORD, relay, setUp, socket } from "../harness/company.js";
import {
  cleanUp,
  folder,
  freeAddress,
  needsPostgres,
  newStore,
  postgres,
  serve,
  start,
  succeed,
  until,
} from "../harness/processes.js";
import { agentAt, callsOf, hasCalls, nothingIsHeld, silentDesk, simulatedLine } from "../harness/voice/company.js";

/** The tier takes a start that has waited this long for a sign of an outage. */
const OUTAGE_MS = 5000;

const events = ({ messages }) => messages.map(({ event }) => event).filter(Boolean);
const transcript = async (firm, { id }) => (await firm.admin.download("transcript", { conversation: id })).text();

async function open(server) {
  return company(await setUp(server.web, await server.link()));
}

/** A node, and a tier in a process of its own. */
async function apart(env) {
  const node = await start(["serve", "--data", folder(), "--shards", "1", "--listen", await freeAddress()]);
  const data = folder();
  const args = ["web", "--cluster", node.address, "--web", await freeAddress()];
  const own = ["--data", data, ...(await newStore({ isMigrated: true }))];
  const tier = await start([...args, ...own], env);
  const backup = join(folder(), "store");
  const firm = await open(tier);
  return {
    node,
    tier,
    firm,
    backUp: () => succeed("store", "backup", ...own, backup),
    /** Restores the backup into a new store, and starts the tier on it. */
    async restore() {
      const restored = ["--data", folder(), ...(await newStore())];
      await succeed("store", "restore", ...restored, backup);
      await start([...args, ...restored, "--store-key-file", join(data, "messages.key")]);
      await firm.admin.signInAgain();
    },
  };
}

describe("outages", () => {
  afterEach(cleanUp);

  it("an instance that wakes from a freeze leaves the desks where they have moved", needsPostgres, async () => {
    const node = await start(["serve", "--data", folder(), "--shards", "1", "--listen", await freeAddress()]);
    const [database, data] = [await postgres({ isMigrated: true }), folder()];
    const toCluster = await relay(`http://${node.address}`);
    const toStore = await relay(database.url);
    const instance = async (cluster, store) =>
      start(["web", "--cluster", cluster, "--store", store, "--data", data, "--web", await freeAddress()]);
    const healthy = await instance(node.address, database.url);
    const firm = await open(healthy);
    const frozen = await instance(
      new URL(toCluster.url).host,
      database.url.replace(/127[\d.:]+/, new URL(toStore.url).host),
    );
    const agents = await Promise.all([1, 2, 3, 4, 5, 6].map((number) => firm.agent(`Agent ${number}`)));
    const connect = ({ web }, { cookie }) => {
      const window = { statuses: new Set(), claims: [{ type: "desk", window: "one" }] };
      socket(
        `${web}/api/socket?domain=${firm.domain}`,
        { cookie },
        () => window.claims.splice(0),
        ({ type, status, epoch }) => {
          if (type !== "desk") return;
          window.statuses.add(status);
          window.epoch = epoch ?? window.epoch;
        },
      );
      return until(() => window.epoch && window);
    };
    await Promise.all(agents.map((agent) => connect(frozen, agent)));

    // The news that the desks have moved is late from both sides, so the broken streams are noticed first.
    frozen.child.kill("SIGSTOP");
    toCluster.drops = toStore.drops = (direction) => direction === "down";
    const windows = await Promise.all(agents.map((agent) => connect(healthy, agent)));
    const epochs = async () => (await firm.admin.call("Admin/ListAgents")).agents.map(({ epoch }) => epoch);
    const moved = await epochs();
    await toCluster.loseAnswers(1);
    toStore.drops = () => false;
    frozen.child.kill("SIGCONT");
    await sleep(8000);
    assert.deepEqual(await epochs(), moved);
    assert.deepEqual(
      windows.filter(({ statuses }) => statuses.has("replaced")),
      [],
    );
  });

  it("a customer who wrote and left during an outage still reaches an agent", async () => {
    const clock = join(folder(), "clock");
    const { node, firm } = await apart({ TEST_CLOCK_FILE: clock });
    const [ana, app] = [await firm.agent("Ana"), await firm.app({}, firm.offered)];
    await node.stop();
    const thread = await app.begin("Carla", "Please call me");
    await app.call("Close", { thread });
    await app.call("Close", { thread: (await app.call("Start", { customer: { id: "silent" } })).id });
    writeFileSync(clock, `${OUTAGE_MS}`);
    await node.again();
    const desk = await ana.desk();
    const shown = await until(() => desk.threads.find(({ messages }) => messages[0]?.text === "Please call me"));
    assert.deepEqual(events(shown), ["left", "delayed", "joined"]);
    await until(async () => (await firm.live()).filter(({ stage }) => stage !== "wrapping").length === 1);
    assert.equal(shown.summary.stage, "assigned");
    assert.deepEqual(events(await app.call("ListMessages", { thread })), ["left"]);
  });

  it("a store that is restored alone skips its lost cursors, marks the gap, and ends what it has lost", async () => {
    const { tier, firm, backUp, restore } = await apart();
    const [ana, app] = [await firm.agent("Ana"), await firm.app({}, firm.offered)];
    const desk = await ana.desk();
    const thread = await app.begin("Carla", "Before the backup");
    const kept = await until(() => desk.work[0]);
    await backUp();
    for (const text of ["Lost 1", "Lost 2", "Lost 3"]) await desk.say(kept.id, text);
    await app.begin("Diego", "After the backup");
    await until(() => desk.work.length === 2);
    const seen = (await app.call("Poll", { after: 0 })).updates;
    const lastNumber = (await app.call("ListMessages", { thread })).messages.at(-1).number;
    await tier.stop();

    await restore();
    await ana.signInAgain();
    const ghost = await until(async () =>
      (await firm.live()).find(({ id, stage }) => id !== kept.id && stage === "wrapping"),
    );
    assert.equal(ghost.name, "");
    assert.match(await transcript(firm, ghost), / lost/);
    const answers = [1, 2, 3, 4, 5, 6].map((number) => `New ${number}`);
    for (const text of answers) await desk.say(kept.id, text);
    const { updates } = await app.call("Poll", { after: seen.at(-1).cursor });
    assert.deepEqual(
      updates.map(({ message }) => message.text),
      answers,
    );
    assert.ok(updates.every(({ cursor }) => Number.isSafeInteger(cursor)));
    assert.deepEqual(
      (await app.call("ListMessages", { thread, after: lastNumber })).messages.map(({ text }) => text),
      answers,
    );
    assert.match(await transcript(firm, kept), /Before the backup.* restored.*New 1/s);
  });

  it("a restore keeps an ended call, and ends one that was live at the backup", async () => {
    const { tier, firm, backUp, restore } = await apart();
    await simulatedLine(firm, firm.billing);
    const ana = await agentAt(firm, "Ana", "204", [firm.billing]);
    const desk = await silentDesk(ana);
    const dial = (number) => until(() => ana.call("calls/start", { number, epoch: desk.epoch }).catch(() => null));
    await dial("+34611000486");
    await hasCalls(firm, "busy by system");
    await dial("+34611000002");
    await hasCalls(firm, "busy by system", "talking");
    await backUp();
    await tier.stop();

    await restore();
    await hasCalls(firm, "busy by system", "interrupted by system");
    await nothingIsHeld(firm);
    assert.deepEqual(
      (await callsOf(firm)).map(({ number }) => number),
      ["+34611000486", "+34611000002"],
    );
  });

  it("the visitor of a chat that a restore has lost is told, and its agent signs in again", needsBrowser, async () => {
    const { tier, firm, backUp, restore } = await apart();
    const [ana, chat] = [await firm.agent("Ana"), await firm.chat()];
    await backUp();
    const [desk, visitor] = [await ana.page(), await chat.visit()];
    await meet(visitor, desk);
    await tier.stop();
    await restore();
    await see(visitor, "This chat was interrupted");
    await fill(desk, { "E-mail": ana.email, Password: PASSWORD });
    await press(desk, "Sign in");
    await write(visitor, "Again");
    await see(desk.getByRole("region", { name: "Offers" }), "Again");
    await closePages();
  });
});

describe("changes in the cluster", () => {
  let server, account;
  before(async () => {
    server = await serve();
    account = await setUp(server.web, await server.link());
  });
  after(cleanUp);

  it("a touchpoint in use is not deleted by the pages, and ends its conversations if the cluster deletes it", async () => {
    const firm = await company(account);
    const [desk, chat] = [await (await firm.agent("Ana")).desk(), await firm.chat()];
    await (await chat.visitor()).call("send", { id: "1", text: "Hello" });
    const { id } = await until(() => desk.work[0]);
    await assert.rejects(firm.admin.call("Admin/DeleteTouchpoint", { id: chat.touchpoint }), {
      reason: "TOUCHPOINT_IN_USE",
      about: "1",
    });
    await succeed("ctl", "--target", server.address, "delete", chat.touchpoint);
    await until(() => desk.work[0].stage === "wrapping" && events(desk.threads[0]).includes("ended"));
    assert.deepEqual(events(desk.threads[0]), ["joined", "touchpoint_deleted", "ended"]);
    await assert.rejects(desk.say(id, "Are you there?"), { reason: "ENDED" });
  });

  it("a paused queue and a closed queue's inbox answer that no agent is available", async () => {
    const firm = await company(account);
    await (await firm.agent("Ana")).desk();
    const [offered, inbox] = [
      await firm.app({}, firm.offered),
      await firm.app({}, { simplified: { queues: [firm.billing] } }),
    ];
    async function notices(app) {
      const text = randomUUID();
      const thread = await app.begin(text, text);
      await firm.settle();
      assert.ok((await firm.live()).some((one) => one.preview === text && one.queue));
      return events(await app.call("ListMessages", { thread }));
    }
    assert.deepEqual(await notices(inbox), []);
    await firm.admin.call("Supervisor/PauseQueue", { queue: firm.support, paused: true });
    assert.deepEqual(await notices(offered), ["away"]);
    await firm.admin.call("Admin/SetSchedule", { name: "never", schedule: { zone: "UTC" } });
    await firm.admin.call("Admin/ChangeQueue", {
      queue: firm.billing,
      hours: { schedule: "never" },
      mask: ["hours"],
    });
    assert.deepEqual(await notices(inbox), ["away"]);
  });
});
