// Sign-ins with an authenticator app, played by oathtool.

import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { after, before, describe, it } from "node:test";
import { companyWithClock } from "../harness/clock.js";
import { PASSWORD, post, request, signIn, user } from "../harness/company.js";
import { cleanUp } from "../harness/processes.js";

const needsOathtool = { skip: spawnSync("oathtool", ["--version"]).status !== 0 && "oathtool is not installed" };
const STEP_MS = 30_000;

describe("a second factor", needsOathtool, () => {
  let firm;
  before(async () => {
    firm = await companyWithClock();
  });
  after(cleanUp);

  const codeAt = (secret, ms) =>
    execFileSync("oathtool", ["--totp", "--base32", `--now=@${Math.floor(ms / 1000)}`, secret], {
      encoding: "utf8",
    }).trim();
  const step = (way, input) => post(`${firm.web}/sign-in/${way}`, input);
  const enter = ({ email }, code) => step("password", { email, password: PASSWORD, code });
  const setRule = (rule) => firm.admin.call("sign-in-rule/save", { rule });

  /** A code that is newer than all that were used. */
  async function nextCode({ secret }) {
    await firm.advance(STEP_MS);
    return codeAt(secret, firm.now());
  }

  async function withApp(name) {
    const person = await firm.agent(name);
    const { secret } = await person.call("me/second-factor/start", { password: PASSWORD });
    const { recovery_codes } = await person.call("me/second-factor/confirm", { code: await nextCode({ secret }) });
    return { ...person, secret, recovery_codes };
  }

  it("oathtool's code signs in, and a used or an old one does not", async () => {
    const ana = await withApp("Ana");
    const asked = await request(`${firm.web}/sign-in/password`, { email: ana.email, password: PASSWORD });
    assert.deepEqual([(await asked.json()).reason, asked.headers.get("set-cookie")], ["CODE_NEEDED", null]);

    const code = await nextCode(ana);
    await assert.rejects(step("password", { email: ana.email, password: "not the password", code }), {
      reason: "WRONG_PASSWORD",
    });
    const atOnce = await Promise.allSettled([enter(ana, `${code.slice(0, 3)} ${code.slice(3)}`), enter(ana, code)]);
    assert.deepEqual(atOnce.map(({ reason }) => reason?.reason ?? "OK").sort(), ["OK", "WRONG_CODE"]);

    const unused = await nextCode(ana);
    await firm.advance(3 * STEP_MS);
    await assert.rejects(enter(ana, unused), { reason: "WRONG_CODE" });
  });

  it("a recovery code works once, however it is typed, and new ones replace it", async () => {
    const ben = await withApp("Ben");
    const [first, second] = ben.recovery_codes;
    await enter(ben, ` ${first.toUpperCase().replaceAll("-", " ")}\n`);
    await assert.rejects(enter(ben, first), { reason: "WRONG_CODE" });
    assert.equal((await ben.call("me/second-factor")).recovery_codes, 9);

    await assert.rejects(ben.call("me/second-factor/renew-codes", { code: first }), { code: "wrong_code" });
    const renewed = await ben.call("me/second-factor/renew-codes", { code: await nextCode(ben) });
    await assert.rejects(enter(ben, second), { reason: "WRONG_CODE" });
    await ben.call("me/second-factor/remove", { code: renewed.recovery_codes[0] });
    await enter(ben);
  });

  it("five wrong codes make even the right one wait", async () => {
    const carla = await withApp("Carla");
    const code = await nextCode(carla);
    for (let guess = 0; guess < 5; guess++) await assert.rejects(enter(carla, "wrong"), { reason: "WRONG_CODE" });
    await assert.rejects(enter(carla, code), { status: 429 });
    await enter(carla, await nextCode(carla));
  });

  it("neither a link for a new password nor a new set-up is a way around it", async () => {
    const diego = await withApp("Diego");
    const [{ link }] = await firm.admin.call("people/reset", { people: [diego.id] });
    const chosen = { link: link.split("#password=")[1], password: PASSWORD };
    await assert.rejects(step("new-password", chosen), { reason: "CODE_NEEDED" });
    await assert.rejects(step("second-factor", { email: diego.email, password: PASSWORD }), {
      code: "second_factor_is_on",
    });

    await firm.admin.call("people/reset-second-factor", { id: diego.id });
    await enter(diego);
  });

  it("an account that requires it lets a user set it up at the next sign-in", async () => {
    const elena = await firm.agent("Elena");
    await setRule("second_factor");
    await assert.rejects(enter(elena), { reason: "SECOND_FACTOR_NEEDED" });
    await assert.rejects(enter(elena, "123456"), { reason: "WRONG_CODE" });
    const app = await step("second-factor", { email: elena.email, password: PASSWORD });
    assert.equal((await enter(elena, await nextCode(app))).recovery_codes.length, 10);

    const cookie = await signIn(firm.web, "password", {
      email: elena.email,
      password: PASSWORD,
      code: await nextCode(app),
    });
    const own = await user({ web: firm.web, cookie }, firm.domain).call("me/second-factor");
    assert.deepEqual(own, { is_on: true, recovery_codes: 10, is_required: true });
    await assert.rejects(setRule("single_sign_on"), { code: "no_single_sign_on" });
  });
});
