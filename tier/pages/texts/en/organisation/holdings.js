// The page of what a person still holds.

export const staff = {
  held_title: "What {name} still holds",
  held_nothing: "Nothing to hand over",
  held_none: "None of these: {kinds}",
  held_restricted: "Your rights may not show all of these: {kinds}",
  held_unknown_keys: {
    one: "{count} older key has no recorded creator, so this person may know it too. The lists of keys mark it.",
    other:
      "{count} older keys have no recorded creator, so this person may know them too. The lists of keys mark them.",
  },
  held_show_count: "Show all {count}",
  held_show_all: "Show all",
  held_password_link: "Link to choose a password",
  held_sign_in_link: "Link to sign in",
  held_calendar_link: "Link to their shifts",
  held_review: "Work of {name}",

  "held.api_key": "API keys",
  "held.report_key": "Reporting keys",
  "held.wallboard_link": "Wallboard links",
  "held.password_link": "Invitations and password links",
  "held.sign_in_link": "Sign-in links",
  "held.calendar_link": "Calendar link",
  "held.mailed_report": "Reports by e-mail",
  "held.case": "Unsolved cases",
  "held.review": "Reviews to do",
  "held.calibration": "Calibrations to do",
  "held.shift": "Future shifts",

  "held_advice.api_key": "They keep working, and this person has seen them. Replace each one, and then revoke it.",
  "held_advice.report_key": "They keep working, and this person has seen them. Replace each one, and then revoke it.",
  "held_advice.wallboard_link":
    "They stop while the person is disabled. Give each screen a new link, and revoke these.",
  "held_advice.password_link": "Disabling the person ends them.",
  "held_advice.sign_in_link": "They do not work while the person is disabled.",
  "held_advice.calendar_link": "It does not work while the person is disabled.",
  "held_advice.mailed_report":
    "They are not sent while the person is disabled. Save a schedule to take it over, or delete it.",
  "held_advice.case":
    "They return to their queues when the person is disabled. Assign them first to choose who gets them.",
  "held_advice.review": "Nobody else can finish them. Delete them, so that the conversations can be reviewed again.",
  "held_advice.calibration": "Close each calibration without this person’s review.",
  "held_advice.shift": "They leave the schedule and its coverage while the person is disabled. Plan who works instead.",

  "held_time.api_key": "Last used {time}",
  "held_time.report_key": "Last used {time}",
  "held_time.wallboard_link": "Last used {time}",
  "held_time.password_link": "Expires {time}",
  "held_time.sign_in_link": "Expires {time}",
  "held_time.calendar_link": "Created {time}",
  "held_time.mailed_report": "Next e-mail {time}",
  "held_time.case": "Created {time}",
  "held_time.review": "Assigned {time}",
  "held_time.calibration": "Assigned {time}",
  "held_time.shift": "Starts {time}",
  "held_no_time.api_key": "Never used",
  "held_no_time.report_key": "Never used",
  "held_no_time.wallboard_link": "Never used",
  "held_no_time.mailed_report": "Paused",
};
