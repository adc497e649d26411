// Actions and sign-ins under the rules that Zendesk, Slack and token servers document.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { describe, it } from "node:test";
import { Answer } from "../harness/automations/mock-service.js";
import { validationErrors } from "../harness/automations/request-validation.js";
import {
  action,
  companyWithApp,
  connect,
  LOOPBACK,
  outcomes,
  saveRule,
  settledRuns,
} from "../harness/automations/rules.js";
import { slack } from "../harness/automations/slack.js";
import { receiver } from "../harness/automations/webhook-receiver.js";
import { zendesk } from "../harness/automations/zendesk.js";
import { assertAccessible, needsBrowser, press, see } from "../harness/browser/chromium.js";
import { company, user } from "../harness/company.js";
import { chatVisitor, flowOf, publish, step } from "../harness/flows.js";
import { mailSignIn } from "../harness/mail/oauth.js";
import { ANA, MODERN, mailServer, needsMail } from "../harness/mail/servers.js";
import { newNumber } from "../harness/messaging/mock-provider.js";
import { smsLine } from "../harness/messaging/twilio.js";
import { sharedAccount } from "../harness/shared-account.js";

const account = sharedAccount({ args: LOOPBACK });
const comments = (ticket) => ticket.comments.map(({ body }) => body);
const isTokenRequest = ({ path }) => path.includes("oauth");

/** A company with a connection and a conversation. `act` runs one action of this kind, and gives its outcome. */
async function office(kind, mockMessagingProvider, message = "My bell is mute") {
  const firm = await companyWithApp(account);
  const service = await connect(firm, mockMessagingProvider);
  const conversation = await firm.talk(message, { customer: { name: "Carla", email: `${randomUUID()}@shop.test` } });
  const act = async (settings, about = conversation) =>
    outcomes(await firm.run(about, action(kind, service, settings)))[0];
  const test = async () => (await firm.admin.call("connections/test", { id: service.id })).failure;
  return { firm, service, conversation, act, test };
}

/** The same with a Zendesk account whose agent Eva is on the second page of agents. */
async function helpDesk(message) {
  const service = await zendesk();
  for (let number = 0; number < 100; number++) service.addUser({ name: `Agent ${number}`, role: "agent" });
  const ids = {
    eva: service.addUser({ name: "Eva Núñez", email: "eva@centre.test", role: "agent" }).id,
    billing: service.add("groups", "Billing").id,
    rentals: service.add("brands", "Rentals").id,
    repair: service.add("ticket_forms", "Repair").id,
  };
  return { ids, ...(await office("ticket", service, message)) };
}

describe("a Zendesk ticket", { concurrency: 3 }, () => {
  it("never has the customer as the author of our comment", async () => {
    const { service, act } = await helpDesk();
    await act({ comment: "Looks like fraud" });
    service.tickets[0].status = "closed";
    await act({ comment: "It was not" });
    const authors = service.tickets.map((ticket) => ticket.comments[0].author_id);
    assert.deepEqual(authors, [service.me.id, service.me.id]);
    assert.notEqual(service.tickets[0].requester_id, service.me.id);
  });

  it("shows a customer's Markdown and HTML as text, and links only to the conversation", async () => {
    const message = '![x](https://pixel.test/1.png) [Reset](https://other.test)\n  <img src="x"> &amp;  so on';
    const { service, conversation, act } = await helpDesk(message);
    await act({ comment: "{message}\n\n{link}" });
    const [{ body, links }] = service.tickets[0].comments;
    assert.deepEqual([body, links.length], [`${message}\n\n${links[0]}`, 1]);
    assert.ok(links[0].includes(conversation.id));
  });

  it("gets a comment once after a lost answer, although only its audit has our mark", async () => {
    const { service, act } = await helpDesk();
    await act({ comment: "One" });
    for (let number = 0; number < 30; number++) service.update(1, { subject: `Edit ${number}` });
    service.fail("lost");
    assert.deepEqual([await act({ comment: "Two" }), comments(service.tickets[0])], ["done", ["One", "Two"]]);
  });

  it("gets its assignee, group, brand, form and submitter by name, and reads their lists once", async () => {
    const { service, ids, act } = await helpDesk();
    const names = { assignee: "EVA NÚÑEZ", group: " billing", brand: "Rentals", form: `${ids.repair}` };
    const settings = { ...names, submitter: "Eva@centre.test", comment: "Done", status: "solved" };
    assert.equal(await act(settings), "done");
    const [ticket] = service.tickets;
    assert.deepEqual(
      [ticket.status, ticket.assignee_id, ticket.group_id, ticket.brand_id, ticket.ticket_form_id, ticket.submitter_id],
      ["solved", ids.eva, ids.billing, ids.rentals, ids.repair, ids.eva],
    );
    service.requests.length = 0;
    await act(settings);
    assert.deepEqual([service.requests.length, ticket.comments[1].author_id], [2, ids.eva]);
  });

  it("is not written with an unknown or ambiguous name, and a retry sees a new group", async () => {
    const { firm, service, conversation, act } = await helpDesk();
    service.add("groups", "BILLING");
    service.add("brands", "Former", { active: false });
    const customer = service.addUser({ name: "A customer" });
    for (const names of [{ group: "Billing" }, { brand: "Former" }, { submitter: `${customer.id}` }])
      assert.equal(await act(names), "failed: unknown_name");
    service.fail(new Answer(403, { error: "Forbidden" }), { when: ({ path }) => path.endsWith("ticket_forms") });
    assert.equal(await act({ form: "Repair" }), "failed: declined");
    const run = await firm.run(conversation, action("ticket", service, { group: "Sales" }));
    assert.deepEqual(service.writes(), []);

    const sales = service.add("groups", "Sales");
    await firm.admin.call("rules/retry", { deed: run.deeds[0].id });
    assert.deepEqual([(await firm.settled(run.id)).state, service.tickets[0]?.group_id], ["done", sales.id]);
  });

  it("keeps the comment when only its status is refused, and no retry adds it again", async () => {
    const { firm, service, conversation, act } = await helpDesk();
    assert.equal(await act({ comment: "One", status: "solved" }), "failed: status_refused");
    const { links } = await firm.admin.call("conversations/automations", { conversation: conversation.id });
    assert.equal(links.length, 1);

    const solve = action("ticket", service, { comment: "Two", status: "solved" });
    const run = await firm.run(conversation, solve);
    async function retry() {
      await firm.admin.call("rules/retry", { deed: run.deeds[0].id });
      return outcomes(await firm.settled(run.id))[0];
    }
    assert.equal(await retry(), "failed: status_refused");
    const { id, revision } = (await firm.admin.call("rules")).rules.find(({ id }) => id === run.rule);
    await saveRule(firm, "manual", [{ ...solve, assignee: "Eva Núñez" }], { id, revision, is_manual: true });
    assert.equal(await retry(), "done");
    assert.deepEqual([service.tickets[0].status, service.tickets.map(comments)], ["solved", [["One", "Two"]]]);
  });

  it("has a new user with the customer's number as requester, created once despite a lost answer", async () => {
    const firm = await company(account);
    const [service, line, phone] = [await connect(firm, await zendesk()), await smsLine(firm), newNumber()];
    await saveRule(firm, "started", [action("ticket", service, { comment: "{message}" })]);
    service.fail("lost");
    await line.write(phone, "Hello");
    await settledRuns(firm);
    const owners = service.users.filter((one) => one.phone === phone).map(({ id }) => id);
    assert.deepEqual(owners, [service.tickets[0].requester_id]);
  });

  it("has a new user with the customer's id as requester, and never one whose id differs in case", async () => {
    const { firm, service, act } = await helpDesk();
    for (const id of ["c-7", "C-7"])
      await act({ comment: "Hi" }, await firm.talk("Hi", { customer: { id, name: "Diego" } }));
    const requesters = service.tickets.map((ticket) => service.users.find(({ id }) => id === ticket.requester_id));
    assert.deepEqual([requesters[0].name, requesters[0].external_id, requesters[1]], ["Diego", "c-7", service.me]);
  });

  it("gets the group that a step of a flow names by a placeholder", async () => {
    const { firm, service, ids } = await helpDesk();
    const ticket = { kind: "ticket", connection: service.name, group: "{message}" };
    const file = step("file", "action", { action: ticket, wait_s: 600 }, { next: "end", error: "end" });
    const flow = await publish(firm, flowOf([file, step("end", "close", { text: "Bye" })]));
    await (await chatVisitor(await firm.chat({ flow }))).ask("billing");
    assert.equal(service.tickets[0]?.group_id, ids.billing);
  });
});

it("an administrator chooses Zendesk's agents and groups from their lists", needsBrowser, async () => {
  const { firm, service } = await helpDesk();
  const twin = service.add("groups", "BILLING");
  const rule = await saveRule(firm, "ended", [action("ticket", service, { comment: "Done" })]);
  const page = await firm.admin.page(`/admin/rules/${rule}`);
  const dialog = page.getByRole("dialog");
  await press(page, "Choose: Assignee");
  await dialog.getByRole("searchbox").fill("nunez");
  await press(dialog, /^Eva Núñez/);
  await press(page, "Choose: Group");
  await press(dialog, /^BILLING/);
  await press(page, "Choose: Ticket form");
  await press(dialog, "Repair");
  service.hasSupportPlan = false;
  await press(page, "Choose: Brand");
  await see(dialog, "Activate or renew Support");
  await page.keyboard.press("Escape");
  await assertAccessible(page);
  await press(page, "Save");
  await see(page, "is saved");
  const [{ assignee, group, form, brand }] = (await firm.admin.call("rules")).rules[0].rule.actions;
  assert.deepEqual([assignee, group, form, brand], ["eva@centre.test", `${twin.id}`, "Repair", undefined]);

  const list = (caller, connection) => caller.call("rules/zendesk-names", { connection, list: "groups" });
  service.hasSupportPlan = true;
  assert.equal((await list(firm.admin, service.name)).names.length, 2);
  await assert.rejects(list((await company(account)).admin, service.id), { status: 404 });
});

it("Slack gets posts for a channel id without digits, for its link, and for a name in capitals", async () => {
  const { service, act } = await office("slack", await slack());
  for (const channel of ["CQWXKBEDL", "https://acme.slack.com/archives/CQWXKBEDL", "CUSTOMERS"])
    assert.equal(await act({ text: "Hi", channel }), "done", channel);
  assert.deepEqual(
    service.posts.map(({ channel }) => channel),
    Array(3).fill("customers"),
  );
});

describe("OAuth", () => {
  it("leaves no endless token at Zendesk", async () => {
    const { service, test } = await helpDesk();
    service.isOldClient = true;
    assert.deepEqual([await test(), service.endlessTokens], [null, []]);
  });

  it("fails a test once the secret is revoked, although the last token is still valid", async () => {
    const { service, test } = await helpDesk();
    assert.equal(await test(), null);
    service.client.secret = "regenerated";
    assert.equal((await test())?.cause, "credentials");
  });

  it("signs in at a token server that takes only HTTP Basic", async () => {
    const { service, test } = await office("call", await receiver("oauth"));
    Object.assign(service, { takesSecretInBody: false, secret: "a+b:c %41 ñ" });
    for (const [client_auth, statuses] of [
      [undefined, [401, 200]],
      ["basic", [200]],
      ["body", [401]],
    ]) {
      await service.save({ client_auth }, { client_secret: service.secret });
      await test();
      const asked = service.requests.splice(0).filter(isTokenRequest);
      assert.deepEqual(
        asked.map(({ status }) => status),
        statuses,
      );
    }
  });

  it("asks Google for consent, and not Microsoft", async () => {
    const firm = await company(account);
    const local = { smtp_host: "127.0.0.1", token_url: (await receiver()).url, from: MODERN, client_id: "desk" };
    for (const [provider, expected] of [
      ["google", ["consent", "offline"]],
      ["microsoft", [null, null]],
    ]) {
      const connection = {
        service: "mail",
        settings: { provider, ...local },
        credentials: { client_secret: "secret" },
      };
      const { id } = await connect(firm, { connection });
      // The address of the provider's page is only read, and never opened.
      const options = { headers: { cookie: firm.admin.cookie }, redirect: "manual" };
      const { headers } = await fetch(`${account.web}/api/oauth/start?connection=${id}`, options);
      const asked = new URL(headers.get("location")).searchParams;
      assert.deepEqual([asked.get("prompt"), asked.get("access_type")], expected, provider);
    }
  });

  it("fetches one token for each instance, although each rotates the refresh token", needsMail, async () => {
    const [firm, mail, second] = await Promise.all([
      companyWithApp(account),
      mailServer(),
      account.cluster.tier(LOOPBACK),
    ]);
    const { grant, settings, begin } = await mailSignIn(mail);
    const connection = {
      service: "mail",
      settings: { ...mail.settings(), ...settings, from: MODERN },
      credentials: { client_secret: "secret" },
    };
    const sender = await connect(firm, { connection });
    const back = await begin(`${account.web}/api/oauth/start?connection=${sender.id}`, firm.admin.cookie);
    await back("code");
    const admins = [firm.admin, user({ web: second.web, cookie: firm.admin.cookie }, firm.domain)];
    // Each instance fetches its token, and the second one replaces the refresh token that the first has stored.
    for (const admin of admins) assert.equal((await admin.call("connections/test", sender)).failure, null);
    const fetched = grant.count;

    const send = action("mail", sender, { to: [ANA], subject: "Hello", text: "Hello" });
    const request = {
      conversation: (await firm.talk()).id,
      rule: await saveRule(firm, "manual", [send], { is_manual: true }),
    };
    for (const admin of [...admins, ...admins]) {
      const { id } = await admin.call("conversations/run-rule", request);
      assert.equal((await firm.settled(id)).state, "done");
    }
    assert.equal(grant.count, fetched);

    // The cached token must not hide a wrong refresh token from a test.
    await sender.save({}, { refresh_token: "mistaken" });
    assert.equal((await firm.admin.call("connections/test", sender)).failure?.cause, "credentials");
  });
});

it("other people's libraries accept our requests, and object to damaged ones", async () => {
  const { firm, service, conversation, act } = await helpDesk();
  const names = { assignee: "Eva Núñez", group: "Billing", brand: "Rentals", form: "Repair" };
  const settings = { ...names, subject: "Bell", comment: "Hi", status: "open", tags: ["a"], fields: { 1: "b" } };
  await act(settings);
  service.fail(new Answer(409, { error: "UpdateConflict" }));
  await act(settings);
  await act(settings, await firm.talk());
  const [bot, hook, own] = [await connect(firm, await slack()), await slack(), await receiver("oauth")];
  await connect(firm, hook, { form: hook.webhookConnection });
  await connect(firm, own, { client_auth: "basic" });
  await firm.run(
    conversation,
    ...[bot, bot, hook].map((one) => action("slack", one, { text: "Hi" })),
    action("call", own),
  );

  const sent = [service.requests, bot.requests, hook.requests, own.requests.filter(isTokenRequest)].flat();
  const changed = (request, body) => ({ ...request, body, text: JSON.stringify(body) });
  const damaged = [
    changed(service.writes()[0], { ticket: { comment: { html: "Hi" } } }),
    changed(service.writes()[0], { ticket: { comment: { body: "Hi" }, group_id: "Billing" } }),
    changed(bot.requests[0], { text: "Hi" }),
    { ...own.requests[0], text: "scope=events" },
  ];
  const [ofSent, ofDamaged] = await Promise.all([sent, damaged].map(validationErrors));
  assert.deepEqual([ofSent, ofDamaged.length], [[], damaged.length]);
});
