// The administration's sections of automations: the rules, the macros, and their log.

import { call } from "../shell/session.js";
import { loadAgents } from "./case-names.js";
import { showEditor } from "./editor.js";
import { showList } from "./list.js";

export { runs } from "./log.js";

/** @param {HTMLElement} element @param {string} id @param {AbortSignal} signal */
export async function rules(element, id, signal) {
  const listed = await call("rules");
  const actions = listed.rules.flatMap(({ rule }) => rule.actions);
  if (actions.some((action) => action.kind === "assign" && action.agent)) await loadAgents();
  if (signal.aborted) return;
  if (id) showEditor(element, id, listed, signal);
  else await showList(element, listed, signal);
}
