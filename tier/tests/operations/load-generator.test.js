// The load generator, against a closed cluster and its tier.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createServer, request } from "node:http";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { after, before, describe, it } from "node:test";
import { securedCluster } from "../harness/auth/secured-cluster.js";
import { company, setUp, signIn, user } from "../harness/company.js";
import { generator } from "../harness/load-generator.js";
import { LOOPBACK, mailServer, needsMail, SUPPORT } from "../harness/mail/servers.js";
import { BINARY, cleanUp, folder, launch, listen } from "../harness/processes.js";
import { settle } from "../harness/settle.js";

const PROXY = ["--web-proxies", "127.0.0.1"];
const NOTHING_AMISS = { missing: 0, repeated: 0, out_of_order: 0 };

const profile = ({ arrivals = "app = 2", queues = "offers = 2", habits = "", more = "" } = {}) => `duration = "3s"
[arrivals]
${arrivals}
[conversations]
turns = 2
customer_typing = "200ms"
agent_typing = "200ms"
wrap_up = "100ms"
${habits}
[queues]
${queues}
[staff]
agents = 4
supervisors = 1
${more}`;

function assertWhole({ status, output, report }) {
  assert.equal(status, 0, output);
  const { acknowledged, ...faults } = report.delivery;
  assert.deepEqual(faults, NOTHING_AMISS);
  assert.ok(acknowledged >= 2 * report.stages[0].conversations && acknowledged > 0, output);
}

describe("the load generator", () => {
  let [cluster, tier, link] = [];
  const newLink = async ({ web } = tier) => `${web}/sign-in#${(await cluster.link()).split("#")[1]}`;

  before(async () => {
    cluster = await securedCluster();
    tier = await cluster.tier([...PROXY, ...LOOPBACK]);
    link = await newLink();
  });
  after(cleanUp);

  async function administrator() {
    const password = link.split("#")[1];
    const hash = Buffer.from(await crypto.subtle.digest("SHA-256", Buffer.from(password)));
    const email = `admin@load-${hash.toString("hex", 0, 4)}.invalid`;
    return user({ web: tier.web, cookie: await signIn(tier.web, "password", { email, password }) }, "");
  }

  it("carries every channel by offers, an inbox and a flow, and empties its account", needsMail, async () => {
    const [mail, html] = [await mailServer(), join(folder(), "report.html")];
    const { imap_port, authority } = mail.settings(SUPPORT);
    const more = `[mail]
address = "${SUPPORT}"
smtp_host = "127.0.0.1"
smtp_port = ${mail.ports.smtp}
imap_host = "127.0.0.1"
imap_port = ${imap_port}
authority = """${authority}"""`;
    const arrivals = "chat = 2\napp = 2\nsms = 2\nmail = 1";
    const queues = "offers = 1\ninbox = 1\nflow = 1\nbacklog = 2";
    const result = await generator(link, profile({ arrivals, queues, more }), "--keep", "--html", html).result;
    assertWhole(result);
    const measures = "acknowledged flow_question lateness live_gap to_customer to_desk wait".split(" ");
    assert.deepEqual(Object.keys(result.report.stages[0].times).sort(), measures);
    assert.equal(readFileSync(html, "utf8").match(/<svg/g).length, 6);

    const { call } = await administrator();
    const { rows } = await call("conversations/history");
    assert.deepEqual(new Set(rows.map(({ channel }) => channel)), new Set(["chat", "digital_connect", "sms", "email"]));
    const customers = () => call("contacts/search", { query: "Customer" });
    assert.notDeepEqual(await customers(), []);
    const removal = launch(BINARY, ["centre", "--link", link, "--remove"]);
    assert.equal((await removal.ended)[0], 0, removal.output);
    const left = {
      live: (await call("live")).conversations.rows,
      history: (await call("conversations/history")).rows,
      contacts: await customers(),
      queues: (await call("Admin/ListQueues")).queues,
      agents: (await call("Admin/ListAgents")).agents,
      touchpoints: (await call("Admin/ListTouchpoints")).touchpoints,
      flows: await call("flows"),
      staff: (await call("users")).filter(({ role, disabled }) => role !== "administrator" && !disabled),
    };
    assert.deepEqual(
      Object.entries(left).filter(([, list]) => list.length),
      [],
    );
  });

  it("plays cases that are pending, and cases that are reopened", async () => {
    const habits = "pending_share = 0.5\nreopen_share = 0.5";
    const text = profile({ arrivals: "app = 4\nsms = 3", queues: "offers = 1\ninbox = 1", habits });
    const result = await generator(link, text, "--keep").result;
    assertWhole(result);
    const { call } = await administrator();
    // The generator stops at the cluster's last answer. The store learns of that end a moment later.
    await settle(tier.web);
    assert.deepEqual((await call("cases")).rows, []);
    const { rows } = await call("conversations/history");
    const isContinued = ({ id, case_id }) => rows.some((later) => later.case_id === case_id && later.id > id);
    assert.deepEqual(new Set(rows.filter(isContinued).map(({ ending }) => ending)), new Set(["pending", "completed"]));
    const removal = launch(BINARY, ["centre", "--link", link, "--remove"]);
    assert.equal((await removal.ended)[0], 0, removal.output);
  });

  it("plays WhatsApp and the mailboxes itself, and reports what a process has used", async () => {
    const text = profile({ arrivals: "whatsapp = 6\nmail = 6", queues: "offers = 1\ninbox = 1\nflow = 1" });
    const result = await generator(link, text, "--keep", "--process", `tier=${tier.child.pid}`).result;
    assertWhole(result);
    const { usage } = result.report.stages[0];
    assert.deepEqual(Object.keys(usage), ["generator", "tier"]);
    assert.ok(usage.tier.cores > 0 && usage.tier.memory.min_mib > 1, result.output);
    assert.match(result.output, /tier .* too short a run to tell/);

    const [, email] = result.output.match(/sign in as (\S+), with the part of the link after the #/);
    const cookie = await signIn(tier.web, "password", { email, password: link.split("#")[1] });
    const { rows } = await user({ web: tier.web, cookie }, "").call("conversations/history");
    const queuesOf = (wanted) => new Set(rows.filter(({ channel }) => channel === wanted).map(({ queue }) => queue));
    assert.ok(queuesOf("whatsapp").size > 1 && queuesOf("email").size > 1);
  });

  it("two generators share a run through a kill of the tier, and their figures add up", async () => {
    const text = profile({ arrivals: "chat = 2\napp = 2" });
    const share = (index) => generator(link, text, "--generators", "2", "--index", `${index}`, "--run", "both");
    const both = [share(0), share(1)];
    await Promise.all(both.map((one) => one.printed(/stage 1/)));
    await tier.stop();
    tier = await tier.again();
    const results = await Promise.all(both.map(({ result }) => result));
    results.forEach(assertWhole);

    const merged = await generator(link, "", "--merge", ...results.map(({ json }) => json)).result;
    assertWhole(merged);
    const [first, second] = results.map(({ report }) => report.delivery.acknowledged);
    assert.deepEqual([merged.report.agents, merged.report.delivery.acknowledged], [4, first + second]);
    assert.notDeepEqual(merged.report.stages[0].retries, {});
  });

  it("a message that is stored twice, and a broken threshold, set the exit code", async () => {
    const doubler = createServer(async (incoming, outgoing) => {
      const body = await buffer(incoming);
      const pass = (bytes) =>
        new Promise((resolve) => {
          const headers = { ...incoming.headers, "content-length": bytes.length };
          request(`${tier.web}${incoming.url}`, { method: "POST", headers }, resolve)
            .on("error", () => outgoing.destroy())
            .end(bytes);
        });
      if (incoming.url === "/apps/v1/Send")
        await buffer(await pass(Buffer.from(`${body}`.replace("message-", "twin-"))));
      const answer = await pass(body);
      answer.pipe(outgoing.writeHead(answer.statusCode, answer.headers));
    });
    const flags = ["--public-url", `http://127.0.0.1:${await listen(doubler)}`, "--max", "acknowledged.p50=0ms"];
    const { status, output, report } = await generator(link, profile(), ...flags).result;
    assert.equal(status, 1, output);
    assert.ok(report.delivery.repeated > 0);
    assert.match(output, /messages repeated: \d+; acknowledged\.p50 is [\d.]+ ms, over 0 ms/);
  });

  it("an interrupt ends a search with its report, and empties the account", async () => {
    const running = generator(link, profile(), "--duration", "1h", "--find-limit", "--max", "to_desk.p99=1h");
    await running.printed(/stage 1/);
    running.child.kill("SIGINT");
    const { status, output, report } = await running.result;
    assert.deepEqual([status, report.is_interrupted, report.stages.length], [1, true, 1], output);
    assert.deepEqual((await (await administrator()).call("Admin/ListQueues")).queues, []);
  });

  it("leaves an account alone that is in use", async () => {
    const secret = (await cluster.link()).split("#")[1];
    const firm = await company(await setUp(tier.web, `#${secret}`));
    const { account } = await firm.admin.call("Admin/GetDomain");
    const another = (await cluster.operate("link", "--account", account)).split("#")[1];
    for (const words of [/account is in use/, /link/]) {
      const { status, output } = await generator(`${tier.web}#${another}`, profile()).result;
      assert.equal(status, 1);
      assert.match(output, words);
    }
    assert.equal((await firm.admin.call("Admin/ListQueues")).queues.length, 2);
  });

  it("names the flag that a tier lacks", async () => {
    const plain = await cluster.tier();
    const { status, output } = await generator(await newLink(plain), profile()).result;
    assert.equal(status, 1);
    assert.match(output, /start the tier with 127\.0\.0\.1 among its --web-proxies/);
  });
});
