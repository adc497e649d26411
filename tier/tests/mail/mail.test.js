// E-mail against real Postfix and Dovecot. Each test has servers of its own.

import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { existsSync, readdirSync, utimesSync } from "node:fs";
import { createServer as createTcpServer } from "node:net";
import { join } from "node:path";
import { after, afterEach, describe, it } from "node:test";
import { securedCluster } from "../harness/auth/secured-cluster.js";
import { company, setUp } from "../harness/company.js";
import { assign, flowOf, publish, say, step } from "../harness/flows.js";
import { mailSignIn } from "../harness/mail/oauth.js";
import { ANA, BEN, LOOPBACK, MODERN, mailServer, needsMail, SALES, SUPPORT } from "../harness/mail/servers.js";
import { cleanUp, freeAddress, listen, until } from "../harness/processes.js";
import { sharedAccount } from "../harness/shared-account.js";
import { runSql } from "../harness/store/sql.js";

const range = (length) => [...Array(length).keys()];
const THANKS = '<p>Thank <b>you</b>. See <a href="https://shop.test/help">our help</a>.</p><script>f()</script>';
const PROVEN = { "Authentication-Results": "mx.centre.test; dmarc=pass header.from=customer.test" };
const PNG = Buffer.from("89504e470d0a1a0a0000000d49484452", "hex");
const lateBounce = (id) =>
  `From: MAILER-DAEMON@customer.test
Content-Type: multipart/report; report-type=delivery-status; boundary=b

--b
Content-Type: message/delivery-status

Reporting-MTA: dns; customer.test

Final-Recipient: rfc822; slow@customer.test
Action: failed
Status: 5.2.2

--b
Content-Type: text/rfc822-headers

Message-ID: <ref-${id}@centre.test>

--b--
`.replaceAll("\n", "\r\n");

describe("e-mail", needsMail, () => {
  const account = sharedAccount({ args: LOOPBACK });
  const servers = [];
  afterEach(() => Promise.all(servers.splice(0).map((server) => server.stop())));

  /** A company whose agent takes every conversation. `before` runs before the mailbox is connected. */
  async function office({ args, before, ...settings } = {}) {
    const [mail, firm] = await Promise.all([mailServer(args), company(account)]);
    servers.push(mail);
    await firm.admin.call("Admin/ChangeDomain", {
      domain: firm.domain,
      settings: { weights: [{ channel: "CHANNEL_EMAIL", points: 1 }] },
      mask: ["weights"],
    });
    const ana = await firm.agent("Eva");
    await before?.(mail);
    const [desk, box] = [await ana.desk(), await mail.touchpoint(firm, settings)];
    const all = () =>
      desk.threads
        .flatMap((thread) => thread.messages.map((one) => Object.assign(one, { thread })))
        .filter((one) => !one.event);
    /** Waits for the message whose text starts so. */
    const shown = (start) => until(() => all().find(({ text }) => text.startsWith(start)));
    return {
      mail,
      firm,
      desk,
      box,
      all,
      shown,
      download: (what, { conversation, number }, position = 0) =>
        ana.download(what, { conversation, number, position }),
      test: async () => (await firm.admin.call("entrances/test", box)).failure,
      logged: (cause) =>
        until(async () => (await firm.admin.call("entrances/log", box)).find((one) => one.cause === cause)),
      /** Answers a message, and waits until the attempt has an outcome. */
      async answer({ conversation, number: about }, text, letter, more) {
        const sent = await desk.say(conversation, text, {
          letter: { about, to: [ANA], subject: text, ...letter },
          ...more,
        });
        const stored = () => all().find((one) => one.conversation === conversation && one.number === sent.number);
        return until(() => (stored()?.delivery?.cause || stored()?.delivery?.state === "sent") && stored());
      },
      async upload({ conversation }, name, body) {
        const query = new URLSearchParams({ domain: firm.domain, conversation, name });
        const headers = { cookie: ana.cookie, origin: account.web };
        return (await (await fetch(`${account.web}/api/uploads?${query}`, { method: "POST", body, headers })).json())
          .upload;
      },
      async close({ thread }) {
        await firm.admin.call("Supervisor/ForceClose", { conversation: thread.summary.routing, reason: "Test" });
        await firm.settle();
        assert.ok(!(await firm.live()).some(({ id }) => id === thread.id));
      },
    };
  }

  it("a flow answers in one mail, reads the choice above a quote, and answers no list", async () => {
    const { mail, firm, box, shown } = await office();
    const settings = { text: "About what?", expects: "choice", choices: ["Bill", "Other"] };
    const exits = { Bill: "billing", answered: "support", invalid: "support", timeout: "support" };
    const steps = [say("greet", "Hello", "menu"), step("menu", "question", settings, exits)];
    const flow = await publish(firm, flowOf([...steps, assign("billing", "Billing"), assign("support", "Support")]));
    await box.save({ flow });

    const [first] = await mail.send({ subject: "Help", text: "Hi" });
    const [{ headers, text }] = await mail.expect(ANA);
    assert.deepEqual(
      [headers["auto-submitted"], headers["in-reply-to"], headers.subject],
      ["auto-replied", first, "Re: Help"],
    );
    assert.match(text, /^Hello\n\nAbout what\?\n\n1\. Bill\n2\. Other/);
    await mail.send({ ...mail.replyTo({ headers }), text: "1\n\nAna\n\n> 2. Other" });
    await until(async () => (await firm.live())[0].queue === firm.billing);

    await mail.send({
      subject: "News",
      text: "Offers",
      headers: { "List-Id": "<news.customer.test>", Precedence: "bulk" },
    });
    const { thread } = await shown("Offers");
    assert.deepEqual(
      thread.messages.filter(({ author }) => author === "bot"),
      [],
    );
  });

  it("an e-mail gets one automatic reply, an answer to all makes one thread, and the reply comes back to it", async () => {
    const { mail, desk, all, shown, answer, download, upload, close } = await office({
      auto_reply: THANKS,
      name: "Shop",
    });
    const files = { "año.pdf": "%PDF", "list.csv": "a,b", "run.exe": "MZ" };
    const [first] = await mail.send({ subject: "¿Dónde?", text: "Where is it?", cc: BEN, files });
    const question = await shown("Where is it?");
    assert.deepEqual(
      question.files.map(({ name, missing }) => missing ?? name),
      ["año.pdf", "list.csv", "wrong_type"],
    );
    assert.equal(await (await download("file", question)).text(), "%PDF");
    assert.ok((await (await download("original", question)).text()).includes(first));
    const [automatic] = await mail.expect(ANA);
    const { "auto-submitted": submitted, "return-path": path, "in-reply-to": parent, subject } = automatic.headers;
    assert.deepEqual([submitted, path, parent, subject], ["auto-replied", "<>", first, "Re: ¿Dónde?"]);
    assert.match(automatic.html, /<b>you<\/b>.*href="https:\/\/shop.test\/help"/);
    assert.ok(automatic.text.includes("https://shop.test/help") && !automatic.html.includes("f()"));

    await desk.say(question.conversation, "A NOTE", { note: true });
    const html = '<p><b>Tomorrow</b><img src="cid:0"></p><ul><li>one</li></ul><p onclick="f()">Eva</p>';
    const uploads = [await upload(question, "shot.png", PNG), await upload(question, 'a "b".pdf', "PDF")];
    const letter = { subject: "Re: ¿Dónde?\r\nX-Evil: 1", cc: [`Ben <${BEN}>`], bcc: [SALES], html };
    await answer(question, "", letter, { uploads });
    const [, sent] = await mail.expect(ANA, "", 2);
    assert.deepEqual(
      ["from", "cc", "bcc", "x-evil", "in-reply-to", "references"].map((name) => sent.headers[name]),
      [`Shop <${SUPPORT}>`, BEN, undefined, undefined, first, first],
    );
    assert.match(sent.text, /^Tomorrow.*- one.*wrote:\n> Where is it\?/s);
    assert.ok(sent.html.includes(`cid:${sent.files[0].cid.slice(1, -1)}"`) && !/onclick|A NOTE/.test(sent.html));
    assert.deepEqual(
      sent.files.map(({ name, type }) => [name, type]),
      [
        [null, "image/png"],
        ['a "b".pdf', "application/pdf"],
      ],
    );
    for (const other of [BEN, SALES]) await mail.expect(other, "X-Evil");

    await mail.send({ ...mail.replyTo(sent), text: `Thanks\n\nOn Friday, Shop wrote:\n> Tomorrow` });
    const thanks = await shown("Thanks");
    assert.deepEqual(
      [thanks.conversation, thanks.text, thanks.quote.endsWith("> Tomorrow")],
      [question.conversation, "Thanks", true],
    );
    assert.equal(all().filter(({ author }) => author === "system").length, 1);

    await close(question);
    await mail.send({ subject: "No references", text: `Again\n\n> ${sent.text.trim().split("\n").at(-1)}` });
    assert.equal((await shown("Again")).thread.summary.continues, question.conversation);
  });

  it("a sender is flagged until it is verified or confirmed, and no subject or guess joins a thread", async () => {
    const { mail, firm, shown } = await office({ trust: "header", checker: "MX.centre.test" });
    const [first] = await mail.send({ text: "Proven", headers: PROVEN });
    const proven = await shown("Proven");
    assert.deepEqual([proven.thread.summary.name, proven.marks], ["Ana Ruiz", undefined]);
    const otherServer = { "Authentication-Results": PROVEN["Authentication-Results"].replace("mx.", "") };
    await mail.send(
      { text: "Forged", headers: { ...otherServer, "In-Reply-To": first } },
      { text: "Same subject", headers: PROVEN },
      { text: "Follow-up", headers: { ...PROVEN, References: first } },
    );
    const [forged, same, next] = await Promise.all(["Forged", "Same subject", "Follow-up"].map(shown));
    assert.deepEqual(
      [forged, same, next].map((one) => [one.conversation === proven.conversation, one.thread.summary.name]),
      [
        [false, "Ana Ruiz"],
        [false, "Ana Ruiz"],
        [true, "Ana Ruiz"],
      ],
    );
    const claim = ({ conversation }) => firm.admin.call("conversations/claim", { conversation });
    assert.deepEqual([(await claim(forged)).holder.name, await claim(proven)], ["Ana Ruiz", null]);
    await mail.send({ from: BEN, text: "Unknown" });
    for (const [one, name] of [
      [forged, "Ana Ruiz"],
      [await shown("Unknown"), BEN],
    ]) {
      await firm.admin.call("conversations/confirm", { conversation: one.conversation });
      assert.equal(await claim(one), null);
      assert.equal((await firm.live()).find(({ id }) => id === one.conversation).name, name);
    }
  });

  it("a forward takes the files along, and its answer is a third party's that the customer never gets", async () => {
    const { mail, desk, shown, answer } = await office();
    const [first] = await mail.send({
      text: "Broken",
      html: "<p>Broken <i>bell</i></p>",
      files: { "bell.pdf": "BELL" },
    });
    const question = await shown("Broken");
    const forward = await answer(question, "Please look", { to: [BEN], is_forward: true });
    const [passed] = await mail.expect(BEN);
    assert.deepEqual(
      [passed.files[0].data, passed.headers.references, forward.marks],
      [btoa("BELL"), undefined, ["forward"]],
    );
    assert.ok(passed.html.includes("<i>bell</i>") && passed.text.includes(`From: Ana Ruiz <${ANA}>`));
    await mail.send({ ...mail.replyTo(passed), from: BEN, text: "INTERNAL" });
    assert.ok((await shown("INTERNAL")).marks.includes("third_party"));
    const note = await desk.say(question.conversation, "Secret", { note: true });
    await assert.rejects(answer({ ...question, ...note }, "Quoted"), /a note or an event/);
    await assert.rejects(answer(question, "Slip", { cc: ["ben at customer"] }), { code: "no_email" });
    await desk.say(question.conversation, "Mended");
    const [reply] = await mail.expect(ANA);
    assert.deepEqual(
      [reply.headers.references, reply.headers.subject, /INTERNAL/.test(reply.text)],
      [first, "Re: Hello", false],
    );
  });

  it("a reply quotes the customer's table, whose styles cannot reach the reply", async () => {
    const { mail, shown, answer } = await office();
    await mail.send({
      text: "Date Charged Refunded 3 Dec 84.10",
      html: `<style>div { display: none }</style><p style="position:fixed;top:0">Was <s>99</s></p><img src="data:image/png;base64,">
        <table border="1"><tr><th>Date<th>Charged<th>Refunded<tr><td>3 Dec<td><td>84.10</table>`,
    });
    await answer(await shown(""), "Correct.", { html: "<div>Correct.</div>" });
    const [{ text, html }] = await mail.expect(ANA);
    assert.ok(text.includes("\n> Date  | Charged | Refunded\n> 3 Dec |         | 84.10\n"), text);
    const [quote] = html.replace(/<(\w+) [^>]*>/g, "<$1>").match(/<blockquote>.*<\/blockquote>/s);
    assert.match(quote, /<s>99<\/s>.*<table>.*<tr><td>3 Dec<\/td><td><\/td><td>84\.10<\/td><\/tr>/s);
    assert.doesNotMatch(html, /fixed|display|<img/);
  });

  it("an agent starts an e-mail", async () => {
    const { mail, firm, desk, box } = await office();
    const { id: contact } = await firm.admin.call("contacts/create", { name: "Desk", email: "Desk@Other.test" });
    const agent = await firm.agent("Bea");
    const own = await agent.desk();
    const { id } = await agent.call("conversations/start", { ...box, contact, subject: "Offer", epoch: own.epoch });
    await own.say(id, "Dear customer");
    const [sent] = await mail.expect("desk@other.test", "Offer");
    await mail.send({ ...mail.replyTo(sent), from: "desk@other.test", text: "Yes" });
    await until(() => own.threads[0].messages.some(({ text }) => text === "Yes"));
    assert.deepEqual([sent.headers.subject, desk.threads], ["Offer", []]);
  });

  it("a bounce marks its message and opens its case; delays and absence notes open and wake nothing", async () => {
    const { mail, firm, all, shown, answer, close, logged } = await office({ auto_reply: THANKS });
    await mail.send({ text: "Question" });
    const question = await shown("Question");
    const refused = await answer(question, "Refused", { cc: ["nobody@customer.test"] });
    assert.deepEqual([refused.delivery.state, refused.delivery.cause], ["failed", "no_recipient"]);
    assert.match(refused.delivery.detail, /nobody@customer.test.*550/);
    const gone = await answer(question, "Gone", { to: ["gone@customer.test"] });
    await until(() => gone.delivery.state === "failed");
    assert.match(gone.delivery.detail, /^gone@customer.test: 5.1.1/);
    const slow = await answer(question, "Slow", { to: ["slow@customer.test"] });
    await until(() => all().filter(({ kind }) => kind === "aside").length === 2);
    assert.equal(slow.delivery.state, "sent");

    await close(question);
    const [automatic, ...others] = await mail.read(ANA);
    assert.deepEqual(others, [], "a mail goes to all or to none");
    const { subject, headers } = mail.replyTo(automatic);
    const absent = { "Auto-Submitted": "auto-replied" };
    await mail.send({ subject, text: "Away", headers: { ...headers, ...absent } }, { text: "Stray", headers: absent });
    await logged("ignored");
    const transcript = () => firm.admin.download("transcript", question).then((answer) => answer.text());
    await until(async () => (await transcript()).includes("Away"));
    assert.deepEqual((await firm.admin.call("failures")).rows, []);
    assert.deepEqual(await firm.live(), []);
    await mail.send({ returnPath: "", raw: lateBounce(slow.envelope.id) });
    const failure = await until(async () => (await firm.admin.call("failures")).rows[0]);
    assert.deepEqual([failure.subject, failure.cause], [question.conversation, "no_recipient"]);
    const [opened] = await firm.live();
    assert.deepEqual([opened.case.state, opened.case.failure], ["open", "new"]);
  });

  it("two help desks cannot loop, and a blocked sender is set aside", async () => {
    const { mail, firm, box, all, shown, logged } = await office({ auto_reply: THANKS, blocked: ["@spam.test"] });
    // The other one answers each mail with a new one, without any mark.
    for (const round of range(5)) {
      await mail.send({ from: "desk@other.test", subject: `Ticket ${round}`, text: `Round ${round}` });
      await shown(`Round ${round}`);
    }
    await mail.send({ from: "a@mail.spam.test", text: "Spam" });
    await logged("blocked");
    assert.equal(all().filter(({ author }) => author === "system").length, 3);
    await mail.expect("desk@other.test", "", 3);

    const other = await company(account);
    const theirs = await mail.touchpoint(other, { address: SALES, auto_reply: THANKS });
    await mail.send({ from: SALES, text: "From a desk" });
    await until(async () => (await other.admin.call("entrances/log", theirs)).some(({ cause }) => cause === "ignored"));
    assert.deepEqual([await other.live(), (await firm.admin.call("entrances/log", box)).length > 0], [[], true]);
  });

  it("a new mailbox starts with today's mail, and new UIDs repeat and lose none", async () => {
    const { mail, firm, all, shown } = await office({
      auto_reply: THANKS,
      async before(mail) {
        const inbox = join(mail.home, "mail", SUPPORT, "Maildir/new");
        const delivered = () => (existsSync(inbox) ? readdirSync(inbox) : []);
        const midnight = Math.floor(Date.now() / 864e5) * 86_400;
        const arrivals = { Old: midnight - 86_400, Today: Math.max(Date.now() / 1000 - 90, midnight) };
        for (const [text, at] of Object.entries(arrivals)) {
          const earlier = delivered();
          await mail.send({ text });
          utimesSync(join(inbox, await until(() => delivered().find((name) => !earlier.includes(name)))), at, at);
        }
        await mail.renumber(SUPPORT);
      },
    });
    await shown("Today");
    const twice = { id: "<same@client.test>", from: BEN, returnPath: "", headers: { "X-Way": "1" } };
    await mail.send({ ...twice, text: "Same id" }, { ...twice, text: "Same id, other text" });
    await until(() => all().length === 3);
    await mail.renumber(SUPPORT);
    await mail.send({ from: BEN, returnPath: "", text: "After" });
    await shown("After");
    assert.deepEqual(
      all()
        .map(({ text }) => text)
        .sort(),
      ["After", "Same id", "Same id, other text", "Today"],
    );
    assert.deepEqual([(await firm.live()).length, await mail.read(ANA)], [4, []]);
  });

  it("a mailbox keeps its listener when the renewal of its lease is late", async () => {
    const { box } = await office();
    const lease = `kind = 'listener' AND subject = '${box.touchpoint}'`;
    const holder = () => runSql(account.server, `SELECT holder FROM lease WHERE ${lease} AND leased_until > 1`);
    const first = await until(holder);
    for (const _ of range(3)) {
      runSql(account.server, `UPDATE lease SET leased_until = 1 WHERE ${lease}`);
      assert.equal(await until(holder), first);
    }
  });

  it("25 MB go each way; the server's limit is heeded, and a huge mail comes with a notice", async () => {
    const { mail, shown, answer, download, upload } = await office();
    const file = randomBytes(25_000_000);
    await mail.send({ text: "Large", files: { "film.mp4": file } });
    const large = await shown("Large");
    assert.ok(file.equals(Buffer.from(await (await download("file", large)).arrayBuffer())));
    await answer(large, "Back", { is_forward: true });
    assert.ok((await mail.expect(ANA))[0].files[0].data === file.toString("base64"));
    const tooMuch = { uploads: [await upload(large, "more.pdf", randomBytes(2 << 20))] };
    await assert.rejects(answer(large, "More", { is_forward: true }, tooMuch), { code: "too_many" });

    const small = await office({ args: ["--size", "1000000"] });
    await small.mail.send({ text: "Small" });
    const question = await small.shown("Small");
    const uploads = [await small.upload(question, "a.pdf", randomBytes(900_000))];
    const { delivery } = await small.answer(question, "Over", {}, { uploads });
    assert.deepEqual(delivery, {
      state: "failed",
      cause: "too_large",
      detail: "the e-mail has 1.2 MB, and the server takes 1.0 MB",
    });

    const wide = await office({ args: ["--size", "60000000"] });
    await wide.mail.send({ text: "Huge", files: { "film.mp4": Buffer.alloc(40 << 20) } });
    const huge = await wide.shown("Huge");
    assert.deepEqual([huge.marks, huge.files, huge.original], [["unverified", "too_large"], undefined, undefined]);
  });

  it("Test names the step that fails, and nothing falls back to plain text", async () => {
    const { mail, box, test } = await office();
    const heard = [];
    const bare = await listen(
      createTcpServer((line) => {
        line.write("* OK ready\r\n");
        // A command may come in several pieces.
        const at = heard.push("") - 1;
        line.on("data", (bytes) => {
          heard[at] += bytes;
          if (heard[at].endsWith("\n")) line.write(`${heard[at].split(" ")[0]} BAD no TLS here\r\n`);
        });
        line.on("error", () => {});
      }),
    );
    const [{ imap, submission, smtp }, closed] = [mail.ports, Number((await freeAddress()).split(":")[1])];
    for (const [settings, password, expected] of [
      [{}, "secret", /^passed$/],
      [
        { imap_security: "starttls", imap_port: imap, smtp_security: "starttls", smtp_port: submission },
        "secret",
        /^passed$/,
      ],
      [{}, "wrong", /^credentials IMAP .* signing in: .*Authentication failed/],
      [{ authority: "" }, "secret", /^encryption IMAP .* TLS: .*UnknownIssuer/],
      [{ imap_port: imap }, "secret", /^encryption IMAP/],
      [{ imap_port: bare, imap_security: "starttls" }, "secret", /^encryption IMAP .* STARTTLS: no TLS here/],
      [{ imap_host: "127.0.0.2" }, "secret", /^private_address IMAP/],
      [{ smtp_port: closed }, "secret", /^provider_down SMTP .* connecting/],
      [{ smtp_port: smtp }, "secret", /^encryption SMTP/],
      [{ address: SALES, user: SUPPORT }, "secret", /^unverified_sender SMTP .* sending as this address: .*553/],
    ]) {
      await box.save(settings, { password });
      const failure = await test();
      assert.match(failure ? `${failure.cause} ${failure.detail}` : "passed", expected);
    }
    assert.match(heard.join(""), /^(\S+ STARTTLS\r\n)+$/);
  });

  it("an administrator signs in by OAuth, and tokens that end or are replaced renew themselves", async () => {
    const { mail, firm, box, shown, answer, test } = await office({ address: MODERN });
    const { grant, settings: oauth, begin, expire } = await mailSignIn(mail);
    await box.save(oauth, { client_secret: "secret" });
    assert.match((await test()).detail, /OAuth: 400 .*invalid_grant/);

    const back = await begin(`${account.web}/api/oauth/start?touchpoint=${box.touchpoint}`, firm.admin.cookie);
    assert.equal(await back("code", (await firm.agent("Other", [], "administrator")).cookie), null);
    assert.match(await back("wrong"), /signed_in=failed/);
    assert.match(await back("code"), /signed_in=ok/);

    await mail.send({ to: MODERN, text: "One" });
    const one = await shown("One");
    await answer(one, "First");
    const before = grant.count;
    await expire();
    assert.equal((await answer(one, "Second")).delivery.state, "sent");
    await mail.stop();
    await mail.start();
    await mail.send({ to: MODERN, text: "Two" });
    await shown("Two");
    assert.ok(grant.count >= before + 2);
  });
});

describe("the product's own mail", needsMail, () => {
  after(cleanUp);

  it("tells the administrators once of a mailbox that fails", async () => {
    const [mail, cluster] = await Promise.all([mailServer(), securedCluster()]);
    const smtp = `smtp://${SALES}:secret@127.0.0.1:${mail.ports.submission}?from=${SALES}`;
    const tier = await cluster.tier(LOOPBACK, { CENTRALITA_SMTP: smtp, SSL_CERT_FILE: mail.ca });
    const firm = await company(await setUp(tier.web, await cluster.link(), BEN));
    const box = await mail.touchpoint(firm, { credentials: { password: "mistaken" } });
    await mail.expect(BEN);
    await until(async () => (await firm.admin.call("entrances/log", box)).length >= 3);
    const [{ headers, text }, ...more] = await mail.read(BEN);
    assert.deepEqual([headers.subject, more], [`${SUPPORT} is failing`, []]);
    assert.match(text, /signing in.*valid credentials.*\/admin\/touchpoints/s);
  });
});
