// The JSON of the tier. The Rust structures of the same names describe the fields.

type Fields = Record<string, string>;
/** A message of the cluster's API, or the values of a form. */
// biome-ignore lint/suspicious/noExplicitAny: the .proto files and the form's fields give the shape
type Json = any;
type Child = Node | string | number | false | null | undefined | Child[];
type Choice = [value: string, label: string];
type TextKey = keyof typeof import("./texts/en.js").staff;

interface Refusal {
  reason: string;
  message: string;
  about: string;
}

interface User {
  queues: string[];
  id: string;
  name: string;
  email: string;
  role: "agent" | "supervisor" | "administrator";
  agent: string;
  domains: string[];
  disabled: boolean;
}

interface Domain {
  id: string;
  name: string;
  settings: {
    preview: boolean;
    past_within_queues: boolean;
    priority_numbers: boolean;
    contact_link: string;
    country: string;
    reject_reasons: string[];
    retention_days: number;
    facts_retention_days: number;
  };
}

interface Resource {
  id: string;
  name: string;
  queues: string[];
  dispositions: string[];
  disposition_required: boolean;
  presence: string;
  online: boolean;
  deleted: boolean;
}

interface Directory {
  user: User;
  agent: string;
  domain: Domain;
  domains: Domain[];
  queues: Resource[];
  touchpoints: Resource[];
  apps: string[];
  public_url: string | null;
  now: number;
  version: string;
}

interface Summary {
  id: string;
  routing: string;
  root: string;
  name: string;
  unverified_name: string;
  visitor: number;
  subject: string;
  preview: string;
  channel: string;
  origin: "inbound" | "outbound" | "external";
  stage: "starting" | "queued" | "inbox" | "offered" | "assigned" | "transferring" | "wrapping" | "ended";
  owner: string;
  agent: string;
  agent_name: string;
  queue: string;
  queue_name: string;
  queues: string[];
  touchpoint: string;
  touchpoint_name: string;
  continues: string;
  priority: number;
  unread: number;
  idle: boolean;
  started_at: number;
  wrap_up_until: number | null;
  ended_at: number | null;
  ending: string;
  disposition: string;
}

interface Page {
  rows: Summary[];
  next: [number, string] | null;
}

interface Offer {
  id: string;
  routing: string;
  automatic: boolean;
  consult: boolean;
  transfer: boolean;
  left_ms: number;
  total_ms: number;
  summary: Summary | null;
}

interface DeskState {
  status: string;
  epoch: number;
  presence: string;
  offers: Offer[];
  work: Summary[];
  at: number;
}

interface Message {
  number: number;
  sent_at: number;
  sender_id: string;
  text: string;
  name?: string;
  event?: string;
  about?: number;
  author: "customer" | "agent" | "bot" | "system";
  kind: "text" | "earlier" | "notice" | "note" | "event";
  file?: { name: string; media_type: string; size: number };
}

/** A message on its way. */
interface Outgoing {
  id: string;
  text: string;
  file?: File;
  conversation?: string;
  note?: boolean;
  form?: Fields;
}

interface Details {
  subject: string;
  source_app: string;
  interaction_id: string;
  page: string;
  form: Fields;
  data: Fields;
}

interface ThreadNews {
  summary: Summary;
  details: Details;
  messages: Message[];
  open: boolean;
  delivered: number;
  read: number;
  problem?: Refusal;
}

interface Contact {
  id: string;
  name: string;
  unverified_name: string;
  visitor: number;
  link: string;
}

interface Address {
  kind: "id" | "email" | "phone";
  normal: string;
  typed: string;
}

/** An unreadable address has no normal form. */
interface Unattached extends Address {
  holder: Contact | null;
}

interface Card {
  contact: Contact;
  addresses: Address[];
  unattached?: Unattached[];
  held?: { properties: Fields; merged: (Contact & { may_split: boolean })[]; former: Summary[]; may_change: boolean };
}

/** A result of a search. The last has `more` if further contacts match. */
interface Match {
  contact: Contact;
  addresses: Address[];
  more?: boolean;
}

interface Template {
  id: string;
  collection: string;
  name: string;
  texts: { channel: string; language: string; text: string }[];
}

interface Field {
  name: string;
  label: string;
  /** A select's choices, if they may change: `refresh` reads them again. */
  current?: () => Choice[];
  type?:
    | "text"
    | "email"
    | "password"
    | "search"
    | "number"
    | "date"
    | "time"
    | "color"
    | "duration"
    | "checkbox"
    | "select"
    | "several"
    | "lines"
    | "textarea"
    | "rows";
  hint?: string;
  /** A line below the field, for values that are valid but may be a slip. */
  remark?: (values: Json) => string;
  required?: boolean;
  min?: number;
  max?: number;
  autocomplete?: string;
  choices?: Choice[];
  /** The fields of each row. */
  fields?: Field[];
  /** Shows the field only for some values of the others. */
  when?: (values: Json) => boolean;
}

/** A screen fills its element; the signal ends its timers and listeners. */
type View = (element: HTMLElement, path: string[], signal: AbortSignal) => void | Promise<void>;
