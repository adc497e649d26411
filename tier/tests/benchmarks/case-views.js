// The time in which the views of the Cases screen and the next case open, on PostgreSQL with a large centre's cases.
// Usage: node tests/benchmarks/case-views.js [CASES [UNSOLVED]]

import { setTimeout as sleep } from "node:timers/promises";
import { needsBrowser } from "../harness/browser/chromium.js";
import { DAY_MS, simulatedMailbox } from "../harness/cases/company.js";
import { company, setUp } from "../harness/company.js";
import { allowEditing, body } from "../harness/mail/desk.js";
import { LOOPBACK, mailServer, needsMail } from "../harness/mail/servers.js";
import { addQueues } from "../harness/people.js";
import { cleanUp, postgres, serve, until } from "../harness/processes.js";

const CASES = Number(process.argv[2] ?? 1_000_000);
const UNSOLVED = Number(process.argv[3] ?? 50_000);
/** The other cases and conversations are copies of these, and share their texts. */
const ORIGINALS = 100;
const QUEUES = 20;
const RUNS = 11;
/** The pause between two clicks, in which a view gets its count. */
const READING_MS = 700;

/** Copies the originals of a table, with other values in some columns. `n` counts the copies. */
async function copy(database, table, values) {
  const names = await database.sql(
    `SELECT string_agg(column_name, ',') FROM information_schema.columns WHERE table_name = '${table}'`,
  );
  const columns = names.trim().split(",");
  await database.sql(`INSERT INTO ${table} (${columns})
    SELECT ${columns.map((name) => values[name] ?? `original.${name}`)}
    FROM generate_series(1::bigint, ${CASES - ORIGINALS}) n
    JOIN (SELECT *, row_number() OVER () - 1 AS place FROM ${table}) original ON place = n % ${ORIGINALS}`);
}

/** These come first of all. Unlike imported cases, they wait with a conversation. */
async function receiveUrgentMails(firm) {
  const mail = await mailServer();
  await mail.touchpoint(firm, { mode: { simplified: { queues: [firm.billing] } } });
  await mail.send(...Array.from({ length: RUNS + 1 }, (_, at) => ({ from: `ana+${at}@customer.test` })));
  const arrived = await until(async () => {
    const { rows } = await firm.admin.call("cases", { filter: { states: ["open"] }, order: "newest" });
    const mails = rows.filter(({ subject }) => subject === "Hello");
    return mails.length > RUNS && mails;
  });
  for (const { id } of arrived) await firm.admin.call("cases/update", { id, update: { priority: 100 } });
}

async function fillCentre() {
  const database = await postgres();
  const server = await serve({ args: [...LOOPBACK, "--store", database.url, "--web-limits", "user_calls=1000000"] });
  const firm = await company(await setUp(server.web, await server.link()));
  // Like a new queue, the mailbox's has nothing to fill in after a case.
  await firm.admin.call("Admin/ChangeQueue", { queue: firm.support, settings: {}, mask: ["dispositions"] });
  const queues = [...(await addQueues(firm.admin, QUEUES - 2)).values()];
  const ana = await firm.agent("Ana", [...new Set([firm.billing, ...queues])].slice(0, 3));
  const field = { entity: "case", label: "Topic", kind: "choice", choices: ["Billing", "Repair"] };
  await firm.admin.call("fields/save", { field });
  const now = Date.now();
  const cases = Array.from({ length: ORIGINALS }, (_, at) => ({
    external_id: `${at}`,
    subject: `Order ${at}`,
    state: "closed",
    customer_email: `customer${at}@example.com`,
    created_at: now - DAY_MS,
    queue: queues[at % QUEUES],
    fields: { topic: at % 3 ? "Billing" : "Repair" },
    messages: [{ sent_at: now - DAY_MS, author: "customer", text: "Where is my order?" }],
  }));
  const touchpoint = await simulatedMailbox(firm);
  await firm.admin.call("cases/import", { touchpoint, cases });

  // The unsolved cases are spread over the whole table, which is the worst order for reading them.
  const isUnsolved = `(n * 7919) % ${CASES} < ${UNSOLVED}`;
  const id = "'copy-' || lpad(n::text, 9, '0')";
  const createdAt = `${now} - (${CASES} - n) * 30000`;
  // No view shows the older solved cases, so their many customers need not exist.
  const contact = `CASE WHEN ${isUnsolved} OR n > ${CASES - UNSOLVED} THEN original.contact ELSE 'contact-' || n END`;
  // Otherwise the server would spend the whole run on a search index of the copies.
  await copy(database, "conversation", { id, case_id: id, contact, started_at: createdAt, is_indexed: "1" });
  await copy(database, "support_case", {
    id,
    conversation: id,
    contact,
    number: "100000 + n",
    external_id: "''",
    state: `CASE WHEN ${isUnsolved} THEN 'open' ELSE 'solved' END`,
    is_waiting: `CASE WHEN ${isUnsolved} AND n % 7 > 0 THEN 1 ELSE 0 END`,
    inboxes: `CASE WHEN ${isUnsolved} AND n % 7 > 0 THEN '["' || original.queue || '"]' ELSE '[]' END`,
    owner: `CASE WHEN n % 997 = 0 THEN '${ana.agent}' ELSE '' END`,
    priority: "n % 11",
    created_at: createdAt,
    state_since: createdAt,
    closes_at: `CASE WHEN NOT ${isUnsolved} THEN ${createdAt} + ${4 * DAY_MS} END`,
    due_at: `CASE WHEN ${isUnsolved} THEN ${now} + (n % 1000 - 100) * 600000 END`,
  });
  // A copy shares its thread with thousands of others, so it cannot be answered. These come before all copies.
  const urgent = cases.slice(0, RUNS + 1).map((one, at) => ({
    ...one,
    external_id: `urgent-${at}`,
    subject: `Urgent ${at}`,
    state: "open",
    queue: firm.billing,
    priority: 99,
  }));
  await firm.admin.call("cases/import", { touchpoint, cases: urgent });
  if (!needsMail.skip) await receiveUrgentMails(firm);
  await database.sql("VACUUM ANALYZE");
  return { admin: firm.admin, ana, queue: queues[0] };
}

/** The table's cells for a measurement that returns milliseconds. */
async function repeated(measure) {
  const times = [];
  while (times.length < RUNS) times.push(Math.round(await measure()));
  const sorted = times.toSorted((one, other) => one - other);
  return `${times[0]} | ${sorted[RUNS >> 1]} | ${sorted.at(-1)}`;
}

const timed = (call) =>
  repeated(async () => {
    const start = performance.now();
    await call();
    return performance.now() - start;
  });

/** In the page: the time from a click on a view until the frame that has its rows is drawn. */
async function clickView(id) {
  const table = document.querySelector(".case-rows");
  const firstRow = () => table.querySelector("td.subject a")?.href;
  const [former, start] = [firstRow(), performance.now()];
  await new Promise((resolve, reject) => {
    const observer = new MutationObserver(() => firstRow() !== former && resolve(observer.disconnect()));
    observer.observe(table, { childList: true, subtree: true });
    setTimeout(() => reject(new Error(`the view '${id}' has no rows of its own`)), 30_000);
    document.querySelector(`.case-views a[href*="view=${id}"]`).click();
  });
  await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  return performance.now() - start;
}

/** Each view is opened from another, whose first row differs. */
async function measureInBrowser(ana, admin) {
  for (const [name, user, view, other] of [
    ["all unsolved", admin, "unsolved", "solved"],
    ["solved", admin, "solved", "unsolved"],
    ["an agent's waiting cases", ana, "waiting", "all"],
  ]) {
    const page = await user.page("/cases");
    await page.locator("td.subject").first().waitFor();
    async function open() {
      await page.locator(`.case-views a[href*="view=${other}"]`).click();
      await sleep(READING_MS);
      const ms = await page.evaluate(clickView, view);
      await sleep(READING_MS);
      return ms;
    }
    console.log(`| in a browser: ${name} | ${await repeated(open)} |`);
    await page.close();
  }
}

/** In the page: the time from the next key until the frame that has another case's message and editor is drawn. */
function timeNextCase() {
  const number = () => document.querySelector(".head .case-number")?.textContent;
  const former = number();
  const isShown = () =>
    number() && number() !== former && document.querySelector(".message") && document.querySelector(".email-editor");
  window.nextCaseMs = (async () => {
    const start = await new Promise((resolve) =>
      addEventListener("keydown", ({ key, timeStamp }) => key === "Enter" && resolve(timeStamp), true),
    );
    await new Promise((resolve, reject) => {
      const observer = new MutationObserver(() => isShown() && resolve(observer.disconnect()));
      observer.observe(document.body, { childList: true, subtree: true, characterData: true });
      setTimeout(() => reject(new Error("no further case has opened")), 30_000);
    });
    await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
    return performance.now() - start;
  })();
}

async function measureNextCase(ana) {
  const page = allowEditing(await ana.page());
  await page.getByRole("button", { name: /^Take the next/ }).click();
  async function answer() {
    await body(page).click();
    await page.keyboard.type("It is on its way.");
    await sleep(READING_MS);
    await page.evaluate(timeNextCase);
    await page.keyboard.press("Control+Shift+Enter");
    return page.evaluate(() => window.nextCaseMs);
  }
  if (!needsMail.skip) {
    console.log(`| in a browser: send, solve and open the next e-mail | ${await repeated(answer)} |`);
    await answer();
  }
  console.log(`| in a browser: the same with imported cases | ${await repeated(answer)} |`);
}

try {
  const { admin, ana, queue } = await fillCentre();
  const views = [
    ["all unsolved, by priority", admin, {}, "priority"],
    ["all unsolved, by due time", admin, {}, "due"],
    ["all unsolved, page 100", admin, {}, "priority", 4_950],
    ["overdue", admin, { due_within_minutes: 0 }, "due"],
    ["one queue and one field", admin, { queues: [queue], fields: { topic: "Repair" } }, "priority"],
    ["solved", admin, { states: ["solved"] }, "latest_change"],
    ["closed", admin, { states: ["closed"] }, "latest_change"],
    ["a case's number", admin, { search: `${100_000 + CASES - 2 * ORIGINALS}` }, "priority"],
    ["an agent's waiting cases", ana, { is_waiting: true }, "priority"],
    ["an agent's inbox", ana, { is_in_inbox: true }, "priority"],
    ["an agent's own cases", ana, { is_mine: true }, "priority"],
  ];
  console.log(`${CASES} cases, ${UNSOLVED} of them open; ms of ${RUNS} runs for a page and its count`);
  console.log("| view | first | median | slowest |\n| --- | --- | --- | --- |");
  for (const [name, { call }, filter, order, offset] of views) {
    const open = async () => {
      const [{ rows }] = await Promise.all([
        call("cases", { filter, order, offset }),
        call("cases/count", { filters: [filter] }),
      ]);
      if (rows.length === 0) throw new Error(`the view '${name}' is empty`);
    };
    console.log(`| ${name} | ${await timed(open)} |`);
  }
  console.log(`| the backlog in Live | ${await timed(() => admin.call("cases/backlog"))} |`);
  if (!needsBrowser.skip) {
    await measureInBrowser(ana, admin);
    await measureNextCase(ana);
  }
} finally {
  await cleanUp();
}
