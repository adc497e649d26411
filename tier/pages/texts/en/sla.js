// Administration: SLA policies.

export const staff = {
  sla_new_policy: "New policy",
  sla_edit_policy: "Policy",
  sla_no_policies: "No SLA policies yet. Start with an example:",
  sla_starters: "Examples",
  sla_no_such_policy: "This policy no longer exists.",
  sla_move_up: "Move up",
  sla_move_down: "Move down",
  sla_delete_text: "Delete “{name}”? Its unsolved cases get the next policy that matches them, or no deadlines.",
  sla_never_applies: "This policy never applies, because “{name}” comes first and matches every case. Move it up.",
  sla_schedule_deleted: "The schedule “{name}” was deleted, so every hour counts. Choose another.",
  sla_saved: "“{name}” is saved. The deadlines of unsolved cases are being updated.",

  // Conditions
  sla_applies_to: "Applies to",
  sla_applies_to_hint: "A case must meet every condition that you set. If you set none, the policy matches every case.",
  sla_every_case: "Every case",
  sla_priority_min: "Minimum priority",
  sla_from_priority: "Priority {priority} or higher",
  sla_companies: "Companies",
  sla_add_company: "Add a company",
  sla_case_fields: "Fields of the case",
  sla_company_fields: "Fields of its company",
  sla_any_value: "Any",
  sla_deleted: "deleted",

  // Targets
  sla_targets_title: "Targets",
  "sla_target_name.first_reply": "First reply",
  "sla_target_name.next_reply": "Next reply",
  "sla_target_name.resolution": "Resolution",
  "sla_target_hint.first_reply":
    "From the customer’s first message to an agent’s reply. Automatic replies do not count.",
  "sla_target_hint.next_reply": "From each later message of the customer to an agent’s reply.",
  "sla_target_hint.resolution": "From the start of the case until it is solved.",
  sla_within: "Within",
  sla_no_time: "None",
  sla_unit: "Counted in",
  "sla_unit.open_hours": "Business hours",
  "sla_unit.open_minutes": "Business minutes",
  "sla_unit.working_days": "Working days",
  "sla_unit.calendar_days": "Calendar days",
  "sla_unit.calendar_hours": "Calendar hours",
  "sla_unit.calendar_minutes": "Calendar minutes",
  "sla_amount.open_hours": { one: "{count} business hour", other: "{count} business hours" },
  "sla_amount.open_minutes": { one: "{count} business minute", other: "{count} business minutes" },
  "sla_amount.working_days": { one: "{count} working day", other: "{count} working days" },
  "sla_amount.calendar_days": { one: "{count} calendar day", other: "{count} calendar days" },
  "sla_amount.calendar_hours": { one: "{count} calendar hour", other: "{count} calendar hours" },
  "sla_amount.calendar_minutes": { one: "{count} calendar minute", other: "{count} calendar minutes" },
  sla_pause: "The clock pauses",
  "sla_pause.both": "While pending or on hold",
  "sla_pause.pending": "While pending",
  "sla_pause.on_hold": "While on hold",
  "sla_pause.never": "Never",
  "sla_pauses.both": "pauses while pending or on hold",
  "sla_pauses.pending": "pauses while pending",
  "sla_pauses.on_hold": "pauses while on hold",
  "sla_pauses.never": "never pauses",
  sla_schedule: "Schedule",
  sla_schedule_hint: "It gives the opening hours, the working days and the holidays. Calendar time needs none.",

  // The warning
  sla_warning_title: "Warning",
  sla_warning_percent: "Warn at this percentage of the time",
  sla_warning_percent_hint:
    "With 80 and a target of 5 hours, the warning comes after 4 hours. It shows in the case, and can trigger a rule.",
  sla_warning_priority: "At the warning, raise the priority to",
  sla_warning_priority_hint: "Leave empty to keep the case’s priority.",

  // Starters
  "sla_starter.standard": "Standard support",
  "sla_starter_about.standard":
    "A first reply within 4 business hours, later ones within 8, and a solution within 3 working days.",
  "sla_starter.urgent": "Urgent cases",
  "sla_starter_about.urgent":
    "From priority 5: a first reply within an hour and a solution within a day, around the clock.",
  "sla_starter.complaints": "Complaints",
  "sla_starter_about.complaints":
    "Answered and solved within 15 working days. The clock never pauses, as with a legal deadline.",
  "sla_starter_advice.complaints":
    "Choose the queue or the field that marks your complaints. Spain’s Ley 10/2025 generally asks for an answer within 15 working days, and for a tracking code: put {case.number} in your automatic reply. Check which rules apply to you, as this example does not ensure compliance.",
};
