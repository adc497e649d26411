// Taking a case to the desk: a chosen one, or the next of a list.

import { Problem } from "../lib/net.js";
import { inTab } from "../lib/storage.js";
import { addTexts, t } from "../lib/text.js";
import { toast } from "../lib/ui.js";
import { caseUrl } from "../shell/case-labels.js";
import { call, desk, directory, navigate, QUIET, url } from "../shell/session.js";

/** @typedef {{name: string, filter: Partial<Api.CaseFilter>, order: Api.CaseOrder}} WorkedList */

const STORAGE_KEY = `worked-list.${directory.user.id}.${directory.domain.id}`;
let isTaking = false;

/** Later presses of "Take the next" at the desk go on with this list. @param {WorkedList} list */
export const workThrough = (list) => inTab.set(STORAGE_KEY, list);

/** False if no case was free. A second press meanwhile takes nothing. @param {(epoch: number) => Promise<Api.TakenCase>} request */
async function take(request) {
  if (isTaking) return;
  if (QUIET.includes(desk.status)) throw new Problem({ reason: "STALE_EPOCH" }, 400);
  isTaking = true;
  try {
    const { id, to_call_back } = await request(desk.epoch);
    // The desk takes this event if it is open.
    const taken = new CustomEvent("casetaken", { detail: id, cancelable: true });
    if (id && dispatchEvent(taken)) navigate(url(`/desk/${id}`));
    if (to_call_back) navigate(caseUrl(to_call_back));
    return Boolean(id || to_call_back);
  } finally {
    isTaking = false;
  }
}

/** @param {string} id */
export const takeCase = (id) => take((epoch) => call("cases/take", { id, epoch }));

/** Without a list that the agent is working through, it takes the first case of the inbox. @param {boolean} isQuiet says nothing if none is free */
export async function takeNext(isQuiet = false) {
  /** @type {WorkedList} */
  const { name, filter, order } = inTab.get(STORAGE_KEY) ?? {
    name: "",
    filter: { is_in_inbox: true },
    order: "priority",
  };
  const isTaken = await take((epoch) => call("cases/take-next", { list: { filter, order }, epoch }));
  if (isTaken !== false || isQuiet) return;
  await addTexts("cases");
  toast(t(name ? "backlog_none_to_take_in" : "backlog_none_to_take", { name }));
}
