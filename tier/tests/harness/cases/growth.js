// A centre on PostgreSQL whose cases grow, while one agent's own rows stay the same.

import { company, setUp } from "../company.js";
import { postgres, serve } from "../processes.js";
import { DAY_MS, simulatedMailbox } from "./company.js";

const STATES = ["open", "pending", "on_hold", "solved", "closed"];
/** The built-in views that her screen counts. */
export const COUNTED = [
  { is_in_inbox: true },
  { is_waiting: true },
  { is_mine: true },
  { is_followed: true },
  { due_within_minutes: 60 },
  { states: ["pending"] },
  { states: ["on_hold"] },
  {},
  { states: ["solved"] },
  { removal: "spam" },
];
const OWN_CASES = 300;

async function databaseWithStatistics() {
  const database = await postgres();
  await database.sql(
    "ALTER SYSTEM SET shared_preload_libraries = 'pg_stat_statements'",
    "CREATE EXTENSION pg_stat_statements",
  );
  await database.stop();
  await database.start();
  return database;
}

export async function growingCentre() {
  const database = await databaseWithStatistics();
  const server = await serve({ args: ["--store", database.url, "--web-limits", "user_calls=1000000"] });
  const firm = await company(await setUp(server.web, await server.link()));
  const [ana, touchpoint, now] = [await firm.agent("Ana", [firm.support]), await simulatedMailbox(firm), Date.now()];
  await firm.admin.call("settings/save", { settings: { own_history: true } });
  const imported = (at) => ({
    external_id: `${at}`,
    state: at % 3 ? "closed" : "pending",
    customer_email: `customer${at}@example.com`,
    created_at: now - DAY_MS,
    queue: firm.support,
    messages: [{ sent_at: now - DAY_MS, author: "customer", text: "Where is my order?" }],
  });
  for (let from = 0; from < OWN_CASES; from += 100) {
    const cases = Array.from({ length: 100 }, (_, at) => imported(from + at));
    await firm.admin.call("cases/import", { touchpoint, cases });
  }
  await database.sql(`UPDATE support_case SET owner = '${ana.agent}' WHERE number % 2 = 0`);

  let others = 0;
  /** Adds cases of 300 other queues and 5,000 other agents. One in twenty is unsolved, and one in fifty is spam. */
  async function growTo(count) {
    const [isUnsolved, isSpam] = ["(n * 7919) % 100 < 5", "(n * 7919) % 100 > 97"];
    const values = {
      id: "'other-' || lpad(n::text, 9, '0')",
      contact: "'contact-' || lpad(n::text, 9, '0')",
      number: "100000 + n",
      external_id: "''",
      state: `CASE WHEN ${isUnsolved} THEN 'open' ELSE 'solved' END`,
      is_waiting: `CASE WHEN ${isUnsolved} THEN 1 ELSE 0 END`,
      removal: `CASE WHEN ${isSpam} THEN 'spam' ELSE '' END`,
      removed_at: `CASE WHEN ${isSpam} THEN ${now} - n END`,
      queue: "'queue_1_x' || n % 301",
      owner: "'agent_1_x' || n % 4999",
      state_since: `${now} - n * 1000`,
      closes_at: `${now + DAY_MS}`,
      timer_at: "NULL",
    };
    const names =
      "SELECT string_agg(column_name, ',') FROM information_schema.columns WHERE table_name = 'support_case'";
    const columns = (await database.sql(names)).trim().split(",");
    await database.sql(
      `INSERT INTO support_case (${columns}) SELECT ${columns.map((name) => values[name] ?? `original.${name}`)}
        FROM generate_series(${others + 1}::bigint, ${count}) n, (SELECT * FROM support_case WHERE external_id = '1') original`,
      "VACUUM ANALYZE support_case",
    );
    others = count;
  }

  /** The buffers that a request's statements on cases have used. */
  async function buffersOf(request) {
    await database.sql("SELECT pg_stat_statements_reset()");
    await request();
    const used = "SELECT SUM(shared_blks_hit + shared_blks_read) FROM pg_stat_statements";
    return Number(await database.sql(`${used} WHERE query LIKE '%FROM (SELECT k.id FROM support_case k%'`));
  }

  const list = (user, filter) => () => user.call("cases", { filter, order: "priority" });
  const requests = {
    "her counts": () => ana.call("cases/count", { filters: COUNTED }),
    "her count of spam": () => ana.call("cases/count", { filters: [{ removal: "spam" }] }),
    "her unsolved cases": list(ana, {}),
    "her solved cases": list(ana, { states: ["solved"] }),
    "all her cases": list(ana, { states: STATES }),
    "all cases of her queue": list(firm.admin, { states: STATES, queues: [firm.support] }),
    "all cases that she owns": list(firm.admin, { states: STATES, owners: [ana.agent] }),
  };
  return { growTo, buffersOf, requests };
}
