// What an import should find, for tests to compare with.

import { required } from "./changes.js";
import { html } from "./comments.js";
import { bytesOf } from "./files.js";
import { iso } from "./table.js";

export function truth(data, ticketId) {
  const { kind, ticket, mergedInto, comments } = required(data.tickets.find(ticketId), `ticket ${ticketId}`);
  const person = (id) => {
    if (id === null) return null;
    const { name = "System", email = null, phone = null, role = null, active = false } = data.users.find(id) ?? {};
    return { id, name, email, phone, role, active };
  };
  const file = (each) => ({
    name: each.name,
    type: each.type,
    size: each.size,
    inline: each.inline,
    state: each.state,
    get bytes() {
      return each.state === "present" ? bytesOf(each) : null;
    },
  });
  const deleted = ticket.status === "deleted";
  const { score, comment = null } = ticket.satisfaction_rating ?? {};
  return {
    id: ticket.id,
    kind,
    deleted,
    status: ticket.status,
    subject: ticket.subject,
    tags: ticket.tags,
    fields: Object.fromEntries(ticket.fields.map(({ id, value }) => [id, value])),
    requester: person(ticket.requester_id),
    assignee: person(ticket.assignee_id),
    group: data.groups.find(({ id }) => id === ticket.group_id) ?? null,
    copied: ticket.email_cc_ids.map(person),
    rating: score === "good" || score === "bad" ? { score, comment } : null,
    mergedInto: mergedInto ?? null,
    encodedId: ticket.encoded_id,
    createdAt: ticket.created_at,
    comments: (deleted ? [] : comments()).map((each) => ({
      id: each.id,
      public: each.public,
      author: person(each.authorId),
      text: each.text,
      html: html(data, each),
      createdAt: iso(each.time),
      messageId: each.messageId ?? null,
      files: each.files.map(file),
    })),
  };
}

/** Deleted records count only where the name says so. `files` includes inline pictures and empty files. */
export function totals(data) {
  const sums = {
    tickets: 0,
    deletedTickets: 0,
    comments: 0,
    privateComments: 0,
    files: 0,
    fileBytes: 0,
    unavailableFiles: 0,
  };
  for (let index = 0; index < data.tickets.length; index++) {
    const { ticket, comments } = data.tickets.at(index);
    sums[ticket.status === "deleted" ? "deletedTickets" : "tickets"]++;
    for (const comment of ticket.status === "deleted" ? [] : comments()) {
      sums.comments++;
      if (!comment.public) sums.privateComments++;
      for (const { state, size } of comment.files) {
        sums[state === "present" ? "files" : "unavailableFiles"]++;
        if (state === "present") sums.fileBytes += size;
      }
    }
  }
  const people = { agents: 0, endUsers: 0, deletedUsers: 0 };
  for (let index = 0; index < data.users.length; index++) {
    const role = data.users.roleAt(index);
    if (role) people[role === "end-user" ? "endUsers" : "agents"]++;
    else people.deletedUsers++;
  }
  return {
    ...sums,
    ...people,
    organizations: data.organizations.listed().length,
    groups: data.groups.filter(({ deleted }) => !deleted).length,
    macros: data.macros.length,
    articles: data.helpCentre.articles.length,
  };
}
