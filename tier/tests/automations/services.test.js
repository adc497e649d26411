// The actions at Zendesk, Salesforce, Slack and a company's own service, against stand-ins that have their faults.

import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { Answer } from "../harness/automations/mock-service.js";
import {
  action,
  companyWithApp,
  connect,
  LOOPBACK,
  outcomes,
  saveRule,
  settledRuns,
} from "../harness/automations/rules.js";
import { EXTERNAL_ID, refusal, salesforce, TRIAGE } from "../harness/automations/salesforce.js";
import { notOk, slack } from "../harness/automations/slack.js";
import { receiver } from "../harness/automations/webhook-receiver.js";
import { zendesk } from "../harness/automations/zendesk.js";
import { until } from "../harness/processes.js";
import { sharedAccount } from "../harness/shared-account.js";

const account = sharedAccount({ args: LOOPBACK });

/** A company with a connection and a conversation. `act` runs one action of this kind, and gives its outcome. */
async function office(kind, mockMessagingProvider, options) {
  const firm = await companyWithApp(account);
  const service = await connect(firm, mockMessagingProvider, options);
  const email = `carla.${firm.domain}@shop.test`.replaceAll("_", "");
  const conversation = await firm.talk("My bell is mute", { customer: { name: "Carla", email } });
  const begin = (settings) => firm.begin(conversation, action(kind, service, settings));
  const act = async (settings) => outcomes(await firm.settled(await begin(settings)))[0];
  return { firm, service, conversation, email, begin, act };
}

const comments = (ticket) => ticket.comments.map(({ body }) => body);

describe("Zendesk", { concurrency: 3 }, () => {
  it("keeps one ticket a conversation, with private comments and the tags that others gave it", async () => {
    const { firm, service, conversation, email, act } = await office("ticket", await zendesk());
    const first = { subject: "From {contact.name}", comment: "{message}", priority: "high", tags: ["chat"] };
    assert.equal(await act({ ...first, fields: { 360001: "{channel}" } }), "done");
    const [ticket] = service.tickets;
    ticket.tags.push("by_hand");
    assert.equal(
      await act({
        subject: "Later",
        comment: "Ticket {ticket.id}",
        is_public: true,
        status: "pending",
        tags: ["late"],
      }),
      "done",
    );

    assert.equal(service.tickets.length, 1);
    assert.deepEqual(
      [ticket.subject, ticket.external_id, ticket.status, ticket.priority, ticket.tags.sort(), ticket.custom_fields],
      [
        "From Carla",
        conversation.id,
        "pending",
        "high",
        ["by_hand", "chat", "late"],
        [{ id: 360001, value: "digital_connect" }],
      ],
    );
    assert.deepEqual(
      ticket.comments.map((one) => [one.body, one.public]),
      [
        ["My bell is mute", false],
        ["Ticket 1", true],
      ],
    );
    assert.equal(service.users.find(({ id }) => id === ticket.requester_id).email, email);
    const { links } = await firm.admin.call("conversations/automations", { conversation: conversation.id });
    assert.deepEqual(
      links.map(({ url }) => url),
      [`${service.url}/agent/tickets/1`],
    );
  });

  it("gets a ticket and a comment once when their answers are lost, also after it has forgotten the key", async () => {
    const { service, act } = await office("ticket", await zendesk());
    // Every request forgets the keys, as if two hours lay between attempts.
    service.fail("down", { when: service.forgetKeys });
    for (const comment of ["One", "Two", "Two"]) {
      service.fail("lost");
      assert.equal(await act({ comment }), "done");
    }
    assert.deepEqual([service.count("lost"), service.tickets.map(comments)], [3, [["One", "Two", "Two"]]]);
  });

  it("gets a follow-up to a closed ticket, once, and later comments there", async () => {
    const { service, act } = await office("ticket", await zendesk());
    await act({ subject: "Bell", comment: "One" });
    const [closed] = service.tickets;
    // An agent closes it after it was read.
    service.fail("hang");
    const second = act({ comment: "Two" });
    await until(service.hanging);
    closed.status = "closed";
    service.fail("lost");
    service.release();
    assert.deepEqual([await second, await act({ comment: "Three" })], ["done", "done"]);
    assert.deepEqual(service.tickets.map(comments), [["One"], ["Two", "Three"]]);
    assert.deepEqual([closed.followup_ids, service.count("lost")], [[2], 1]);
    assert.ok(service.writes().some(({ status }) => status === 422));
  });

  it("keeps a tag that an agent adds while an update is on its way", async () => {
    const { service, act } = await office("ticket", await zendesk());
    await act({ comment: "One" });
    service.fail("hang");
    const second = act({ comment: "Two", tags: ["ours"] });
    await until(service.hanging);
    const [ticket] = service.tickets;
    Object.assign(ticket, { tags: ["theirs"], updated_at: "2030-01-01T00:00:00Z" });
    service.release();
    assert.deepEqual(
      [await second, comments(ticket), ticket.tags.sort()],
      ["done", ["One", "Two"], ["ours", "theirs"]],
    );
  });
});

describe("Salesforce", { concurrency: 3 }, () => {
  it("keeps one case a conversation, with its contact, and an update leaves it with its owner", async () => {
    const { service, conversation, email, act } = await office("case", await salesforce());
    const contact = service.add("Contact", { Name: "Carla Gil", Email: email });
    service.fail("lost");
    assert.equal(await act({ subject: "From {contact.name}", origin: "Chat", fields: { Order__c: "58213" } }), "done");
    const [one] = service.cases;
    assert.equal(one.OwnerId, TRIAGE);
    one.OwnerId = "Eva";
    service.fail(refusal(400, "UNABLE_TO_LOCK_ROW", "unable to obtain exclusive access to this record"));
    assert.equal(await act({ subject: "Later", description: "{message}", status: "Closed" }), "done");
    assert.deepEqual(
      [service.cases.length, one[EXTERNAL_ID], one.ContactId, one.OwnerId, one.Subject, one.Description, one.Order__c],
      [1, conversation.id, contact.Id, "Eva", "From Carla", "My bell is mute", "58213"],
    );
    assert.equal(one.IsClosed, true);
  });

  it("gets no contact if two have the address, and a subject that fits", async () => {
    const { service, email, act } = await office("case", await salesforce());
    for (const Name of ["Carla", "Carlos"]) service.add("Contact", { Name, Email: email });
    assert.equal(await act({ subject: "{message} 🔔 ".repeat(14) }), "done");
    const [{ ContactId, Subject }] = service.cases;
    assert.deepEqual([ContactId, Subject.startsWith("My bell"), Subject.endsWith("…")], [undefined, true, true]);
  });

  it("is not asked again after a 300, an unknown field or a value that is too long", async () => {
    const { service, conversation, act } = await office("case", await salesforce());
    assert.equal(await act({ fields: { Missing__c: "1" } }), "failed: unknown_field");
    assert.equal(await act({ fields: { Order__c: "{message} {message}" } }), "failed: declined");
    for (const _ of [1, 2]) service.add("Case", { [EXTERNAL_ID]: conversation.id });
    assert.equal(await act({ subject: "Bell" }), "failed: several_cases");
    assert.deepEqual(
      service.writes().map(({ status }) => status),
      [400, 400, 300],
    );
  });
});

describe("Slack", { concurrency: 3 }, () => {
  it("has one thread for each conversation and channel", async () => {
    const { firm, service, act } = await office("slack", await slack());
    await act({ text: "One" });
    await act({ text: "Elsewhere", channel: "#alerts" });
    await firm.run(await firm.talk(), action("slack", service, { text: "Another" }));
    await act({ text: "<!here> Two" });
    await act({ text: "Elsewhere too", channel: " alerts " });
    const [one, elsewhere] = service.posts;
    assert.deepEqual(
      service.posts.map(({ channel, thread, mentions }) => [channel, thread, mentions]),
      [
        ["support", undefined, []],
        ["alerts", undefined, []],
        ["support", undefined, []],
        ["support", one.ts, ["!here"]],
        ["alerts", elsewhere.ts, []],
      ],
    );
  });

  it("has refused a post when its 200 says so", async () => {
    const { service, act } = await office("slack", await slack());
    for (const channel of ["nowhere", "board", "old"])
      assert.equal(await act({ text: "Hi", channel }), "failed: no_channel");
    assert.equal(service.requests.length, 3);
  });

  it("gets a post again only if it surely has not got it, or if an administrator says so", async () => {
    const { firm, service, begin, act } = await office("slack", await slack());
    service.fail("down");
    assert.equal(await act({ text: "After an outage" }), "done");
    service.fail(notOk("internal_error"));
    assert.equal(await act({ text: "Perhaps" }), "unclear: no_answer");
    service.fail("lost");
    const run = await firm.settled(await begin({ text: "Lost" }));
    assert.deepEqual([run.state, await act({ text: "Last" })], ["unclear", "done"]);
    assert.equal((await firm.admin.call("rules/retry", { connection: service.id })).count, 0);
    assert.deepEqual(
      service.requests.map(({ body }) => body.text),
      ["After an outage", "After an outage", "Perhaps", "Lost", "Last"],
    );

    await firm.admin.call("rules/retry", { deed: run.deeds[0].id });
    assert.deepEqual([(await firm.settled(run.id)).state, service.posts.at(-1).text], ["done", "Lost"]);
  });

  it("takes posts by a webhook, whose errors are plain words and whose address is never shown", async () => {
    const mockMessagingProvider = await slack();
    const { firm, service, begin, act } = await office("slack", mockMessagingProvider, {
      form: mockMessagingProvider.webhookConnection,
    });
    assert.deepEqual([await act({ text: "Hi {contact.name}" }), service.posts[0].text], ["done", "Hi Carla"]);
    service.hookChannel = "old";
    const run = await firm.settled(await begin({ text: "Hi" }));
    assert.deepEqual(outcomes(run), ["failed: no_channel"]);
    const shown = JSON.stringify([await firm.admin.call("rules/firing", run), await firm.connection(service)]);
    assert.match(shown, /channel_is_archived/);
    assert.ok(!shown.includes(service.requests[0].path.split("/").at(-1)));
  });
});

describe("a company's own service", { concurrency: 3 }, () => {
  for (const auth of ["none", "header", "bearer", "basic", "oauth"])
    it(`gets signed calls with the sign-in "${auth}", and the log has no secret`, async () => {
      const { firm, service, begin } = await office("call", await receiver(auth));
      service.answer = ({ headers }) => ({ echo: [headers.authorization, headers["x-api-key"]] });
      const run = await firm.settled(await begin({ headers: { "X-Customer": "{contact.name}" } }));
      const [{ headers, body }] = service.calls;
      assert.deepEqual([run.state, headers["x-customer"], body.contact.name], ["done", "Carla", "Carla"]);
      const shown = JSON.stringify([await firm.admin.call("rules/firing", run), await firm.connection(service)]);
      assert.match(shown, /echo/);
      const secrets = [service.secret, service.signingSecret, headers.authorization?.split(" ")[1]];
      for (const text of [shown, account.server.output])
        assert.deepEqual(
          secrets.filter((one) => one && text.includes(one)),
          [],
        );
    });

  it("gets a repeat with the same id and bytes, though the conversation has gone on", async () => {
    const { firm, service, conversation, act } = await office("call", await receiver());
    service.fail("hang");
    service.answer = () => (service.requests.length === 1 ? new Answer(500) : {});
    const outcome = act({ body: { transcript: "{transcript}" } });
    await until(service.hanging);
    await firm.shop.call("Send", { thread: conversation.thread, id: "2", text: "One more thing" });
    service.fail("lost");
    service.release();
    assert.equal(await outcome, "done");
    const sent = service.requests.map(({ headers, text }) => [headers["webhook-id"], headers["idempotency-key"], text]);
    assert.deepEqual(sent, Array(3).fill(sent[0]));
  });

  it("checks the signature of every method, and by a renewed secret", async () => {
    const { firm, service, act } = await office("call", await receiver());
    const { signing_secret } = await firm.admin.call("connections/renew", { id: service.id });
    assert.equal(await act({}), "failed: declined");
    service.signingSecret = signing_secret;
    const methods = ["post", "put", "patch", "get", "delete"];
    for (const method of methods) assert.equal(await act({ method }), "done");
    assert.deepEqual(
      service.calls.map(({ method }) => method.toLowerCase()),
      methods,
    );
  });
});

describe("a token", { concurrency: 3 }, () => {
  const services = {
    ticket: [zendesk, { comment: "Hello" }],
    case: [salesforce, { subject: "Hello" }],
    call: [() => receiver("oauth"), {}],
  };
  for (const [kind, [start, settings]] of Object.entries(services))
    it(`for a ${kind} is kept until it expires, and then renewed within the attempt`, async () => {
      const { firm, service, begin, act } = await office(kind, await start());
      assert.deepEqual([await act(settings), await act(settings), service.tokens.issued().length], ["done", "done", 1]);
      service.fail("expired");
      const [{ state, attempts }] = (await firm.settled(await begin(settings))).deeds;
      assert.deepEqual([state, attempts, service.tokens.issued().length], ["done", 1, 2]);
    });
});

it("a customer's text stays text in JSON, an address, a header, SOQL, Slack and Zendesk", async () => {
  const firm = await companyWithApp(account);
  const starts = [zendesk, salesforce, slack, receiver];
  const [tickets, cases, chat, hook] = await Promise.all(starts.map(async (start) => connect(firm, await start())));
  const data = {
    json: '","admin":true,"x":"\\   {contact.name}',
    url: "../a/b?c=d&e#f %2e",
    header: "x\r\nX-Admin: yes",
    slack: '<!channel> & "x"',
    bare: "!everyone",
    liquid: "{{ticket.id}} {% if true %}",
    open: "{",
    rest: "{current_user.email}}",
  };
  const soql = "o'b\\x' OR Name != '";
  cases.objects.Contact.Shop_Id__c = { type: "string", length: 80 };
  await cases.save({ contact_id_field: "Shop_Id__c" });
  cases.add("Contact", { Name: "Somebody else" });
  const own = cases.add("Contact", { Name: "Carla", Shop_Id__c: soql });
  await saveRule(firm, "started", [
    action("call", hook, {
      path: "/{data.url}?q={data.url}",
      headers: { "X-Said": "{data.header}" },
      body: { said: "{data.json}" },
    }),
    action("case", cases, { description: "{data.json}" }),
    action("slack", chat, { text: "{data.slack}" }),
    action("slack", chat, { text: "<{data.bare}> <{link}|{data.slack}>" }),
    action("ticket", tickets, { subject: "{data.liquid}", comment: "{data.liquid} {data.open}{data.rest}" }),
  ]);
  await firm.talk("Hello", { customer: { id: soql }, data });
  assert.deepEqual(outcomes((await settledRuns(firm))[0]), Array(5).fill("done"));

  const [{ path, query, headers, body }] = hook.calls;
  assert.deepEqual([path.split("/").map(decodeURIComponent), [...query]], [["", "hooks", data.url], [["q", data.url]]]);
  assert.deepEqual([body, headers["x-said"], headers["x-admin"]], [{ said: data.json }, "x X-Admin: yes", undefined]);
  assert.deepEqual([cases.cases[0].ContactId, cases.cases[0].Description], [own.Id, data.json]);
  assert.ok(cases.requests.some((one) => one.query.get("q")?.includes(String.raw`'o\'b\\x\' OR Name != \''`)));
  assert.deepEqual([chat.posts[0].text, chat.posts[0].read], ['&lt;!channel&gt; &amp; "x"', data.slack]);
  assert.deepEqual(
    chat.posts.map(({ mentions, links }) => [mentions, links.length]),
    [
      [[], 0],
      [[], 1],
    ],
  );
  assert.deepEqual(tickets.filled, []);
  assert.equal(comments(tickets.tickets[0])[0].replaceAll(" ", ""), "{{ticket.id}}{%iftrue%}{{current_user.email}}");
});
