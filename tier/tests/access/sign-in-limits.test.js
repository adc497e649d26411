// An account's limits on the time of a session, and the networks of its staff and its keys.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { request as httpRequest } from "node:http";
import { after, afterEach, before, describe, it } from "node:test";
import WebSocket from "ws";
import {
  assertAccessible,
  button,
  closePages,
  editor,
  fill,
  needsBrowser,
  press,
  see,
} from "../harness/browser/chromium.js";
import { companyWithClock, HOUR_MS } from "../harness/clock.js";
import { PASSWORD, post, request } from "../harness/company.js";
import { assignment } from "../harness/organisation.js";
import { cleanUp, defer, succeed, until } from "../harness/processes.js";

const MINUTE_MS = 60_000;
const [OFFICE, HOME] = ["192.0.2.7", "198.51.100.7"];
let firm;
let signIns = 0;
before(async () => {
  firm = await companyWithClock(["--web-proxies", "127.0.0.1"]);
});
afterEach(closePages);
after(cleanUp);

/** The administrator's sessions run out too. The limit on attempts counts by address. */
async function asAdministrator(name, input) {
  const credentials = { email: "admin@example.com", password: PASSWORD };
  const response = await request(`${firm.web}/sign-in/password`, credentials, {
    "x-forwarded-for": `10.0.0.${++signIns}`,
  });
  return post(`${firm.web}/api/${name}?domain=${firm.domain}`, input, {
    cookie: response.headers.get("set-cookie").split(";")[0],
  });
}

async function setLimits(limits) {
  await asAdministrator("sign-in-limits/save", { longest_hours: 168, ...limits });
  await firm.admin.call("me/session").catch(() => firm.admin.signInAgain());
}

/** A socket that is opened once. `refusal` is the code with which the server has closed it. */
async function openSocket(path, headers, first, localAddress) {
  const socket = new WebSocket(firm.web.replace("http", "ws") + path, {
    headers: { origin: firm.web, ...headers },
    localAddress,
  });
  defer(() => socket.terminate());
  const state = { isServed: false };
  socket.on("open", () => first && socket.send(JSON.stringify(first)));
  socket.on("message", (data) => {
    const { type, problem } = JSON.parse(data);
    if (type === "refused") state.refusal = problem.code;
    else if (type) state.isServed = true;
  });
  return until(() => (state.isServed || state.refusal) && state);
}

const bothSockets = (headers, localAddress) =>
  Promise.all([
    openSocket(`/api/socket?domain=${firm.domain}`, headers, null, localAddress),
    openSocket(`/api/live/socket?domain=${firm.domain}`, headers, { type: "wish", zone: "UTC" }, localAddress),
  ]);

describe("the time of a session", () => {
  /** Asks as a page does by itself, which is no activity. */
  const state = ({ cookie }) =>
    post(`${firm.web}/api/me/session`, {}, { cookie, "centralita-background": "1" }).then(
      () => "live",
      ({ code }) => code,
    );

  it("is refused outside its limits, with the range", async () => {
    await assert.rejects(setLimits({ idle_minutes: 4 }), /from 5 to 1440 minutes/);
    await assert.rejects(setLimits({ longest_hours: 169 }), /from 1 to 168 hours/);
  });

  it("ends after the idle time for requests, pages and sockets, unless its user is active", async () => {
    const [idle, busy] = [await firm.agent("Idle", [], "supervisor"), await firm.agent("Busy")];
    // The time before the limit was set does not count.
    await firm.advance(HOUR_MS);
    await setLimits({ idle_minutes: 15 });
    const sockets = await bothSockets({ cookie: idle.cookie });
    await firm.advance(10 * MINUTE_MS);
    await busy.call("me/sessions");
    assert.deepEqual([await state(idle), await state(busy)], ["live", "live"]);

    await firm.advance(10 * MINUTE_MS);
    assert.deepEqual([await state(idle), await state(busy)], ["session_ran_out", "live"]);
    await assert.rejects(idle.call("me/sessions"), { status: 401 });
    assert.match((await fetch(`${firm.web}/desk`, { headers: { cookie: idle.cookie } })).url, /sign-in/);
    await until(() => sockets.every(({ refusal }) => refusal === "session_ran_out"));
    await setLimits({});
    assert.deepEqual([await state(idle), await state(busy)], ["session_ended", "live"]);
  });

  it("ends after the longest duration, but not sooner than five minutes after that was set", async () => {
    const ana = await firm.agent("Ana");
    await firm.advance(2 * HOUR_MS);
    await setLimits({ longest_hours: 1 });
    const { last_at } = await ana.call("me/session");
    assert.equal(Math.round((last_at - firm.now()) / MINUTE_MS), 5);
    await firm.advance(6 * MINUTE_MS);
    assert.equal(await state(ana), "session_ran_out");
    await ana.signInAgain();
    const { current, sessions } = await ana.call("me/sessions");
    assert.deepEqual(
      sessions.map(({ id, client }) => [id, client]),
      [[current, "127.0.0.1"]],
    );
  });

  it("lasts until a call has ended, and a later call revives no other session", async () => {
    await setLimits({ longest_hours: 1 });
    const voice = { address: randomUUID(), channel: "CHANNEL_VOICE", ...firm.offered };
    const { id: touchpoint } = await firm.admin.call("Admin/CreateTouchpoint", { settings: voice });
    const settings = { is_enabled: true, prefixes: ["+346", "2"] };
    await firm.admin.call("entrances/save", { touchpoint, channel: "voice", connector: "simulated_phone", settings });
    const ana = await firm.agent("Ana");
    const forgotten = { cookie: ana.cookie };
    await firm.advance(HOUR_MS);
    await ana.signInAgain();
    await firm.advance(59 * MINUTE_MS);
    await ana.call("phones/save", { phone: "201" });
    const desk = await ana.desk();
    await ana.call("calls/start", { epoch: desk.epoch, number: "+34600111222" });
    const call = await until(() => desk.work.find(({ call }) => call.state === "talking"));

    await firm.advance(5 * MINUTE_MS);
    assert.deepEqual([await state(ana), await state(forgotten), desk.refused], ["live", "session_ran_out", undefined]);
    await desk.command("EndContact", { conversation: call.routing });
    await until(() => !desk.work.some(({ call }) => call.state === "talking"));
    await firm.advance(MINUTE_MS);
    assert.equal(await state(ana), "session_ran_out");
    await until(() => desk.refused);
  });

  it("is announced on the page, which then hides its draft until the same person is back", needsBrowser, async () => {
    await setLimits({});
    const [app, bea] = [await firm.app(), await firm.agent("Bea")];
    await app.begin("Carla", "Hello");
    const page = await bea.page();
    await page.getByRole("option", { name: /Carla/ }).click();
    await press(page, "Take");
    await editor(page).fill("Half a sentence");
    await setLimits({ idle_minutes: 5 });
    await see(page, "Carla");

    // A change of the directory tells the page the server's time.
    const pass = async (minutes) => {
      await firm.advance(minutes * MINUTE_MS);
      await asAdministrator("teams/save", { team: { name: randomUUID() } });
    };
    await pass(3.5);
    await see(page, "You have not been active");
    await page.mouse.move(9, 9);
    await button(page, "Stay signed in").waitFor({ state: "detached" });

    await pass(6);
    const cover = page.getByRole("dialog", { name: "Your work is paused" });
    await see(cover, "has reached its time limit");
    await page.keyboard.press("Escape");
    await assertAccessible(page);
    assert.equal(await page.locator("main").evaluate((main) => getComputedStyle(main).opacity), "0");
    const [tab] = await Promise.all([page.waitForEvent("popup"), button(cover, "Sign in again").click()]);
    await fill(tab, { "E-mail": bea.email, Password: PASSWORD });
    await Promise.all([tab.waitForEvent("close"), button(tab, "Sign in").click({ noWaitAfter: true })]);
    await cover.waitFor({ state: "detached" });
    assert.equal(await editor(page).inputValue(), "Half a sentence");
    await editor(page).press("Enter");
    await see(page.getByRole("log"), "Half a sentence");
  });
});

describe("allowed networks", () => {
  /** The ways to come from outside. Only 127.0.0.1 is a listed proxy. */
  const OUTSIDE = [
    { headers: { "x-forwarded-for": HOME } },
    { headers: { "x-forwarded-for": `${OFFICE}, ${HOME}` } },
    { headers: { "x-forwarded-for": OFFICE }, localAddress: "127.0.0.2" },
  ];
  const INSIDE = { headers: { "x-forwarded-for": `${HOME}, ${OFFICE}` } };
  const status = (method, path, headers, { localAddress, ...from }, body) =>
    new Promise((resolve, reject) => {
      const options = { method, localAddress, headers: { origin: firm.web, ...headers, ...from.headers } };
      httpRequest(firm.web + path, options, (response) => resolve(response.resume().statusCode))
        .on("error", reject)
        .end(body && JSON.stringify(body));
    });
  const save = (networks, from = INSIDE) =>
    post(
      `${firm.web}/api/sign-in-limits/save`,
      { longest_hours: 168, networks },
      { cookie: firm.admin.cookie, ...from.headers },
    );
  const operate = (...words) => succeed("store", ...words, "--data", firm.server.data, ...firm.server.store);
  before(() => setLimits({}));

  it("are refused with the cause if one is invalid, or if they would lock their author out", async () => {
    await assert.rejects(save([OFFICE, "10.0.0.0/33"]), /'10.0.0.0\/33'.* from 0 to 32/);
    await assert.rejects(save([HOME]), /lock you out: add your own address, 192.0.2.7/);
    await assert.rejects(firm.admin.call("report-keys/create", { name: "Any", networks: ["office"] }), /no IP address/);
  });

  it("of a key hold for the REST API, SCIM and the reporting API", async () => {
    const { call } = firm.admin;
    const key = await call("api-keys/create", {
      name: "HR",
      days: 9,
      assignment: assignment("administrator", "account"),
      networks: [HOME],
    });
    await call("api-keys/change", { id: key.id, networks: ["192.0.2.0/24"] });
    const reporting = await call("report-keys/create", { name: "Warehouse", networks: [OFFICE] });
    // A program of an earlier release knows no networks.
    await call("report-keys/change", { id: reporting.id, name: "Data warehouse" });
    for (const [path, { secret }] of [
      ["/api/v1/me", key],
      ["/scim/v2/Users", key],
      ["/reporting/v1/reports", reporting],
    ]) {
      const ask = (from) => status("GET", path, { authorization: `Bearer ${secret}` }, from);
      assert.deepEqual(await Promise.all([INSIDE, ...OUTSIDE].map(ask)), [200, 403, 403, 403], path);
    }
    const [{ outcome, client }] = (await call("audit", { actor_id: reporting.id })).rows;
    assert.ok(outcome === "NETWORK_NOT_ALLOWED" && [HOME, "127.0.0.2"].includes(client));
  });

  it("of the staff hold for sign-ins, pages, requests, sockets and wallboards, and an operator adds one", async () => {
    const { cookie, email } = await firm.agent("Sue", [], "supervisor");
    const { secret } = await firm.admin.call("wallboard-links/create", { name: "Hall" });
    const link = (await operate("link", "--user", email)).split("#")[1];
    const key = await firm.admin.call("api-keys/create", {
      name: "Cloud",
      days: 9,
      assignment: assignment("read_only", "account"),
    });
    const sockets = async ({ headers, localAddress }) => [
      ...(await bothSockets({ cookie, ...headers }, localAddress)),
      await openSocket("/api/wallboard/socket", headers, { type: "open", secret }, localAddress),
    ];
    const statuses = async (from) => [
      await status("GET", "/desk", { cookie }, from),
      await status("POST", "/api/me/sessions", { cookie }, from, {}),
      await status("GET", "/api/download/sample-people", { cookie }, from),
      await status("POST", "/sign-in/password", {}, from, { email, password: PASSWORD }),
      await status("POST", "/sign-in/second-factor", {}, from, { email, password: PASSWORD }),
      await status("POST", "/sign-in/link", {}, from, { link }),
      await status("GET", "/api/v1/me", { authorization: `Bearer ${key.secret}` }, from),
    ];
    const opened = await sockets(OUTSIDE[0]);

    await save(["192.0.2.0/24"]);
    await until(() => opened.every(({ refusal }) => refusal === "network_not_allowed"));
    for (const from of OUTSIDE) {
      assert.equal(await status("POST", "/sign-in/password", {}, from, { email, password: "a wrong guess" }), 403);
      assert.deepEqual(await statuses(from), [303, 403, 403, 403, 403, 403, 200]);
      assert.deepEqual(await sockets(from), Array(3).fill({ isServed: false, refusal: "network_not_allowed" }));
    }
    assert.deepEqual((await statuses(INSIDE)).toSpliced(4, 1), [200, 200, 200, 200, 200, 200]);
    assert.deepEqual(await sockets(INSIDE), Array(3).fill({ isServed: true }));

    await assert.rejects(firm.admin.call("audit"), /does not allow access from 127.0.0.1/);
    await assert.rejects(operate("allow-network", "127.0.0.1/8", "--user", email), /write 127.0.0.0\/8/);
    await operate("allow-network", "127.0.0.1", "--user", email);
    const { rows } = await until(() => firm.admin.call("audit", { actor: "command line" }).catch(() => null));
    assert.deepEqual(rows[0].changes.list[0].new, ["192.0.2.0/24", "127.0.0.1/32"]);
  });
});

it("a common password is refused, and people end their own sessions only", async () => {
  const [ana, bea] = [await firm.agent("Ana"), await firm.agent("Bea")];
  const person = { name: "Eve", email: "eve@example.com" };
  await assert.rejects(ana.call("me/password", { current: PASSWORD, password: "password1234" }), {
    code: "common_password",
  });
  await assert.rejects(firm.admin.call("users/save", { user: person, password: "Summer2027!" }), {
    code: "common_password",
  });

  const [{ current }, cookie] = [await ana.call("me/sessions"), ana.cookie];
  const isLive = async () => (await request(`${firm.web}/api/me/sessions`, {}, { cookie })).ok;
  await bea.call("me/end-session", { id: current });
  assert.ok(await isLive());
  await ana.signInAgain();
  await ana.call("me/end-session", { id: current });
  assert.ok(!(await isLive()));
});
