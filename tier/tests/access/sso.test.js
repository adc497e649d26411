import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { before, describe, it } from "node:test";
import Provider from "oidc-provider";
import { mockProvider, newKey, register, SECRET } from "../harness/auth/oidc-provider.js";
import { assertAccessible, button, needsBrowser, newPage, press, see } from "../harness/browser/chromium.js";
import { saveForm } from "../harness/browser/page-form.js";
import { company, PASSWORD, post, setUp, user } from "../harness/company.js";
import { until } from "../harness/processes.js";
import { sharedAccount } from "../harness/shared-account.js";

describe("single sign-on", () => {
  const account = sharedAccount();
  let admin, provider;
  before(async () => {
    admin = (await company(account)).admin;
    provider = await mockProvider(account);
  });

  const save = (user, more) => admin.call("users/save", { user, ...more });
  async function newUser(more) {
    const user = { name: "Ana", email: `${randomUUID()}@example.com`, role: "agent", ...more };
    return { ...user, ...(await save(user, { password: PASSWORD })) };
  }
  const verified = (email, more) => ({ email, email_verified: true, ...more });
  const isBound = async ({ id }) => (await admin.call("users")).find((user) => user.id === id).sso;

  it(
    "oidc-provider with its defaults signs a user in to the wanted screen, and no stranger",
    needsBrowser,
    async () => {
      const { server, issuer, web } = await register(account);
      const library = new Provider(issuer, {
        clients: [{ client_id: "desk", client_secret: SECRET, redirect_uris: [`${web}/sign-in/callback`] }],
        claims: { email: ["email", "email_verified"] },
        findAccount: (_, id) => ({ accountId: id, claims: () => ({ sub: id, email: id, email_verified: true }) }),
      });
      server.on("request", library.callback());
      const page = await newPage();
      await page.goto(`${web}/admin/users`);
      await button(page, "Use single sign-on").waitFor();
      await assertAccessible(page);
      await press(page, "Use single sign-on");
      await page.locator("[name=login]").fill("Admin@example.com");
      await page.locator("[name=password]").fill("any");
      await button(page, "Sign-in").click();
      await button(page, "Continue").click();
      await see(page, "New person");

      // The stranger sends the provider's forms without loading their pages.
      const stranger = await newPage();
      let answer = await stranger.request.get(`${web}/sign-in/sso`);
      for (const form of [{ prompt: "login", login: "stranger@example.com", password: "any" }, { prompt: "consent" }])
        answer = await stranger.request.post(answer.url(), { form });
      await stranger.goto(answer.url());
      await see(stranger, "No active user");
    },
  );

  it("tokens in the shape of Entra ID sign a user in, with hundreds of groups too", async () => {
    const tid = randomUUID();
    const offers = ["client_secret_post", "private_key_jwt", "client_secret_basic"];
    const [entra, { email }] = [await mockProvider(account, { path: `/${tid}/v2.0`, offers }), await newUser()];
    const token = (groups, more) => ({
      sub: "Zk3v-AAAAAAAAAAAAAAAAAq9x_7hTnB2c1LwYp0eRsU",
      ver: "2.0",
      tid,
      oid: randomUUID(),
      email: email.toUpperCase(),
      preferred_username: "ana@corp.example",
      groups: Array.from({ length: groups }, () => randomUUID()),
      userInfo: { email, name: "Ana" },
      ...more,
    });
    assert.equal(await entra.signIn(token(1)), null);
    assert.equal(await entra.signIn(token(1, { xms_edov: false })), null);
    assert.equal(await entra.signIn(token(600, { xms_edov: true })), email);
    assert.equal(await entra.signIn(token(650, { xms_edov: true })), null);
    await entra.tier.printed(/leave out groups/);
    await entra.tier.stop("SIGTERM");
  });

  it("keeps to the account's networks and time limits", async () => {
    const own = await mockProvider(account, { args: ["--web-proxies", "127.0.0.1"] });
    const person = await newUser();
    const from = (address) =>
      own.signIn(verified(person.email, { sub: person.id, headers: { "x-forwarded-for": address } }));
    await admin.call("sign-in-limits/save", {
      idle_minutes: 30,
      longest_hours: 8,
      networks: ["127.0.0.1", "192.0.2.0/24"],
    });
    await until(async () => (await post(`${own.tier.web}/api/me/session`, {}, { cookie: admin.cookie })).idle_at);
    assert.deepEqual([await from("198.51.100.7"), await isBound(person)], [null, false]);
    assert.equal(await from("192.0.2.7"), person.email);
    assert.equal(await from("192.0.2.7, 198.51.100.7"), null);
    const { idle_at, last_at } = await post(`${own.tier.web}/api/me/session`, {}, { cookie: own.lastCookie });
    assert.equal(Math.round((last_at - idle_at) / 60_000), 8 * 60 - 30);
    await admin.call("sign-in-limits/save", { longest_hours: 168 });
    await own.tier.stop("SIGTERM");
  });

  it("tokens in the shapes of Cognito and Okta sign a user in", async () => {
    const cognito = { token_use: "id", "cognito:username": "ana", "cognito:groups": ["desk"], auth_time: 1 };
    for (const shape of [
      (email) => ({ ...cognito, email, email_verified: "true", identities: [{ primary: "true" }], userInfo: null }),
      (email) => ({ ...cognito, userInfo: { email, email_verified: "true", username: "ana" } }),
      (email) => ({ ver: 1, amr: ["pwd"], idp: "00o1", email, userInfo: verified(email) }),
    ]) {
      const { email } = await newUser();
      assert.equal(await provider.signIn(shape(email)), email, String(shape));
    }
  });

  it("a bad id token, bad UserInfo, another browser or a disabled user gets no session", async () => {
    const [{ email }, disabled] = [await newUser(), await newUser({ disabled: true })];
    const thin = (userInfo) => ({ email_verified: undefined, userInfo });
    for (const fault of [
      { key: newKey() },
      { alg: "none" },
      { iss: `${provider.issuer}/other` },
      { aud: "other" },
      { aud: undefined },
      { azp: "other" },
      { exp: 1 },
      { exp: undefined },
      { nonce: "other" },
      { nonce: undefined },
      { sub: undefined },
      { sub: "" },
      { sub: "x".repeat(256) },
      { email_verified: false, userInfo: verified(email) },
      { email_verified: false, xms_edov: true },
      { email_verified: "false" },
      { email_verified: {} },
      thin({}),
      thin(null),
      thin({ email, email_verified: "false" }),
      thin(verified(email, { sub: "other" })),
      thin(verified(email, { sub: undefined })),
      thin(verified("stranger@example.com")),
      { email: disabled.email },
      { email: `\u200b${email}` },
      { cookie: "" },
      { cookie: await provider.anotherBrowser() },
    ])
      assert.equal(await provider.signIn(verified(email, fault)), null, JSON.stringify(fault));
    assert.equal(await isBound(disabled), false);
    assert.equal(await provider.signIn(verified(email)), email);
  });

  it("a trusted issuer's addresses need no mark, and may not have a false one", async () => {
    for (const setting of [{ args: ["--oidc-trust-email"] }, { env: { CENTRALITA_OIDC_TRUST_EMAIL: "true" } }]) {
      const [trusted, ana, ben] = [await mockProvider(account, setting), await newUser(), await newUser()];
      assert.equal(await trusted.signIn({ email: ana.email, email_verified: false }), null);
      assert.equal(await trusted.signIn({ email: ana.email, userInfo: null }), ana.email);
      assert.equal(await trusted.signIn({ userInfo: { email: ben.email } }), ben.email);
      await trusted.tier.stop("SIGTERM");
    }
  });

  it("the secret goes in the body if the provider offers nothing else, or by a setting", async () => {
    const [{ email }, takes] = [await newUser(), "client_secret_post"];
    for (const options of [
      { offers: [takes] },
      { offers: ["client_secret_basic", takes], args: ["--oidc-client-auth", takes] },
    ]) {
      const own = await mockProvider(account, { takes, ...options });
      assert.equal(await own.signIn(verified(email)), email);
      await own.tier.stop("SIGTERM");
    }
  });

  it("a user stays with the first person, until an administrator resets that", async () => {
    const [ana, ben] = [await newUser(), await newUser()];
    const [first, second] = [{ sub: randomUUID() }, { sub: randomUUID() }];
    assert.equal(await provider.signIn(verified(ana.email, first)), ana.email);
    assert.equal(await provider.signIn(verified(ana.email, second)), null);
    assert.equal(await provider.signIn(verified(ben.email, first)), ana.email);
    await save({ ...ana, name: "Ana María" });
    assert.deepEqual([await isBound(ana), await isBound(ben)], [true, false]);

    await save(ana, { reset_sso: true });
    assert.equal(await provider.signIn(verified(ana.email, second)), ana.email);
    assert.equal(await provider.signIn(verified(ana.email, first)), null);
    await save({ ...ana, disabled: true });
    assert.equal(await provider.signIn(verified(ana.email, second)), null);

    const { rows } = await admin.call("audit");
    const entries = rows.filter(({ actor, subject }) => actor === ana.email || subject === ana.id).reverse();
    assert.deepEqual(
      entries.map(({ action, outcome }) => `${action} ${outcome}`),
      [
        "sign-in/sso OK",
        "sign-in/sso OTHER_PERSON",
        "sign-in/sso OK",
        "users/reset-sso OK",
        "sign-in/sso OK",
        "sign-in/sso OTHER_PERSON",
        "sign-in/sso DISABLED",
      ],
    );
  });

  it("an administrator resets a user's single sign-on under People", needsBrowser, async () => {
    const zoe = await newUser({ name: "Zoe" });
    assert.equal(await provider.signIn(verified(zoe.email)), zoe.email);
    const page = await admin.page("/admin/users");
    await page.getByRole("row").filter({ hasText: zoe.email }).getByRole("button", { name: "Edit" }).click();
    await page.getByLabel("Reset single sign-on").check();
    await saveForm(page);
    assert.equal(await isBound(zoe), false);
  });

  it("a user who gets another address is closed to the previous person", async () => {
    const [ana, person, email] = [await newUser(), { sub: randomUUID() }, "successor@example.com"];
    assert.equal(await provider.signIn(verified(ana.email, person)), ana.email);
    await save({ ...ana, email });
    assert.equal(await provider.signIn(verified(ana.email, person)), null);
    assert.equal(await provider.signIn(verified(email)), email);
  });

  it("an account can turn passwords off, but not while that would lock its administrators out", async () => {
    const { web } = provider.tier;
    const own = await setUp(web, await account.cluster.link(), "owner@example.com");
    const { call } = user(own, "");
    const ana = { name: "Ana", email: `${randomUUID()}@example.com` };
    const { id } = await call("users/save", { user: ana, password: PASSWORD });
    const turnOff = () => call("sign-in-rule/save", { rule: "single_sign_on" });
    await assert.rejects(turnOff(), { code: "administrators_locked_out" });
    assert.equal(await provider.signIn(verified("owner@example.com")), "owner@example.com");
    await turnOff();

    const [{ link }] = await call("people/reset", { people: [id] });
    const given = { email: ana.email, password: PASSWORD, link: link.split("#password=")[1] };
    for (const way of ["password", "second-factor", "new-password"])
      await assert.rejects(post(`${web}/sign-in/${way}`, given), { reason: "SINGLE_SIGN_ON_NEEDED" }, way);
    assert.equal(await provider.signIn(verified(ana.email)), ana.email);
  });
});
