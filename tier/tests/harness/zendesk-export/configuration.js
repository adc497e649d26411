// What an administrator has set up: groups, roles, brands, languages and fields.

import { BRAND, FIELD, FORM, GROUP, ROLE } from "./ids.js";
import { USER } from "./people.js";
import { iso } from "./table.js";

const option = ([name, value], id) => ({ id, name, raw_name: name, value, default: false });
const options = (fieldId, pairs) => pairs.map((pair, place) => option(pair, fieldId * 10 + place));
const named = (values) => values.map((value) => ({ name: value[0].toUpperCase() + value.slice(1), value }));

const PRODUCTS = [
  ["Hardware::Router", "product_router"],
  ["Hardware::Phone", "product_phone"],
  ["Subscription", "product_subscription"],
];
const EXTRAS = [
  ["Gift wrap", "extra_gift"],
  ["Insurance", "extra_insurance"],
  ["Express", "extra_express"],
];

/** Each is a key of `FIELD`, a type, a title and what else differs. */
const SYSTEM_FIELDS = [
  ["subject", "subject", "Subject"],
  ["description", "description", "Description"],
  ["status", "status", "Status", { system_field_options: named(["open", "pending", "hold", "solved"]) }],
  ["tickettype", "tickettype", "Type", { system_field_options: named(["question", "incident", "problem", "task"]) }],
  ["priority", "priority", "Priority", { system_field_options: named(["low", "normal", "high", "urgent"]) }],
  ["group", "group", "Group"],
  ["assignee", "assignee", "Assignee"],
];
export const CUSTOM_FIELDS = [
  ["product", "tagger", "Product", { custom_field_options: options(FIELD.product, PRODUCTS), required: true }],
  ["extras", "multiselect", "Extras", { custom_field_options: options(FIELD.extras, EXTRAS) }],
  ["urgent", "checkbox", "Call back", { tag: "call_back" }],
  ["delivery", "date", "Delivery date"],
  ["quantity", "integer", "Quantity"],
  ["refund", "decimal", "Refund (€)"],
  ["order", "text", "Order number"],
  ["details", "textarea", "Steps taken"],
  ["serial", "regexp", "Serial number", { regexp_for_validation: "\\A[A-Z]{2}\\d{6}\\z" }],
  ["retired", "text", "Old reference", { active: false }],
];

export function configuration(data) {
  const times = { created_at: iso(data.opened), updated_at: iso(data.opened) };
  const record = (path, id, more) => ({ url: data.link(`${path}/${id}`), id, ...more, ...times });
  const titled = (type, title, position) => ({
    type,
    title,
    raw_title: title,
    description: "",
    raw_description: "",
    position,
    active: true,
    regexp_for_validation: null,
  });
  const group = (id, name, more) =>
    record("groups", id, { is_public: true, name, description: "", default: false, deleted: false, ...more });
  const role = (id, name, role_type, team_member_count) => ({
    id,
    name,
    description: `The role "${name}".`,
    role_type,
    ...times,
    configuration: {
      light_agent: role_type === 1,
      manage_business_rules: role_type === 4,
      ticket_access: "all",
      ticket_comment_access: role_type === 1 ? "none" : "public",
      ticket_editing: role_type !== 1,
      view_deleted_tickets: role_type === 4,
    },
    team_member_count,
  });
  const brand = (id, name, subdomain) =>
    record("brands", id, {
      name,
      brand_url: data.url,
      subdomain,
      host_mapping: null,
      has_help_center: id === BRAND.main,
      help_center_state: id === BRAND.main ? "enabled" : "disabled",
      active: true,
      default: id === BRAND.main,
      is_deleted: false,
      logo: null,
      ticket_form_ids: [FORM],
      signature_template: "{{agent.signature}}",
    });
  const locale = ([id, code, name]) =>
    record("locales", id, {
      locale: code,
      name,
      native_name: name,
      presentation_name: name,
      rtl: false,
      default: id === 1,
    });
  const ticketField = ([key, type, title, more], position) =>
    record("ticket_fields", FIELD[key], {
      ...titled(type, title, position),
      required: false,
      collapsed_for_agents: false,
      title_in_portal: title,
      raw_title_in_portal: title,
      visible_in_portal: position < 2,
      editable_in_portal: position < 2,
      required_in_portal: false,
      tag: null,
      removable: position >= SYSTEM_FIELDS.length,
      key: null,
      agent_description: null,
      ...more,
    });
  const keyedFields = (path, first, rows) =>
    rows.map(([key, type, title, choices], place) =>
      record(path, first + place, {
        key,
        ...titled(type, title, place),
        system: false,
        ...(choices && {
          custom_field_options: options(first + place, choices).map(({ default: _, ...rest }) => rest),
        }),
      }),
    );
  const members = [
    [USER.admin, GROUP.support, true],
    [USER.agent, GROUP.support, true],
    [USER.agent, GROUP.escalations, false],
    [USER.secondAgent, GROUP.billing, true],
    [USER.thirdAgent, GROUP.support, true],
    [USER.thirdAgent, GROUP.billing, false],
    [USER.lightAgent, GROUP.support, true],
    [USER.suspendedAgent, GROUP.support, true],
  ];
  return {
    groups: [
      group(GROUP.support, "Support", { default: true }),
      group(GROUP.billing, "Billing", { description: "Invoices and refunds" }),
      group(GROUP.escalations, "Escalations", { is_public: false }),
      group(GROUP.deleted, "Night shift", { deleted: true }),
    ],
    groupMemberships: members.map(([user_id, group_id, isDefault], place) =>
      record("group_memberships", 387_000_000_001 + place, { user_id, group_id, default: isDefault }),
    ),
    customRoles: [
      role(ROLE.admin, "Admin", 4, 1),
      role(ROLE.staff, "Staff", 0, 4),
      role(ROLE.light, "Light agent", 1, 1),
    ],
    brands: [brand(BRAND.main, "Acme", "acme"), brand(BRAND.outlet, "Acme Outlet", "acme-outlet")],
    locales: [
      [1, "en-US", "English"],
      [2, "es", "Español"],
      [8, "de", "Deutsch"],
      [67, "ja", "日本語"],
    ].map(locale),
    ticketFields: [...SYSTEM_FIELDS, ...CUSTOM_FIELDS].map(ticketField),
    userFields: keyedFields("user_fields", 388_000_000_001, [
      [
        "plan",
        "dropdown",
        "Plan",
        [
          ["Gold", "plan_gold"],
          ["Basic", "plan_basic"],
        ],
      ],
      ["customer_number", "text", "Customer number"],
      ["newsletter", "checkbox", "Newsletter"],
    ]),
    organizationFields: keyedFields("organization_fields", 389_000_000_001, [
      [
        "region",
        "dropdown",
        "Region",
        [
          ["Europe", "region_europe"],
          ["Asia", "region_asia"],
        ],
      ],
      ["seats", "integer", "Seats"],
    ]),
    settings: {
      active_features: { customer_satisfaction: true, on_hold_status: true, user_tagging: true, ticket_tagging: true },
      brands: { default_brand_id: BRAND.main, require_brand_on_new_tickets: false },
      localization: { locale_ids: [1, 2, 8, 67] },
      tickets: { private_attachments: true, collaboration: true, tagging: true, maximum_personal_views_to_list: 8 },
    },
  };
}
