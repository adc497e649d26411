// Asks before a change of queues removes the last of a disposition that a rule names.

import { listAll } from "../../components/editable-table.js";
import { confirmRemoval } from "../../references/deletion.js";

/** @param {string[]} ids the queues that change @param {(name: string) => boolean} isRemoved */
export async function confirmDispositions(ids, isRemoved) {
  const queues = await listAll("Queues");
  const kept = new Set(queues.flatMap(({ id, settings }) => (ids.includes(id) ? [] : settings.dispositions)));
  const all = new Set(queues.flatMap(({ settings }) => settings.dispositions));
  const gone = [...all].filter((name) => isRemoved(name) && !kept.has(name));
  await confirmRemoval(
    gone.map((id) => ({ kind: "disposition", id })),
    gone,
  );
}
