// The rights of which a user needs one to open each section of the administration.

/** @type {Record<string, Api.Right[]>} */
export const SECTION_RIGHTS = {
  queues: ["routing.manage"],
  touchpoints: ["touchpoints.manage"],
  templates: ["templates.manage"],
  bots: ["flows.manage"],
  hours: ["routing.manage"],
  weights: ["routing.manage", "settings.manage"],
  people: ["people.manage", "teams.manage"],
  teams: ["teams.manage"],
  roles: ["roles.manage"],
  statuses: ["settings.manage"],
  scorecards: ["quality.manage"],
  "sign-in": ["sign_in.manage"],
  provisioning: ["sign_in.manage"],
  prompts: ["flows.manage", "routing.manage"],
  "queue-audio": ["routing.manage"],
  recording: ["routing.manage"],
  speech: ["routing.manage"],
  cases: ["settings.manage"],
  sla: ["routing.manage"],
  fields: ["account.manage"],
  macros: ["automations.manage"],
  rules: ["automations.manage"],
  runs: ["automations.manage"],
  connections: ["automations.manage"],
  import: ["people.manage", "routing.manage", "templates.manage", "cases.import", "customer_data.manage"],
  "api-keys": ["api_keys.manage"],
  "report-keys": ["api_keys.manage"],
  settings: ["settings.manage", "account.manage"],
  "daily-limits": ["settings.manage"],
  failures: ["settings.manage"],
  audit: ["audit_log.view"],
};

/** The rights that open any section. */
export const ADMIN_RIGHTS = [...new Set(Object.values(SECTION_RIGHTS).flat())];
