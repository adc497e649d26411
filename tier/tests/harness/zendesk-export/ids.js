// The ids of what an administrator has set up. Like real ones, they do not fit into 32 bits.

const numbered = (first, names) => Object.fromEntries(names.split(" ").map((name, place) => [name, first + place]));

export const GROUP = numbered(380_000_000_001, "support billing escalations deleted");
export const ROLE = numbered(381_000_000_001, "admin staff light");
export const BRAND = numbered(382_000_000_001, "main outlet");
export const FIELD = numbered(
  383_000_000_001,
  "subject description status tickettype priority group assignee product extras urgent delivery quantity refund order details serial retired",
);
export const FORM = 384_000_000_001;
export const STATUS = numbered(385_000_000_001, "new open pending hold solved");
export const SEGMENT = numbered(386_000_000_001, "signedIn staff");
export const SUPPORT_ADDRESS = "support@acme.zendesk.example";
