import assert from "node:assert/strict";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { get } from "node:https";
import { after, afterEach, before, describe, it } from "node:test";
import { securedCluster } from "../harness/auth/secured-cluster.js";
import { closePages, fill, needsBrowser, newPage, press, see } from "../harness/browser/chromium.js";
import { openHistory } from "../harness/browser/navigation.js";
import { company, meet, PASSWORD, post, relay, request, setUp } from "../harness/company.js";
import { cleanUp, freeAddress, until } from "../harness/processes.js";

const MESSAGE = "A private matter";

describe("TLS", () => {
  let cluster;
  before(async () => {
    cluster = await securedCluster({ args: ["--web", await freeAddress()] });
  });
  afterEach(closePages);
  after(cleanUp);

  /** A chat and its agent at an instance that takes both schemes, behind a relay that captures all bytes. */
  async function tappedCompany(scheme) {
    const tier = await cluster.tier(["--tls", "both", ...cluster.tls("web")]);
    const firm = await company(await setUp(tier.web, await cluster.link(), `${scheme}@example.com`));
    const [ana, chat] = [await firm.agent("Ana"), await firm.chat()];
    const [line, captured] = [await relay(tier.web), []];
    line.tap = (bytes) => captured.push(bytes);
    const web = line.url.replace("http", scheme);
    const isCaptured = (text) => Buffer.concat(captured).includes(text);
    return { tier, email: ana.email, web, chatUrl: `${web}/chat/${chat.public_key}`, isCaptured };
  }

  it("a capture of https shows no plain text", needsBrowser, async () => {
    const { tier, email, web, chatUrl, isCaptured } = await tappedCompany("https");
    const [desk, visitor] = [await newPage({ ignoreHTTPSErrors: true }), await newPage({ ignoreHTTPSErrors: true })];
    assert.ok("strict-transport-security" in (await desk.goto(web)).headers());
    await fill(desk, { "E-mail": email, Password: PASSWORD });
    await press(desk, "Sign in");
    await visitor.goto(chatUrl);
    await meet(visitor, desk, MESSAGE);
    await see(desk, MESSAGE);
    const [cookie] = await desk.context().cookies();
    assert.deepEqual([cookie.secure, cookie.name.startsWith("__Host-")], [true, true]);
    for (const text of [PASSWORD, email, cookie.value, MESSAGE]) assert.ok(!isCaptured(text), text);
    await tier.stop("SIGTERM");
  });

  it("a capture of http shows the plain text", async () => {
    const { tier, email, web, chatUrl, isCaptured } = await tappedCompany("http");
    assert.equal((await fetch(web)).headers.has("strict-transport-security"), false);
    const cookie = (await request(`${web}/sign-in/password`, { email, password: PASSWORD })).headers.get("set-cookie");
    assert.doesNotMatch(cookie, /^__Host-|; Secure/i);
    const { ticket } = await post(`${chatUrl}/session`, { visitor: crypto.randomUUID() });
    await post(`${chatUrl}/send`, { id: "1", text: MESSAGE }, { authorization: `Bearer ${ticket}` });
    for (const text of [PASSWORD, email, cookie.split(";")[0], MESSAGE]) assert.ok(isCaptured(text), text);
    await tier.stop("SIGTERM");
  });

  it("each mode admits its callers, and a new certificate is used without a failed call", async () => {
    async function serial(web) {
      const [response] = await once(
        get(`https://${new URL(web).host}/health`, { ca: readFileSync(cluster.file("ca.crt")), agent: false }),
        "response",
      );
      assert.equal(response.resume().statusCode, 200);
      return response.socket.getPeerCertificate().serialNumber;
    }
    for (const [mode, ...admitted] of [
      ["off", true, false],
      ["both", true, true],
      ["required", false, true],
    ]) {
      const { web, stop } = await cluster.tier(["--tls", mode, ...cluster.tls("web")]);
      const answers = await Promise.allSettled([fetch(`http://${new URL(web).host}/health`), serial(web)]);
      assert.deepEqual(
        answers.map(({ status }) => status === "fulfilled"),
        admitted,
        mode,
      );
      if (mode === "required")
        await Promise.all([cluster.certify("web"), until(async () => (await serial(web)) !== answers[1].value)]);
      await stop("SIGTERM");
    }
  });

  it("a closed node serves the pages itself", needsBrowser, async () => {
    assert.match(cluster.node.web, /^https:/);
    const page = await newPage({ ignoreHTTPSErrors: true });
    await page.goto(`${cluster.node.web}/sign-in${new URL(await cluster.link()).hash}`);
    await fill(page, { Company: "Example", "Your name": "Ana", "E-mail": "ana@example.com", Password: PASSWORD });
    await press(page, "Create");
    await see(page, "New queue");
    await openHistory(page);
    await page.getByLabel("Search contacts, subjects and messages").waitFor();
  });
});
