// Dialogs that choose one value from a list that may be long.

import { ask, pick } from "../lib/dialog.js";
import { fold } from "../lib/folding.js";
import { field } from "../lib/form.js";
import { t } from "../lib/text.js";
import { named } from "../shell/labels.js";
import { call, directory } from "../shell/session.js";

const PRIORITY_MAX = 255;

/**
 * The dialog opens before its choices have arrived, so that the keys typed next land in its search.
 * @template Value
 * @param {string} title @param {[Value, string][] | Promise<[Value, string][]>} choices
 */
export const pickChoice = (title, choices) =>
  pick(title, async (query) =>
    (await choices)
      .filter(([, label]) => fold(label).includes(fold(query)))
      .map(([value, label]) => ({ label, detail: "", value })),
  );

export const pickQueue = () => pickChoice(t("queue"), named(directory.queues));

/** @returns {Promise<Choice[]>} */
async function owners() {
  const agents = named(await call("agents"));
  const own = agents.filter(([id]) => id === directory.agent);
  const others = agents.filter(([id]) => id !== directory.agent);
  return [...own, ["", t("customer_case_no_owner")], ...others];
}

/** An empty id stands for no owner. */
export const pickOwner = () => pickChoice(t("backlog_owner"), owners());

/** @param {TextKey} label @returns {Promise<number | undefined>} */
export async function askPriority(label) {
  const hint = t("backlog_priority_hint", { count: PRIORITY_MAX });
  const values = await ask(t("priority"), {
    fields: [field(label, { name: "priority", type: "number", min: 0, max: PRIORITY_MAX, required: true, hint })],
    verb: t("backlog_apply"),
    action() {},
  });
  return values?.priority;
}

/** The time at which the chosen day begins. @param {TextKey} label @returns {Promise<number | undefined>} */
export async function askDay(label) {
  const values = await ask(t(label), {
    fields: [field("backlog_day", { name: "day", type: "date", required: true })],
    verb: t("backlog_apply"),
    action() {},
  });
  return values && new Date(`${values.day}T00:00`).getTime();
}
