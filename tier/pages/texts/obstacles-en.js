/** The causes for which a run or an action fails within the product. */
export const staff = {
  "cause.condition": "The rule’s condition could not be tested",
  "remedy.condition": "Correct the condition. “Try” in the rule shows whether it works.",
  "cause.daily_limit": "A daily limit of the connection or of a recipient is reached",
  "remedy.daily_limit": "If the traffic is genuine, raise it under “Daily limits”, and retry.",
  "cause.too_often": "The rule has run too often for this conversation or customer",
  "remedy.too_often": "Check whether its actions set it off again, or narrow its condition.",
  "cause.rule_off": "The rule was turned off or deleted before this was done",
  "remedy.rule_off": "If it is still wanted, turn the rule on and retry.",
  "cause.connection_gone": "The connection no longer exists",
  "remedy.connection_gone": "Choose another in the rule, and retry.",
  "cause.unknown_tag": "The tag is no longer in the list",
  "remedy.unknown_tag": "Add it under “Settings”, or choose another in the rule, and retry.",
  "cause.too_many_tags": "The conversation has too many tags",
  "remedy.too_many_tags": "Remove some, and retry.",
  "cause.conversation_over": "The conversation had already ended",
  "remedy.conversation_over": "Set the priority in a rule with an earlier trigger.",
};
