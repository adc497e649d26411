// The page of the manual that explains each screen.

/** @type {Record<string, string>} */
export const HELP_PAGES = {
  "/": "administer/roles",
  "/desk": "desk/desk",
  "/cases": "desk/backlog",
  "/live": "supervise/supervising",
  "/live/wall": "supervise/wallboard",
  "/reports": "supervise/reports",
  "/history": "supervise/history",
  "/history/set-aside": "supervise/set-aside",
  "/contacts": "desk/contacts",
  "/people": "supervise/teams",
  "/flows": "administer/flows",
  "/admin": "administer/administration",
  "/admin/queues": "administer/queues",
  "/admin/people": "administer/people",
  "/admin/teams": "administer/teams",
  "/admin/roles": "administer/roles",
  "/admin/statuses": "administer/statuses",
  "/admin/sign-in": "administer/sign-in-security",
  "/admin/provisioning": "administer/provisioning",
  "/admin/touchpoints": "administer/touchpoints",
  "/admin/templates": "administer/templates",
  "/admin/bots": "administer/bots",
  "/admin/hours": "administer/opening-hours",
  "/admin/weights": "administer/channel-weights",
  "/admin/cases": "administer/cases",
  "/admin/sla": "administer/sla-policies",
  "/admin/fields": "administer/fields",
  "/admin/rules": "administer/automations",
  "/admin/macros": "administer/macros",
  "/admin/runs": "administer/automation-log",
  "/admin/connections": "administer/connections",
  "/admin/import": "administer/import",
  "/admin/api-keys": "administer/api-keys",
  "/admin/report-keys": "administer/reporting-keys",
  "/admin/settings": "administer/desk-settings",
  "/admin/daily-limits": "administer/daily-limits",
  "/admin/failures": "administer/failures",
  "/admin/audit": "administer/audit-log",
  "/reports/new-report": "supervise/custom-reports",
  "/reports/new-dashboard": "supervise/custom-reports",
};

/** A section without a page of its own gets its screen's. @param {string} screen @param {string} [section] */
export const helpUrl = (screen, section) =>
  `/manual/${HELP_PAGES[`/${screen}/${section}`] ?? HELP_PAGES[`/${screen}`]}`;
