// The kinds of tickets. Each run of 60 tickets starts with these, in this order, and goes on with ordinary ones.

import { BRAND, FIELD, GROUP } from "./ids.js";
import { USER } from "./people.js";

const RUN = 60;

/**
 * `every` keeps a costly kind to one run in so many. `ticket` and `fields` replace an ordinary ticket's values.
 * `mergedInto`, `mergedFrom`, `follows`, `followedBy` and `problem` are distances to a related ticket.
 */
export const KINDS = [
  { name: "open e-mail", status: "open", requester: USER.customer, comments: 3, subject: "My router keeps restarting" },
  { name: "new", status: "new", comments: 1, ticket: { assignee_id: null, group_id: null } },
  { name: "pending", status: "pending", every: 5 },
  { name: "on hold", status: "hold", every: 5, ticket: { type: "task", brand_id: BRAND.outlet } },
  { name: "solved", status: "solved" },
  { name: "long thread", comments: 130, every: 20 },
  { name: "second long thread", comments: 101, every: 50 },
  { name: "very long thread", comments: 520, every: 100, option: "veryLongThread" },
  { name: "long comment", length: 12_000, every: 5 },
  { name: "longest comment", length: 64_000, every: 20 },
  { name: "inline picture", files: [{ name: "screen.png", inline: true }], every: 2 },
  { name: "private comment", comments: 4, note: USER.lightAgent },
  {
    name: "files",
    files: [{ name: "invoice.pdf" }, { name: "Größe (1) 写真.png" }, { name: "invoice.pdf" }],
    every: 5,
  },
  { name: "protected file", files: [{ name: "contract.pdf", needsCredentials: true }], every: 2 },
  { name: "gone file", files: [{ name: "lost.pdf", state: "gone" }], every: 10 },
  { name: "malware", files: [{ name: "offer.zip", state: "malware" }], every: 10 },
  { name: "redacted file", files: [{ name: "redacted.txt", state: "redacted", size: 0 }], every: 10 },
  { name: "empty file", files: [{ name: "empty.txt", size: 0 }], every: 10 },
  { name: "huge file", files: [{ name: "dump.zip", size: 51 * 2 ** 20 }], every: 2 ** 30, option: "hugeFile" },
  { name: "people in copy", comments: 5, copied: [USER.twoAddresses, USER.phoneOwner] },
  { name: "caller", requester: USER.caller, channel: "voice", comments: 2 },
  { name: "no address", requester: USER.unreachable, channel: "chat" },
  { name: "deleted requester", requester: USER.deleted },
  { name: "erased requester", requester: USER.erased, channel: "web" },
  { name: "former agent", agent: USER.formerAgent, comments: 4 },
  { name: "deleted agent", agent: USER.deletedAgent, comments: 4 },
  { name: "deleted group", ticket: { group_id: GROUP.deleted } },
  {
    name: "removed choice",
    fields: { [FIELD.product]: "product_fax", [FIELD.extras]: ["extra_gift", "extra_engraving"] },
  },
  {
    name: "all fields",
    ticket: { external_id: "shop-7731" },
    fields: {
      [FIELD.product]: "product_phone",
      [FIELD.extras]: ["extra_insurance", "extra_express"],
      [FIELD.urgent]: true,
      [FIELD.delivery]: "2024-02-29",
      [FIELD.quantity]: "12",
      [FIELD.refund]: "49.90",
      [FIELD.order]: "A-00417",
      [FIELD.details]: "Restarted it.\nChanged the cable.",
      [FIELD.serial]: "QX123456",
      [FIELD.retired]: "R/77",
    },
  },
  { name: "merged", mergedInto: 1 },
  { name: "merge target", mergedFrom: -1, status: "solved" },
  { name: "earlier merge target", mergedFrom: 1 },
  { name: "later merged", mergedInto: -1 },
  { name: "good rating", rating: { score: "good", comment: "Quick and kind. ¡Gracias!" } },
  {
    name: "bad rating",
    rating: { score: "bad", comment: "It took a week.", reason: "The issue took too long to resolve" },
  },
  { name: "followed up", followedBy: 1 },
  { name: "follow-up", follows: -1, channel: "web" },
  { name: "problem", ticket: { type: "problem", has_incidents: true } },
  { name: "incident", problem: -1, ticket: { type: "incident" } },
  {
    name: "non-Latin",
    requester: USER.japanese,
    subject: "請求書について 🙏",
    text: "請求書が届きません。Счёт не пришёл. لم تصل الفاتورة 🙂",
  },
  { name: "shared phone", requester: USER.phoneSharer },
  { name: "deleted", status: "deleted", every: 3 },
  { name: "scrubbed", status: "deleted", scrubbed: true, every: 3 },
  { name: "only private", channel: "api", comments: 2, onlyPrivate: true },
  { name: "no subject", subject: null, channel: "api" },
  { name: "system comment", comments: 4, note: -1 },
  { name: "private file", comments: 4, note: USER.agent, files: [{ name: "margins.txt" }], filesAt: 2, every: 5 },
  { name: "many tags", tags: ["año_2024", "返品", "area/north", "vip", "a-very-long-tag-".repeat(5)] },
  { name: "suspended requester", requester: USER.suspended, every: 5 },
];

const ORDINARY = { name: "ordinary" };
const WITH_FILE = { name: "small file", files: [{ name: "receipt.pdf" }] };

export function kindAt(index, options) {
  const kind = KINDS[index % RUN];
  const related = index + (kind?.mergedInto ?? kind?.mergedFrom ?? kind?.followedBy ?? 0);
  const occurs = kind && Math.floor(index / RUN) % (kind.every ?? 1) === 0 && (!kind.option || options[kind.option]);
  if (index >= options.tickets) return ORDINARY;
  if (occurs && related < options.tickets) return kind;
  return index % 5 === 4 ? WITH_FILE : ORDINARY;
}
