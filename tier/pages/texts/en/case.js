// One case: its thread, its side panel, its dialogs and its page.

export const staff = {
  // Waiting
  hold_title: "Put on hold",
  hold_without_time: "Until someone replies",
  hold_hint: "Or type a duration, such as 45 min or 2 d. A reply brings the case back earlier.",
  "case_is.pending": "Case #{number} is pending.",
  "case_is.on_hold": "Case #{number} is on hold.",

  // The thread
  case_part_loading: "Loading…",
  case_parts_earlier: { one: "Show {count} earlier conversation", other: "Show earlier conversations ({count})" },
  case_parts_withheld: {
    one: "This case has {count} conversation that you may not read.",
    other: "This case has {count} conversations that you may not read.",
  },
  side_conversation: "Side conversation: the customer does not see this",
  continue_side_conversation: "Write again",
  ask_third_party: "Ask a third party",
  ask_third_party_text: "The customer does not see this e-mail or its replies. A reply brings the case back.",
  ask_third_party_to: "Separate several addresses with commas.",
  hold_until_reply: "Put the case on hold until they reply",

  // The side panel
  case_field_section: "Case fields",
  related_cases: "Related cases",
  merged_cases: "Merged into this case: {numbers}",
  macro_buttons: "Macros",
  all_macros: "All macros",
  edit_case: "Edit the case",
  case_subject_hint: "Only staff see this subject. It does not change the subject of e-mails.",
  case_priority_hint: "A higher number is served first.",

  // Merging, splitting and linking
  case_search_hint: "Type a case’s number, a customer or words of a subject.",
  case_suggestions: "These are this customer’s other unsolved cases. To find another, type its number or search.",
  merge_case: "Merge into another case",
  merge_case_text:
    "The conversations of case #{number} move to case #{into}. Case #{number} closes, and its number then leads to #{into}.",
  merge_case_warning:
    "These cases have different customers: {one} and {other}. Neither will see the other’s messages, so check whom you are replying to.",
  merge_case_anyway: "Merge anyway",
  merge_case_done: "Case #{number} was merged into case #{into}.",
  split_case: "Split from here",
  split_case_text:
    "The conversation of {time} becomes a case of its own, together with the later ones that continue it. The rest stays in this case.",
  link_case: "Link a case",
  unlink_case: "Remove the link to case #{number}",

  // The case's page
  case_details: "Case details",
  case_unknown: "There is no case #{number} in this workspace",
  case_take: "Take",
  case_reopen: "Reopen",
  case_close: "Close the case",
  case_close_text: "A closed case cannot be changed or reopened. If the customer writes again, that starts a new case.",
  case_state_fact: "State",
  case_state_since: "{state} since {time}",
  case_returns: "Comes back",
  case_closes: "Closes",
  case_owner_fact: "Owner",
  case_no_owner: "No owner",
  case_change_owner: "Change the owner",
  case_change_queue: "Change the queue",
  case_outside_id: "External ID",
  case_deadlines: "Deadlines",
  case_policy: "SLA policy",
};
