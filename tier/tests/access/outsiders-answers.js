// Every answer that contains anything for an outsider, with its reason. `names` are paths below /api/, the staff's page,
// a socket's first messages, and its answers to a message. `shows` has the kinds of marked data in them: `setup`,
// `colleagues` and `customers`. Another team's `work` has no reason.

export const WITHOUT_A_ROLE = [
  { reason: "her own account, and the workspace's name", names: ["page", "socket", "me/session", "me/sessions"] },
];

export const WITH_A_LIMITED_ROLE = [
  {
    reason: "their own account, desk, schedule and layout, and what they have just created",
    names: [
      ...["me/session", "me/sessions", "me/load", "socket desk", "socket inbox", "conversations/inbox", "my-week"],
      ...["my-week/create-link", "live/layout", "live/save-layout", "wallboard-links", "wallboard-links/create"],
      ...["contacts/create", "cases/bulk/start"],
    ],
  },
  {
    reason: "only their own team or queue, or the headings of an empty result",
    names: [
      ...["live/socket wish", "agents", "teams", "people", "people/names", "quality/reviewers"],
      ...[
        "quality/samples/preview",
        "quality/samples/draw",
        "reports/ask",
        "download/history",
        "download/cases",
        "reports/file",
      ],
      ...["planning/what-if/choices", "planning/forecasts/queues", "planning/forecasts/week"],
      ...["planning/forecasts/export", "planning/forecasts/make", "planning/staffing/week", "planning/staffing/export"],
      ...["planning/staffing/settings", "planning/staffing/calculate", "planning/schedules/week"],
      ...["planning/schedules/preparation", "planning/schedules/changes", "planning/requests/people"],
      "planning/adherence/today",
    ],
  },
  { reason: "their own desks, and how far the store is behind", names: ["live", "agents/load"], mayBeEmpty: true },
  {
    reason: "definitions that their screens need, and samples that are the same everywhere",
    names: [
      ...["roles", "reports/library", "planning/contracts"],
      ...["people", "queues", "cases", "contacts", "templates"].map((kind) => `download/sample-${kind}`),
    ],
  },
  {
    reason: "all staff share articles, templates, views, scorecards, and the names of queues, teams, tags and statuses",
    shows: ["setup"],
    names: [
      ...["page", "socket", "directory/HASH", "templates", "cases/views", "quality/scorecards", "quality/teams"],
      ...["knowledge/published", "knowledge/published/categories", "knowledge/published/get"],
      ...["knowledge/desk/suggest", "knowledge/desk/search"],
    ],
  },
  { reason: "the pictures of those articles", names: ["article-pictures/ARTICLE/ID"] },
  { reason: "a note can ask any colleague for help, by name", shows: ["colleagues"], names: ["colleagues"] },
  {
    reason: "the right to share lets them mail a report to any colleague",
    shows: ["colleagues", "setup"],
    names: ["reports/choices"],
  },
  {
    reason: "contacts and companies belong to the whole account, so no scope limits the rights to find and list them",
    shows: ["customers"],
    names: ["contacts/search", "contacts/get", "contacts/list", "companies", "companies/get"],
  },
];
