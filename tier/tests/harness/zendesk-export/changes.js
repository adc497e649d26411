// What people do in Zendesk between two imports.

import { commentId, via } from "./comments.js";
import { file } from "./files.js";
import { newOrganization, newUser, USER } from "./people.js";
import { iso, now } from "./table.js";
import { customStatus, fieldTags } from "./tickets.js";

export function required(record, what) {
  if (!record) throw new Error(`The stand-in has no ${what}. Use an id that it has given out.`);
  return record;
}

export function changes(data) {
  const touched = () => ({ updated_at: iso(now()) });

  function update(name, id, values) {
    const record = required(data[name].find(id), `${name} with the id ${id}`);
    data[name].put(data[name].indexOf(id), { ...record, ...values, ...touched() });
  }

  function add(name, make, values) {
    const index = data[name].length;
    data[name].put(index, { ...make(data, index, now()), ...values });
    return data[name].idAt(index);
  }

  function putTicket(record, { fields: values = {}, ...more }, comments = record.comments()) {
    const before = record.ticket;
    const fields = before.fields.map(({ id, value }) => ({ id, value: id in values ? values[id] : value }));
    const ownTags = before.tags.filter((tag) => !fieldTags(before.fields).includes(tag));
    const ticket = {
      ...before,
      fields,
      custom_fields: fields,
      tags: [...ownTags, ...fieldTags(fields)].sort(),
      custom_status_id: customStatus(more.status ?? before.status),
      raw_subject: more.subject ?? before.raw_subject,
      generated_timestamp: now(),
      ...touched(),
      ...more,
    };
    data.tickets.put(data.tickets.indexOf(ticket.id), { ...record, ticket, comments: () => comments });
  }

  function comment({ id, requester_id, assignee_id }, place, { text, public: isPublic = true, authorId, files = [] }) {
    const index = data.tickets.indexOf(id);
    const author = required(
      data.users.find(authorId ?? (isPublic ? requester_id : (assignee_id ?? USER.agent))),
      "such author",
    );
    const byMail = author.role === "end-user" && author.email;
    return {
      id: commentId(index, place),
      authorId: author.id,
      public: isPublic,
      text,
      time: now(),
      via: via(byMail ? "email" : "web", author),
      messageId: byMail ? `<${id}.${place}.${now()}@mail.customer.example>` : undefined,
      files: files.map(({ name, bytes }, number) => file(index, place, number, { name, bytes: Buffer.from(bytes) })),
    };
  }

  const recordOf = (id) => required(data.tickets.find(id), `ticket ${id}`);
  return {
    /** Unless `authorId` says otherwise, the requester writes a public comment, and the assignee a private one. */
    addComment(id, details) {
      const record = recordOf(id);
      const earlier = record.comments();
      const added = comment(record.ticket, earlier.length, details);
      putTicket(record, {}, [...earlier, added]);
      return added.id;
    },
    updateTicket: (id, values) => putTicket(recordOf(id), values),
    deleteTicket: (id) => putTicket(recordOf(id), { status: "deleted" }),
    addTicket({ text = "I have a new question.", files, requester_id = USER.customer, ...values } = {}) {
      const record = data.tickets.make(data.tickets.length, now());
      const { organization_id } = required(data.users.find(requester_id), `user ${requester_id}`);
      const first = comment({ id: record.ticket.id, requester_id }, 0, { text, files });
      const people = { requester_id, submitter_id: requester_id, organization_id, assignee_id: null };
      const start = { status: "new", description: text, created_at: iso(now()), via: first.via };
      putTicket(record, { ...people, ...start, satisfaction_rating: { score: "unoffered" }, ...values }, [first]);
      return record.ticket.id;
    },
    addUser: (values) => add("users", newUser, values),
    updateUser: (id, values) => update("users", id, values),
    addOrganization: (values) => add("organizations", newOrganization, values),
    updateOrganization: (id, values) => update("organizations", id, values),
    updateMacro(id, values) {
      const macro = required(
        data.macros.find((each) => each.id === id),
        `macro ${id}`,
      );
      Object.assign(macro, { raw_title: values.title ?? macro.title }, values, touched());
    },
    updateArticle(id, { title, body, draft, ...values }, locale) {
      const article = required(
        data.helpCentre.articles.find((each) => each.id === id),
        `article ${id}`,
      );
      const code = locale ?? article.source_locale;
      const text = required(
        data.helpCentre.translations.find((each) => each.source_id === id && each.locale === code),
        `translation into ${code}`,
      );
      const edited = { title: title ?? text.title, body: body ?? text.body, draft: draft ?? text.draft };
      Object.assign(text, edited, touched());
      Object.assign(article, values, touched());
      if (code === article.source_locale) Object.assign(article, edited, { name: edited.title, edited_at: iso(now()) });
    },
  };
}
