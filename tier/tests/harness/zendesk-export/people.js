// Users, their identities and their organisations.

import { GROUP, ROLE } from "./ids.js";
import { DAY, iso, table } from "./table.js";

export const userId = (index) => 360_000_000_000 + 7 * index;
const organizationId = (index) => 370_000_000_000 + 3 * index;

const staff = (name, email, more) => ({
  name,
  email: `${email}@acme.example`,
  role: "agent",
  role_type: 0,
  custom_role_id: ROLE.staff,
  ticket_restriction: null,
  restricted_agent: false,
  default_group_id: GROUP.support,
  signature: `${name}\nAcme Support`,
  organization_id: null,
  ...more,
});
const SHARED_PHONE = "+34915550142";

const NAMED = {
  admin: staff("Olivia Marsh", "olivia", { role: "admin", role_type: 4, custom_role_id: ROLE.admin, moderator: true }),
  agent: staff("Tomás Vidal", "tomas", {
    alias: "Tom",
    last_login_at: "2024-03-01T08:00:00Z",
    two_factor_auth_enabled: false,
    details: "",
  }),
  secondAgent: staff("Priya Nair", "priya", { default_group_id: GROUP.billing }),
  thirdAgent: staff("Jonas Keller", "jonas", { locale: "de", locale_id: 8 }),
  lightAgent: staff("Lena Fox", "lena", { role_type: 1, custom_role_id: ROLE.light, only_private_comments: true }),
  suspendedAgent: staff("Sam Rowe", "sam", { suspended: true }),
  // An agent who leaves is usually made an end user, to free the seat.
  formerAgent: { name: "Frank Olsen", email: "frank@acme.example", suspended: true },
  deletedAgent: staff("Dora Quinn", "dora", { active: false, email: null }),
  customer: {
    name: "Marta Ibáñez",
    email: "marta@customer.example",
    phone: "+34600555011",
    shared_phone_number: false,
  },
  caller: { name: "Caller +1 (415) 555-0134", email: null, phone: "+14155550134", shared_phone_number: false },
  unreachable: { name: "Visitor 48213", email: null },
  deleted: { name: "Derek Stone", email: null, active: false },
  erased: {
    name: "Permanently Deleted User",
    email: null,
    active: false,
    organization_id: null,
    user_fields: {},
  },
  phoneOwner: { name: "Rosa Prieto", phone: SHARED_PHONE, shared_phone_number: false },
  phoneSharer: { name: "Luis Prieto", phone: SHARED_PHONE, shared_phone_number: true },
  japanese: { name: "山田 花子", locale: "ja", locale_id: 67 },
  twoAddresses: { name: "Nadia Haddad", phone: "555 0199 ext. 12", shared_phone_number: true, notes: "Prefers mail." },
  suspended: { name: "Prize Office", suspended: true },
};
const SPECIAL = Object.values(NAMED);

/** The ids of the users above, by their keys. */
export const USER = Object.fromEntries(Object.keys(NAMED).map((key, index) => [key, userId(index)]));
export const customerId = (number) => userId(SPECIAL.length + number);

const FIRST = ["Ana", "Ben", "Chloé", "Dmitri", "Eva", "Farid", "Grace", "Hugo", "Inés", "Jun", "Kofi"];
const LAST = ["Adams", "Bianchi", "Costa", "Dubois", "Eriksen", "Müller", "O'Neill", "Nowak", "Silva"];

/** A user without a history, for a test to add. */
export const newUser = (data, index, stamp) => ({
  id: userId(index),
  url: data.link(`users/${userId(index)}`),
  name: `${FIRST[index % FIRST.length]} ${LAST[index % LAST.length]}`,
  email: `customer${index}@mail${index % 7}.example`,
  created_at: iso(stamp),
  updated_at: iso(stamp),
  time_zone: "Europe/Madrid",
  iana_time_zone: "Europe/Madrid",
  phone: null,
  shared_phone_number: null,
  photo: null,
  locale_id: 1,
  locale: "en-US",
  organization_id: null,
  role: "end-user",
  verified: index % 4 !== 3,
  external_id: null,
  tags: [],
  alias: null,
  active: true,
  shared: false,
  shared_agent: false,
  last_login_at: null,
  two_factor_auth_enabled: null,
  signature: null,
  details: null,
  notes: null,
  role_type: null,
  custom_role_id: null,
  moderator: false,
  ticket_restriction: "requested",
  only_private_comments: false,
  restricted_agent: true,
  suspended: false,
  default_group_id: null,
  report_csv: false,
  user_fields: { plan: null, customer_number: null, newsletter: false },
});

export function users(data) {
  const count = SPECIAL.length + data.customers;
  const made = table({
    count,
    idAt: userId,
    indexOf: (id) => (id - userId(0)) / 7,
    stampAt: (position) => data.opened + DAY + Math.floor((position * 90 * DAY) / count),
    make(index, stamp) {
      const user = newUser(data, index, stamp);
      user.created_at = iso(data.opened);
      if (index % 2 === 0 && index >= 8) user.organization_id = organizationId((index / 2) % data.companies);
      if (index % 5 === 3 && index >= 8) {
        user.user_fields = { plan: "plan_gold", customer_number: `C-${index}`, newsletter: true };
        Object.assign(user, { external_id: `crm-${index}`, tags: ["plan_gold"] });
      }
      return Object.assign(user, SPECIAL[index]);
    },
  });
  /** The role of a user, or nothing for a deleted one, without the cost of making the record. */
  made.roleAt = (index) => {
    const { role = "end-user", active = true } = made.changed(index) ?? SPECIAL[index] ?? {};
    return active ? role : undefined;
  };
  return made;
}

/** A shared phone number is no identity, and a deleted user has none. */
export function identities(data, user) {
  const values = [
    user.email && ["email", user.email],
    user.shared_phone_number === false && ["phone_number", user.phone],
    user.id === USER.twoAddresses && ["email", "nadia.haddad@home.example"],
  ].filter((value) => value && user.active);
  return values.map(([type, value], place) => ({
    url: data.link(`users/${user.id}/identities/${user.id * 10 + place}`),
    id: user.id * 10 + place,
    user_id: user.id,
    type,
    value,
    verified: user.verified,
    primary: values.findIndex(([other]) => other === type) === place,
    created_at: user.created_at,
    updated_at: user.updated_at,
    ...(type === "email" && { undeliverable_count: 0, deliverable_state: "deliverable" }),
  }));
}

export const newOrganization = (data, index, stamp) => ({
  url: data.link(`organizations/${organizationId(index)}`),
  id: organizationId(index),
  name: `Company ${index}`,
  shared_tickets: false,
  shared_comments: false,
  external_id: null,
  created_at: iso(stamp),
  updated_at: iso(stamp),
  domain_names: [],
  details: null,
  notes: null,
  group_id: null,
  tags: [],
  organization_fields: { region: null, seats: null },
});

export function organizations(data) {
  const named = [
    { name: "Globex", domain_names: ["globex.example", "globex-mail.example"], tags: ["key_account"] },
    { name: "GLOBEX", external_id: "erp-2", details: "", notes: "Entered twice." },
    { name: "株式会社さくら", organization_fields: { region: "region_asia", seats: 40 }, group_id: GROUP.billing },
    { name: "Closed Down Ltd", deleted_at: iso(data.opened + DAY) },
  ];
  const made = table({
    count: data.companies,
    idAt: organizationId,
    indexOf: (id) => (id - organizationId(0)) / 3,
    stampAt: (position) => data.opened + DAY + 60 * Math.floor(position / 2),
    make: (index, stamp) => ({ ...newOrganization(data, index, stamp), ...named[index] }),
  });
  made.listed = () => made.view("listed", (index) => !made.at(index).deleted_at);
  return made;
}
