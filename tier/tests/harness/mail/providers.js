// The rules of Google, Microsoft 365 and Amazon SES, in front of the real Dovecot and Postfix. Sources:
// - Google, "Gmail SMTP errors and codes" and "OAuth 2.0 mechanism"; repoze/repoze.sendmail#50 for the greeting.
// - Microsoft, "Message storage and concurrent connection throttling for SMTP Authenticated Submission";
//   nextcloud/mail#13668 for shared mailboxes; imapsync/imapsync#212 and ikvk/imap_tools#135 for IMAP's throttling.
// - Amazon, "Amazon SES SMTP issues"; odoo/odoo#280971 for the replaced Message-ID.

import { randomUUID } from "node:crypto";
import { readFileSync } from "node:fs";
import { createServer } from "node:net";
import { createInterface } from "node:readline";
import { connect } from "node:tls";
import { listen } from "../processes.js";
import { SALES, SUPPORT } from "./servers.js";

/** The person who has access to the shared mailbox `SUPPORT`. */
export const MEMBER = SALES;
const SES_LOGIN = { user: "AKIAEXAMPLE", secret: "relay-password" };
const STORE_ERROR = "STOREDRV.Submission.Exception";

const decoded = (text) => Buffer.from(text, "base64").toString();

/** Reads lines one at a time. After the last, `next` gives undefined. */
function lineReader(socket) {
  socket.on("error", () => {});
  const lines = createInterface({ input: socket, crlfDelay: Infinity })[Symbol.asyncIterator]();
  return {
    next: async () => (await lines.next().catch(() => ({}))).value,
    say: (line) => socket.write(`${line}\r\n`),
  };
}

/** The user that an XOAUTH2 string names, and the `owner` of its token. */
async function readToken(mail, encoded) {
  const [user, token] = decoded(encoded)
    .split("\x01")
    .map((part) => part.replace(/^(user=|auth=Bearer )/, ""));
  const request = { method: "POST", body: new URLSearchParams({ token }) };
  const { active, email } = await (await fetch(mail.token_url.replace("token", "introspect"), request)).json();
  return { user, owner: active && email };
}

/** Each of the `rules` returns a refusal, or nothing. */
async function serveImap(mail, rules, client) {
  const { next, say } = lineReader(client);
  say("* OK ready");
  const [tag, command, ...given] = (await next())?.split(" ") ?? [];
  if (command === "AUTHENTICATE") say("+ ");
  const [user, secret] = given.map((word) => word.replaceAll('"', ""));
  const login = command === "LOGIN" ? { user, secret } : await readToken(mail, await next());
  const refusal = rules.imapSignIn(login);
  if (refusal) return client.end(`${tag} ${refusal}\r\n`);
  const server = connect({ host: "127.0.0.1", port: mail.ports.imaps, ca: readFileSync(mail.ca) });
  server.on("error", () => {}).pipe(client);
  server.write(`${tag} LOGIN ${login.user} ${mail.password}\r\n`);
  for (let line = await next(); line !== undefined; line = await next()) {
    const refusal = rules.imapCommand?.(line, login);
    if (refusal) client.end(`${line.split(" ")[0]} ${refusal}\r\n* BYE Connection closed. 14\r\n`);
    else server.write(`${line}\r\n`);
  }
  server.end();
}

async function serveSmtp(mail, rules, client) {
  const { next, say } = lineReader(client);
  const sent = { to: [], raw: "" };
  const address = (text) => text.match(/<(.*)>/)[1];
  const commands = {
    EHLO: (name) => rules.greeting?.(name) || `250-ready\r\n250 AUTH ${rules.mechanisms}`,
    async AUTH(mechanism, encoded) {
      const [, user, secret] = decoded(encoded).split("\0");
      sent.login = mechanism === "PLAIN" ? { user, secret } : await readToken(mail, encoded);
      const refusal = rules.smtpSignIn(sent.login);
      if (refusal && mechanism === "XOAUTH2" && rules.tokenChallenge) {
        say(`334 ${btoa(rules.tokenChallenge)}`);
        await next();
      }
      return refusal || "235 2.7.0 Accepted";
    },
    MAIL: (from) => rules.sender?.(address(from)) || "250 2.1.0 OK",
    RCPT(to) {
      sent.to.push(address(to));
      return rules.recipient?.(address(to)) || "250 2.1.5 OK";
    },
    async DATA() {
      say("354 Go ahead");
      for (let line = await next(); line !== "."; line = await next()) {
        if (line === undefined) return "421 Closing";
        sent.raw += `${line.replace(/^\./, "")}\r\n`;
      }
      sent.from = address(sent.raw.match(/^From: .*/m)[0]);
      const refusal = rules.content(sent);
      if (refusal) return refusal;
      rules.accepted.push(sent);
      return (await rules.accept?.(sent)) ?? "250 2.0.0 OK";
    },
    QUIT: () => "221 Bye",
  };
  say("220 ready");
  for (let line = await next(); line !== undefined; line = await next()) {
    const [command, ...given] = line.split(" ");
    say((await commands[command]?.(...given)) ?? "502 5.5.1 Unrecognized command");
  }
}

/** Adds the servers to the rules' `settings`. A test may change the rules later, and reads the `accepted` e-mails. */
async function start(mail, rules) {
  const portOf = (serve) =>
    listen(createServer({ noDelay: true }, (client) => serve(mail, rules, client).catch(() => client.destroy())));
  Object.assign(rules.settings, { smtp_port: await portOf(serveSmtp), smtp_security: "plain", per_minute: 6_000 });
  if (rules.imapSignIn) Object.assign(rules.settings, { imap_port: await portOf(serveImap), imap_security: "plain" });
  return Object.assign(rules, { accepted: [] });
}

const byOauth = (mail, provider, person) => ({
  settings: { provider, sign_in: "oauth", client_id: "desk", authorize_url: mail.token_url, token_url: mail.token_url },
  credentials: { client_secret: mail.password, refresh_token: person },
});

/** A Google Workspace account, whose SMTP server has the rules of Google's relay too. */
export function google(mail, account = {}) {
  const tail = "a1sm2953939plk.484 - gsmtp";
  return start(mail, {
    ...byOauth(mail, "google", SUPPORT),
    mechanisms: "PLAIN XOAUTH2",
    tokenChallenge: '{"status":"400","schemes":"Bearer"}',
    imapSignIn({ user, owner, secret }) {
      if (secret === mail.password) return "NO [ALERT] Application-specific password required (Failure)";
      if (user !== owner) return "NO [AUTHENTICATIONFAILED] Invalid credentials (Failure)";
      return account.isImapOff && "NO [ALERT] IMAP access is disabled for your domain. (Failure)";
    },
    greeting: (name) =>
      account.isRelay &&
      ["[127.0.0.1]", "localhost"].includes(name) &&
      `421 4.7.0 Try again later, closing connection. (EHLO) ${tail}`,
    smtpSignIn: ({ user, owner }) =>
      user !== owner && `535-5.7.8 Username and Password not accepted.\r\n535 5.7.8 ${tail}`,
    sender: () => account.isDomainUnknown && `550 5.7.0 Mail relay denied [192.0.2.1]. ${tail}`,
    content: () => account.isAtLimit && `550-5.4.5 Daily user sending limit exceeded.\r\n550 5.4.5 ${tail}`,
  });
}

/** A Microsoft 365 tenant. `person` has signed in. IMAP wants the mailbox's name, and SMTP the person's. */
export function microsoft(mail, tenant = {}, person = SUPPORT) {
  const hasRight = (owner, mailbox, isWithheld) =>
    owner === mailbox || (owner === MEMBER && mailbox === SUPPORT && !isWithheld);
  return start(mail, {
    ...byOauth(mail, "microsoft", person),
    mechanisms: "XOAUTH2",
    imapSignIn: ({ owner }) => !owner && "NO AUTHENTICATE failed.",
    imapCommand: (_, { user, owner }) =>
      !hasRight(owner, user, tenant.lacksFullAccess) && "BAD User is authenticated but not connected.",
    smtpSignIn({ user, owner }) {
      if (tenant.isSmtpOff)
        return "535 5.7.139 Authentication unsuccessful, SmtpClientAuthentication is disabled for the Tenant.";
      return user !== owner && "535 5.7.3 Authentication unsuccessful [AM0.outlook.test 08DCA18218166FB4]";
    },
    content({ login, from }) {
      if (tenant.isAtLimit) return `554 5.2.0 ${STORE_ERROR}:SubmissionQuotaExceededException`;
      if (tenant.isFull) return `554 5.2.2 mailbox full; ${STORE_ERROR}:QuotaExceededException`;
      const maySend = !tenant.lacksSendAs && hasRight(login.owner, from);
      return !maySend && `554 5.2.252 SendAsDenied; ${login.owner} not allowed to send as ${from};`;
    },
  });
}

/** The same with the right settings for a shared mailbox. */
export async function sharedMailbox(mail, tenant) {
  const service = await microsoft(mail, tenant, MEMBER);
  Object.assign(service.settings, { smtp_sign_in: "other_user", smtp_user: MEMBER });
  return service;
}

/** Amazon SES as the relay of a mailbox. It delivers to Postfix. */
export function ses(mail, account = {}) {
  return start(mail, {
    settings: { smtp_sign_in: "password", smtp_user: SES_LOGIN.user },
    credentials: { password: mail.password, smtp_password: SES_LOGIN.secret },
    mechanisms: "PLAIN",
    smtpSignIn: ({ user, secret }) =>
      (user !== SES_LOGIN.user || secret !== SES_LOGIN.secret) && "535 Authentication Credentials Invalid",
    content({ login, from, to }) {
      if (!login) return "530 Authentication required";
      if (account.lacksPolicy) return "554 Access denied: User `desk' is not authorized to perform `ses:SendRawEmail'";
      if (account.isAtLimit) return "454 Throttling failure: Daily message quota exceeded";
      const unverified = [...(account.isInSandbox ? to : []), ...(account.isDomainUnknown ? [from] : [])].join(", ");
      const check = "The following identities failed the check in region EU-WEST-1";
      return unverified && `554 Message rejected: Email address is not verified. ${check}: ${unverified}`;
    },
    async accept({ from, to, raw }) {
      const id = `0102017f71202927-${randomUUID()}-000000`;
      const replaced = raw.replace(/^Message-ID: .*/m, `Message-ID: <${id}@eu-west-1.amazonses.com>`);
      await mail.send({ from, to: to.join(), raw: replaced });
      return `250 Ok ${id}`;
    },
  });
}
