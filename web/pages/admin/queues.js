import { field } from "../lib/form.js";
import { choices, span, t, word } from "../lib/text.js";
import { named } from "../shell/labels.js";
import { call } from "../shell/session.js";
import { collection, listAll, optional, unchanged } from "./collection.js";
import { editPolicy } from "./policy.js";

const PICKS = ["LONGEST_IDLE", "LEAST_LOADED", "ROUND_ROBIN", "LEAST_FLEXIBLE", "MOST_PROFICIENT"].map(
  (name) => `PICK_POLICY_${name}`,
);
const MASK = ["name", "pick", "wrap_up_max", "dispositions", "disposition_required", "hours"];

/** @param {Json} row @param {Choice[]} schedules @returns {import("../lib/dialog.js").Question} */
function edit(row, schedules) {
  let queue = row?.id;
  const wraps = (/** @type {Json} */ values) => values.wrap_up_max_ms > 0;
  return {
    fields: [
      field("name", { required: true }),
      field("pick", { type: "select", choices: choices("pick", PICKS) }),
      field("wrap_up_time", { name: "wrap_up_max_ms", type: "duration", hint: t("wrap_up_hint") }),
      field("dispositions", { type: "lines", when: wraps }),
      field("disposition_required", { type: "checkbox", when: wraps }),
      field("hours", { name: "schedule", ...optional(schedules, t("always_open")) }),
      field("closing", {
        type: "select",
        choices: choices("closing", ["CLOSING_HOLD", "CLOSING_SERVE_OUT"]),
        when: ({ schedule }) => Boolean(schedule),
      }),
    ],
    values: { wrap_up_max_ms: 120_000, ...row?.settings, ...row?.hours?.hours },
    async action({ schedule, closing, ...settings }) {
      queue ??= (await call("Admin/CreateQueue", { settings })).id;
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

/** @param {HTMLElement} element */
export async function queues(element) {
  const schedules = named(await listAll("Schedules"));
  await collection(element, {
    add: "new_queue",
    load: () => listAll("Queues"),
    columns: [
      [t("agents"), (row) => row.agents],
      [t("pick"), (row) => word("pick", row.settings.pick)],
      [t("wrap_up_time"), (row) => span(row.settings.wrap_up_max_ms || null, true)],
      [t("hours"), (row) => row.hours?.hours.schedule ?? t("always_open")],
      [t("rules"), (row) => row.policy?.policy.rules.length ?? 0],
    ],
    edit: (row) => edit(row, schedules),
    remove: ({ id }) => call("Admin/DeleteQueue", { id }),
    actions: (row) => [
      [row.paused ? "resume" : "pause", () => call("Supervisor/PauseQueue", { queue: row.id, paused: !row.paused })],
      ["policy", () => editPolicy(row)],
    ],
  });
}
