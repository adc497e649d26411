// Planning jobs across instances. The tests of tier/workforce have the limits, the turns and the recovery.

import assert from "node:assert/strict";
import { after, it } from "node:test";
import { assertAccessible, closePages, needsBrowser, press, see } from "../harness/browser/chromium.js";
import { eventuallyMatch } from "../harness/browser/eventually.js";
import { company, setUp } from "../harness/company.js";
import { cleanUp, folder, freeAddress, needsPostgres, postgres, serve, start } from "../harness/processes.js";
import { finished } from "./jobs.js";

after(async () => {
  await closePages();
  await cleanUp();
});

const options = { skip: needsBrowser.skip || needsPostgres.skip };

function thisMonday() {
  const date = new Date();
  date.setUTCDate(date.getUTCDate() - ((date.getUTCDay() + 6) % 7));
  return date.toISOString().slice(0, 10);
}

it("a job waits for an instance with workers, and its page follows it through a reload", options, async () => {
  const [address, health, data] = [await freeAddress(), await freeAddress(), folder()];
  const store = ["--store", (await postgres({ isMigrated: true })).url];
  const server = await serve({ address, data, store, args: ["--planning-workers", "0"] });
  const firm = await company(await setUp(server.web, await server.link()));
  const { admin } = firm;

  const { id } = await admin.call("planning/forecasts/make", { week: thisMonday() });
  const colleague = await firm.agent("Ben", [], "administrator");
  await assert.rejects(colleague.call("planning/jobs/cancel", { id }), { reason: "UNKNOWN" });
  const page = await admin.page("/planning/forecasts", { locale: "es" });
  await see(page, "Esperando su turno");
  await assertAccessible(page);
  await press(page, "Cancelar");
  await see(page, "Se ha cancelado el cálculo");
  await page.reload();
  await see(page, "Se ha cancelado el cálculo");

  await press(page, "Calcular la previsión");
  await see(page, "Esperando su turno");
  const [job] = await admin.call("planning/jobs");
  await start([
    "web",
    "--cluster",
    address,
    "--web",
    await freeAddress(),
    "--health",
    health,
    "--data",
    data,
    ...store,
  ]);
  assert.equal((await finished(admin, job)).failure.code, "forecast_no_history");
  await page
    .locator(".job-progress")
    .getByRole("alert")
    .filter({ hasText: /No hay/ })
    .waitFor();
  const states = (await admin.call("planning/jobs")).map(({ state }) => state);
  assert.deepEqual(states, ["failed", "cancelled"]);

  const metrics = async () => (await fetch(`http://${health}/metrics`)).text();
  await eventuallyMatch(metrics, /planning_jobs_total\{kind="forecast",outcome="failed".*\} 1/);
  assert.match(await metrics(), /centralita_planning_job_seconds_total\{/);
});
