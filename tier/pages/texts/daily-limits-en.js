export const staff = {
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
