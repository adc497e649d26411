// Administration: settings and daily limits.

export const staff = {
  unsaved_settings: "Unsaved settings",
  unsaved_settings_text: "Your changes are lost if you leave now.",
  leave_settings: "Leave without saving",
  own_history_setting: "Agents see their own ended conversations in History",
  tags_setting: "Tags for conversations",
  tags_setting_hint: "One per line. A removed tag stays on the conversations that have it.",
  sounds_hint: "For all desks. Each agent can mute an event under Account.",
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
  priority_signs_hint: "An icon holds from its level up to the next one. Priority 0 has no sign.",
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
  priority_preview: "Signs on the desks",
  replies_and_endings: "Replies and endings",
  reply_target_minutes: "Reply target, in minutes",
  reply_target_minutes_hint: "A customer who waits longer is marked at the desk and in Live. Empty: no target.",
  silence_minutes: "End after silence, in minutes",
  silence_minutes_hint:
    "A conversation ends when the customer has not answered the agent for this long, or has left a waiting chat. Empty: never.",
  silence_warning: "Warning before that end",
  silence_warning_hint: "Empty: the chat widget warns in its own words, and other channels get no warning.",
  farewell_seconds: "Grace for “thanks, bye”, in seconds",
  farewell_seconds_hint: "For this long after an end, mere thanks begin no new conversation. 0 turns it off.",
  stored_data: "Stored data",
  message_search: "Search in messages",
  message_search_text:
    "Staff find conversations by whole words of messages and notes. This holds for all domains of the account.",
  message_search_reveals:
    "Texts stay encrypted. To someone who reads the database, the index reveals which words are equal and how often they occur, but not the words. Frequent ones can be guessed.",
  message_search_removal: "The index of all domains will be deleted. Contacts and subjects can still be searched.",
  message_search_enable: "Turn on",
  message_search_disable: "Turn off",
  message_search_is_on: "On",
  message_search_is_off: "Off",
  message_search_indexing: "Older messages are being indexed…",
  message_search_removing: "The index is being deleted…",

  // Daily limits
  "about.daily-limits":
    "Limits on what costs money. Set each total to about twice your busiest day. Customers can still reach you when a limit is reached.",
  daily_limit_counts: "What is counted",
  daily_limit_used: "Used today",
  "daily_limit_scope.total": "Total per day",
  "daily_limit_scope.per_customer": "Per customer",
  daily_limit_none: "No limit",
  daily_limit_default: "If empty: {limit}.",
  daily_limit_reached: "{used} · limit reached",
  daily_limit_near: "{used} · near the limit",
  daily_limit_reset: "The counts start again on {time} (midnight UTC).",
  "daily_limit_kind.automatic_sms": "Automatic SMS",
  "daily_limit_effect.automatic_sms":
    "At the limit, flows hand their conversations to agents, and nothing automatic is sent. Agents can still answer.",
  "daily_limit_kind.automatic_messages": "Automatic messages",
  "daily_limit_effect.automatic_messages":
    "At the limit, flows hand their conversations to agents, and nothing automatic is sent. Agents can still answer.",
  "daily_limit_kind.agent_messages": "Agents’ messages",
  "daily_limit_effect.agent_messages":
    "At the limit, agents cannot answer through this touchpoint. Their messages are counted only while a limit is set.",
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
    "At the limit, the bot is not asked. The flow takes the step’s error exit, or else its fallback queue. Trials count too.",
  "daily_limit_kind.embeddings": "Embeddings of examples",
  "daily_limit_effect.embeddings":
    "At the limit, the bot cannot learn its examples, and its turns fail until it has. Each instance fetches them anew after a restart.",
  "daily_limit_kind.mails": "E-mails of rules and flows",
  "daily_limit_effect.mails":
    "At the limit, the action fails and can be retried from the log. The limit per customer applies to recipients that come from a placeholder.",
  "daily_limit_kind.requests": "Actions, look-ups and searches",
  "daily_limit_effect.requests":
    "At the limit, an action fails and can be retried from the log, a look-up takes its error exit, and desks show no records.",
  "daily_limit_kind.look_ups": "Look-ups without a connection",
  "daily_limit_effect.look_ups": "At the limit, these look-ups take their error exit in all flows of the domain.",
};
