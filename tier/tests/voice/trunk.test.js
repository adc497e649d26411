// A phone line at a carrier's trunk: its limits, its refusals, and the mistakes of a first set-up.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { describe, it } from "node:test";
import { assertAccessible, fill, needsBrowser, press } from "../harness/browser/chromium.js";
import { eventuallyMatch } from "../harness/browser/eventually.js";
import { testOnScreen } from "../harness/browser/touchpoint-page.js";
import { company } from "../harness/company.js";
import { errorTextsOf } from "../harness/pages/error-texts.js";
import { eachOf } from "../harness/people.js";
import { until } from "../harness/processes.js";
import { sharedAccount } from "../harness/shared-account.js";
import { runSql } from "../harness/store/sql.js";
import {
  AT_LOOPBACK,
  agentAt,
  callOutcome,
  callsOf,
  hasCalls,
  nothingIsHeld,
  ringing,
  settles,
  silentDesk,
  voiceLine,
} from "../harness/voice/company.js";
import { sipPeer } from "../harness/voice/sip.js";
import { CODEC, oneCallASecond, REFUSAL, sipTrunk, udpSocket } from "../harness/voice/trunk.js";

const ROSA = "+34600111222";
const PEPE = "+34600111333";
const WEEK_MS = 7 * 86_400_000;
const DEFAULT_RING_MS = 20_000;
const numbers = (first, length) => Array.from({ length }, (_, at) => `+${first + at}`);

async function freePort() {
  const socket = await udpSocket();
  const { port } = socket.address();
  await new Promise((closed) => socket.close(closed));
  return port;
}

describe("a line at a trunk", () => {
  const account = sharedAccount({ args: AT_LOOPBACK });

  async function lineAt(firm, trunk, settings) {
    const port = await freePort();
    return { port, ...(await voiceLine(firm, { server: trunk.address, registers: false, port, ...settings })) };
  }

  /** A company with the default rules for declines and misses, and an agent at each phone. */
  async function centre(rules, { phones = ["201"], ringMs, ...settings } = {}) {
    const firm = await company(account);
    const trunk = await sipTrunk(rules);
    const line = await lineAt(firm, trunk, { is_enabled: true, mode: ringing(firm.billing, ringMs), ...settings });
    const desks = [];
    async function hire(phone) {
      const agent = await agentAt(firm, `Agent ${phone.slice(-3)}`, phone, [firm.billing]);
      desks.push({ agent, epoch: (await silentDesk(agent)).epoch });
    }
    await eachOf(phones, hire);
    const ask = (name, more) => firm.admin.call(name, { touchpoint: line.touchpoint, ...more });
    await until(async () => (await ask("entrances/log")).length);
    const offersSql = `SELECT outcome FROM offer WHERE domain = '${firm.domain}' AND ended_at IS NOT NULL`;
    return {
      firm,
      trunk,
      line,
      hire,
      ask,
      logged: (cause) => until(async () => (await ask("entrances/log")).find((entry) => entry.cause === cause)),
      isRed: async () => (await firm.admin.call("entrances/health")).some(({ is_lasting }) => is_lasting),
      /** The outcomes of the offers that have ended, as reports count them. */
      offers: () => runSql(account.server, offersSql).split("\n").filter(Boolean),
      /** The first agent calls. It returns the call once that is answered or over. */
      async callOut(number) {
        const [{ agent, epoch }] = desks;
        const { id } = await agent.call("calls/start", { number, epoch });
        const isDecided = (row) => row.id === id && ["talking", "ended"].includes(row.call.state);
        return until(async () => (await callsOf(firm)).find(isDecided));
      },
    };
  }

  const atAgentsCost = (offers) => offers.filter((outcome) => !["accepted", "withdrawn"].includes(outcome));
  const firstOffer = (offers) => until(() => offers()[0]);

  it("brings twenty callers to twenty agents at one call a second, without a decline or a miss", async (t) => {
    const phones = numbers(34611000100, 20);
    const { firm, trunk, line, offers } = await centre(
      { refuse: oneCallASecond() },
      { phones, ringMs: DEFAULT_RING_MS },
    );
    const callers = numbers(34622000100, 20);
    const began = performance.now();
    for (const caller of callers) trunk.call(line.port, caller);
    await until(() => trunk.callers.size >= 2);
    assert.deepEqual(atAgentsCost(offers()), []);
    await until(() => trunk.callers.size === callers.length, 120);
    const seconds = ((performance.now() - began) / 1000).toFixed(1);

    await hasCalls(firm, ...callers.map(() => "talking"));
    await settles(() => offers().filter((outcome) => outcome === "accepted").length, 20);
    assert.deepEqual(atAgentsCost(offers()), []);
    const reached = trunk.dialled.filter(({ status }) => status === 200).map(({ number }) => number);
    assert.deepEqual([...new Set(reached)].sort(), phones);
    assert.equal(runSql(account.server, `SELECT COUNT(*) FROM leg WHERE domain = '${firm.domain}'`), "20");
    t.diagnostic(
      `${seconds} s, ${trunk.dialled.length - reached.length} refusals, ${offers().length - 20} offers withdrawn`,
    );
  });

  it("obeys Retry-After, and withdraws an offer that has lost half of its time", async () => {
    const refusals = [["503 Maximum Calls In Progress", "Retry-After: 5 (overload)"]];
    const { firm, trunk, line, offers } = await centre({ refuse: () => refusals.pop() }, { ringMs: 9500 });
    trunk.call(line.port, ROSA);
    assert.equal(await firstOffer(offers), "withdrawn");
    await hasCalls(firm, "talking");
    assert.ok(trunk.dialled[1].at - trunk.dialled[0].at >= 5000);
    assert.deepEqual(atAgentsCost(offers()), []);
  });

  it("keeps to its own limits of calls a second and of concurrent calls", async () => {
    const { trunk, line, logged } = await centre(
      {},
      { phones: ["201", "202", "203"], calls_per_second: 1, concurrent_calls: 2 },
    );
    const began = performance.now();
    for (const caller of numbers(34633000100, 3)) trunk.call(line.port, caller);
    await until(() => trunk.callers.size === 3);
    assert.ok(trunk.dialled[1].at - began >= 1000, "the second phone waits for the next second");
    assert.deepEqual([...trunk.callers.values()].sort(), [200, 200, 486]);
    assert.match((await logged("call_limit")).detail, /concurrent calls/);
  });

  it("passes a caller on if the 503 is about one extension", async () => {
    const { firm, trunk, line, offers, hire, logged, isRed } = await centre({
      refuse: ({ number }) => number === "201" && REFUSAL.phoneOff,
    });
    trunk.call(line.port, ROSA);
    assert.equal(await firstOffer(offers), "declined");
    assert.equal((await logged("call_refused")).trace.code, "Q.850:34");
    assert.equal(await isRed(), false);
    await hire("202");
    await hasCalls(firm, "talking");
  });

  it("blames a wrong password on the line, and its test no longer passes", async () => {
    const { callOut, logged, ask, isRed } = await centre({ password: "another" });
    assert.equal(callOutcome(await callOut(ROSA)), "failed by system");
    assert.equal((await logged("credentials")).trace.status, 407);
    assert.equal((await ask("entrances/test")).failure?.cause, "credentials");
    assert.ok(await isRed());
  });

  it("logs a refusal without the customer's number, and turns red at the third until a call succeeds", async () => {
    const refusal = ["403 Barred", `Warning: 399 sbc "No route to ${ROSA}"`, "X-Carrier-Error: D13"];
    const { firm, trunk, callOut, logged, ask, isRed } = await centre({
      refuse: ({ number }) => number === ROSA && refusal,
    });
    async function callInVain() {
      assert.equal(callOutcome(await callOut(ROSA)), "failed by system");
      await nothingIsHeld(firm);
    }
    await callInVain();
    const { detail, trace, duration_ms } = await logged("call_refused");
    assert.match(detail, /^403 Barred; Warning: 399 sbc "No route to … X-Carrier-Error: D13$/);
    assert.deepEqual(trace, { status: 403, code: "", request_id: trunk.dialled[1].id });
    assert.equal(typeof duration_ms, "number");
    assert.equal(await isRed(), false);

    await callInVain();
    await callInVain();
    await settles(isRed, true);
    assert.doesNotMatch(JSON.stringify(await ask("entrances/log")), /600111222/);
    await callOut(PEPE);
    await settles(isRed, false);
  });

  it("takes a call from another port of the trunk, and logs one from another address once", async () => {
    const { line, logged, ask } = await centre();
    const stranger = await sipPeer(line.port, "127.0.0.3");
    for (const _ of [1, 2, 3]) await stranger.send(stranger.request("INVITE", line.user));
    const behindNat = await sipPeer(line.port);
    await behindNat.send(behindNat.request("INVITE", line.user, { "Call-ID": "through-nat" }));
    assert.equal((await until(() => behindNat.heard[0])).status, 180);
    await until(async () => (await ask("entrances/log")).some(({ trace }) => trace.request_id === "through-nat"));
    assert.equal((await logged("unknown_peer")).detail, "127.0.0.3");
    assert.equal((await ask("entrances/log")).filter(({ cause }) => cause === "unknown_peer").length, 1);
    assert.deepEqual(stranger.heard, []);
  });

  it("finds the common codec if the agent's phone answers with another", async () => {
    const { trunk, callOut } = await centre({
      codecsOf: (number) => (number === ROSA ? [CODEC.alaw] : [CODEC.ulaw, CODEC.alaw]),
    });
    assert.equal(callOutcome(await callOut(ROSA)), "talking");
    assert.deepEqual(
      trunk.dialled.filter(({ status }) => status === 200).map(({ codec }) => codec),
      [CODEC.alaw, CODEC.alaw],
    );
  });

  it("acknowledges an escaped contact and route as they came", async () => {
    const { trunk, callOut } = await centre();
    await callOut(ROSA);
    const ack = await until(() =>
      trunk.acks.find((text) => text.includes(`To: <sip:${ROSA}`) && text.includes("Route: ")),
    );
    const uri = `sip:%2B34600111222@${trunk.address}`;
    assert.deepEqual(ack.match(/^(ACK|Route:) \S+/gm), [`ACK ${uri}`, `Route: <${uri};lr>`]);
  });

  it("stores no number that Remote-Party-ID withholds", async () => {
    const { firm, trunk, line } = await centre({}, { phones: [] });
    for (const [number, privacy] of [
      [ROSA, "full"],
      [PEPE, "off"],
    ])
      trunk.call(line.port, number, [`Remote-Party-ID: <sip:${number}@trunk>;party=calling;privacy=${privacy}`]);
    await hasCalls(firm, "waiting", "waiting");
    assert.deepEqual((await callsOf(firm)).map(({ number }) => number).sort(), ["", PEPE]);
  });

  it("gives a flow and the desk the number that was called first, and no contact to a withheld caller", async () => {
    const { firm, trunk, line } = await centre({}, { phones: [] });
    trunk.call(line.port, "266696687", ["Diversion: <sip:+34900123456@trunk>;reason=unconditional"]);
    const { id } = await until(async () => (await callsOf(firm))[0]);
    const shown = JSON.stringify(await firm.admin.call("cases/messages", { conversation: id }));
    assert.match(shown, /"forwarded_from":"\+34900123456"/);
    assert.doesNotMatch(shown, /266696687/);
  });

  it("keeps a masked trace of a refused call for its line's administrators, for a week", async () => {
    const { firm, trunk, line, callOut, ask } = await centre({ refuse: ({ number }) => number === ROSA && ["403 No"] });
    await callOut(ROSA);
    const call_id = trunk.dialled[1].id;
    const listed = await until(async () => (await ask("calls/traces")).find((one) => one.call_id === call_id));
    assert.deepEqual([listed.is_incoming, listed.status], [false, 403]);
    const { text } = await ask("calls/download-trace", { call_id });
    assert.match(text, /^--- \S+Z sent to 127\S+\nINVITE sip:\+346x{8}@.*\nSIP\/2.0 403 No\n.*\nACK /ms);
    assert.doesNotMatch(text, /111222|Digest/);
    assert.match(JSON.stringify(await firm.admin.call("audit")), new RegExp(call_id));

    const request = { touchpoint: line.touchpoint, call_id };
    for (const name of ["calls/traces", "calls/download-trace"]) {
      await assert.rejects((await firm.agent(`Ana ${name.length}`)).call(name, request), { status: 403 });
      await assert.rejects((await company(account)).admin.call(name, request), { status: 404 });
    }
    runSql(account.server, `UPDATE sip_trace SET began_at = began_at - ${WEEK_MS} WHERE call_id = '${call_id}'`);
    await firm.settle();
    await assert.rejects(ask("calls/download-trace", { call_id }), /has no trace/);
  });

  it("keeps the newest traces of a line, and deletes them with it", async () => {
    const { firm, line, ask } = await centre({}, { phones: [] });
    const own = `touchpoint = '${line.touchpoint}'`;
    const count = (more) => Number(runSql(account.server, `SELECT count(*) FROM sip_trace WHERE ${own} AND ${more}`));
    runSql(
      account.server,
      `WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 1000) INSERT INTO sip_trace
      SELECT '${line.touchpoint}', 'old' || i, 'old' || i, ${Date.now()} - i, 1, i % 2, NULL, '' FROM n`,
    );
    const { trace } = await ask("calls/test", { number: ROSA });
    assert.equal((await ask("calls/traces"))[0].call_id, trace.request_id);
    assert.deepEqual([count("is_answered = 1"), count("is_answered = 0"), count("id = 'old999'")], [500, 500, 0]);
    await firm.admin.call("Admin/DeleteTouchpoint", { id: line.touchpoint });
    assert.equal(count("1 = 1"), 0);
  });

  it("makes a test call for an administrator, within the prefixes and the daily limit", async () => {
    const { firm, trunk, line, ask } = await centre({}, { phones: [] });
    const agent = await firm.agent("Ana");
    await assert.rejects(agent.call("calls/test", { touchpoint: line.touchpoint, number: ROSA }), { status: 403 });
    await assert.rejects(ask("calls/test", { number: "+44 20 7946 0123" }), /may not dial/);
    await firm.admin.call("daily-limits/save", { id: line.touchpoint, kind: "calls", limit: { total: 1 } });
    const { checks } = await ask("calls/test", { number: "+34 600 111 222" });
    const verified = checks.filter(({ result }) => result === "verified").map(({ name }) => name);
    assert.deepEqual(verified, ["sip.outgoing", "sip.answered"]);
    await assert.rejects(ask("calls/test", { number: ROSA }), /daily limit/);
    assert.deepEqual(
      trunk.dialled.map(({ number }) => number),
      [ROSA],
    );
    await settles(() => [...trunk.hungUp], [trunk.dialled[0].id]);
    assert.match(JSON.stringify(await firm.admin.call("audit")), /calls\/test/);
  });

  it("has a cause and a remedy for each likely set-up mistake", async () => {
    const explain = await errorTextsOf({ channel: "voice", connector: "sip" });
    const firm = await company(account);
    for (const { refusal, settings, shown } of [
      { refusal: REFUSAL.unlistedAddress, shown: /does not allow calls from our address.*32201.*access list/ },
      { settings: { transport: "tcp" }, shown: /is not responding.*its port and the transport/ },
      { refusal: REFUSAL.unverifiedNumber, shown: /as the caller ID.*32204.*bought or verified/ },
      { refusal: REFUSAL.overRate, shown: /call limit.*was reached.*503.*Set the calls per second/ },
    ]) {
      const { touchpoint } = await lineAt(firm, await sipTrunk({ refuse: () => refusal }), settings);
      const { failure } = await firm.admin.call("calls/test", { touchpoint, number: ROSA });
      assert.match(explain(failure), shown);
    }
  });

  it("shows that only a test call finds a wrong password, and its remedy", needsBrowser, async () => {
    const firm = await company(account);
    const line = await lineAt(firm, await sipTrunk({ password: "another" }));
    const page = await firm.admin.page("/admin/touchpoints");
    assert.match(
      await testOnScreen(page, `Line ${line.user}`),
      /Not verified .* only a real call verifies the password/,
    );
    await press(page, "Test call");
    const dialog = page.getByRole("dialog", { name: "Test call" });
    await fill(dialog, { "Number or extension": ROSA });
    await press(dialog, "Call now");
    const verdict = () => dialog.locator(".test-verdict").innerText();
    await eventuallyMatch(verdict, /rejected the user or the password.*407.*Enter the password again/s);
    await assertAccessible(page);
    await press(dialog, "Close");

    async function downloadFrom(place) {
      const [file] = await Promise.all([page.waitForEvent("download"), press(place, "Download SIP trace")]);
      assert.match(readFileSync(await file.path(), "utf8"), /SIP\/2.0 407 .*Proxy-Authorization: \[removed\]/s);
    }
    await downloadFrom(page.getByRole("table", { name: "Request log" }));
    await press(page, "SIP traces");
    const traces = page.getByRole("dialog", { name: "SIP traces" });
    await eventuallyMatch(() => traces.getByRole("table").innerText(), /Outgoing\s+Not connected \(407\)/);
    await assertAccessible(page);
    await downloadFrom(traces);
  });
});
