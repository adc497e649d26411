import assert from "node:assert/strict";
import { once } from "node:events";
import { createSecureServer } from "node:http2";
import { after, it } from "node:test";
import { certificate, cleanUp, defer, serve, until } from "../harness/processes.js";

after(cleanUp);

const SOON = { OTEL_BSP_SCHEDULE_DELAY: "100", OTEL_METRIC_EXPORT_INTERVAL: "200" };

/** An OTLP collector with TLS. `exports` has the last headers of each service. */
async function collector() {
  const [{ key, cert, trust }, exports] = [certificate(), new Map()];
  const server = createSecureServer({ key, cert }, (request, response) => {
    request.resume().on("end", () => {
      exports.set(request.url.match(/(\w+)Service/)[1], request.headers);
      response.setHeader("content-type", "application/grpc");
      response.addTrailers({ "grpc-status": "0" });
      response.end(Buffer.alloc(5));
    });
  });
  server.on("session", (session) => defer(() => session.destroy()));
  await once(server.listen(0, "127.0.0.1"), "listening");
  defer(() => server.close());
  return { address: `127.0.0.1:${server.address().port}`, file: trust.SSL_CERT_FILE, exports };
}

for (const [name, settings] of Object.entries({
  "the key otlp and the system's authorities": ({ address, file }) => ({
    CENTRALITA_OTLP: `https://${address}`,
    SSL_CERT_FILE: file,
  }),
  "OpenTelemetry's variables": ({ address, file }) => ({
    OTEL_EXPORTER_OTLP_ENDPOINT: address,
    OTEL_EXPORTER_OTLP_CERTIFICATE: file,
  }),
}))
  it(`traces and metrics reach a collector with TLS, by ${name}`, async () => {
    const own = await collector();
    const node = await serve({ env: { ...SOON, ...settings(own), OTEL_EXPORTER_OTLP_HEADERS: "api-key=open" } });
    assert.doesNotMatch(node.output, /are exported/);
    for (const service of ["Trace", "Metrics"])
      assert.equal((await until(() => own.exports.get(service)))["api-key"], "open");
    await node.stop();
  });

it("a collector with an unknown authority gets nothing, and the log has the failure", async () => {
  const { address, exports } = await collector();
  const node = await serve({ args: ["--otlp", `https://${address}`], env: { ...SOON, ...certificate().trust } });
  await node.printed(/the export to the collector fails/);
  assert.equal(exports.size, 0);
});
