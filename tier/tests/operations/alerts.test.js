// The tier's alerts in a real Prometheus, each by its cause. The rules lose only their waiting times.

import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { identityProvider, scimClient } from "../harness/auth/scim.js";
import { DAY_MS, simulatedMailbox } from "../harness/cases/company.js";
import { companyWithClock } from "../harness/clock.js";
import { company, post } from "../harness/company.js";
import { LOOPBACK } from "../harness/messaging/mock-provider.js";
import {
  allowError,
  cleanUp,
  folder,
  freeAddress,
  launch,
  needsPostgres,
  onPath,
  postgres,
  ROOT,
  start,
  succeed,
  until,
} from "../harness/processes.js";
import { connectSpeech, speechServer } from "../harness/voice/speech-server.js";
import { publish } from "../knowledge/library.js";
import { startModelServer, useModel } from "../knowledge/model-server.js";
import { finished } from "../planning/jobs.js";
import { week } from "../planning/published-week.js";

const skip = needsPostgres.skip || (!onPath("prometheus") && "prometheus is not installed");

/** It returns a function that counts the series of a query. */
async function prometheus(target) {
  const [cwd, address] = [folder(), await freeAddress()];
  const rules = readFileSync(join(ROOT, "monitoring/alerts.yaml"), "utf8");
  writeFileSync(join(cwd, "alerts.yaml"), rules.replace(/^ +for: .*\n/gm, ""));
  const config = {
    global: { scrape_interval: "500ms", evaluation_interval: "500ms" },
    rule_files: ["alerts.yaml"],
    scrape_configs: [{ job_name: "centralita", static_configs: [{ targets: [target] }] }],
  };
  writeFileSync(join(cwd, "prometheus.yml"), JSON.stringify(config));
  await launch(
    "prometheus",
    ["--config.file=prometheus.yml", `--web.listen-address=${address}`, "--storage.tsdb.path=series"],
    { cwd },
  ).printed(/Server is ready/);
  return async (query) => {
    const response = await fetch(`http://${address}/api/v1/query?${new URLSearchParams({ query })}`);
    return (await response.json()).data.result.length;
  };
}

describe("the alerts of the web tier", { skip }, () => {
  let database, firm, series;
  const firing = (alert, labels = "") => series(`ALERTS{alertname="Centralita${alert}",alertstate="firing",${labels}}`);

  async function assertRings(alert, cause, labels) {
    assert.equal(await firing(alert, labels), 0, `${alert} rings without a cause`);
    await cause();
    await until(() => firing(alert, labels));
  }

  /** Makes the database refuse some writes of cases. It returns the function that ends this. */
  async function breakCases(event, condition) {
    await database.sql(
      `CREATE TRIGGER broken BEFORE ${event} ON support_case FOR EACH ROW WHEN (${condition}) EXECUTE FUNCTION fail()`,
    );
    return () => database.sql("DROP TRIGGER broken ON support_case");
  }

  before(async () => {
    const health = await freeAddress();
    database = await postgres({ isMigrated: true });
    await database.sql("CREATE FUNCTION fail() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE 'broken'; END $$");
    firm = await companyWithClock([...LOOPBACK, "--health", health], ["--store", database.url]);
    series = await prometheus(health);
    await until(() => series("centralita_scim_requests_total"));
  });
  after(cleanUp);

  it("new conversations fail, and only an instance that is at fault leaves the service", async () => {
    allowError(/new conversations cannot be stored/);
    const [app, other] = [await firm.app(), await company({ web: firm.web, cookie: firm.admin.cookie })];
    const otherApp = await other.app();
    const health = () => fetch(`${firm.web}/health`).then(async (one) => `${one.status} ${await one.text()}`);
    const repair = await breakCases("INSERT", `NEW.domain = '${firm.domain}'`);
    await assertRings("NewConversationsFailing", async () => {
      for (let attempt = 0; attempt < 3; attempt++) {
        await assert.rejects(app.begin("Carla", "Hello"), { status: 503 });
        await firm.advance(6_000);
      }
    });
    await otherApp.begin("Diego", "Hello");
    assert.match(await health(), /^200 degraded/);

    await repair();
    const { address, data } = firm.server;
    const args = ["web", "--cluster", address, "--web", await freeAddress(), "--data", data, "--store", database.url];
    const second = await start(args, firm.env);
    const headers = { authorization: `Bearer ${app.api_key}` };
    const { id: thread } = await post(`${second.web}/apps/v1/Start`, { customer: { id: "Elena" } }, headers);
    await post(`${second.web}/apps/v1/Send`, { thread, id: "first", text: "Hello" }, headers);
    await until(async () => /^503.*cannot store new conversations/.test(await health()));
    await second.stop("SIGTERM");
    await app.begin("Carla", "Hello");
    await until(async () => (await health()) === "200 ok\n");
  });

  it("a model server and a speech server fail", async () => {
    const model = await startModelServer();
    await publish(firm.admin, { title: "Cards", body: "A new card is free." });
    await useModel(firm.admin, model, { embeddings: true });
    model.close();
    const retry = async () => {
      await publish(firm.admin, { title: "Fees", body: "A transfer is free." });
      for (let attempt = 0; attempt < 3; attempt++) await firm.advance(15 * 60_000);
    };
    await assertRings("ServerFailing", retry, 'server="embeddings"');

    const speech = await speechServer({ speak: () => Promise.reject(new Error("down")) });
    await connectSpeech(firm.admin, speech.address);
    const speak = async () => {
      for (const text of ["One", "Two", "Three"])
        await assert.rejects(firm.admin.call("prompts/speak", { text, language: "en" }));
    };
    await assertRings("ServerFailing", speak, 'server="synthesis"');
  });

  it("a case's timer is late", async () => {
    const created_at = Date.now() - 60_000;
    const messages = [{ sent_at: created_at, author: "customer", text: "Hello" }];
    const imported = {
      external_id: "1",
      state: "open",
      queue: firm.support,
      customer_email: "a@b.test",
      created_at,
      messages,
    };
    const touchpoint = await simulatedMailbox(firm);
    const [{ stored }] = await firm.admin.call("cases/import", { touchpoint, cases: [imported] });
    await firm.settle();
    await firm.admin.call("cases/update", { id: stored.id, update: { state: "on_hold", until: firm.now() + 60_000 } });
    await firm.settle();
    const repair = await breakCases("UPDATE", "OLD.timer_at IS NOT NULL");
    let timerFired;
    await assertRings("TimersLate", () => {
      timerFired = firm.advance(3 * 60_000);
    });
    await repair();
    await timerFired;
  });

  it("planning jobs fail", () =>
    assertRings("PlanningFailing", async () => {
      // A new workspace has no history, also if the tests above have moved the clock past midnight.
      const { admin } = await company({ web: firm.web, cookie: firm.admin.cookie });
      for (let job = 0; job < 3; job++) await finished(admin, await admin.call("planning/forecasts/make", { week }));
    }));

  it("an identity provider is refused", async () => {
    await (await identityProvider(firm.web, firm.admin)).get("/Users");
    await assertRings("ProvisioningFailing", async () => {
      for (let request = 0; request < 5; request++) await scimClient(firm.web, "wrong").send("GET", "/Users");
    });
  });

  it("a deactivation is refused, until the provider takes it back", async () => {
    const scim = await identityProvider(firm.web, firm.admin);
    const [{ id }] = (await scim.get("/Users")).Resources;
    await assertRings("DeactivationRefused", async () => {
      assert.equal((await scim.send("DELETE", `/Users/${id}`)).status, 400);
      await firm.settle();
    });
    await scim.patch(`/Users/${id}`, { op: "replace", path: "active", value: true });
    await firm.settle();
    await until(async () => !(await firing("DeactivationRefused")));
  });

  it("a key that is in use is about to expire", () => assertRings("ApiKeyExpiring", () => firm.advance(0.8 * DAY_MS)));

  it("the store is marked as restored while the instance runs", async () => {
    allowError(/has gone back in time/);
    await assertRings("StoreRestored", async () => {
      assert.match(await succeed("store", "mark-restored", "--store", database.url), /done again:.*Revoke API keys/s);
    });
    await assert.rejects(firm.admin.call("failures"), { status: 401 });
  });
});
