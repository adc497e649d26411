// A stand-in for the parts of Zendesk that an import reads. It follows Zendesk's documents and recorded answers, and
// knows nothing of the importer.
//
//   const zendesk = await zendeskExport({ tickets: 60, limits: { recentSeconds: 0 } });
//   // Import from `zendesk.url` with `zendesk.credentials.token`, then compare:
//   for (const id of zendesk.ticketIds()) zendesk.truth(id);
//   zendesk.change.addComment(1001, { text: "One more thing." });
//
// Its servers stop with `cleanUp` of `../processes.js`.

import { access } from "./access.js";
import { account } from "./account.js";
import { changes } from "./changes.js";
import { startFileHost } from "./files.js";
import { replyMail } from "./reply-mail.js";
import { startServer } from "./server.js";
import { totals, truth } from "./truth.js";

/**
 * @param {object} [options]
 * @param {number} [options.tickets] How many there are, deleted ones included. 60 have every kind in `kinds.js`.
 * @param {number} [options.seed]
 * @param {number} [options.firstId] The first ticket, which is open and came by e-mail. Later ids have gaps.
 * @param {boolean} [options.veryLongThread] Gives one ticket in 6,000 (the first is among the first 60) 520 comments.
 * @param {boolean} [options.hugeFile] Gives one ticket a file of 51 MiB.
 * @param {object} [options.limits] See `limits` below.
 * @param {object} [options.faults] See `faults` below.
 * @param {Function} [options.onRequest] See `onRequest` below.
 *
 * The result has these members. A test may change `limits`, `faults` and `onRequest` at any time.
 *
 * - `url`, `fileHost.url`: the two servers.
 * - `credentials`: the bearer tokens `token` (an administrator's), `agentToken`, `endUserToken` and `narrowToken`
 *   (only `tickets:read`); `clientId` and `clientSecret`; `email` and `apiToken`. `expireTokens()` ends the tokens
 *   that the client was given, and `secrets()` lists every secret, to search logs and headers for.
 * - `limits`: `requests` (unlimited; Zendesk's plans have 200 to 2,500) and `exports` (10) in each `windowMs`
 *   (60,000); `exportPage` (1,000), the largest page of an export; `tokenSeconds` (1,800); and `recentSeconds` (60),
 *   for which the exports hide a change. With 0, later changes appear at once.
 * - `faults`: chances from 0 to 1 of `500`, `502`, `503`, `html` (a proxy's error page), `cut` and `truncated`, at
 *   both servers. `failNext(...faults)` gives these to the next requests.
 * - `onRequest({ number, method, path, query, headers })`: is awaited before each answer of the API, and may return
 *   a fault's name.
 * - `unknownSubdomain`: when set to true, every request is answered as for an account that does not exist.
 * - `seen`: `count`; `methods`, such as `{ GET: 90, POST: 1 }`; `paths`, counted with `N` for ids; `writes`, all but
 *   GETs and the token exchange; `limited`, the 429s; `early`, the requests that came before a Retry-After had
 *   passed (after 250 ms of grace); `faults`; and `requests`, the last 10,000.
 * - `fileHost`: `count`; `requests`, the last 10,000 with their `headers`; and `withCredentials`, those of all that
 *   had an Authorization, a cookie or a secret.
 * - `ticketIds()`: iterates over all ids. `idOf(kind)`: the first ticket of a kind in `kinds.js`.
 * - `truth(id)`: `{ id, kind, deleted, status, subject, tags, fields, requester, assignee, group, copied, rating,
 *   mergedInto, encodedId, createdAt, comments }`. A comment is `{ id, public, author, text, html, createdAt,
 *   messageId, files }`, a person `{ id, name, email, phone, role, active }`, and a file `{ name, type, size, inline,
 *   state, bytes }`, whose state is `present`, `gone`, `malware` or `redacted`.
 * - `totals()`: the counts in `truth.js`. It generates every ticket, which takes seconds for 100,000.
 * - `account`: `groups`, `ticketFields`, `macros`, `helpCentre.articles` and others, as the API shows them.
 * - `change`: `addComment(id, { text, public, authorId, files: [{ name, bytes }] })`, `updateTicket(id, { status,
 *   assignee_id, tags, fields: { [fieldId]: value }, … })`, `addTicket({ subject, text, … })`, `deleteTicket(id)`,
 *   `addUser({ name, email, … })`, `updateUser(id, { name, … })`, `addOrganization({ name, … })`,
 *   `updateOrganization(id, { … })`, `updateArticle(id, { title, body, draft }, locale)` and
 *   `updateMacro(id, { … })`. Other members have Zendesk's names. Those that add something return its id.
 * - `replyMail(id, { text, to, keeps })`: a customer's reply to a notification, as `{ from, headers, body, raw }`.
 */
export async function zendeskExport({ limits, faults = {}, onRequest, ...options } = {}) {
  const data = account({ tickets: 60, seed: 1, firstId: 1001, ...options });
  const zendesk = {
    account: data,
    limits: {
      requests: Number.POSITIVE_INFINITY,
      exports: 10,
      windowMs: 60_000,
      exportPage: 1000,
      tokenSeconds: 1800,
      recentSeconds: 60,
      ...limits,
    },
    faults,
    onRequest,
    unknownSubdomain: false,
    change: changes(data),
    *ticketIds() {
      for (let index = 0; index < data.tickets.length; index++) yield data.tickets.idAt(index);
    },
    idOf: (kind) => data.idOf(kind),
    truth: (id) => truth(data, id),
    totals: () => totals(data),
    replyMail: (id, details) => replyMail(truth(data, id), details),
  };
  const guard = access(zendesk);
  Object.assign(zendesk, { credentials: guard.credentials, expireTokens: guard.expire, secrets: guard.secrets });
  zendesk.fileHost = await startFileHost(zendesk);
  Object.assign(zendesk, await startServer(zendesk, guard));
  data.setUp(zendesk.url);
  return zendesk;
}
