import assert from "node:assert/strict";
import { generateKeyPairSync, sign } from "node:crypto";
import { writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { describe, it } from "node:test";
import Provider from "oidc-provider";
import { assertAccessible, button, needsBrowser, newPage, press, see } from "./harness/browser.js";
import { company } from "./harness/company.js";
import { listen } from "./harness/processes.js";
import { sharedAccount } from "./harness/suite.js";

const SECRET = "a secret: with+signs";
const newKey = () => generateKeyPairSync("rsa", { modulusLength: 2048 });

describe("single sign-on", () => {
  const account = sharedAccount();

  async function register() {
    const server = createServer();
    const [issuer, file] = [`http://127.0.0.1:${await listen(server)}`, account.cluster.file("secret")];
    writeFileSync(file, `${SECRET}\n`);
    const { web } = await account.cluster.tier([
      "--oidc-issuer",
      issuer,
      "--oidc-client-id",
      "desk",
      "--oidc-client-secret-file",
      file,
    ]);
    return { server, issuer, web };
  }

  it("a provider signs a user in to the wanted screen, and no stranger", needsBrowser, async () => {
    const { server, issuer, web } = await register();
    const provider = new Provider(issuer, {
      clients: [{ client_id: "desk", client_secret: SECRET, redirect_uris: [`${web}/sign-in/callback`] }],
      pkce: { required: () => true },
      claims: { email: ["email", "email_verified"] },
      conformIdTokenClaims: false,
      findAccount: (_, id) => ({ accountId: id, claims: () => ({ sub: id, email: id, email_verified: true }) }),
    });
    server.on("request", provider.callback());
    for (const [email, text] of [
      ["Admin@example.com", "New user"],
      ["stranger@example.com", "No active user"],
    ]) {
      const page = await newPage();
      await page.goto(`${web}/admin/users`);
      await button(page, "Use single sign-on").waitFor();
      await assertAccessible(page);
      await press(page, "Use single sign-on");
      await page.locator("[name=login]").fill(email);
      await page.locator("[name=password]").fill("any");
      await press(page, "Sign-in");
      await press(page, "Continue");
      await see(page, text);
    }
  });

  it("a bad id token, another browser or a disabled user gets no session", async () => {
    const [{ server, issuer, web }, own, firm] = [await register(), newKey(), await company(account)];
    const ana = await firm.agent("Ana");
    await firm.admin.call("users/save", { user: { ...ana, name: "Ana", disabled: true } });
    // One document serves as discovery, key set and token response.
    const answer = {
      issuer,
      authorization_endpoint: issuer,
      token_endpoint: issuer,
      jwks_uri: issuer,
      keys: [own.publicKey.export({ format: "jwk" })],
    };
    server.on("request", (_, response) => response.end(JSON.stringify(answer)));
    const begin = () => fetch(`${web}/sign-in/sso`, { redirect: "manual" });
    const cookieOf = (response) => response.headers.get("set-cookie").split(";")[0];
    async function signsIn({ key = own, alg = "RS256", cookie, ...changed }) {
      const begun = await begin();
      const { state, nonce } = Object.fromEntries(new URL(begun.headers.get("location")).searchParams);
      const claims = {
        iss: issuer,
        aud: "desk",
        sub: "1",
        exp: Math.floor(Date.now() / 1000) + 600,
        nonce,
        email: "admin@example.com",
        email_verified: true,
      };
      const text = [{ alg }, { ...claims, ...changed }]
        .map((part) => Buffer.from(JSON.stringify(part)).toString("base64url"))
        .join(".");
      answer.id_token = `${text}.${alg === "none" ? "" : sign("sha256", Buffer.from(text), key.privateKey).toString("base64url")}`;
      const response = await fetch(`${web}/sign-in/callback?code=1&state=${state}`, {
        redirect: "manual",
        headers: { cookie: cookie ?? cookieOf(begun) },
      });
      return response.headers.has("set-cookie");
    }
    assert.ok(await signsIn({}));
    for (const fault of [
      { key: newKey() },
      { alg: "none" },
      { iss: `${issuer}/other` },
      { aud: "other" },
      { aud: undefined },
      { azp: "other" },
      { exp: 1 },
      { exp: undefined },
      { nonce: "other" },
      { email_verified: false },
      { email_verified: undefined },
      { email: ana.email },
      { email: "ad\u200bmin@example.com" },
      { cookie: "" },
      { cookie: cookieOf(await begin()) },
    ])
      assert.equal(await signsIn(fault), false, Object.keys(fault)[0]);
  });
});
