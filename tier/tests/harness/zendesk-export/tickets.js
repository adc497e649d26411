// Tickets. A record has the `ticket` as the API shows it, and the function `comments`, which makes its thread.

import { seeded } from "../automations/mock-service.js";
import { commentTime, firstText, thread, via } from "./comments.js";
import { CUSTOM_FIELDS } from "./configuration.js";
import { BRAND, FIELD, FORM, GROUP, STATUS, SUPPORT_ADDRESS } from "./ids.js";
import { kindAt } from "./kinds.js";
import { customerId, USER } from "./people.js";
import { DAY, iso, secondsOf, table } from "./table.js";

const SUBJECTS = ["Where is my order", "Wrong amount on invoice", "Cannot sign in", "Return of a phone", "New address"];
const PRODUCTS = ["product_router", "product_phone", "product_subscription", null];
const TEAMS = [
  [USER.agent, GROUP.support],
  [USER.secondAgent, GROUP.billing],
  [USER.thirdAgent, GROUP.support],
];
const COMMON_TAGS = ["billing", "delivery", "returns", "vip", "waiting"];
const LETTERS = "0123456789DEGJKLMNPRVWXYZ";

/** Zendesk's encoded id cannot be worked out from the ticket's number. Real ones have ten or eleven characters. */
function encodedId(id) {
  const random = seeded(id);
  const letters = Array.from({ length: id % 2 ? 11 : 10 }, () => LETTERS[Math.floor(random() * LETTERS.length)]).join(
    "",
  );
  return `${letters.slice(0, 6)}-${letters.slice(6)}`;
}

export const customStatus = (status) => STATUS[status] ?? STATUS.solved;

/** A choice and a ticked box also put their tags on the ticket. */
export function fieldTags(fields) {
  const value = (id) => fields.find((field) => field.id === id).value;
  return [value(FIELD.product), value(FIELD.extras), value(FIELD.urgent) && "call_back"].flat().filter(Boolean);
}

export function tickets(data) {
  const { tickets: count, firstId, seed } = data.options;
  const step = (1000 * DAY) / (count + 10);
  const idAt = (index) => firstId + index + 3 * Math.floor(index / 20);
  const createdAt = (index) => data.opened + 100 * DAY + Math.floor(index * step);
  const statusAt = (index) => kindAt(index, data.options).status ?? "closed";
  const subjectAt = (index) => {
    const { subject = `${SUBJECTS[index % SUBJECTS.length]} (order ${70_000 + index})` } = kindAt(index, data.options);
    return subject;
  };

  /** What a ticket and its comments have in common. Related tickets have the requester of the earlier one. */
  function plan(index) {
    const kind = kindAt(index, data.options);
    const random = seeded(seed * 1_000_003 + index);
    const distance = kind.mergedInto ?? kind.mergedFrom ?? kind.follows ?? kind.followedBy ?? 0;
    const customer = Math.floor(seeded(seed + 31 * (index + Math.min(distance, 0)))() * data.customers);
    const [agent, group] = TEAMS[Math.floor(random() * TEAMS.length)];
    const other = index + distance;
    return {
      index,
      id: idAt(index),
      kind,
      group,
      agent: kind.agent ?? agent,
      requester: data.users.find(kind.requester ?? customerId(customer)),
      channel: kind.channel ?? (index % 7 === 6 ? "web" : "email"),
      count: kind.comments ?? 2 + Math.floor(random() * 4),
      created: createdAt(index),
      other: { ticket_id: idAt(other), subject: subjectAt(other) },
      mergedAt: createdAt(Math.max(index, other)) + 3600,
    };
  }

  function make(index, stamp) {
    const planned = plan(index);
    const { id, kind, requester, channel, other } = planned;
    const status = statusAt(index);
    const values = { [FIELD.product]: PRODUCTS[index % 4], [FIELD.urgent]: false, ...kind.fields };
    const fields = CUSTOM_FIELDS.map(([key]) => ({ id: FIELD[key], value: values[FIELD[key]] ?? null }));
    const tags = [...fieldTags(fields), ...(kind.tags ?? [COMMON_TAGS[index % COMMON_TAGS.length]])];
    if (index % 10 === 7) tags.push(`batch_${index}`);
    if (kind.mergedInto) tags.push("closed_by_merge");
    const isMerged = kind.mergedInto || kind.mergedFrom;
    // An account has no rating at all on the tickets from before it asked for them.
    const unrated =
      index % 12 === 11 ? null : { score: index % 3 === 1 && status === "closed" ? "offered" : "unoffered" };
    const ticket = {
      url: data.link(`tickets/${id}`),
      id,
      external_id: null,
      via: kind.follows
        ? { channel, source: { from: { ...other, channel: "email" }, to: {}, rel: "follow_up" } }
        : via(channel, requester),
      created_at: iso(planned.created),
      updated_at: iso(isMerged ? planned.mergedAt : commentTime(planned, planned.count)),
      generated_timestamp: stamp,
      type: index % 3 ? null : "question",
      subject: subjectAt(index),
      raw_subject: subjectAt(index),
      description: firstText(data, planned),
      priority: ["normal", null, "high", null, "low", null, "urgent"][index % 7],
      status,
      recipient: channel === "email" ? SUPPORT_ADDRESS : null,
      requester_id: requester.id,
      submitter_id: kind.onlyPrivate ? planned.agent : requester.id,
      assignee_id: planned.agent,
      organization_id: requester.organization_id,
      group_id: planned.group,
      collaborator_ids: kind.copied ? [...kind.copied, USER.lightAgent] : [],
      follower_ids: kind.copied ? [USER.lightAgent] : [],
      email_cc_ids: kind.copied ?? [],
      forum_topic_id: null,
      problem_id: kind.problem ? idAt(index + kind.problem) : null,
      has_incidents: false,
      is_public: !kind.onlyPrivate,
      due_at: kind.ticket?.type === "task" ? iso(planned.created + 7 * DAY) : null,
      tags: tags.sort(),
      custom_fields: fields,
      satisfaction_rating: kind.rating ? { id: 391_000_000_000 + index, ...kind.rating } : unrated,
      sharing_agreement_ids: [],
      custom_status_id: customStatus(status),
      encoded_id: encodedId(id),
      fields,
      followup_ids: kind.followedBy ? [other.ticket_id] : [],
      ticket_form_id: FORM,
      brand_id: BRAND.main,
      allow_channelback: false,
      allow_attachments: true,
      from_messaging_channel: false,
      ...kind.ticket,
    };
    if (kind.scrubbed) {
      const emptied = fields.map((field) => ({ id: field.id, value: field.id === FIELD.order ? "X" : null }));
      Object.assign(ticket, { subject: "SCRUBBED", raw_subject: "SCRUBBED", description: "X", tags: [] });
      Object.assign(ticket, { custom_fields: emptied, fields: emptied, via: via("api"), recipient: null });
      Object.assign(ticket, { assignee_id: null, group_id: null, organization_id: null, satisfaction_rating: null });
    }
    return {
      kind: kind.name,
      ticket,
      mergedInto: kind.mergedInto && other.ticket_id,
      comments: () => thread(data, planned),
    };
  }

  const made = table({
    count,
    idAt,
    indexOf: (id) => ((id - firstId) % 23 < 20 ? id - firstId - 3 * Math.floor((id - firstId) / 23) : -1),
    // Three tickets share each time, which is later than their `updated_at`, as after a change by the system.
    stampAt: (position) => Math.min(createdAt(position - (position % 3) + 12) + DAY, data.today - DAY),
    make,
  });
  const status = (index) => made.changed(index)?.ticket.status ?? statusAt(index);
  const updated = (index) =>
    made.changed(index) ? secondsOf(made.changed(index).ticket.updated_at) : createdAt(index);
  const isArchived = (index) => status(index) === "closed" && updated(index) < data.today - 120 * DAY;
  const isListed = (index) => status(index) !== "deleted" && !isArchived(index);
  return Object.assign(made, {
    make,
    listed: (byUpdate) => made.view(`listed ${byUpdate}`, isListed, byUpdate && ((a, b) => updated(a) - updated(b))),
    searchable: () => made.view("searchable", (index) => status(index) !== "deleted"),
    /** The deleted tickets that can still be restored. */
    deleted: () =>
      made.view("deleted", (index) => status(index) === "deleted" && !kindAt(index, data.options).scrubbed),
  });
}
