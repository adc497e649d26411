// The incremental exports, which alone have archived and deleted records. Only administrators may read them.

import { Answer } from "../automations/mock-service.js";
import { USER } from "./people.js";
import { withIdentities, withTickets } from "./routes.js";
import { now } from "./table.js";

const invalid = (error, description) => new Answer(400, { error, description });

export function exportRoutes(zendesk) {
  const data = zendesk.account;

  function startTime(query) {
    if (!/^\d+$/.test(query.get("start_time") ?? "")) throw invalid("InvalidValue", "start_time must be a Unix time");
    const [time, { recentSeconds }] = [Number(query.get("start_time")), zendesk.limits];
    if (time > now() - recentSeconds)
      throw invalid("StartTimeTooRecent", `start_time must be more than ${recentSeconds} seconds ago`);
    return time;
  }

  /** A page from a position. With `wholeSeconds` it grows until it has passed the second in which it starts. */
  function read(table, from, query, wholeSeconds) {
    const size = Math.min(Math.max(Number.parseInt(query.get("per_page"), 10) || 1000, 1), zendesk.limits.exportPage);
    const entries = [];
    for (const entry of table.exported(from, now() - zendesk.limits.recentSeconds)) {
      const isStuck = wholeSeconds && entries[0]?.stamp === entries.at(-1)?.stamp;
      if (entries.length >= size && !isStuck) return { entries, end_of_stream: false };
      if (query.get("exclude_deleted") !== "true" || entry.record.kind !== "scrubbed") entries.push(entry);
    }
    return { entries, end_of_stream: true };
  }

  /** An empty page has no cursor, so a client has to keep its last one. */
  function byCursor({ query, link }, name) {
    const given = query.get("cursor");
    const position =
      given &&
      Buffer.from(given, "base64")
        .toString()
        .match(/^\d+\.0\|\|(\d+)\|$/)?.[1];
    if (given && !position) throw invalid("InvalidPaginationParameter", "The cursor is not valid");
    const from = given ? Number(position) + 1 : data[name].positionAt(startTime(query));
    const { entries, end_of_stream } = read(data[name], from, query, false);
    const last = entries.at(-1);
    const cursor = last ? btoa(`${last.stamp}.0||${last.position}|`) : null;
    return {
      [name]: entries.map(({ record }) => record),
      after_url: cursor && link({ start_time: undefined, cursor }),
      before_url: null,
      after_cursor: cursor,
      before_cursor: null,
      end_of_stream,
    };
  }

  /** The next page starts at this one's last second, and so repeats the records of that second. */
  function byTime({ query, link }, name) {
    const { entries, end_of_stream } = read(data[name], data[name].positionAt(startTime(query)), query, true);
    const end_time = entries.at(-1)?.stamp ?? null;
    return {
      [name]: entries.map(({ record }) => record),
      next_page: end_time && link({ start_time: end_time }),
      count: entries.length,
      end_of_stream,
      end_time,
    };
  }

  /** Only the export says whether a deleted user is gone for good. */
  function users(request, cursor) {
    const page = either(request, "users", cursor);
    const shown = (user) => (user.active ? user : { ...user, permanently_deleted: user.id === USER.erased });
    return withIdentities(data, request, { ...page, users: page.users.map(shown) });
  }

  const either = (request, name, cursor) => (cursor ? byCursor : byTime)(request, name);
  return [
    [
      "incremental/tickets(/cursor)?",
      "admin",
      "",
      (request, cursor) => withTickets(data, request, either(request, "tickets", cursor)),
    ],
    ["incremental/users(/cursor)?", "admin", "", users],
    [
      "incremental/organizations",
      "admin",
      "",
      (request) => {
        const page = byTime(request, "organizations");
        return { ...page, organizations: page.organizations.map((each) => ({ deleted_at: null, ...each })) };
      },
    ],
  ];
}
