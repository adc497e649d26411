import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { before, describe, it } from "node:test";
import { company, PASSWORD, request } from "../harness/company.js";
import { until } from "../harness/processes.js";
import { sharedAccount } from "../harness/shared-account.js";

describe("sign-ins", () => {
  const account = sharedAccount({ args: ["--web-proxies", "127.0.0.1"] });
  let admin;
  before(async () => {
    admin = (await company(account)).admin;
  });

  async function newUser() {
    const user = { name: "Ana", email: `${randomUUID()}@example.com`, role: "agent" };
    return { ...user, ...(await admin.call("users/save", { user, password: PASSWORD })) };
  }
  const attempt = async (way, input, from = "192.0.2.1") =>
    (await request(`${account.web}/sign-in/${way}`, input, { "x-forwarded-for": from })).status;
  const entriesOf = async (email) =>
    (await admin.call("audit")).rows
      .filter(({ actor }) => actor === email)
      .map(({ action, subject, outcome }) => `${action} ${subject} ${outcome}`)
      .reverse();

  it("the audit log has those by password and link, and the failed ones of known users", async () => {
    const ana = await newUser();
    const { email } = ana;
    const newLink = async () => ({ link: (await account.cluster.operate("link", "--user", email)).split("#")[1] });
    assert.equal(await attempt("password", { email: email.toUpperCase(), password: "wrong" }), 401);
    assert.equal(await attempt("password", { email, password: PASSWORD }, "192.0.2.2"), 200);
    const link = await newLink();
    assert.equal(await attempt("link", link), 200);
    assert.equal(await attempt("link", link), 400);
    const late = await newLink();
    await admin.call("users/save", { user: { ...ana, disabled: true } });
    assert.equal(await attempt("link", late), 401);
    assert.deepEqual(await entriesOf(email), [
      "sign-in/password 192.0.2.1 WRONG_PASSWORD",
      "sign-in/password 192.0.2.2 OK",
      "sign-in/link 192.0.2.1 OK",
      "sign-in/link 192.0.2.1 INVALID",
      "sign-in/link 192.0.2.1 DISABLED",
    ]);
    assert.equal(await attempt("password", { email: "nobody@example.com", password: "wrong" }), 401);
    assert.deepEqual(await entriesOf("nobody@example.com"), []);
  });

  it("ten failures of a user are kept, and a success after them", async () => {
    const { email } = await newUser();
    for (let host = 1; host <= 13; host++)
      assert.equal(await attempt("password", { email, password: "wrong" }, `198.51.100.${host}`), 401);
    assert.equal(await attempt("password", { email, password: PASSWORD }), 200);
    assert.deepEqual((await entriesOf(email)).slice(8), [
      "sign-in/password 198.51.100.9 WRONG_PASSWORD",
      "sign-in/password 198.51.100.10, further failures are left out for up to an hour WRONG_PASSWORD",
      "sign-in/password 192.0.2.1 OK",
    ]);
  });

  it("many guesses from one address do not hold up a sign-in from another", async () => {
    const { email } = await newUser();
    let answered = 0;
    const guess = () => attempt("password", { email: `${randomUUID()}@example.com`, password: "wrong" }, "203.0.113.1");
    const guesses = Array.from({ length: 40 }, () => guess().then(() => answered++));
    await until(() => answered >= 4);
    const earlier = answered;
    assert.equal(await attempt("password", { email, password: PASSWORD }), 200);
    assert.ok(answered - earlier < 16 && answered < 36, `it waited from guess ${earlier} to guess ${answered}`);
    await Promise.all(guesses);
  });

  it("a new password from an administrator ends the wait, and another change does not", async () => {
    const [user, password] = [await newUser(), "another long password"];
    const { email } = user;
    for (let count = 0; count < 5; count++) assert.equal(await attempt("password", { email, password: "wrong" }), 401);
    await admin.call("users/save", { user: { ...user, name: "Ana María" } });
    assert.equal(await attempt("password", { email, password: PASSWORD }), 429);
    await admin.call("users/save", { user, password });
    assert.equal(await attempt("password", { email, password }), 200);
  });
});
