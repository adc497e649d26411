// The lists and single records of Zendesk Support. A route is a path, the lowest role, a scope's resource and a function.

import { Answer } from "../automations/mock-service.js";
import { NOT_FOUND } from "../automations/zendesk-account.js";
import { shownComment } from "./comments.js";
import { byOffset, paged, reversed } from "./paging.js";
import { identities, newUser, USER } from "./people.js";
import { iso, now } from "./table.js";

export function found(record) {
  if (!record) throw NOT_FOUND;
  return record;
}

/** While Zendesk counts a large account again, it gives 100,000 and no time. The stand-in does so above that number. */
const counted = ({ length }) => ({
  count: {
    value: Math.min(length, 100_000),
    refreshed_at: length > 100_000 ? null : iso(now()).replace("Z", "+00:00"),
  },
});
const existing = (table, ids) => [...new Set(ids)].map((id) => table.find(id)).filter(Boolean);
const isDescending = (query) => query.get("sort")?.startsWith("-") || query.get("sort_order") === "desc";

/** Turns the records under `tickets` into what the API shows, with the sideloads that were asked for. */
export function withTickets(data, { includes }, page) {
  const tickets = page.tickets.map(({ ticket, comments }) =>
    includes("comment_count") ? { ...ticket, comment_count: comments().length } : ticket,
  );
  const ids = (...names) => tickets.flatMap((ticket) => names.flatMap((name) => ticket[name] ?? []));
  const shown = { ...page, tickets };
  if (includes("users"))
    shown.users = existing(data.users, ids("requester_id", "submitter_id", "assignee_id", "collaborator_ids"));
  if (includes("organizations")) shown.organizations = existing(data.organizations, ids("organization_id"));
  if (includes("groups")) shown.groups = data.groups.filter(({ id }) => ids("group_id").includes(id));
  return shown;
}

export function withIdentities(data, { includes }, page) {
  return includes("identities") ? { ...page, identities: page.users.flatMap((user) => identities(data, user)) } : page;
}

export function supportRoutes(data) {
  const list = (name, key) => (request) => paged(request, name, data[key]);
  const groups = (query) => data.groups.filter(({ deleted }) => !deleted || query.get("exclude_deleted") === "false");

  function users(query) {
    const asked = [...query.getAll("role"), ...query.getAll("role[]")];
    const roles = ["end-user", "agent", "admin"].filter((role) => !asked.length || asked.includes(role));
    return data.users.view(roles.join(), (index) => roles.includes(data.users.roleAt(index)));
  }

  function ticket(id) {
    const record = data.tickets.find(id);
    return found(record?.ticket.status !== "deleted" && record);
  }

  function manyUsers(request) {
    const ids = (request.query.get("ids") ?? "").split(",");
    if (ids.length > 100) {
      throw new Answer(400, {
        error: "TooManyValues",
        description: "Parameter ids cannot specify more than 100 values",
        max_count: 100,
      });
    }
    const shown = existing(data.users, ids).filter(
      ({ active }) => active || request.query.get("include_deleted") === "true",
    );
    return withIdentities(data, request, byOffset(request, "users", shown));
  }

  function tickets(request) {
    const { query } = request;
    const listed = data.tickets.listed(
      (query.get("sort") ?? query.get("sort_by"))?.endsWith("updated_at") || undefined,
    );
    return withTickets(data, request, paged(request, "tickets", isDescending(query) ? reversed(listed) : listed));
  }

  function comments(request, id) {
    const all = ticket(id).comments();
    const page = paged(request, "comments", isDescending(request.query) ? reversed(all) : all);
    if (request.includes("users"))
      page.users = existing(
        data.users,
        page.comments.map(({ authorId }) => authorId),
      );
    const withPictures = request.query.get("include_inline_images") === "true";
    return { ...page, comments: page.comments.map((comment) => shownComment(data, comment, withPictures)) };
  }

  /** A problem's incident is always the ticket after it. */
  function incidents(request, id) {
    const problem = ticket(id).ticket.id;
    const index = data.tickets.indexOf(problem) + 1;
    const next = index < data.tickets.length ? [data.tickets.at(index)] : [];
    const own = next.filter(({ ticket }) => ticket.problem_id === problem);
    return withTickets(data, request, paged(request, "tickets", own));
  }

  /** It knows only the search for all tickets, which includes the archived ones. */
  function searchCount({ query }) {
    if (query.get("query") !== "type:ticket")
      throw new Answer(422, { error: "invalid", description: "Invalid search" });
    return { count: data.tickets.searchable().length };
  }

  function deletedTickets(request) {
    const page = paged(request, "deleted_tickets", data.tickets.deleted());
    const actor = { id: USER.admin, name: data.users.find(USER.admin).name };
    const shown = ({ ticket: { id, subject, description, updated_at } }) => ({
      id,
      subject,
      description,
      actor,
      deleted_at: updated_at,
      previous_state: "open",
    });
    return { ...page, deleted_tickets: page.deleted_tickets.map(shown) };
  }

  /** Zendesk lists only the popular tags of the last 60 days, so the list lacks many that tickets have. */
  function tags(request) {
    const counts = new Map();
    const recent = reversed(data.tickets.listed());
    for (let place = 0; place < Math.min(recent.length, 2000); place++) {
      const { tags, updated_at } = recent.at(place).ticket;
      if (updated_at >= iso(now() - 60 * 86_400)) for (const tag of tags) counts.set(tag, (counts.get(tag) ?? 0) + 1);
    }
    return paged(
      request,
      "tags",
      [...counts].map(([name, count]) => ({ name, count })).sort((a, b) => b.count - a.count),
    );
  }

  /** Another agent's personal macros are listed only for an administrator who asks for those of all agents. */
  function macros(request, onlyActive) {
    const { query, caller } = request;
    const [active, access] = [onlyActive ? "true" : query.get("active"), query.get("access")];
    const isVisible = ({ restriction }) => {
      if (restriction?.type !== "User") return access !== "personal" && access !== "agents";
      if (access === "agents") return caller.role === "admin";
      return restriction.id === caller.id && access !== "shared" && access !== "account";
    };
    return paged(
      request,
      "macros",
      data.macros.filter((macro) => isVisible(macro) && (!active || `${macro.active}` === active)),
    );
  }

  /** Without valid credentials this still answers 200, with a user who has no id. */
  function me({ caller }) {
    const nobody = {
      id: null,
      url: null,
      name: "Anonymous user",
      email: "invalid@example.com",
      created_at: null,
      updated_at: null,
      verified: false,
    };
    const user = caller ? data.users.find(caller.id) : { ...newUser(data, 0, 0), ...nobody };
    return { user: { ...user, authenticity_token: "not-used-by-the-api" } };
  }

  return [
    ["tickets/(\\d+)/comments", "agent", "tickets", comments],
    [
      "tickets/(\\d+)",
      "agent",
      "tickets",
      (request, id) => {
        const {
          tickets: [shown],
          ...sideloads
        } = withTickets(data, request, { tickets: [ticket(id)] });
        return { ticket: shown, ...sideloads };
      },
    ],
    ["tickets", "agent", "tickets", tickets],
    ["tickets/count", "agent", "tickets", () => counted(data.tickets.listed())],
    ["tickets/(\\d+)/incidents", "agent", "tickets", incidents],
    ["search/count", "agent", "", searchCount],
    ["deleted_tickets", "admin", "tickets", deletedTickets],
    ["users/me", "anyone", "users", me],
    [
      "users",
      "agent",
      "users",
      (request) => withIdentities(data, request, paged(request, "users", users(request.query))),
    ],
    ["users/count", "agent", "users", ({ query }) => counted(users(query))],
    ["users/show_many", "agent", "users", manyUsers],
    ["users/(\\d+)", "agent", "users", (_, id) => ({ user: found(data.users.find(id)) })],
    [
      "users/(\\d+)/identities",
      "agent",
      "users",
      (request, id) => paged(request, "identities", identities(data, found(data.users.find(id)))),
    ],
    [
      "organizations",
      "agent",
      "organizations",
      (request) => paged(request, "organizations", data.organizations.listed()),
    ],
    ["organizations/count", "agent", "organizations", () => counted(data.organizations.listed())],
    [
      "organizations/(\\d+)",
      "agent",
      "organizations",
      (_, id) => {
        const organization = data.organizations.find(id);
        return { organization: found(!organization?.deleted_at && organization) };
      },
    ],
    ["groups", "agent", "", (request) => paged(request, "groups", groups(request.query))],
    ["groups/count", "agent", "", ({ query }) => counted(groups(query))],
    ["groups/(\\d+)", "agent", "", (_, id) => ({ group: found(data.groups.find((group) => group.id === Number(id))) })],
    ["group_memberships", "agent", "", list("group_memberships", "groupMemberships")],
    ["custom_roles", "agent", "", () => ({ custom_roles: data.customRoles })],
    ["brands", "agent", "", list("brands", "brands")],
    ["locales", "anyone", "", (request) => byOffset(request, "locales", data.locales)],
    ["account/settings", "agent", "", () => ({ settings: data.settings })],
    ["ticket_fields", "agent", "", list("ticket_fields", "ticketFields")],
    ["user_fields", "agent", "", list("user_fields", "userFields")],
    ["organization_fields", "agent", "", list("organization_fields", "organizationFields")],
    ["tags", "agent", "", tags],
    ["macros(/active)?", "agent", "macros", macros],
  ];
}
