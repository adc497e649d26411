// A company with a regular morning of calls yesterday, whose replay can be worked out by hand.

import { company } from "../harness/company.js";
import { withOrganisation } from "../harness/organisation.js";
import { runSql } from "../harness/store/sql.js";

export const MINUTE_MS = 60_000;
export const YESTERDAY = new Date(Date.now() - 24 * 60 * MINUTE_MS).toISOString().slice(0, 10);
export const NINE = Date.parse(`${YESTERDAY}T09:00Z`);

/** Adds conversations of three minutes that start at regular times. Without an agent they are closed unanswered. */
export function addCalls(
  account,
  domain,
  { queue = "", agent = "", count, from, everyMs = 4 * MINUTE_MS, channel = "voice" },
) {
  const start = `${from} + i * ${everyMs}`;
  const answer = agent ? start : "NULL";
  const end = `${start} + ${3 * MINUTE_MS}`;
  runSql(
    account.server,
    `INSERT INTO leg (conversation, part, domain, channel, touchpoint, origin, priority, queue, agent, target_ms,
      waiting_at, offered_at, answered_at, contact_ended_at, ended_at, outcome)
    WITH RECURSIVE numbers (i) AS (SELECT CAST(0 AS BIGINT) UNION ALL SELECT i + 1 FROM numbers WHERE i + 1 < ${count})
    SELECT '${crypto.randomUUID()}-' || i, 1, '${domain}', '${channel}', '', 'inbound', 0, '${queue}', '${agent}', 20000,
      ${start}, ${answer}, ${answer}, ${end}, ${end}, '${agent ? "completed" : "closed"}' FROM numbers`,
  );
}

/** From 09:00 to 10:00, Ana and Ben took turns with 30 calls in Support. Cleo had two chats at once in Billing at 11:00. */
export async function companyWithPastCalls(account) {
  const firm = withOrganisation(account, await company(account));
  const { domain, support, billing } = firm;
  const people = [await firm.agent("Ana"), await firm.agent("Ben"), await firm.agent("Cleo", [billing])];
  const [ana, ben, cleo] = people.map(({ agent }) => agent);
  addCalls(account, domain, { queue: support, agent: ana, count: 15, from: NINE });
  addCalls(account, domain, { queue: support, agent: ben, count: 15, from: NINE + 2 * MINUTE_MS });
  addCalls(account, domain, {
    queue: billing,
    agent: cleo,
    count: 2,
    from: NINE + 120 * MINUTE_MS,
    everyMs: 0,
    channel: "chat",
  });
  const shifts = [ana, ben, cleo].map(
    (agent) => `('${agent}', -1, '${domain}', 1, 'available', '', ${NINE - MINUTE_MS}, ${NINE + 180 * MINUTE_MS})`,
  );
  runSql(
    account.server,
    `INSERT INTO presence (agent, number, domain, online, intent, reason, began_at, ended_at) VALUES ${shifts}`,
  );
  return Object.assign(firm, { ana, ben, cleo });
}
