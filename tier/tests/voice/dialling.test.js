// Every way of dialling passes the guard against fraud and counts towards the limits. Emergency calls go ahead of them.

import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { socket } from "../harness/company.js";
import { endedRun, flowOf, pathOf, publish, step } from "../harness/flows.js";
import { smtpSink } from "../harness/mail/smtp-sink.js";
import { until } from "../harness/processes.js";
import { sharedAccount } from "../harness/shared-account.js";
import { AT_LOOPBACK, callsOf, OUR_NUMBER, settles } from "../harness/voice/company.js";
import { uploadPrompt } from "../harness/voice/speech-server.js";
import { trunkCentre } from "../harness/voice/trunk-centre.js";
import { newKey } from "../integrations/rest-api.js";

const ROSA = "+34600111222";
const PEPE = "+34600111333";
const GUARDED = { prefixes: ["+34", "+1", "2"], barred_prefixes: ["+3469"] };
/** Each with the code of its refusal. */
const FORBIDDEN = {
  "+34803123456": "premium_number",
  "+34690111222": "barred_number",
  "+18765550123": "other_country_number",
  112: "emergency_number",
};

const box = await smtpSink();
const account = sharedAccount({ args: [...AT_LOOPBACK, "--smtp", box.url] });
const hangUp = step("bye", "close");
const forward = (number) => step("out", "forward", { number }, { busy: "bye", no_answer: "bye", refused: "bye" });

function directoryOf({ domain }, { cookie }) {
  return new Promise((resolve) => {
    const send = socket(
      `${account.web}/api/socket?domain=${domain}`,
      { cookie },
      () => [],
      ({ directory }) => {
        if (!directory) return;
        send.close();
        resolve(directory);
      },
    );
  });
}

/** Requires a request to be refused with the guard's reason, or else to succeed. */
const answered = (request, code) => (code ? assert.rejects(request, { code }) : request);

async function invitations(centre, takes_over) {
  const ana = await centre.hire();
  const { id: conversation } = await centre.reaches(await centre.ring(PEPE), "talking");
  await until(() => ana.desk.work.length);
  return (number, code) => answered(ana.call("conferences/invite", { conversation, number, takes_over }), code);
}

/** Each prepares a centre, and gives a function that asks for a number and returns once that is decided. */
const WAYS = {
  async "an agent's call to a contact"({ ring, hire, reaches, line, firm }) {
    await line.save({ flow: await publish(firm, flowOf([hangUp])) });
    const { contact } = await reaches(await ring(PEPE), "ended");
    const ana = await hire();
    return (number, code) => answered(ana.dial({ contact, number }), code);
  },
  async "the dial pad"({ hire }) {
    const ana = await hire();
    return (number, code) => answered(ana.dial({ number }), code);
  },
  async "an agent's own phone"({ firm, line, hire, ring }) {
    const ana = await hire();
    const refusals = async () =>
      (await firm.admin.call("entrances/log", { touchpoint: line.touchpoint })).filter(
        ({ cause }) => cause === "no_phone",
      );
    return async (phone, code) => {
      await ana.call("phones/save", { phone });
      const before = JSON.stringify(await refusals());
      await ring(PEPE);
      if (code) await until(async () => JSON.stringify(await refusals()) !== before);
    };
  },
  "a consultation": (centre) => invitations(centre, false),
  "a transfer": (centre) => invitations(centre, true),
  "a test call":
    ({ firm, line }) =>
    (number, code) =>
      answered(firm.admin.call("calls/test", { touchpoint: line.touchpoint, number }), code),
  async "a flow's callback"({ firm, line, hire, ring }) {
    const steps = [step("back", "callback", { queue: "Billing" }, { error: "bye" }), hangUp];
    await line.save({ flow: await publish(firm, flowOf(steps)) });
    return async (number, code) => {
      assert.equal(pathOf(await endedRun(firm, (await ring(number)).id)), code ? "back>error bye" : "back");
      // An agent who was there earlier could take the call before it becomes a callback.
      if (!code) await hire();
    };
  },
  async "a callback that the API books"({ firm, hire, ring, reaches }) {
    const ana = await hire();
    const setPresence = (state) => ana.desk.command("SetPresence", { intent: { [state]: {} } });
    return async (contact, code) => {
      await setPresence("unavailable");
      const call = await ring(PEPE);
      const { routing } = await until(async () =>
        (await callsOf(firm)).find((one) => one.id === call.id && one.routing),
      );
      await account.cluster.ctl("callback", "request", routing, "--contact", contact);
      await setPresence("available");
      if (code) await reaches(call, "ended");
    };
  },
  "a flow's Forward step":
    ({ firm, line, ring }) =>
    async (number, code) => {
      await line.save({ flow: await publish(firm, flowOf([forward(number), hangUp])) });
      assert.equal(pathOf(await endedRun(firm, (await ring(PEPE)).id)), code ? "out>refused bye" : "out");
    },
};

describe("the guard against fraud", () => {
  for (const [name, prepare] of Object.entries(WAYS))
    it(`lets ${name} dial an allowed number alone, and counts it`, async () => {
      const centre = await trunkCentre(account, GUARDED);
      const ask = await prepare(centre);
      for (const [number, code] of Object.entries(FORBIDDEN)) await ask(number, code);
      assert.deepEqual([centre.dialled(), await centre.used("calls")], [[], 0]);
      await ask(ROSA);
      await settles(centre.dialled, [ROSA]);
      assert.equal(await centre.used("calls"), 1);
    });

  it("counts the minutes of an agent's outside phone, and does not ring it beyond a limit", async () => {
    const { firm, line, hire, ring, reaches, setLimit, used, dialled } = await trunkCentre(account);
    await setLimit("calls", 1);
    const ana = await hire("Ana", ROSA);
    await reaches(await ring(PEPE), "talking");
    const { routing: conversation } = await until(() => ana.desk.work[0]);
    await ana.desk.command("EndContact", { conversation });
    await settles(() => used("call_minutes"), 1);

    await hire("Ben", "+34600111444");
    await ring(PEPE);
    const log = () => firm.admin.call("entrances/log", { touchpoint: line.touchpoint });
    await until(async () => (await log()).some(({ detail }) => /daily limit/.test(detail)));
    assert.deepEqual(dialled(), [ROSA]);
  });

  it("stops one agent at that agent's daily limit, and no other", async () => {
    const { hire, reaches } = await trunkCentre(account, { calls_per_agent: 1 });
    const [ana, ben] = [await hire(), await hire("Ben", "202")];
    const { id: conversation } = await reaches(await ana.dial({ number: ROSA }), "talking");
    await assert.rejects(ana.call("conferences/invite", { conversation, number: PEPE }), { code: "agent_call_limit" });
    await ben.dial({ number: PEPE });
  });
});

it("an allowed emergency number is dialled ahead of limits and the recording, and staff are told", async () => {
  const settings = { prefixes: ["+346", "2", "112"], concurrent_calls: 1, calls_per_agent: 1 };
  const { firm, hire, reaches, setLimit, dialled } = await trunkCentre(account, settings);
  await setLimit("calls", 1);
  await uploadPrompt(firm.admin, { name: "Notice", hz: 2050 });
  await firm.admin.call("recordings/save-settings", { records_outgoing: true, announcement: "Notice" });
  const [ana, ben] = [await hire("Ana", PEPE), await hire("Ben", "202")];
  const { contact } = await reaches(await ben.dial({ number: ROSA }), "talking");
  await assert.rejects(ana.dial({ number: ROSA }), { code: "daily_limit" });

  const call = await reaches(await ana.dial({ contact, number: "112" }), "talking");
  assert.deepEqual(dialled(), [ROSA, PEPE, "112"]);
  assert.notEqual(call.contact, contact);
  assert.equal((await directoryOf(firm, firm.admin)).emergency_notice.agent_name, "Ana");
  assert.equal((await directoryOf(firm, ben)).emergency_notice, null);
  await until(() => box.mails.some(({ text }) => text.includes("Ana dialled an emergency number")));
  await firm.settle();
  await settles(async () => (await callsOf(firm)).map((one) => Boolean(one.call.recording)), [true, false]);

  const eva = await hire("Eva", "301");
  await assert.rejects(eva.dial({ number: "112" }), /use another phone now/);
});

it("an emergency call needs no capacity, and puts another call on hold", async () => {
  const { firm, trunk, line, hire, reaches } = await trunkCentre(account, { prefixes: ["+346", "2", "112"] });
  await line.save({ numbers: [{ number: "+34910000002", queue: firm.billing }] });
  const [ana, ben, eva] = [await hire(), await hire("Ben", "202"), await hire("Eva", "203")];
  await account.cluster.ctl("set", firm.domain, "overdraft=false");
  await account.cluster.ctl("update", ana.agent, JSON.stringify({ capacity: 1 }));
  await assert.rejects(ana.dial({ number: ROSA }), { code: "no_room_for_call" });
  await reaches(await ana.dial({ number: "112" }), "talking");

  const call = await reaches(await ben.dial({ number: ROSA }), "talking");
  const emergency = await reaches(await ben.dial({ number: "112" }), "talking");
  await reaches(call, "held");
  assert.equal((await ben.dial({ number: "112" })).id, emergency.id);
  await reaches(emergency, "talking");

  const { id: conversation } = await reaches(await eva.dial({ number: PEPE }), "talking");
  await eva.call("conferences/invite", { conversation, number: "112" });
  const shown = () => trunk.dialled.filter(({ number }) => number === "112").map(({ from }) => from);
  await settles(shown, Array(3).fill(OUR_NUMBER));
});

it("an agent's call is tried although the trunk fails its check, and refused if the line cannot open", async () => {
  const { firm, port, hire, reaches } = await trunkCentre(account, { rules: { optionsStatus: "503 No" } });
  await until(async () => (await firm.admin.call("entrances/health")).some(({ cause }) => cause === "exchange_down"));
  const ana = await hire();
  await reaches(await ana.dial({ number: ROSA }), "talking");

  const taken = await trunkCentre(account, { port });
  const ben = await taken.hire();
  await assert.rejects(ben.dial({ number: ROSA }), { code: "exchange_away" });
});

it("a caller's number without its plus is not given the country's code twice", async () => {
  for (const number of ["+49301234567", ""]) {
    const { ring } = await trunkCentre(account, { number, country: "DE" });
    assert.equal((await ring("4915112345678")).number, "+4915112345678");
  }
});

it("a line tells its numbers apart, and each call shows that of its queue", async () => {
  const [SALES, BILLING] = ["+34910000001", "+34910000002"];
  const { firm, trunk, line, hire, ring, reaches } = await trunkCentre(account);
  const branches = [{ name: "sales", when: `data.dialled == "${SALES}"` }];
  const steps = [
    step("which", "condition", { branches }, { sales: "out", otherwise: "back" }),
    step("back", "callback", { queue: "Billing" }),
    forward("+34600999888"),
    hangUp,
  ];
  const numbers = [
    { number: SALES, name: "Sales line" },
    { number: BILLING, queue: firm.billing },
  ];
  await line.save({ numbers, flow: await publish(firm, flowOf(steps)) });
  const shownTo = async (wanted) => (await until(() => trunk.dialled.find(({ number }) => number === wanted))).from;

  assert.equal((await ring(PEPE, SALES.slice(1))).subject, "Sales line");
  assert.equal(await shownTo("+34600999888"), SALES);

  const callback = await ring(ROSA, OUR_NUMBER);
  await endedRun(firm, callback.id);
  await hire();
  await reaches(callback, "talking");
  assert.equal(await shownTo(ROSA), BILLING);

  await (await hire("Ben", "202")).dial({ number: "+34600111444" });
  assert.equal(await shownTo("+34600111444"), BILLING);
  await (await hire("Eva", "203", [firm.support])).dial({ number: "+34600111555" });
  assert.equal(await shownTo("+34600111555"), OUR_NUMBER);
});

it("a Forward step takes the exit of its result, also at a daily limit", async () => {
  const statuses = { "+34600000486": "486 Busy Here", "+34600000480": "480 Gone Away", "+34600000403": "403 No" };
  const [busy, unanswered, refused] = Object.keys(statuses);
  const steps = [
    step("first", "forward", { number: busy }, { busy: "second" }),
    step("second", "forward", { number: unanswered }, { no_answer: "third" }),
    step("third", "forward", { number: refused }, { refused: "out" }),
    forward(ROSA),
    hangUp,
  ];
  const rules = { refuse: ({ number }) => statuses[number] && [statuses[number]] };
  const { firm, ring, reaches, setLimit, dialled } = await trunkCentre(account, { steps, rules });
  await setLimit("calls", 3);
  const call = await ring(PEPE);
  const run = await endedRun(firm, call.id);
  assert.equal(pathOf(run), "first>busy second>no_answer third>refused out>refused bye");
  assert.match(run.path[3].cause, /daily limit/);
  assert.deepEqual(dialled(), [busy, unanswered, refused]);
  await reaches(call, "closed");
});

it("a queue that a line's number names is exported by its name, and lists the line as its user", async () => {
  const { firm, line } = await trunkCentre(account);
  const { id: queue } = await firm.admin.call("Admin/CreateQueue", { settings: { name: "Outlet" } });
  await line.save({ numbers: [{ number: "+34910000001", queue }] });
  const [users] = await firm.admin.call("references/used-by", { things: [{ kind: "queue", id: queue }] });
  assert.deepEqual([users.named[0].id, users.effect], [line.touchpoint, "broken"]);
  const { secret } = await newKey(account.web, firm);
  const response = await fetch(`${account.web}/api/v1/configuration`, {
    headers: { authorization: `Bearer ${secret}` },
  });
  const { touchpoints } = (await response.json()).configuration;
  assert.equal(touchpoints.find(({ connector }) => connector === "sip").settings.numbers[0].queue, "Outlet");
});
