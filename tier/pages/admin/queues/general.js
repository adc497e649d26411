// The form of a queue's name, routing method, opening hours and wrap-up.

import { listAll, optional, unchanged } from "../../components/editable-table.js";
import { formHeading } from "../../components/page-form.js";
import { fold } from "../../lib/folding.js";
import { field } from "../../lib/form.js";
import { choices, t } from "../../lib/text.js";
import { named } from "../../shell/labels.js";
import { call } from "../../shell/session.js";
import { confirmDispositions } from "./dispositions.js";

const PICKS = ["LONGEST_IDLE", "LEAST_LOADED", "ROUND_ROBIN", "LEAST_FLEXIBLE", "MOST_PROFICIENT"].map(
  (name) => `PICK_POLICY_${name}`,
);
const MASK = ["name", "pick", "wrap_up_max", "dispositions", "disposition_required", "hours"];

/** @param {Choice[]} schedules */
export const hoursFields = (schedules) => [
  field("hours", { name: "schedule", ...optional(schedules, t("always_open")) }),
  field("closing", {
    type: "select",
    choices: choices("closing", ["CLOSING_HOLD", "CLOSING_SERVE_OUT"]),
    when: ({ schedule }) => Boolean(schedule),
  }),
];

const pickField = () => field("pick", { type: "select", choices: choices("pick", PICKS) });
const wrapUpField = () => field("wrap_up_time", { name: "wrap_up_max_ms", type: "duration", hint: t("wrap_up_hint") });

/** @param {string} queue @param {Json} values @returns {Api.WhatIfSettingsChange} */
const toChange = (queue, { pick, wrap_up_max_ms, schedule, closing }) => ({
  kind: "queue",
  queue,
  settings: { pick, wrap_up_max_ms },
  hours: { schedule, closing },
});

/** Only the fields that affect routing, for a what-if. @param {ListRows["Queues"]} row @param {Choice[]} schedules */
export const routingQuestion = (row, schedules) => ({
  fields: [pickField(), ...hoursFields(schedules), wrapUpField()],
  values: { ...row.settings, ...row.hours?.hours },
  toChange: (/** @type {Json} */ values) => toChange(row.id, values),
});

/** @param {string} name @param {string} own the id of the queue that gets the name */
async function checkFree(name, own) {
  const others = (await listAll("Queues")).filter(({ id }) => id !== own);
  if (others.some(({ settings }) => fold(settings.name) === fold(name))) throw new Error(t("name_taken"));
}

/**
 * @param {ListRows["Queues"] | undefined} row nothing for a new queue
 * @returns {Promise<import("../../components/try-last-week.js").RoutingQuestion & {savedId: () => string}>}
 */
export async function generalQuestion(row) {
  const schedules = named(await listAll("Schedules"));
  let queue = row?.id ?? "";
  const wraps = (/** @type {Json} */ values) => values.wrap_up_max_ms > 0;
  return {
    fields: [
      field("name", { required: true }),
      pickField(),
      ...hoursFields(schedules),
      formHeading("queue_after_conversation"),
      wrapUpField(),
      field("dispositions", { type: "lines", when: wraps }),
      field("disposition_required", { type: "checkbox", when: wraps }),
    ],
    values: { wrap_up_max_ms: 120_000, ...row?.settings, ...row?.hours?.hours },
    savedId: () => queue,
    toChange: (values) => toChange(queue, values),
    async action({ schedule, closing, ...settings }) {
      if (settings.name !== row?.settings.name) await checkFree(settings.name, queue);
      const isRemoved = (/** @type {string} */ name) => !settings.dispositions?.includes(name);
      if (row?.settings.dispositions.some(isRemoved)) await confirmDispositions([queue], isRemoved);
      queue ||= (await call("Admin/CreateQueue", { settings })).id;
      await call("Admin/ChangeQueue", {
        mutation: row && unchanged(row),
        queue,
        settings,
        hours: schedule ? { schedule, closing } : undefined,
        mask: MASK,
      });
    },
  };
}
