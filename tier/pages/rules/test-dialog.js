// A rule tried on a real conversation or queue. Nothing is sent.

import { describeCondition } from "../flows/condition-rows.js";
import { single } from "../flows/controls.js";
import { dialog } from "../lib/dialog.js";
import { h, patch } from "../lib/dom.js";
import { fields } from "../lib/form.js";
import { coalesce } from "../lib/net.js";
import { moment } from "../lib/text.js";
import { attempt, explain } from "../lib/ui.js";
import { named, nameOf } from "../shell/labels.js";
import { call, directory } from "../shell/session.js";
import { actionIcon, actionName, describeAction, SERVICES } from "./actions.js";
import { causeView, requestView } from "./request-log.js";
import { field, t, word } from "./texts.js";
import { OF_RULES } from "./variables.js";

/** @param {Api.RuleSample} one */
export const sampleText = ({ channel, queue_name, started_at, ended_at }) =>
  [word("channel", channel), queue_name, moment(started_at), !ended_at && t("still_open")].filter(Boolean).join(" · ");

/** @param {Api.RuleSample} one @returns {Choice} */
const sampleChoice = (one) => [one.id, `${nameOf(one.contact)} · ${sampleText(one)}`];

/** @param {Api.Rule} rule @param {Api.RuleTrial} trial */
function verdict({ condition }, { holds, condition_error }) {
  if (condition_error) return [h("h3", "bad", t("condition_fails")), h("small", { lang: "en" }, condition_error)];
  if (!condition) return h("h3", {}, t("always_runs"));
  const title = h("h3", {}, t(holds ? "condition_holds" : "condition_holds_not"));
  return [title, h("p", "muted", describeCondition(condition, OF_RULES))];
}

/** @param {Api.RuleAction} action @param {Api.RuleTrial["actions"][number]} tried */
const triedAction = (action, tried) =>
  h(
    "li",
    {},
    h(
      "div",
      "bar",
      actionIcon(action.kind),
      h("h3", "grow", actionName(action.kind)),
      h("small", {}, tried.connection_name),
    ),
    causeView(tried),
    tried.request && requestView(tried.request),
    !SERVICES[action.kind] && h("p", "as-written", tried.text || describeAction(action, "")),
  );

/** @param {Api.Rule} rule @param {Api.RuleTrial} trial */
function outcome(rule, trial) {
  const count = trial.problems.length;
  if (count) return h("p", "bad", t("problem_count", { count }));
  const actions = trial.actions.map((tried, at) => triedAction(rule.actions[at], tried));
  return [h("div", { role: "status" }, verdict(rule, trial)), h("ol", "rule-actions", actions)];
}

/** The control that chooses among recent conversations. @param {() => unknown} onchoice */
async function conversationChoice(onchoice) {
  let samples = await call("rules/recent");
  const current = () => samples.map(sampleChoice);
  const form = fields([field("conversation", { type: "select", current })]);
  const select = /** @type {HTMLSelectElement} */ (form.element.querySelector("select"));
  const search = single(field("find_conversation", { type: "search" }), "");
  const narrow = coalesce(async () => {
    samples = await call("rules/recent", { search: search.read() });
    select.selectedIndex = -1;
    form.refresh();
    await onchoice();
  });
  search.input.oninput = () => attempt(narrow);
  select.onchange = onchoice;
  return { element: h("div", "trial-choice", form.element, search.element), read: () => select.value };
}

/** @param {string[]} watched @param {() => unknown} onchoice */
function queueChoice(watched, onchoice) {
  const choices = named(directory.queues).filter(([id]) => !watched.length || watched.includes(id));
  const control = single(field("queue", { type: "select", choices }), "");
  control.input.onchange = onchoice;
  return control;
}

/** @param {Api.Rule} rule */
export async function showRuleTest(rule) {
  const { trigger } = rule;
  const about = trigger.kind === "queue" ? "queue" : "conversation";
  const result = h("div", "stack");
  const run = coalesce(async () => {
    const chosen = choice.read();
    if (!chosen) return patch(result, h("p", "none", word("nothing_to_try", about)));
    try {
      patch(result, outcome(rule, await call("rules/try", { rule, [about]: chosen })));
    } catch (error) {
      patch(result, h("p", { class: "bad", role: "alert" }, explain(error)));
    }
  });
  /** @type {import("../lib/form.js").Control} */
  const choice = trigger.kind === "queue" ? queueChoice(trigger.queues, run) : await conversationChoice(run);
  const content = h("div", "stack", h("p", "notice calm", t("nothing_sent")), choice.element, result);
  dialog(word("try_on", about), content, "wide rule-trial");
  await run();
}
