// A small published week in the future, for the tests of agents' schedules and requests.

import { company } from "../harness/company.js";
import { withOrganisation } from "../harness/organisation.js";

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;

const MONDAY = new Date().setUTCHours(0, 0, 0, 0) + (14 - ((new Date().getUTCDay() + 6) % 7)) * DAY_MS;

/** The date of a day, counted from the Monday of the week after next. */
export const date = (day) => new Date(MONDAY + day * DAY_MS).toISOString().slice(0, 10);
export const week = date(0);

/** A shift's period on such a day, from an hour in UTC. */
export function shift(day, hour, hours = 8.5) {
  const start = MONDAY + day * DAY_MS + hour * HOUR_MS;
  return { start, end: start + hours * HOUR_MS };
}

export const days = (first, last = first) => ({ first_day: date(first), last_day: date(last) });

/** Replaces a person's draft. */
export async function draft(planner, { agent }, periods) {
  const shifts = periods.map((period) => ({ period, breaks: null, is_locked: false }));
  const { rows } = await planner.call("planning/schedules/week", { week });
  const { version } = rows.find(({ member }) => member.agent === agent).draft;
  await planner.call("planning/schedules/save", { week, agent, version, shifts });
}

export async function publish(planner) {
  const { version } = await planner.call("planning/schedules/changes", { week });
  await planner.call("planning/schedules/publish", { week, version });
}

export const ownWeek = (person) => person.call("my-week", { week });
export const ownShifts = async (person) =>
  (await ownWeek(person)).week.days.flatMap(({ shifts }) => shifts.map(({ period }) => period));

/** Ana works early on Monday and Tuesday. Ben works late on Monday, and on Thursday. */
export async function draftedCompany(account) {
  const firm = withOrganisation(account, await company(account));
  const [ana, ben] = await Promise.all([firm.agent("Ana"), firm.agent("Ben")]);
  await draft(firm.admin, ana, [shift(0, 6), shift(1, 6)]);
  await draft(firm.admin, ben, [shift(0, 14), shift(3, 9)]);
  return { ...firm, ana, ben };
}

export async function publishedCompany(account) {
  const firm = await draftedCompany(account);
  await publish(firm.admin);
  return firm;
}
