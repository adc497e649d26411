export const staff = {
  // History
  own_history: "My ended conversations",
  search_history: "Search contacts, subjects and messages",
  search_history_without_messages: "Search contacts and subjects",
  message_search_off: "Messages were not searched: search in messages is off.",
  message_search_settings: "Turn it on in the settings.",
  message_search_ask: "An administrator can turn it on.",
  clear_filters: "Clear filters",
  history_total: "Conversations: {count}",
  history_total_above: "Conversations: more than {count}",
  edit_tags: "Edit tags",

  // Live
  close_customer_text: "Text for the customer",
  close_customer_text_hint: "Optional, such as when to write again. The routing record keeps it too.",
  note_mentions_hint: "The customer does not see it. @ mentions a colleague.",
  select_one: "Select {name}",
  selection_actions: "Selected conversations",
  close_selected: "Close the selected ({count})",
  not_routed_yet: "It is still arriving or in a flow. Wait, or hand it to a person first.",
  priority_range: "From 0 to 255. A higher one is served first. Only a conversation that still waits takes it.",
  snoozed: "Snoozed",

  // Contacts
  blocked_contacts: "Blocked contacts",
  nobody_blocked: "Nobody is blocked.",
  blocker: "Blocked by",
  no_end: "Until it is lifted",
  unblocked_name: "{name} can write again.",
  contacts_import_export: "Import and export",
};

/** @type {Fields} */
export const refusals = {};
