import assert from "node:assert/strict";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { get } from "node:https";
import { after, afterEach, before, describe, it } from "node:test";
import { securedCluster } from "../harness/auth/secured-cluster.js";
import { closePages, fill, needsBrowser, newPage, press, see } from "../harness/browser/chromium.js";
import { company, meet, PASSWORD, relay, setUp } from "../harness/company.js";
import { cleanUp, freeAddress, until } from "../harness/processes.js";

describe("TLS", () => {
  let cluster;
  before(async () => {
    cluster = await securedCluster();
  });
  afterEach(closePages);
  after(cleanUp);

  for (const scheme of ["https", "http"])
    it(`a capture of ${scheme} shows ${scheme === "http" ? "the" : "no"} plain text`, needsBrowser, async () => {
      const [tier, secure] = [await cluster.tier(["--tls", "both", ...cluster.tls("web")]), scheme === "https"];
      const firm = await company(await setUp(tier.web, await cluster.link(), `${scheme}@example.com`));
      const [ana, chat] = [await firm.agent("Ana"), await firm.chat()];
      const [line, captured] = [await relay(tier.web), []];
      line.tap = (bytes) => captured.push(bytes);
      const web = line.url.replace("http", scheme);
      const [desk, visitor] = [await newPage({ ignoreHTTPSErrors: true }), await newPage({ ignoreHTTPSErrors: true })];
      assert.equal("strict-transport-security" in (await desk.goto(web)).headers(), secure);
      await fill(desk, { "E-mail": ana.email, Password: PASSWORD });
      await press(desk, "Sign in");
      await visitor.goto(`${web}/chat/${chat.public_key}`);
      await meet(visitor, desk, "A private matter");
      await see(desk, "A private matter");
      const [cookie] = await desk.context().cookies();
      assert.deepEqual([cookie.secure, cookie.name.startsWith("__Host-")], [secure, secure]);
      for (const text of [PASSWORD, ana.email, cookie.value, "A private matter"])
        assert.equal(Buffer.concat(captured).includes(text), !secure, text);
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
      const { web } = await cluster.tier(["--tls", mode, ...cluster.tls("web")]);
      const answers = await Promise.allSettled([fetch(`http://${new URL(web).host}/health`), serial(web)]);
      assert.deepEqual(
        answers.map(({ status }) => status === "fulfilled"),
        admitted,
        mode,
      );
      if (mode === "required")
        await Promise.all([cluster.certify("web"), until(async () => (await serial(web)) !== answers[1].value)]);
    }
  });

  it("a closed node serves the pages itself", needsBrowser, async () => {
    const cluster = await securedCluster({ args: ["--web", await freeAddress()] });
    assert.match(cluster.node.web, /^https:/);
    const page = await newPage({ ignoreHTTPSErrors: true });
    await page.goto(`${cluster.node.web}/sign-in${new URL(await cluster.link()).hash}`);
    await fill(page, { Company: "Example", "Your name": "Ana", "E-mail": "ana@example.com", Password: PASSWORD });
    await press(page, "Create");
    await see(page, "New queue");
    await page.getByRole("link", { name: "History" }).click();
    await page.getByLabel("Search contacts, subjects and messages").waitFor();
  });
});
