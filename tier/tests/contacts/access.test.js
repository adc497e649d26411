import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { describe, it } from "node:test";
import { identityToken } from "../harness/auth/identity-token.js";
import { assertAccessible, needsBrowser, press, see, submit } from "../harness/browser/chromium.js";
import { openHistory } from "../harness/browser/navigation.js";
import { company, socket } from "../harness/company.js";
import { until } from "../harness/processes.js";
import { sharedAccount } from "../harness/shared-account.js";

const forbidden = (call) => assert.rejects(call, { status: 403 });
const typed = (addresses) => addresses.map((address) => address.typed).sort();
const say = (visitor, text, more) => visitor.call("send", { id: randomUUID(), text, ...more });
const card = (user, { root }) => user.call("contacts/get", { id: root });
const search = async (user, query) => (await user.call("contacts/search", { query })).map(({ contact }) => contact.id);

async function liveWith(firm, text) {
  await firm.settle();
  return (await firm.live()).find((one) => one.preview === text && one.routing) ?? assert.fail(`not routed: ${text}`);
}

async function allEnded(firm) {
  await firm.settle();
  assert.deepEqual(await firm.live(), []);
}

describe("contacts", () => {
  const account = sharedAccount();

  /** A customer with an ended conversation in Billing and one in Support, and Ana, who works in Support. */
  async function stranger() {
    const firm = await company(account);
    const apps = { billing: await firm.app({}, { simplified: { queues: [firm.billing] } }), support: await firm.app() };
    const customer = { id: randomUUID(), name: "Xenia", email: `${randomUUID()}@example.com` };
    const former = {};
    for (const [queue, app] of Object.entries(apps)) {
      const thread = await app.begin("", queue, { customer });
      former[queue] = await liveWith(firm, queue);
      await app.call("Close", { thread });
      await allEnded(firm);
    }
    const { root } = former.billing;
    await firm.admin.call("contacts/update", { id: root, name: "Xenia", properties: { debt: "900" } });
    const ana = await firm.agent("Ana");
    const desk = await ana.desk();
    return {
      firm,
      apps,
      customer,
      former,
      root,
      ana,
      desk,
      async take(text, from) {
        await apps.support.begin("", text, { customer: from, interaction_id: text });
        const one = await liveWith(firm, text);
        await desk.command("Assign", { conversation: one.routing });
        return liveWith(firm, text);
      },
      /** The queues whose previous conversation Ana reads; her card must list the same. */
      async open() {
        const listed = (await card(ana, { root })).held?.former.map(({ id }) => id) ?? [];
        const open = [];
        for (const [queue, { id }] of Object.entries(former)) {
          const { ok } = await ana.download("transcript", { conversation: id });
          assert.equal(listed.includes(id), ok, queue);
          if (ok) open.push(queue);
        }
        return open;
      },
    };
  }

  it("a conversation that the customer started opens the whole past, unless a setting narrows it", async () => {
    const { firm, customer, root, ana, take, open } = await stranger();
    assert.deepEqual(await open(), []);
    await take("Hello", customer);
    assert.deepEqual(await open(), ["billing", "support"]);
    assert.deepEqual((await card(ana, { root })).held.properties, { debt: "900" });
    await firm.admin.call("settings/save", { settings: { past_within_queues: true } });
    assert.deepEqual(await open(), ["support"]);
  });

  it("an agent starts at its own touchpoints alone, which opens its own queues and no change", async () => {
    const { firm, apps, root, ana, desk, open } = await stranger();
    const start = ({ touchpoint }) => ana.call("conversations/start", { contact: root, touchpoint, epoch: desk.epoch });
    const dedicated = (agent) => firm.app({}, { dedicated: { agent, accept: { manual: { ring_ms: 30_000 } } } });
    await forbidden(start(apps.billing));
    await forbidden(start(await dedicated((await firm.agent("Ben")).agent)));
    await start(apps.support);
    await start(await dedicated(ana.agent));
    assert.deepEqual(await open(), ["support"]);
    assert.deepEqual((await card(ana, { root })).held.properties, {});
    await forbidden(ana.call("contacts/update", { id: root, name: "Renamed" }));
  });

  it("an agent's merge opens its own queues, changes nothing of the other contact, and can be undone", async () => {
    const { customer, root, ana, take, open } = await stranger();
    const own = await take("Hello", { id: randomUUID() });
    await forbidden(ana.call("contacts/merge", { id: root, into: own.root }));
    await ana.call("contacts/merge", { id: own.root, into: root });
    assert.deepEqual(await open(), ["support"]);
    for (const id of [root, own.root]) {
      await forbidden(ana.call("contacts/update", { id, name: "Renamed" }));
      await forbidden(ana.call("contacts/detach", { id, kind: "email", normal: customer.email }));
      await forbidden(ana.call("contacts/attach", { id, kind: "id", address: randomUUID() }));
    }
    await ana.call("contacts/split", { id: own.root });
    assert.deepEqual(await open(), []);
  });

  it("an id that an agent attached is no key to the contact later", async () => {
    const { firm, customer, root, ana, take, open } = await stranger();
    const first = await take("Hello", customer);
    const planted = randomUUID();
    await ana.call("contacts/attach", { id: root, kind: "id", address: planted });
    await firm.admin.call("Supervisor/ForceClose", { conversation: first.routing, reason: "done" });
    await allEnded(firm);
    assert.equal((await take("Me again", { id: planted })).root, root);
    assert.deepEqual(await open(), ["support"]);
    await forbidden(ana.call("contacts/update", { id: root, name: "Renamed" }));
  });

  it("reading a previous conversation and changing a contact are audited", async () => {
    const { firm, customer, former, root, ana, take } = await stranger();
    await take("Hello", customer);
    let read;
    socket(
      `${account.web}/api/socket?domain=${firm.domain}`,
      { cookie: ana.cookie },
      () => [{ type: "watch", tag: 1, conversation: former.billing.id }],
      ({ messages }) => {
        read ??= messages;
      },
    );
    await until(() => read);
    await ana.call("contacts/update", { id: root, name: "Xenia Ruiz" });
    await ana.call("contacts/detach", { id: root, kind: "email", normal: customer.email });
    const entries = (await firm.admin.call("audit")).rows.filter(
      ({ actor, action }) => actor === ana.email && /^co/.test(action),
    );
    assert.deepEqual(
      entries.map(({ action, subject }) => `${action} ${subject.split(", ")[1]}`),
      [`contacts/detach ${root}`, `contacts/update ${root}`, `conversations/read ${former.billing.id}`],
    );
  });

  it("the company's data is applied at each new conversation, but staff's edits stay", async () => {
    const firm = await company(account);
    await firm.admin.call("settings/save", { settings: { country: "ES" } });
    const [chat, app, sub] = [await firm.chat(), await firm.app(), randomUUID()];
    async function visit(claims) {
      const visitor = await chat.visitor(identityToken(chat, { sub, ...claims }));
      await say(visitor, "Hello");
      const one = await liveWith(firm, "Hello");
      await visitor.call("end");
      await allEnded(firm);
      return card(firm.admin, one);
    }
    const { contact } = await visit({});
    const given = { name: "Rosa Old", email: "rosa@example.com", phone: 612345001 };
    const known = await visit(given);
    assert.equal(known.contact.name, "Rosa Old");
    assert.deepEqual(
      known.addresses.map(({ normal }) => normal),
      ["rosa@example.com", sub, "+34612345001"],
    );
    assert.equal((await visit({ ...given, name: "Rosa New" })).contact.name, "Rosa New");

    await firm.admin.call("contacts/update", { id: contact.id, name: "Rosa (VIP)" });
    await firm.admin.call("contacts/detach", { id: contact.id, kind: "email", normal: given.email });
    const edited = await visit({ ...given, name: "Rosa Newer" });
    assert.deepEqual([edited.contact.name, typed(edited.addresses)], ["Rosa (VIP)", [sub, "612345001"].sort()]);

    const other = { id: randomUUID() };
    await app.call("Close", { thread: await app.begin("", "One", { customer: other }) });
    await app.begin("", "Two", { customer: { ...other, name: "Olga" } });
    assert.equal((await liveWith(firm, "Two")).name, "Olga");
  });

  it("an unreadable address or another contact's stops no customer, and shows on the card", needsBrowser, async () => {
    const firm = await company(account);
    const { id: byHand } = await firm.admin.call("contacts/create", { name: "Inés Vidal", email: "ines@example.com" });
    const customer = { id: randomUUID(), name: "Inés", email: "ines@example.com", phone: "n/a" };
    await (await firm.app()).begin("", "Hello", { customer });
    const one = await liveWith(firm, "Hello");
    assert.deepEqual(
      (await card(firm.admin, one)).unattached.map(({ typed, holder }) => [typed, holder?.id]),
      [
        ["ines@example.com", byHand],
        ["n/a", undefined],
      ],
    );
    const page = await firm.admin.page(`/contacts/${one.root}`);
    await see(page, "Inés Vidal has this address");
    await see(page, "Not a valid phone number");
    await assertAccessible(page);
    await press(page, "Remove n/a");
    await submit(page, {}, "Remove");
    await press(page, "Merge the two");
    await submit(page, {}, "Merge");
    const merged = await card(firm.admin, one);
    assert.deepEqual([merged.contact.id, merged.unattached], [byHand, []]);
  });

  it("a merge or a sign-in hides nothing that staff have entered, and a split gives it back", async () => {
    const firm = await company(account);
    const chat = await firm.chat();
    const secret = randomUUID();
    await say(await chat.visitor("", {}, secret), "Hello");
    const visitor = await liveWith(firm, "Hello");
    const entered = { name: "Ulrike Zabala", link: "https://crm.example/7", properties: { plan: "gold" } };
    await firm.admin.call("contacts/update", { id: visitor.root, ...entered });
    await chat.visitor(identityToken(chat, { sub: randomUUID() }), {}, secret);
    const shown = async (one) => {
      const { contact, held } = await card(firm.admin, one);
      return { name: contact.name, link: contact.link, properties: held.properties };
    };
    const signedIn = await liveWith(firm, "Hello");
    assert.notEqual(signedIn.root, visitor.root);
    assert.deepEqual([signedIn.name, await shown(signedIn)], [entered.name, entered]);

    const { id: root } = await firm.admin.call("contacts/create", { name: "U. Z." });
    await firm.admin.call("contacts/merge", { id: signedIn.root, into: root });
    assert.deepEqual(await shown({ root }), { ...entered, name: "U. Z." });
    assert.deepEqual(await search(firm.admin, "zabala"), [root]);
    await firm.admin.call("contacts/update", {
      id: root,
      ...entered,
      name: "U. Z.",
      properties: { plan: "gold", seat: "4" },
    });
    await firm.admin.call("contacts/split", { id: signedIn.root });
    assert.deepEqual(await shown({ root }), { name: "U. Z.", link: "", properties: { seat: "4" } });
    assert.deepEqual(await shown(signedIn), entered);
    await firm.admin.call("contacts/update", { id: signedIn.root, name: entered.name });
    assert.deepEqual(await shown(signedIn), { name: entered.name, link: "", properties: {} });
  });

  it("a search shows that there are more matches than it lists", needsBrowser, async () => {
    const firm = await company(account);
    for (let number = 1; number <= 21; number++)
      await firm.admin.call("contacts/create", { name: `Quiroga ${number}` });
    const page = await firm.admin.page("/contacts");
    await page.getByRole("searchbox").fill("quiroga");
    await see(page, "There are more matches");
    await page.getByRole("searchbox").fill("quiroga 21");
    await page.getByText("There are more matches").waitFor({ state: "detached" });
  });

  it("the name in a visitor's form shows as unverified, and finds the visitor", needsBrowser, async () => {
    const firm = await company(account);
    const page = await (await firm.agent("Sam", [firm.support], "supervisor")).page();
    const form = { name: "Pepe Gil", email: "pepe.gil@example.com", phone: "612 34 50 02" };
    await say(await (await firm.chat({ country: "ES" })).visitor(), "Hello", { form });
    await see(page.getByRole("region", { name: "Offers" }), "Pepe Gil (unverified)");
    const one = await liveWith(firm, "Hello");
    for (const query of ["pepe", "pepe.gil@", "+34612345002"])
      assert.deepEqual(await search(firm.admin, query), [one.root], query);
    assert.equal((await firm.admin.call("live", { filter: { search: "gil" } })).conversations.rows.length, 1);
    const { contact, addresses } = await card(firm.admin, one);
    assert.deepEqual([contact.name, addresses], ["", []]);
    await firm.admin.call("Supervisor/ForceClose", { conversation: one.routing, reason: "done" });
    await allEnded(firm);
    await openHistory(page);
    await see(page.getByRole("table"), "Pepe Gil (unverified)");
    assert.match(await (await firm.admin.download("history", { filter: "{}" })).text(), /Pepe Gil \(unverified\)/);
  });
});
