// The users and tickets of the stand-in for Zendesk, and the rules that a change must keep.

import { Answer } from "./mock-service.js";
import { rendered } from "./zendesk-comments.js";

const STATUSES = ["new", "open", "pending", "hold", "solved", "closed"];
const PRIORITIES = ["low", "normal", "high", "urgent"];
/** The fields of a ticket that hold an id, each with its list. */
const REFERENCES = { assignee_id: "users", group_id: "groups", brand_id: "brands", ticket_form_id: "ticket_forms" };
const COMMENT_BYTES_MAX = 65_535;
const METADATA_BYTES_MAX = 1024;
const PLACEHOLDER = /\{\{(.*?)\}\}|\{%.*?%\}/gs;

export const NOT_FOUND = new Answer(404, { error: "RecordNotFound", description: "Not found" });
const invalid = (field, description) =>
  new Answer(422, {
    error: "RecordInvalid",
    description: "Record validation errors",
    details: { [field]: [{ description }] },
  });
/** Zendesk's times have whole seconds. */
const stamp = () => new Date().toISOString().replace(/\.\d+/, "");

export function zendeskAccount() {
  let lastId = 9_000_000_000;
  const account = {
    users: [],
    groups: [],
    brands: [],
    ticket_forms: [],
    /** Adds a group, a brand or a form to its list. */
    add(list, name, more) {
      account[list].push({ id: ++lastId, name, ...more });
      return account[list].at(-1);
    },
    /** Each has its `audits`, and the `comments` among those. */
    tickets: [],
    /** The placeholders that were filled in. */
    filled: [],
    addUser(fields) {
      const user = { id: ++lastId, email: null, phone: null, role: "end-user", tags: [], user_fields: {}, ...fields };
      account.users.push(user);
      return user;
    },
    ticket(id) {
      const ticket = account.tickets[id - 1];
      if (!ticket) throw NOT_FOUND;
      return ticket;
    },
    createUser,
    create,
    update,
  };
  account.me = account.addUser({ name: "Integration", email: "integration@centre.test", role: "admin" });

  /** External ids are unique in any case, but a phone number may be shared (Users reference). */
  function createUser({ name, external_id, phone = null, role = "end-user" }) {
    if (!name?.trim()) throw invalid("name", "Name: is too short (minimum one character)");
    if (external_id && account.users.some((user) => user.external_id?.toLowerCase() === external_id.toLowerCase()))
      throw invalid("external_id", "External has already been taken");
    return account.addUser({ name, external_id, phone, role, isIndexed: false });
  }

  function requesterOf({ requester, requester_id }) {
    if (requester_id) {
      if (!account.users.some(({ id }) => id === Number(requester_id)))
        throw invalid("requester", "Requester: is invalid");
      return Number(requester_id);
    }
    if (!requester) return undefined;
    const { name, email } = typeof requester === "string" ? { email: requester } : requester;
    if (email !== undefined && !/^[^\s@<>]+@[^\s@<>]+\.\w+$/.test(email))
      throw invalid("requester", `Requester: Email: ${email} is not properly formatted`);
    const known = email && account.users.find((user) => user.email?.toLowerCase() === email.toLowerCase());
    if (!known && !name?.trim()) throw invalid("requester", "Requester: Name: is too short (minimum one character)");
    return (known || account.addUser({ name, email: email ?? null })).id;
  }

  function fill(text, ticket) {
    const values = { "ticket.id": ticket.id, "current_user.email": account.me.email };
    return text.replace(PLACEHOLDER, (placeholder, name) => {
      account.filled.push(placeholder);
      return values[name?.trim()] ?? "";
    });
  }

  function check({ status, priority, comment, metadata, custom_fields = [] }) {
    if (status !== undefined && !STATUSES.includes(status)) throw invalid("status", "Status: is not valid");
    if (priority != null && !PRIORITIES.includes(priority)) throw invalid("priority", "Priority: is not valid");
    if (Buffer.byteLength(comment?.html_body ?? comment?.body ?? "") > COMMENT_BYTES_MAX)
      throw invalid("base", "Comment: is too long");
    if (JSON.stringify(metadata ?? {}).length > METADATA_BYTES_MAX) throw invalid("base", "Metadata: is too long");
    if (!Array.isArray(custom_fields) || custom_fields.some(({ id }) => !/^\d+$/.test(id)))
      throw new Answer(400, { error: { title: "Invalid attribute", message: "Invalid parameter: custom_fields" } });
  }

  /** The whole write is refused. The answer is that of a published trial on a live account, of 31 August 2026. */
  function checkAssignment(ticket) {
    for (const [field, list] of Object.entries(REFERENCES))
      if (ticket[field] && !account[list].some(({ id }) => id === ticket[field])) throw invalid(field, "is invalid");
    if (ticket.status === "solved" && !ticket.assignee_id)
      throw invalid("base", "Assignee: is required when solving a ticket");
  }

  /** `additional_tags` is ignored: it is only for updates of many tickets. */
  function apply(ticket, given) {
    checkAssignment({ ...ticket, ...given });
    const before = JSON.stringify(ticket);
    ticket.requester_id = requesterOf(given) ?? ticket.requester_id;
    // The submitter defaults to the requester, and is the first comment's author (Tickets reference, "Requesters and
    // submitters").
    ticket.submitter_id ??= given.submitter_id ?? ticket.requester_id;
    const author_id = ticket.audits.length === 0 ? ticket.submitter_id : (given.comment?.author_id ?? account.me.id);
    for (const name of ["status", "priority", "external_id", ...Object.keys(REFERENCES)])
      if (name in given) ticket[name] = given[name];
    if ("subject" in given) ticket.subject = fill(given.subject ?? "", ticket).slice(0, 255);
    if (given.tags) ticket.tags = [...new Set(given.tags.flatMap((tag) => tag.toLowerCase().split(/[\s,]+/)))];
    for (const { id, value } of given.custom_fields ?? [])
      ticket.custom_fields = [
        ...ticket.custom_fields.filter((one) => one.id !== Number(id)),
        { id: Number(id), value },
      ];
    const { body, links } = rendered(given.comment);
    // An update that changes nothing leaves no audit, and so no metadata.
    if (!body && JSON.stringify(ticket) === before) return undefined;

    ticket.updated_at = stamp();
    // Zendesk documents custom metadata only for audits (Ticket Audits reference), so comments have none here.
    const metadata = { system: {}, custom: given.metadata ?? {} };
    const made = { author_id, created_at: ticket.updated_at };
    const audit = { id: ++lastId, ticket_id: ticket.id, events: [], metadata, ...made };
    ticket.audits.push(audit);
    if (body) {
      const comment = { id: ++lastId, type: "Comment", body: fill(body, ticket), public: given.comment.public ?? true };
      audit.events.push(comment);
      ticket.comments.push({ ...comment, links, plain_body: comment.body, audit_id: audit.id, ...made });
      ticket.description ??= comment.body;
    }
    return audit;
  }

  function create(given) {
    check(given);
    if (!rendered(given.comment).body) throw invalid("base", "Description: cannot be blank");
    const source = account.tickets[given.via_followup_source_id - 1];
    const closed = source?.status === "closed" ? source : undefined;
    const ticket = {
      id: account.tickets.length + 1,
      subject: closed?.subject ?? null,
      status: "new",
      priority: null,
      external_id: null,
      requester_id: closed?.requester_id ?? account.me.id,
      tags: closed?.tags ?? [],
      custom_fields: [],
      followup_ids: [],
      via: { channel: "api", source: closed ? { rel: "follow_up", from: { ticket_id: closed.id } } : { rel: null } },
      created_at: stamp(),
      audits: [],
      comments: [],
    };
    const audit = apply(ticket, given);
    closed?.followup_ids.push(ticket.id);
    account.tickets.push(ticket);
    return { ticket, audit };
  }

  function update(id, given) {
    const ticket = account.ticket(id);
    if (`${given.safe_update}` === "true" && Date.parse(given.updated_stamp) !== Date.parse(ticket.updated_at))
      throw new Answer(409, { error: "UpdateConflict", description: "Safe Update prevented the update" });
    if (ticket.status === "closed") throw invalid("status", "Status: closed prevents ticket update");
    check(given);
    if (given.status === "new" && ticket.status !== "new") throw invalid("status", "Status: cannot be reset to new");
    return { ticket, audit: apply(ticket, given) };
  }

  return account;
}
