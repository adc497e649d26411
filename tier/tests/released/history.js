// A company's past, written by a release: the content of its recorded stores.

import { createHash, randomUUID } from "node:crypto";
import { company, PASSWORD, post } from "../harness/company.js";
import { until } from "../harness/processes.js";
import { identity } from "./clients.js";

const PNG = Buffer.from("89504e470d0a1a0a", "hex");
const TEXTS = [
  "Hello, my bicycle's chain is broken",
  "¿Cuándo llega? 自転車 🚲 مرحبا e\u0301",
  'Two lines,\n\ta tab, "quotes", a \\ and <b>markup</b>; \'); --',
  "ñ".repeat(10_000),
];
/** Country, kind and text of addresses that 126654f stored in a wrong form. Neighbours with one name clash. */
const MISREAD = [
  ["Pavel", "", "phone", "+7 812 123-45-67"],
  ["Rasa", "", "phone", "+370 800 12345"],
  ["Mette", "DK", "phone", "45 12 34 56"],
  ["Bruce", "AU", "phone", "0011 44 20 7946 0018"],
  ["Giulia", "IT", "phone", "393 123 4567"],
  ["Giulia", "IT", "phone", "+39 393 123 4567"],
  ["Short", "ES", "phone", "+34 600 111 22"],
  ["Date", "ES", "phone", "25/12/2026"],
  ["Jana", "", "email", "a@müller.example"],
  ["Jana", "", "email", "a@xn--mller-kva.example"],
  ["Quoted", "", "email", "'eva@example.com'"],
  ["Linked", "", "email", "mailto:leo@example.com?subject=Hi"],
];

/** Bytes of every value, the same in each recording. */
const bytes = (seed, count) => createHash("shake256", { outputLength: count }).update(seed).digest();
const file = (name, data) => ({ name, data: data.toString("base64") });

/** A visitor's calls. `known` has the browser's secret, and the claims of a signed visitor. */
export async function visit(web, chat, { visitor, claims }) {
  const url = `${web}/chat/${chat.public_key}`;
  const { ticket } = await post(`${url}/session`, { visitor, identity: claims && identity(chat, claims) });
  const call = (name, input) => post(`${url}/${name}`, input, { authorization: `Bearer ${ticket}` });
  return { url, ticket, call, say: (text, more) => call("send", { id: randomUUID(), text, ...more }) };
}

async function administer({ admin, support }) {
  const texts = [
    { channel: "", language: "en", text: "Hello {{name}}, I am {{agent}}" },
    { channel: "chat", language: "es", text: "¡Hola, {{name}}!" },
  ];
  for (const name of ["Welcome", "Adiós"]) await admin.call("templates/save", { template: { name, texts } });
  const sam = { name: "Sam Supervisor", email: "sam@example.com", role: "supervisor", queues: [support] };
  await admin.call("users/save", { user: sam, password: "contraseña de Sam ✓" });
  const former = { name: "Former", email: "former@example.com", role: "agent", disabled: true };
  await admin.call("users/save", { user: former, password: PASSWORD });
  return { [sam.email]: "contraseña de Sam ✓" };
}

async function misread({ admin }) {
  const contacts = [];
  for (const [name, country, kind, typed] of MISREAD) {
    await admin.call("settings/save", { settings: { country } });
    // A later release refuses some.
    const created = await admin.call("contacts/create", { name, [kind]: typed }).catch((error) => {
      if (error.status >= 500) throw error;
    });
    if (created) contacts.push({ id: created.id, typed });
  }
  return contacts;
}

/** Merges three contacts in a chain. Returns each split that undoes a merge, with the cards from before that merge. */
async function merge({ admin }, [first, second, third]) {
  const splits = [];
  for (const [id, into] of [
    [first, second],
    [second, third],
  ]) {
    const cards = await Promise.all([id, into].map((id) => admin.call("contacts/get", { id })));
    await admin.call("contacts/merge", { id, into });
    splits.unshift({ id, cards });
  }
  return splits;
}

/** Returns all that a test must know: keys, secrets and ids. `stopNode` takes the cluster away for the last steps. */
export async function writeHistory(account, hook, stopNode) {
  const { web } = account;
  const firm = await company(account);
  const { admin, domain } = firm;
  const ana = await firm.agent("Ana");
  const passwords = { "admin@example.com": PASSWORD, [ana.email]: PASSWORD, ...(await administer(firm)) };
  const misreadContacts = await misread(firm);
  const settings = { country: "ES", contact_link: "https://crm.example.com/{id}", reject_reasons: ["Busy"] };
  await admin.call("settings/save", { settings });
  const chat = await firm.chat({
    sites: ["shop.example.com"],
    widget: { color: "#112233", greeting: "¡Hola!" },
    form: [{ name: "topic", label: "Topic", options: ["Sales", "Bills"], required: true }],
    routes: [{ field: "topic", value: "Bills", queue: firm.billing, priority: 3 }],
  });
  const app = await firm.app({ webhook: hook.url, country: "GB" }, firm.offered);
  const desk = await ana.desk();

  const taken = new Set();
  async function answered(text, more) {
    const work = await until(() => desk.work.find(({ id, stage }) => !taken.has(id) && stage === "assigned"));
    taken.add(work.id);
    await desk.say(work.id, `A note on: ${text}`, { note: true, file: file("note.bin", bytes("note", 300)) });
    await desk.say(work.id, text, more);
    return work;
  }
  async function end({ id, routing }) {
    await desk.command("EndContact", { conversation: routing });
    await desk.command("Complete", { conversation: routing, disposition: "Solved" });
    await until(async () => (await admin.call("conversations/history")).rows.some((row) => row.id === id));
  }
  const visitors = {
    anonymous: { visitor: randomUUID() },
    signed: { visitor: randomUUID(), claims: { sub: "c-7", name: "Carla Gil", email: "carla@example.com" } },
    open: { visitor: randomUUID() },
    waiting: { visitor: randomUUID() },
    unseen: { visitor: randomUUID() },
  };
  const start = async (customer, more) => (await app.call("Start", { customer, ...more })).id;

  const anonymous = await visit(web, chat, visitors.anonymous);
  const context = { form: { topic: "Sales" }, page: "https://shop.example.com/cart", data: { plan: "gold" } };
  for (const text of TEXTS) await anonymous.say(text, context);
  const photo = file("fotografía 1.png", Buffer.concat([PNG, bytes("photo", 70_000)]));
  await anonymous.call("upload", { id: "photo", text: "", file: photo });
  const first = await answered("We will mend it", { file: file("terms.pdf", bytes("terms", 5000)) });
  await end(first);
  await admin.call("contacts/update", { id: first.root, name: "C. Gil", properties: { size: "large" } });
  await admin.call("contacts/attach", { id: first.root, kind: "phone", address: "600 111 222" });

  const signed = await visit(web, chat, visitors.signed);
  await signed.say("It is me again");
  const second = await answered("Welcome back");
  await end(second);
  await signed.say("One more question");
  await end(await answered("One more answer"));

  const ended = await start(
    { id: "c-8", name: "Carla Gil Paz", phone: "020 7946 0000" },
    {
      interaction_id: "order 12",
      subject: "A late parcel",
      source_app: "Shop app",
      data: { tier: "silver" },
      earlier: [{ author: "bot", name: "Helper", text: "How can I help?" }],
    },
  );
  await app.call("Send", { thread: ended, id: "1", text: "Where is it?", file: file("label", bytes("label", 900)) });
  const third = await answered("It comes tomorrow");
  await end(third);
  await admin.call("contacts/update", { id: third.root, name: "Carla Gil Paz", link: "https://crm.example.com/8" });
  const splits = await merge(firm, [first.root, second.root, third.root]);
  const erased = await admin.call("contacts/create", { name: "Erased", email: "erased@example.com" });
  await admin.call("contacts/erase", erased);

  await (await visit(web, chat, visitors.open)).say("Are you there?");
  const openChat = await answered("I am looking it up");
  await (await visit(web, chat, visitors.waiting)).say("About my bill", { form: { topic: "Bills" } });
  const leaving = await start({ id: "c-9", name: "Lena" });
  const left = await answered("Anything else?");
  const open = await start({ id: "c-10", name: "Otto" });
  const openApp = await answered("The last delivered answer");
  await until(() => hook.accepted.some(({ body }) => body.includes("The last delivered answer")));
  const waiting = await until(async () => (await firm.live()).find(({ queue }) => queue === firm.billing));

  hook.status = 503;
  const webhooks = ["First pending answer", "Second pending answer"];
  const attempts = hook.attempts;
  for (const text of webhooks) await desk.say(openApp.id, text);
  await until(() => hook.attempts > attempts);
  await stopNode();
  await (await visit(web, chat, visitors.unseen)).say("Written while the cluster was away");
  await app.call("Close", { thread: leaving });
  const unseen = (await firm.live()).find(({ stage }) => stage === "starting");

  return {
    domain,
    cookie: account.cookie,
    passwords,
    disabled: { email: "former@example.com", password: PASSWORD },
    ana: { email: ana.email, agent: ana.agent },
    chat: { public_key: chat.public_key, secret: chat.secret },
    app: { api_key: app.api_key, secret: app.secret, webhook: hook.url },
    visitors,
    threads: { ended, leaving, open },
    conversations: {
      openChat: openChat.id,
      openApp: openApp.id,
      waiting: waiting.id,
      unseen: unseen.id,
      left: left.id,
    },
    contacts: [third.root, openChat.root, openApp.root],
    erased: erased.id,
    misread: misreadContacts,
    splits,
    webhooks,
  };
}
