// Running a macro, which is a rule that staff start themselves. Its result comes as a notice, also when the agent has gone on to another conversation.

import { ask, pick } from "../../lib/dialog.js";
import { h } from "../../lib/dom.js";
import { fold } from "../../lib/folding.js";
import { backOff, sleep } from "../../lib/net.js";
import { fill, isolated, t, word } from "../../lib/text.js";
import { toast } from "../../lib/ui.js";
import { call } from "../../shell/session.js";
import { mayEnd } from "../case/pause.js";
import { failureTexts } from "../contact/rule-runs.js";

/** About two minutes. Later results appear only on the contact card. */
const LOOKS_MAX = 40;
/** About five seconds. */
const LOOKS_UNTIL_LATE = 5;

/** @param {import("../contact/rule-runs.js").Run} run */
const report = (run) =>
  toast([fill(word("manual_run", run.state), { name: isolated(run.name) }), ...failureTexts(run)].join(" "));

/** Notifies the agent once that the run is waiting, and then of its result. @param {string} conversation @param {string} id */
async function follow(conversation, id) {
  let isWaitTold = false;
  for (let look = 0; look < LOOKS_MAX; look++) {
    await sleep(backOff(look));
    const found = await call("conversations/automations", { conversation }).catch(() => undefined);
    const run = found?.runs.find((one) => one.id === id);
    if (!run) continue;
    if (run.state !== "waiting") return report(run);
    if (isWaitTold || (look < LOOKS_UNTIL_LATE && !failureTexts(run).length)) continue;
    report(run);
    isWaitTold = true;
  }
}

/** @typedef {import("../contact/rule-runs.js").Automations["rules"][number]} Macro */

/** @param {Macro} macro */
export const describeMacro = ({ actions }) =>
  [...new Set(actions)].map((kind) => word("action_kind", kind)).join(" · ");

/** Puts a macro's reply into the editor. False if the user cannot write there. @typedef {(macro: Macro) => Promise<boolean>} FillEditor */
/** @typedef {{flushed(): Promise<void>, fillEditor: FillEditor}} Screen */

/** Without an editor, as during a wrap-up, the reply can only be sent as it is. @param {string} conversation @param {Macro} macro */
async function askToSendReply(conversation, macro) {
  const { text } = await call("conversations/macro-reply", { conversation, rule: macro.id });
  const details = h("p", { class: "bubble", dir: "auto" }, text);
  return ask(macro.name, { text: t("macro_sends_now"), details, verb: t("send"), action() {} });
}

/**
 * A macro that replies fills the editor, and does the rest when that reply is sent. Any other may end the conversation, so the
 * user's messages leave first.
 * @param {string} conversation @param {Macro} macro @param {Screen} screen
 */
export async function runMacro(conversation, macro, screen) {
  if (macro.actions.includes("reply")) {
    if (await screen.fillEditor(macro)) return;
    if (!(await askToSendReply(conversation, macro))) return;
  }
  await screen.flushed();
  if (macro.actions.includes("state") && !(await mayEnd(conversation))) return;
  const { id } = await call("conversations/run-rule", { conversation, rule: macro.id });
  toast(t("manual_run_started", { name: isolated(macro.name) }));
  follow(conversation, id);
}

/** @param {string} conversation @param {Screen} screen */
export async function chooseMacro(conversation, screen) {
  const { rules } = await call("conversations/automations", { conversation });
  if (!rules.length) return toast(t("manual_run_none"));
  const choices = rules.map((rule) => ({
    label: rule.name,
    detail: describeMacro(rule),
    value: rule,
  }));
  const rule = await pick(t("run_rule"), async (query) =>
    choices.filter(({ label }) => fold(label).includes(fold(query))),
  );
  if (rule) await runMacro(conversation, rule, screen);
}
