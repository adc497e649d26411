import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createServer } from "node:http2";
import { join } from "node:path";
import { after, it } from "node:test";
import { securedCluster } from "../harness/auth/secured-cluster.js";
import { company, setUp } from "../harness/company.js";
import { cleanUp, defer, freeAddress, ROOT, until } from "../harness/processes.js";

after(cleanUp);

/** An OTLP collector. `traceOf` gives the trace id of the first child span with a name. */
async function collector() {
  const [address, exports] = [await freeAddress(), []];
  const server = createServer((request, response) => {
    const chunks = [];
    request.on("data", (chunk) => chunks.push(chunk));
    request.on("end", () => {
      exports.push(Buffer.concat(chunks));
      response.setHeader("content-type", "application/grpc");
      response.addTrailers({ "grpc-status": "0" });
      response.end(Buffer.alloc(5));
    });
  }).listen(Number(address.split(":")[1]), "127.0.0.1");
  defer(() => server.close());
  // In protobuf a span starts with its trace's id, its own, its parent's, and its name.
  const span = (name) => `0a10(.{32})1208.{16}2208.{16}2a..${Buffer.from(name).toString("hex")}`;
  return { url: `http://${address}`, traceOf: (name) => Buffer.concat(exports).toString("hex").match(span(name))?.[1] };
}

it("the tier serves the metrics of its dashboard and alerts, and joins the node's trace", async () => {
  const read = (file) => readFileSync(join(ROOT, "monitoring", file), "utf8");
  const used = read("dashboards/web.json") + read("alerts.yaml").split("name: centralita-web")[1];
  const { url, traceOf } = await collector();
  const [cluster, health] = [await securedCluster({ args: ["--otlp", url] }), await freeAddress()];
  const tier = await cluster.tier(["--health", health], { CENTRALITA_OTLP: url });
  await until(async () => (await fetch(`http://${health}/readyz`)).ok);
  const firm = await company(await setUp(tier.web, await cluster.link()));
  const desk = await (await firm.agent("Ana")).desk();
  const visitor = await (await firm.chat()).visitor();
  await visitor.call("send", { id: "1", text: "Hello" });
  await until(() => desk.threads[0]?.messages.length);
  await visitor.call("send", { id: "2", text: "Are you there?" });
  for (const name of used.match(/centralita_\w+/g) ?? assert.fail("no metrics")) {
    const served = async () => (await (await fetch(`http://${health}/metrics`)).text()).includes(`\n${name}`);
    await assert.doesNotReject(until(served), name);
  }
  const trace = await until(() => traceOf("decision.offered"));
  for (const name of ["message.store", "message.deliver"]) assert.equal(await until(() => traceOf(name)), trace, name);
});
