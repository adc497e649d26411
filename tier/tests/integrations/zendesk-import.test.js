// `centralita import zendesk`, against a stand-in. The tests are one story. TICKETS=100000 makes it the long run.

import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { runsOf, saveRule } from "../harness/automations/rules.js";
import { caseOf, simulatedMailbox, threadOf } from "../harness/cases/company.js";
import { company, setUp } from "../harness/company.js";
import { lineMailbox } from "../harness/mail/line-servers.js";
import { LOOPBACK } from "../harness/mail/servers.js";
import { smtpSink } from "../harness/mail/smtp-sink.js";
import { assignment } from "../harness/organisation.js";
import { cleanUp, folder, freeAddress, serve, until } from "../harness/processes.js";
import { NOON_ZONE } from "../harness/reports/company.js";
import { zendeskExport } from "../harness/zendesk-export/index.js";
import { USER } from "../harness/zendesk-export/people.js";
import { comparison, startImport } from "../harness/zendesk-import.js";
import { newKey } from "./rest-api.js";

const TICKETS = Number(process.env.TICKETS ?? 150);
const IS_LONG = TICKETS > 3000;
const FAULT_CHANCE = IS_LONG ? 0.001 : 0.005;
const WINDOW_MS = 1000;
/** The requests that the importer may have under way when the first of them is refused. */
const UNDER_WAY_MAX = 12;
const COMMENTS = "/api/v2/tickets/N/comments";

describe("an import from Zendesk", () => {
  let [server, firm, api, mailbox, ownMail, zendesk, state, figuresBefore] = [];
  before(async () => {
    ownMail = await smtpSink();
    server = await serve({ args: [...LOOPBACK, "--smtp", ownMail.url] });
    firm = await company(await setUp(server.web, await server.link()));
    api = await newKey(server.web, firm);
    mailbox = await lineMailbox(firm, { mode: { simplified: { queues: [firm.support] } } });
    for (const trigger of ["started", "message", "case_created", "state_changed", "field_changed", "rated"])
      await saveRule(firm, trigger, [{ kind: "note", text: "A rule has run." }]);
    const limits = { requests: 2500, exports: 100, windowMs: WINDOW_MS, recentSeconds: 0 };
    if (!IS_LONG) limits.exportPage = 50;
    zendesk = await zendeskExport({ tickets: TICKETS, veryLongThread: true, limits });
    state = join(folder(), "state");
    figuresBefore = await figuresOfToday();
  });
  after(cleanUp);

  function start(more) {
    const { clientId, clientSecret } = zendesk.credentials;
    const credentials = { ZENDESK_CLIENT_ID: clientId, ZENDESK_CLIENT_SECRET: clientSecret };
    return startImport({ address: zendesk.url, url: server.web, key: api.secret, state, credentials, ...more });
  }

  async function succeeded(running) {
    const result = await running.result;
    assert.equal(result.code, 0, result.output);
    return result;
  }

  async function figuresOfToday() {
    await firm.settle();
    const today = new Date().toLocaleDateString("sv", { timeZone: NOON_ZONE });
    const reports = [
      { data_set: "cases", measures: ["cases_created", "cases_solved", "cases_reopened"] },
      { data_set: "legs", measures: ["arrived", "answered"] },
    ];
    const { results } = await firm.admin.call("reports/ask", {
      reports,
      period: { from: today, to: today, zone: NOON_ZONE },
    });
    return results.map(({ answer }) => answer.totals);
  }

  async function snapshot() {
    const paths = ["/configuration", "/imports", "/people", "/companies", "/contacts", "/cases", "/articles"];
    return Promise.all(paths.map((path) => api.get(path)));
  }

  const configuration = async () => (await api.get("/configuration")).configuration;
  const skipped = () => readFileSync(join(state, "skipped.csv"), "utf8");
  const changesIn = (table) => Object.entries(table).filter(([, row]) => row.new + row.updated > 0);
  const macroNamed = (title) => zendesk.account.macros.find((macro) => macro.title === title);

  async function caseOfTicket(id) {
    const { id: caseId } = await firm.admin.call("cases/get", { number: id });
    return api.get(`/cases/${caseId}`);
  }

  it("names a wrong address, token, role, key or mailbox before it writes anything", async () => {
    const { token, agentToken, narrowToken, clientId, email } = zendesk.credentials;
    const withToken = (value) => ({ credentials: { ZENDESK_ACCESS_TOKEN: value } });
    const supervisor = await newKey(server.web, firm, assignment("supervisor", "account"));
    const unknown = Object.assign(await zendeskExport(), { unknownSubdomain: true });
    const table = [
      [{ address: "ftp://127.0.0.1" }, 2, /no https address/],
      [{ address: `http://${await freeAddress()}` }, 5, /cannot be reached/],
      [{ address: unknown.url }, 2, /there is no Zendesk account at/],
      [{ address: unknown.url, ...withToken(token) }, 2, /there is no Zendesk account at/],
      [{ credentials: { ZENDESK_CLIENT_ID: clientId } }, 2, /credentials for Zendesk are missing, incomplete/],
      [withToken("wrong"), 6, /refuses ZENDESK_ACCESS_TOKEN/],
      [
        { credentials: { ZENDESK_CLIENT_ID: clientId, ZENDESK_CLIENT_SECRET: "wrong" } },
        6,
        /refuses ZENDESK_CLIENT_ID/,
      ],
      [{ credentials: { ZENDESK_EMAIL: email, ZENDESK_API_TOKEN: "wrong" } }, 6, /refuses ZENDESK_EMAIL/],
      [withToken(agentToken), 6, /Tomás Vidal, who is no administrator/],
      [withToken(narrowToken), 6, /scope 'read'/],
      [{ url: zendesk.url }, 6, /answered 40.*address at which staff sign in/s],
      [{ key: "wrong" }, 6, /key in CENTRALITA_API_KEY is wrong/],
      [{ key: supervisor.secret }, 6, /key lacks these rights: .*cases\.import/],
      [{ args: ["--mailbox", "Sales"] }, 2, /no mailbox 'Sales'/],
    ];
    const former = await snapshot();
    for (const [change, code, message] of table) {
      const result = await start(change).result;
      assert.match(result.output, message);
      assert.equal(result.code, code, result.output);
    }
    assert.deepEqual(await snapshot(), former);
    assert.ok(!existsSync(state));
  });

  it("shows the counts, the mappings and the omissions in a dry run, and writes nothing", async () => {
    const former = await snapshot();
    const { email, apiToken } = zendesk.credentials;
    const credentials = { ZENDESK_EMAIL: email, ZENDESK_API_TOKEN: apiToken };
    const { output, table } = await succeeded(start({ credentials, args: ["--dry-run"] }));
    assert.deepEqual(table.Cases, { there: zendesk.totals().tickets, here: 0 });
    for (const line of [
      /New cases get numbers above \d+0000/,
      /'Escalations' becomes the queue 'Escalations' \(new\)/,
      /'Escalate' becomes the macro 'Escalate' \(new\)/,
      /macro 'Take it': left out: .*assignee_id/,
      /person 'Olivia Marsh': was an administrator/,
      /tickets take at least/,
    ])
      assert.match(output, line);
    assert.deepEqual(await snapshot(), former);
    assert.ok(!existsSync(state));
  });

  it("brings every ticket whole, through refusals, errors, and kills of itself and of the instance", async () => {
    Object.assign(zendesk.faults, {
      500: FAULT_CHANCE,
      html: FAULT_CHANCE,
      cut: FAULT_CHANCE,
      truncated: FAULT_CHANCE,
    });
    const stubborn = zendesk.idOf("solved");

    /** A file is fetched while cases are being stored. Counting those is costly, so it waits until enough were read. */
    const isFileAfter = (share) => async (request) =>
      request.path.startsWith("/attachments/") &&
      zendesk.seen.paths[COMMENTS] > TICKETS * share &&
      (await api.get("/imports").catch(() => ({}))).cases > TICKETS * share;

    /** Starts a run, and holds the first request that meets the condition while `interrupt` works. */
    async function interrupted(condition, interrupt, otherwise = () => {}) {
      const running = start();
      let isDone = false;
      zendesk.onRequest = async (request) => {
        // Until this run has printed something, a request may still be from the one that was killed.
        const isDue = !isDone && running.output && (await condition(request));
        if (!isDue || isDone) return otherwise(request);
        isDone = true;
        await interrupt(running);
      };
      const result = await running.result;
      assert.ok(isDone, result.output);
      return running;
    }

    await interrupted(
      ({ path }) => path.startsWith("/hc/article_attachments/"),
      async (running) => {
        const second = await start().result;
        await running.stop();
        assert.match(second.output, /another import is using it/);
      },
    );
    const { output } = await interrupted(
      isFileAfter(0.4),
      (running) => running.stop(),
      ({ path }) => (path === `/api/v2/tickets/${stubborn}/comments` ? "500" : undefined),
    );
    assert.match(output, /^Cases: \d+ of \d+, about .+ left\.$/m);
    assert.match(skipped(), new RegExp(`"case","${stubborn}","","it will be tried again: .*500`));

    let [usedUpAt, refusals] = [undefined, 0];
    const commentsBefore = zendesk.seen.paths[COMMENTS];
    const last = await interrupted(
      isFileAfter(0.6),
      async () => {
        zendesk.expireTokens();
        await server.stop();
        server.again().then((restarted) => Object.assign(server, restarted));
      },
      // Now and then, another integration uses up the account's allowance.
      ({ path }) => {
        if (Date.now() >= usedUpAt + WINDOW_MS) [zendesk.limits.requests, usedUpAt] = [2500, undefined];
        if (!path.endsWith("/comments") || (zendesk.seen.paths[COMMENTS] - commentsBefore) % 5000 !== 20) return;
        [zendesk.limits.requests, usedUpAt] = [0, Date.now()];
        refusals++;
      },
    );
    const { table } = await succeeded(last);
    Object.assign(zendesk, { faults: {}, onRequest: undefined });
    assert.ok(
      zendesk.seen.limited > 0 && zendesk.seen.limited <= refusals * (UNDER_WAY_MAX + 1),
      "it waits after a 429",
    );
    assert.ok(zendesk.seen.paths[COMMENTS] - commentsBefore < TICKETS * 0.9, "it does not start again");

    const { tickets } = zendesk.totals();
    assert.deepEqual([table.Cases.there, table.Cases.here], [tickets, tickets]);
    assert.equal(await (await comparison(zendesk, api, server.web)).compareAll(), tickets);
    for (const [kind, reason] of [
      ["deleted", "left out: it was deleted"],
      ["gone file", "lost.pdf.*404"],
      ["malware", "offer.zip.*malware"],
      ["removed choice", "product_fax"],
      ["deleted group", "first queue"],
    ])
      assert.match(skipped(), new RegExp(`"case","${zendesk.idOf(kind)}",.*${reason}`));
  });

  it("brings fields, links, ratings, pictures and people in copy", async () => {
    const of = (kind) => caseOfTicket(zendesk.idOf(kind));
    assert.deepEqual((await of("all fields")).fields, {
      call_back: "yes",
      delivery_date: "2024-02-29",
      extras: "Insurance, Express",
      order_number: "A-00417",
      product: "Hardware::Phone",
      quantity: "12",
      refund: "49.90",
      serial_number: "QX123456",
      steps_taken: "Restarted it.\nChanged the cable.",
    });
    assert.ok((await threadOf(firm, (await of("all fields")).id)).some(({ text }) => text?.includes("R/77")));
    for (const [kind, other] of [
      ["merged", "merge target"],
      ["later merged", "earlier merge target"],
      ["follow-up", "followed up"],
      ["incident", "problem"],
    ]) {
      const { linked } = await caseOf(firm, (await of(kind)).id);
      assert.deepEqual(
        linked.map(({ number }) => number),
        [zendesk.idOf(other)],
      );
    }
    const scores = async (kind) => (await threadOf(firm, (await of(kind)).id)).flatMap(({ rating }) => rating ?? []);
    assert.deepEqual([await scores("good rating"), await scores("bad rating")], [[5], [1]]);

    const messagesOf = async (kind) => api.all(`/conversations/${(await of(kind)).conversation_id}/messages`);
    const [{ conversation_id, number }] = await messagesOf("inline picture");
    const { text: html } = await api.send("GET", `/conversations/${conversation_id}/messages/${number}/html`);
    assert.ok(html.includes("<img") && !html.includes(zendesk.url), html);
    const [colleague] = zendesk.truth(zendesk.idOf("people in copy")).copied;
    assert.equal((await messagesOf("people in copy"))[2].email.sender, colleague.email);
    assert.equal((await api.all("/contacts?email=nadia.haddad@home.example"))[0].name, colleague.name);
  });

  it("brings agents, macros and articles, and widens nobody's access", async () => {
    const people = (await api.all("/people")).filter(({ email }) => email.endsWith("@acme.example"));
    assert.deepEqual(people.map(({ name, role, queue_ids }) => [name, role, queue_ids.length]).sort(), [
      ["Jonas Keller", "agent", 2],
      ["Olivia Marsh", "agent", 1],
      ["Priya Nair", "agent", 1],
      ["Tomás Vidal", "agent", 2],
    ]);
    const { rules, articles, article_categories, article_pictures } = await configuration();
    const macros = rules.filter(({ trigger }) => trigger.kind === "manual");
    assert.deepEqual(Object.fromEntries(macros.map(({ name, actions }) => [name, actions.map(({ kind }) => kind)])), {
      "Thank and solve": ["reply", "state"],
      "Billing::Ask for the invoice": ["tag", "reply", "state"],
      Escalate: ["fields", "tag", "priority", "note", "assign"],
      "Greeting for all channels": ["reply"],
    });
    assert.match(skipped(), /"macro","\d+","Router fault","left out: its action 'subject'/);

    const shown = ({ original_language, is_public, texts }) => [
      texts[original_language].title,
      [is_public, ...Object.keys(texts).filter((language) => texts[language].is_published)],
    ];
    assert.deepEqual(Object.fromEntries(articles.map(shown)), {
      "How to return an item": [true, "en", "es"],
      "What the lights mean": [true, "en"],
      "Next year's models": [true],
      "Members' discounts": [false, "en"],
      "Approving refunds": [false, "en"],
      "Envíos a Canarias": [true, "es"],
      "Still to be written": [true],
    });
    const lights = articles.find(({ texts }) => texts.en?.title === "What the lights mean");
    assert.match(lights.texts.en.body, /\(picture:\w+\).*\(article:zendesk-/s);
    assert.equal(article_pictures.length, 2);
    const { translations } = article_categories.find(({ name }) => name === lights.category);
    assert.deepEqual(
      [lights.category, translations.es],
      ["Products / Hardware / Routers", "Productos / Equipos / Routers"],
    );
  });

  it("only reads, keeps the credentials to Zendesk, sends nothing, runs no rule and changes no figure", async () => {
    assert.deepEqual(await figuresOfToday(), figuresBefore);
    assert.deepEqual(zendesk.seen.writes, []);
    assert.ok(zendesk.fileHost.count > 0);
    assert.deepEqual(zendesk.fileHost.withCredentials, []);
    assert.deepEqual([mailbox.smtp.begun, ownMail.mails, await runsOf(firm), await firm.live()], [0, [], [], []]);
    const remembered = readFileSync(join(state, "state.json"), "utf8");
    for (const secret of [...zendesk.secrets(), api.secret]) assert.ok(!(remembered + skipped()).includes(secret));
    assert.doesNotMatch(remembered, /@|Marta/);
  });

  it("changes nothing in a second run, even if its state is lost", async () => {
    const [former, files] = [await snapshot(), zendesk.fileHost.count];
    const [comments, lines] = [zendesk.seen.paths[COMMENTS], skipped()];
    assert.deepEqual(changesIn((await succeeded(start())).table), []);
    assert.deepEqual([zendesk.seen.paths[COMMENTS], zendesk.fileHost.count], [comments, files]);
    // Zendesk repeats the companies of the last second.
    assert.doesNotMatch(skipped().slice(lines.length), /Z,"(?!company)/);
    // This reads every ticket again, but no file of one. It needs the articles' pictures to recognise those.
    if (!IS_LONG) {
      const { table } = await succeeded(start({ state: folder() }));
      assert.deepEqual([changesIn(table), table.Articles.kept], [[], 0]);
      assert.equal(zendesk.fileHost.count - files, (await configuration()).article_pictures.length);
    }
    assert.deepEqual(await snapshot(), former);
  });

  it("brings exactly the later changes in a third run, and keeps the work done here", async () => {
    const { change, account } = zendesk;
    const [pending, onHold] = [zendesk.idOf("pending"), zendesk.idOf("on hold")];
    await api.patch(`/cases/${(await caseOfTicket(onHold)).id}`, { subject: "Renamed here" });
    const ownActions = [{ kind: "reply", text: "Written here" }];
    await api.patch("/configuration", { configuration: { rules: [{ name: "Thank and solve", actions: ownActions }] } });
    const [returns, lights, models] = account.helpCentre.articles;
    const stored = await api.all("/articles");
    const articlePath = ({ id }) => `/articles/${stored.find(({ slug }) => slug.includes(id)).id}`;
    await api.patch(articlePath(returns), { body: "A draft that is being written here" });
    await api.delete(articlePath(models));
    await simulatedMailbox(firm, "later@centre.test");

    change.updateTicket(onHold, { status: "solved" });
    change.updateTicket(pending, { status: "closed", assignee_id: USER.secondAgent });
    change.addComment(pending, { text: "Paid.", public: false, files: [{ name: "proof.txt", bytes: "Proof" }] });
    const added = change.addTicket({ requester_id: change.addUser({ name: "Nora New", email: "nora@new.example" }) });
    for (const title of ["Thank and solve", "Escalate"])
      change.updateMacro(macroNamed(title).id, { actions: [{ field: "status", value: "pending" }] });
    for (const { id } of [returns, lights, models]) change.updateArticle(id, { title: "Changed there" });

    const comments = zendesk.seen.paths[COMMENTS];
    const { table, output } = await succeeded(start());
    assert.match(output, new RegExp(`^Ticket ${onHold}: the case was changed here`, "m"));
    assert.equal(zendesk.seen.paths[COMMENTS] - comments, 3);
    // The changes also make tags popular.
    const { "Listed tags": _, ...others } = table;
    assert.deepEqual(
      changesIn(others).map(([title, row]) => [title, row.new, row.updated, row.kept]),
      [
        ["Macros", 0, 1, 1],
        ["Articles", 0, 1, 2],
        ["Contacts", 1, 0, 0],
        ["Cases", 1, 1, 1],
      ],
    );
    const { compare } = await comparison(zendesk, api, server.web);
    for (const id of [pending, added]) await compare(await caseOfTicket(id));
    const kept = await caseOfTicket(onHold);
    assert.deepEqual([kept.subject, kept.state], ["Renamed here", "on_hold"]);
    const { rules } = await configuration();
    const actionsOf = (name) => rules.find((rule) => rule.name === name).actions;
    assert.deepEqual([actionsOf("Thank and solve"), actionsOf("Escalate")[0].state], [ownActions, "pending"]);
    const english = async (article) => (await api.get(articlePath(article))).texts.find((one) => one.language === "en");
    assert.equal((await english(returns)).body, "A draft that is being written here");
    assert.equal((await english(lights)).title, "Changed there");
    assert.equal((await api.all("/articles")).length, stored.length - 1);
  });

  it("lets 1001 find the old ticket, and its customer's reply continue it", async () => {
    const [found] = (await api.get("/cases?search=1001")).data;
    assert.deepEqual([found.number, found.subject], [1001, zendesk.truth(1001).subject]);
    // Only the id of Zendesk's notification leads to the case.
    const { raw } = zendesk.replyMail(1001, { to: mailbox.address, keeps: ["in-reply-to"] });
    mailbox.imap.add({ raw, size: Buffer.byteLength(raw) });
    const conversation = await until(async () => (await api.all("/conversations"))[0]);
    assert.equal(conversation.case_id, found.id);
  });
});
