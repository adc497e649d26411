import assert from "node:assert/strict";
import { once } from "node:events";
import { connect } from "node:net";
import { describe, it } from "node:test";
import WebSocket from "ws";
import { company, PASSWORD, request } from "../harness/company.js";
import { whatsappLine } from "../harness/messaging/meta.js";
import { LOOPBACK, newNumber } from "../harness/messaging/mock-provider.js";
import { smsLine } from "../harness/messaging/twilio.js";
import { defer, until } from "../harness/processes.js";
import { sharedAccount } from "../harness/shared-account.js";

function assertLimited(response) {
  assert.equal(response.status, 429);
  assert.ok(Number(response.headers.get("retry-after")) > 0);
}

describe("limits", () => {
  const account = sharedAccount({ args: ["--web-proxies", "127.0.0.1", ...LOOPBACK] });
  let instance;
  /** One instance at a time, since PostgreSQL's default connections suffice for five. */
  async function limited(name, ...more) {
    await instance?.stop("SIGTERM");
    instance = await account.cluster.tier(["--web-limits", `${name}=1`, ...more]);
    return instance.web;
  }

  it("calls are limited for each user, app, account and forwarded address", async () => {
    const firm = await company(account);
    const [ana, app] = [await firm.agent("Ana"), await firm.app()];
    const first = { cookie: ana.cookie, authorization: `Bearer ${app.api_key}`, "x-forwarded-for": "192.0.2.1" };
    for (const [name, path, other] of [
      ["user_calls", "api/agents", 200],
      ["app_calls", "apps/v1/Close", 200],
      ["address_calls", "api/agents", 200],
      ["account_calls", "api/agents", 429],
    ]) {
      const web = await limited(name, "--web-proxies", "127.0.0.1");
      assert.notEqual((await request(`${web}/${path}`, {}, first)).status, 429, name);
      assertLimited(await request(`${web}/${path}`, {}, first));
      assert.equal((await request(`${web}/api/agents`, {}, { cookie: account.cookie })).status, other, name);
    }
  });

  it("a socket or a connection holds its place until it closes", async () => {
    for (const name of ["client_streams", "account_streams", "address_streams", "address_connections"]) {
      const web = await limited(name);
      async function open() {
        const socket = new WebSocket(`${web}/api/socket`, { headers: { origin: web, cookie: account.cookie } });
        return once(socket, "open").then(() => socket);
      }
      const first = await open();
      await assert.rejects(open(), name.endsWith("streams") ? /429/ : /hang up|ECONNRESET|EPIPE/);
      first.close();
      (await until(() => open().catch(() => null))).close();
    }
  });

  it("wrong passwords make their address wait, and no other", async () => {
    const { email } = await (await company(account)).agent("Ana");
    const attempt = (password, from) =>
      request(`${account.web}/sign-in/password`, { email, password }, { "x-forwarded-for": from });
    for (let count = 0; count < 5; count++) assert.equal((await attempt("wrong", "192.0.2.1")).status, 401);
    assertLimited(await attempt(PASSWORD, "192.0.2.1"));
    assert.equal((await attempt(PASSWORD, "192.0.2.2")).status, 200);
  });

  it("an address's webhooks without a valid signature are limited, and its valid ones never", async () => {
    const firm = await company(account);
    const [sms, whatsapp] = [await smsLine(firm), await whatsappLine(firm)];
    const genuine = [sms.message(newNumber(), "Hello"), whatsapp.message({ number: newNumber() }, "Hello")];
    const forged = genuine.map((one) => ({ ...one, body: one.body.replace("Hello", "Forged") }));
    const unsigned = genuine.map((one) => ({ ...one, headers: {} }));
    const unclaimed = { ...genuine[1], body: '{"entry":[]}' };
    const send = ({ url, body, headers }, from = "192.0.2.10") =>
      fetch(url, { method: "POST", body, headers: { ...headers, "x-forwarded-for": from } });
    // One more is allowed every two seconds, so several are sent.
    const isLimited = async (webhook, count = 5) =>
      (await Promise.all(Array.from({ length: count }, () => send(webhook)))).some(({ status }) => status === 429);

    assert.equal(await isLimited(forged[0], 30), false);
    for (const webhook of [...forged, ...unsigned, unclaimed]) assert.ok(await isLimited(webhook), webhook.body);
    for (const webhook of [...genuine, unclaimed]) assert.equal((await send(webhook)).status, 200);
    assert.equal((await send(forged[0], "192.0.2.11")).status, 401);
  });

  it("a proxy that is not listed gets one warning", async () => {
    const tier = await account.cluster.tier();
    for (const { web } of [tier, tier, account])
      await fetch(`${web}/health`, { headers: { "x-forwarded-for": "192.0.2.5" } });
    await tier.printed(/WARN.*X-Forwarded-For from 127\.0\.0\.1.*--web-proxies/);
    await tier.stop("SIGTERM");
    assert.equal(tier.output.match(/X-Forwarded-For/g).length, 1);
    assert.doesNotMatch(account.server.output, /X-Forwarded-For/);
  });

  it("a connection without a whole request is closed", async () => {
    const socket = connect(new URL(account.web).port, "127.0.0.1").resume();
    defer(() => socket.destroy());
    socket.write("GET / HTTP/1.1\r\n");
    await until(() => socket.closed);
  });
});
