// Deleting a queue, after asking where its unsolved cases go.

import { ask } from "../../lib/dialog.js";
import { field } from "../../lib/form.js";
import { t } from "../../lib/text.js";
import { named } from "../../shell/labels.js";
import { readsConversations } from "../../shell/rights.js";
import { call, directory } from "../../shell/session.js";

/** @param {Json} queue */
export async function deleteQueue({ id, name }) {
  const filter = /** @type {Api.CaseFilter} */ ({ queues: [id] });
  const [count = 0] = readsConversations() ? await call("cases/count", { filters: [filter] }) : [];
  const others = named(directory.queues).filter(([other]) => other !== id);
  if (count > 0 && others.length > 0) {
    const chosen = await ask(t("queue_cases_title"), {
      text: t("queue_cases_text", { count, name }),
      fields: [field("queue", { name: "successor", type: "select", choices: others, required: true })],
      verb: t("queue_cases_move"),
      action: ({ successor }) => call("cases/set-successor", { id, successor }),
    });
    if (!chosen) throw new Error(t("queue_cases_cancelled"));
  }
  await call("Admin/DeleteQueue", { id });
}
