import { pick } from "../lib/dialog.js";
import { fold, t, word } from "../lib/text.js";
import { toast } from "../lib/ui.js";
import { named } from "../shell/labels.js";
import { call, directory } from "../shell/session.js";

/**
 * Asks for an agent, a queue or an inbox.
 * @param {Summary} one @param {(target: object) => Promise<Json>} send
 */
export async function transfer(one, send) {
  /** @type {Resource[]} */
  const agents = await call("agents");
  const available = agents.filter(({ id, online, presence }) => online && presence === "available" && id !== one.owner);
  const queues = named(directory.queues);
  const staffed = (/** @type {string} */ queue) =>
    t("available_count", { count: available.filter((agent) => agent.queues.includes(queue)).length });
  /** @type {{label: string, detail: string, value: object}[]} */
  const targets = [
    ...available.map(({ id, name }) => ({ label: name, detail: t("agent"), value: { agent: id } })),
    ...queues.map(([queue, label]) => ({ label, detail: `${t("queue")} · ${staffed(queue)}`, value: { queue } })),
    ...queues.map(([inbox, label]) => ({ label, detail: t("inbox"), value: { inbox } })),
  ];
  const target = await pick(t("transfer_to"), async (query) =>
    targets.filter(({ label, detail }) => fold(`${label} ${detail}`).includes(fold(query))),
  );
  const receipt = target && (await send(target));
  if (receipt?.warning) toast(word("warning", receipt.warning));
}
