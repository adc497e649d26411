// The names and addresses of configured things.

import { h } from "../lib/dom.js";
import { addTexts, t, word } from "../lib/text.js";
import { url } from "../shell/session.js";

await addTexts("references");

/** Where each kind is changed. @type {Record<Api.ConfiguredKind, (id: string) => string>} */
const ADDRESSES = {
  touchpoint: (id) => url(`/admin/touchpoints/${id}`),
  flow: (id) => url(`/flows/${id}`),
  queue: (id) => url(`/admin/queues/${id}`),
  disposition: () => url("/admin/queues"),
  hours: (name) => url("/admin/hours/edit", { name }),
  bot: (id) => url(`/admin/bots/${id}`),
  rule: (id) => url(`/admin/rules/${id}`),
  connection: (id) => url(`/admin/connections/${id}`),
  template: (id) => url(`/admin/templates/${id}`),
  picture: (id) => `/pictures/${id}`,
  settings: () => url("/admin/settings"),
  tag: () => url("/admin/settings"),
  status: () => url("/admin/statuses"),
  sla_policy: (id) => url(`/admin/sla/${id}`),
  case_view: (view) => url("/cases", { view }),
  field: () => url("/admin/fields"),
  field_choice: () => url("/admin/fields"),
  company: (id) => url(`/contacts/companies/${id}`),
  prompt: () => url("/admin/prompts"),
  queue_audio: (id) => url(`/admin/queue-audio/${id}`),
  recording: () => url("/admin/recording"),
  speech: () => url("/admin/speech"),
  help_centre: () => url("/knowledge/help-centre"),
  models: () => url("/knowledge/settings"),
  article: (search) => url("/knowledge/articles", { search }),
  article_category: () => url("/knowledge/articles/categories"),
  person: (id) => url(`/admin/people/${id}`),
  agent: (id) => url(`/admin/people/${id}`),
  team: () => url("/admin/teams"),
  role: (id) => url(`/admin/roles/${id}`),
  group_mapping: (id) => url(`/admin/provisioning/${id}`),
  api_key: () => url("/admin/api-keys"),
  scorecard: (id) => url(`/admin/scorecards/${id}`),
  saved_report: (id) => url(`/reports/${id}`),
  report_schedule: (id) => url(`/reports/schedules/${id}`),
  report_key: (id) => url(`/admin/report-keys/${id}`),
  wallboard_link: () => url("/live/links"),
  contract: (id) => url(`/planning/contracts/${id}`),
  marked_day: () => url("/planning/forecasts"),
  staffing: () => url("/planning/staffing"),
};

/** @param {Api.ConfiguredKind} kind */
export const kindName = (kind) => word("thing", kind);

/** Settings that a workspace has once have no name. @param {Api.ThingId & {name: string}} thing @param {string} [target] */
export const thingLink = ({ kind, id, name }, target) =>
  h("a", { href: ADDRESSES[kind](id), target, dir: "auto" }, name || t("thing_of_workspace"));

/** @param {Api.MissingThing} missing */
export const missingText = ({ kind, name }) =>
  t(name ? "missing_named" : "missing_unnamed", { kind: kindName(kind), name });
