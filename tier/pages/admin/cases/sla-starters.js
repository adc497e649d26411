// SLA policies to start from.

import { word } from "../../lib/text.js";
import { HOUR_MS } from "./sla-targets.js";

/** @type {Api.SlaConditions} */
const EVERY_CASE = { queues: [], channels: [], priority_min: 0, companies: [], case_fields: {}, company_fields: {} };

/** @type {Api.SlaPolicy} */
const EMPTY = {
  id: "",
  name: "",
  applies_to: EVERY_CASE,
  schedule: "",
  first_reply: null,
  next_reply: null,
  resolution: null,
  warning_percent: 80,
  warning_priority: null,
};

/** @param {Api.SlaAllowance} allowance @returns {Api.SlaTarget} */
const pausing = (allowance) => ({ allowance, pauses_in: ["pending", "on_hold"] });

/** A customer who awaits a reply does so in any state. @param {Api.SlaAllowance} allowance @returns {Api.SlaTarget} */
const running = (allowance) => ({ allowance, pauses_in: [] });

/** @type {Record<string, {icon: import("../../lib/icons.js").Icon, policy: Partial<Api.SlaPolicy>}>} */
export const STARTERS = {
  standard: {
    icon: "email",
    policy: {
      first_reply: running({ counts: "opening_hours", ms: 4 * HOUR_MS }),
      next_reply: running({ counts: "opening_hours", ms: 8 * HOUR_MS }),
      resolution: pausing({ counts: "working_days", days: 3 }),
    },
  },
  urgent: {
    icon: "flag",
    policy: {
      applies_to: { ...EVERY_CASE, priority_min: 5 },
      first_reply: running({ counts: "calendar_time", ms: HOUR_MS }),
      next_reply: running({ counts: "calendar_time", ms: 2 * HOUR_MS }),
      resolution: pausing({ counts: "calendar_time", ms: 24 * HOUR_MS }),
    },
  },
  complaints: {
    icon: "warning",
    policy: { resolution: { allowance: { counts: "working_days", days: 15 }, pauses_in: [] } },
  },
};

/** An empty policy for a name that no starter has. @param {string} name @returns {Api.SlaPolicy} */
export function fromStarter(name) {
  if (!Object.hasOwn(STARTERS, name)) return EMPTY;
  return { ...EMPTY, name: word("sla_starter", name), ...STARTERS[name].policy };
}
