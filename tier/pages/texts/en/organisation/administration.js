// Administration: teams, roles, statuses, sign-in and API keys.

export const staff = {
  // Teams
  new_team: "New team",
  no_teams: "There are no teams yet.",
  team_leads: "Leads",
  team_leads_hint: "A lead sees and manages the work of this team’s members, and need not be a member.",
  no_team_lead: "No lead",
  one_team_each: "A person is in one team at most, so those whom you add leave their present team.",
  delete_team_text:
    "Delete the team “{name}”? Its members keep their queues and are then in no team. Its leads, and roles that apply to this team, no longer see their work. Past reports keep the team.",
  teams_need_lead_rights:
    "To change teams, you also need the rights of a team lead for the whole workspace. Ask an administrator.",

  // Roles
  new_role: "New role",
  built_in_role: "Built in",
  role_copy_name: "{name} (copy)",
  role_holders: "Held by",
  show_role_holders: "Show people",
  role_change_text: "A change applies at once to all people and API keys that hold this role.",

  // Statuses
  add_status: "Add a status",
  status_colour: "Colour",
  "status_colour.grey": "Grey",
  "status_colour.amber": "Amber",
  "status_colour.red": "Red",
  "status_colour.blue": "Blue",
  "status_colour.purple": "Purple",
  "status_colour.teal": "Teal",
  status_minutes: "Expected minutes",
  status_paid: "Paid",
  status_productive: "Productive",
  status_up: "Move up",
  status_down: "Move down",
  statuses_hint:
    "The live view marks an agent who stays longer than expected. Reports add up paid time, productive time and the excess. A renamed status keeps its past.",
  default_statuses: "Return to the defaults",
  default_statuses_text:
    "Your statuses are replaced by Break, Lunch, Meeting and Away. Reports keep the time that was spent in them.",

  // Sign-in
  "sign_in_rule.any": "Password",
  "sign_in_rule.second_factor": "Password with a second factor",
  "sign_in_rule.single_sign_on": "Single sign-on only",
  "about_sign_in_rule.any": "A password is enough. Each person may add a second factor.",
  "about_sign_in_rule.second_factor":
    "A password also needs a code from an authenticator app. Single sign-on needs no code.",
  "about_sign_in_rule.single_sign_on":
    "Passwords are refused. An administrator with a second factor can still use one, in case the identity provider fails.",
  people_without_second_factor: {
    one: "{count} person of {total} has no second factor yet, and would set one up at the next sign-in with a password.",
    other:
      "{count} people of {total} have no second factor yet, and would set one up at their next sign-in with a password.",
  },
  people_without_single_sign_on: {
    one: "{count} person of {total} has not used single sign-on yet.",
    other: "{count} people of {total} have not used single sign-on yet.",
  },
  single_sign_on_missing: "Single sign-on is not set up. Ask your operator to connect your identity provider.",
  sign_in_limits: "Time limits and networks",
  save_limits: "Apply the limits",
  idle_minutes: "Idle time (minutes)",
  idle_minutes_hint: "A session without keyboard, mouse or call ends after this time. Leave it empty for no limit.",
  longest_hours: "Longest duration (hours)",
  longest_hours_hint: "Then a person must sign in again. People are warned first, and a call is never cut off.",
  staff_networks_hint:
    "One IP address or network per line, such as 203.0.113.0/24. If it is empty, people can work from anywhere. Your address is {address}. Each API key has its own list.",
  unlisted_proxy:
    "{address} is a proxy that the operator has not listed, so everybody seems to come from there. Ask the operator to add it to web_proxies before you limit the networks.",
  sign_in_rule_hint: "The rule applies from each person’s next sign-in. It ends no session.",

  // API keys
  new_api_key: "New key",
  api_key_days: "Days until it expires",
  api_key_days_hint: "At most {count}. A key cannot be extended: create the next one before it expires.",
  api_key_expiry: "Expires",
  api_key_expired: "Expired",
  api_key_expires_soon: "Expires soon",
  rest_api_address: "URL of the REST API",
  rest_api_guide: "Guide to the REST API",
  scim_api_address: "URL for SCIM",
  scim_api_guide: "Guide to provisioning",
};
