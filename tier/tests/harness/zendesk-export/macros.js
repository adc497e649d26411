// Shared and personal macros, with the usual actions and placeholders.

import { BRAND, FIELD, FORM, GROUP, STATUS } from "./ids.js";
import { USER } from "./people.js";
import { iso } from "./table.js";

/** Each is a title, the actions and what else differs. Ids and booleans in actions are strings. */
const MACROS = [
  [
    "Thank and solve",
    { status: "solved", comment_value: "Thank you, {{ticket.requester.first_name}}. {{current_user.name}}" },
  ],
  [
    "Billing::Ask for the invoice",
    {
      status: "pending",
      comment_value_html:
        "<p>Hello {{ticket.requester.name}},</p><p>Please send the <b>invoice</b> for #{{ticket.id}}.</p>",
      comment_mode_is_public: "true",
      current_tags: "billing waiting",
    },
  ],
  [
    "Escalate",
    {
      group_id: `${GROUP.escalations}`,
      priority: "urgent",
      type: "problem",
      comment_value: "Escalated: {{ticket.title}}",
      comment_mode_is_public: "false",
      remove_tags: "waiting",
    },
  ],
  ["Take it", { assignee_id: "current_user", group_id: "current_groups", status: "open" }],
  ["Give to Priya", { assignee_id: `${USER.secondAgent}`, follower: "current_user", set_tags: "billing" }],
  [
    "Router fault",
    {
      [`custom_fields_${FIELD.product}`]: "product_router",
      [`custom_fields_${FIELD.urgent}`]: "true",
      subject: "Router fault",
    },
  ],
  ["Outlet", { brand_id: `${BRAND.outlet}`, ticket_form_id: `${FORM}`, custom_status_id: `${STATUS.hold}` }],
  ["Greeting for all channels", { comment_value: ["channel:all", "Hello, how can we help?"] }],
  [
    "Greeting by language",
    {
      comment_value: `{% if ticket.requester.language == 'es' %}Hola{% else %}{{dc.greeting}}{% endif %} {{ticket.ticket_field_${FIELD.order}}}`,
    },
  ],
  ["Ask the warehouse", { side_conversation: ["Stock", "<p>Is it in stock?</p>", "stock@acme.example", "text/html"] }],
  [
    "Refund approved",
    { comment_value: "Your refund is on its way." },
    {
      restriction: { type: "Group", id: GROUP.billing, ids: [GROUP.billing, GROUP.escalations] },
      description: "Only after approval.",
    },
  ],
  ["My sign-off", { comment_value: "All the best, Tom" }, { restriction: { type: "User", id: USER.agent } }],
  ["Olivia's reminder", { comment_value: "Any news?" }, { restriction: { type: "User", id: USER.admin } }],
  ["Winter closing", { comment_value: "We are closed until January." }, { active: false }],
];

export const macros = (data) =>
  MACROS.map(([title, actions, more], position) => ({
    url: data.link(`macros/${390_000_000_001 + position}`),
    id: 390_000_000_001 + position,
    title,
    active: true,
    updated_at: iso(data.opened),
    created_at: iso(data.opened),
    default: false,
    position,
    description: null,
    actions: Object.entries(actions).map(([field, value]) => ({ field, value })),
    restriction: null,
    raw_title: title,
    ...more,
  }));
