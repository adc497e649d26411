// Administration: settings, daily limits and SLA policies.

export const staff = {
  own_history_setting: "Agents see their own ended conversations in History",
  tags_setting: "Tags for conversations",
  tags_setting_hint: "One per line. A removed tag stays on the conversations that have it.",
  sounds_hint: "These sounds apply to all desks. Agents can mute each one under Account.",
  listen: "Listen",
  "tune.ring": "Ring",
  "tune.rise": "Rise",
  "tune.swing": "Swing",
  "tune.ping": "Ping",
  "tune.bell": "Doorbell",
  "tune.knock": "Knock",
  "tune.harp": "Harp",
  "tune.alarm": "Alarm",
  "tune.silent": "No sound",
  priorities: "Priorities",
  priority_signs: "Icons by level",
  priority_signs_hint: "Each icon is used from its level up to the next level in the list. Priority 0 has no icon.",
  from_level: "From level",
  priority_icon: "Icon",
  "priority_icon.flag": "Flag",
  "priority_icon.number": "The number",
  "priority_icon.arrow": "Arrow",
  "priority_icon.arrows": "Two arrows",
  "priority_icon.star": "Star",
  "priority_icon.crown": "Crown",
  "priority_icon.bolt": "Bolt",
  "priority_icon.flame": "Flame",
  priority_preview: "What agents see",
  replies_and_endings: "Reply targets and inactivity",
  reply_target_minutes: "Reply target, in minutes",
  reply_target_minutes_hint:
    "Customers who wait longer are highlighted at the desk and in Live. Leave empty for no target.",
  silence_minutes: "Inactivity timeout, in minutes",
  silence_minutes_hint:
    "A conversation ends when the customer has not replied for this long, or left a waiting chat this long ago. Leave empty for no timeout.",
  silence_warning: "Inactivity warning",
  silence_warning_hint:
    "If you leave this empty, the chat widget shows its default warning and other channels send none.",
  farewell_seconds: "Grace period for thank-you messages, in seconds",
  farewell_seconds_hint:
    "For this long after a conversation ends, a simple “thanks” does not start a new one. Enter 0 to turn this off.",
  stored_data: "Stored data",
  message_search: "Message search",
  message_search_text:
    "Staff can find conversations by words in messages and notes. This setting applies to all workspaces in the account.",
  message_search_reveals:
    "Texts stay encrypted. To someone who reads the database, the index reveals which words are equal and how often they occur, but not the words. Frequent ones can be guessed.",
  message_search_removal: "The index of all workspaces will be deleted. Contacts and subjects can still be searched.",
  message_search_enable: "Turn on",
  message_search_disable: "Turn off",
  message_search_is_on: "On",
  message_search_is_off: "Off",
  message_search_indexing: "Older messages are being indexed…",
  message_search_removing: "The index is being deleted…",

  // Daily limits
  "about.daily-limits":
    "Daily limits cap the usage that costs you money. Set each total to about twice that of your busiest day. Customers can still reach you when a limit is reached.",
  daily_limit_counts: "What is counted",
  daily_limit_used: "Used today",
  "daily_limit_scope.total": "Total per day",
  "daily_limit_scope.per_customer": "Per customer",
  daily_limit_none: "No limit",
  daily_limit_default: "Default: {limit}.",
  daily_limit_reached: "{used} · limit reached",
  daily_limit_near: "{used} · near the limit",
  daily_limit_reset: "The counters reset on {time} (midnight UTC).",
  "daily_limit_kind.automatic_sms": "Automatic SMS",
  "daily_limit_effect.automatic_sms":
    "At the limit, flows hand their conversations to agents, and nothing automatic is sent. Agents can still reply.",
  "daily_limit_kind.automatic_messages": "Automatic messages",
  "daily_limit_effect.automatic_messages":
    "At the limit, flows hand their conversations to agents, and nothing automatic is sent. Agents can still reply.",
  "daily_limit_kind.agent_messages": "Agents’ messages",
  "daily_limit_effect.agent_messages":
    "At the limit, agents cannot reply through this touchpoint. Their messages are counted only while a limit is set.",
  "daily_limit_kind.calls": "Outgoing calls",
  "daily_limit_effect.calls":
    "At the limit, agents cannot dial and no callbacks are booked. Incoming calls are still answered.",
  "daily_limit_kind.call_minutes": "Minutes of outgoing calls",
  "daily_limit_effect.call_minutes":
    "At the limit, agents cannot dial and no callbacks are booked. A call counts when it ends, and is never cut off.",
  "daily_limit_kind.uploads": "Visitors’ files (MB)",
  "daily_limit_effect.uploads":
    "At the limit, visitors can write but cannot attach files. Visitors who share a network address count as one customer.",
  "daily_limit_kind.bot_turns": "Bot turns",
  "daily_limit_effect.bot_turns":
    "At the limit, the bot is skipped. The flow takes the step’s error exit, or goes to its fallback queue if that exit is not connected. Tests count too.",
  "daily_limit_kind.embeddings": "Embeddings of examples",
  "daily_limit_effect.embeddings":
    "At the limit, the bot cannot load its examples, and it fails until it can. Each instance loads them again after a restart.",
  "daily_limit_kind.mails": "E-mails from rules and flows",
  "daily_limit_effect.mails":
    "At the limit, the action fails and can be retried from the log. The limit per customer applies to recipients that come from a variable.",
  "daily_limit_kind.requests": "Actions, look-ups and searches",
  "daily_limit_effect.requests":
    "At the limit, an action fails and can be retried from the log, a look-up takes its error exit, and desks show no records.",
  "daily_limit_kind.model_answers": "Answers written for bots",
  "daily_limit_effect.model_answers": "At the limit, bots go on without the language model.",
  "daily_limit_kind.drafts": "Drafts of replies",
  "daily_limit_effect.drafts": "At the limit, agents get no drafts.",
  "daily_limit_kind.tone_changes": "Changes of tone",
  "daily_limit_effect.tone_changes": "At the limit, agents cannot have a reply reworded.",
  "daily_limit_kind.summaries": "Summaries",
  "daily_limit_effect.summaries": "At the limit, agents get no summaries.",
  "daily_limit_kind.translations": "Translations",
  "daily_limit_effect.translations": "At the limit, agents get no new translations.",
  "daily_limit_kind.spoken_characters": "Characters made into speech",
  "daily_limit_effect.spoken_characters": "At the limit, new texts get no audio. Existing audio keeps playing.",
  "daily_limit_kind.transcription_minutes": "Minutes of transcription",
  "daily_limit_effect.transcription_minutes": "At the limit, calls are still recorded, but transcription stops.",
  "daily_limit_kind.passage_embeddings": "Embeddings of articles’ passages",
  "daily_limit_effect.passage_embeddings": "At the limit, new passages are found by their words only.",
  "daily_limit_kind.look_ups": "Look-ups without a connection",
  "daily_limit_effect.look_ups": "At the limit, these look-ups take their error exit in all flows of the workspace.",

  // Channel weights
  idle_weight: "{channel}, while awaiting the customer",
  idle_weight_none: "Keeps its weight",
  idle_weight_hint:
    "A conversation awaits its customer when it is snoozed, or a minute after the agent’s reply. With a weight of 0 for that time, the agent can take other work until the customer writes again.",

  // Case settings
  reopening_title: "When a case comes back",
  reopen_days: "Days in which a reply reopens a solved case",
  reopen_days_hint: "After that, the case is closed and a reply starts a new one. The maximum is 30.",
  owner_wait_minutes: "Minutes to wait for the case’s owner",
  owner_wait_minutes_hint:
    "A case that comes back goes to its owner first, and to its queue after this time. It goes to the queue immediately if the owner is signed out, or if you enter 0.",
  case_numbers_title: "Case numbers",
  number_in_subject: "Add the case number to the subject of e-mails",
  number_in_subject_hint:
    "Gmail shows an e-mail with a changed subject as a new thread. You can instead put {case.number} in a mailbox’s automatic reply.",
  idle_title: "Agents’ capacity",
  idle_text:
    "A case that is pending or on hold takes no capacity. For an open conversation that awaits its customer, you choose the weight here:",
  leases_title: "When an agent is disconnected",
  leases_hint:
    "Choose what happens to an agent’s open conversations when their desk is closed or loses its connection. Cases that are pending or on hold keep their owner.",
  lease_ending: "Open conversations",
  "lease_ending.LEASE_LOSS_REQUEUE": "Return to the queue",
  "lease_ending.LEASE_LOSS_KEEP": "Stay with the agent",
  "lease_ending.LEASE_LOSS_CLOSE": "Are ended",
  lease_grace: "After",

  // Fields
  field_new: "New field",
  field_none_yet: "No fields yet. Add one for what agents should record, such as a product or an order number.",
  field_entity: "Belongs to",
  "field_entity.case": "Cases",
  "field_entity.contact": "Contacts",
  "field_entity.company": "Companies",
  field_type: "Type",
  field_type_hint:
    "The type cannot be changed later. Choice and yes/no fields can also be used in filters, SLA policies and reports. They stay in reports unencrypted, even after a contact is erased, so use a text field for sensitive data.",
  "field_type.text": "Text",
  "field_type.number": "Number",
  "field_type.date": "Date",
  "field_type.choice": "Choice",
  "field_type.yes_no": "Yes or no",
  field_choices: "Choices",
  field_choices_changed_hint:
    "One per line. If you rename or remove a choice, stored values, rules and SLA policies keep the old one.",
  field_variable: "Variable",
  field_delete_text: "Delete “{name}”? Its values are no longer shown, but stay stored.",

  sla_new_policy: "New policy",
  sla_edit_policy: "Policy",
  sla_no_policies: "No SLA policies yet. Start with an example:",
  sla_starters: "Examples",
  sla_no_such_policy: "This policy no longer exists.",
  sla_move_up: "Move up",
  sla_move_down: "Move down",
  sla_delete_text: "Delete “{name}”? Its unsolved cases get the next policy that matches them, or no deadlines.",
  sla_never_applies: "This policy never applies, because “{name}” comes first and matches every case. Move it up.",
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
