// The form of a rule: when, if, and then.

import { addConnection } from "../admin/connections/dialog.js";
import { conditionIn } from "../flows/condition.js";
import { h } from "../lib/dom.js";
import { actionList } from "./action-list.js";
import { offeredKinds } from "./actions.js";
import { isInMacros, isMacro } from "./macros.js";
import { mark, placedFields, problemText } from "./problems.js";
import { field, t } from "./texts.js";
import { triggerForm } from "./triggers.js";
import { namesAt, termsFor, variablesFor } from "./variables.js";

/** @typedef {import("./drafts.js").Draft} Draft */

/** @type {import("./actions.js").Kind[]} */
const WITHOUT_CONVERSATION = ["slack", "mail", "call"];

/** @param {string} title @param {HTMLElement} content */
const part = (title, content) => h("section", "card rule-part", h("h2", {}, title), content);

/** @param {Api.RuleList["connections"]} connections gets those that are made meanwhile @param {() => string[]} names @returns {import("./action-fields.js").Offer} */
const offerOf = (connections, names) => ({
  variables: () => variablesFor(names()),
  connections: (service) => connections.filter((one) => one.service === service).map(({ id, name }) => [id, name]),
  async addConnection(service) {
    const made = await addConnection([service]);
    if (made) connections.push(made);
    return made?.id;
  },
});

/** @param {Draft} draft @param {Api.RuleList} listed */
export function ruleForm(draft, { names: table, connections }) {
  const { rule } = draft;
  const trigger = triggerForm(rule.trigger);
  const kind = () => trigger.read().kind;
  const names = () => namesAt(table, kind());
  /** @param {string} source */
  const conditionForm = (source) =>
    placedFields([field("when", { name: "condition", ...conditionIn(termsFor(names())) })], { condition: source });

  const head = placedFields([field("name")], { name: rule.name });
  let condition = conditionForm(rule.condition);
  const kinds = () => (kind() === "queue" ? WITHOUT_CONVERSATION : offeredKinds());
  const actions = actionList(rule.actions, offerOf(connections, names), kinds);
  const mayChooseManual = () => !["manual", "queue"].includes(kind());
  const switches = placedFields(
    [
      field("is_enabled", { type: "checkbox" }),
      field("is_manual", { type: "checkbox", hint: t("is_manual_hint"), when: mayChooseManual }),
    ],
    { is_enabled: draft.is_enabled, is_manual: draft.is_manual },
  );

  // The rows offer the names that the trigger has.
  let formerKind = kind();
  trigger.element.addEventListener("change", () => {
    if (kind() === formerKind) return;
    formerKind = kind();
    const { element, read } = condition;
    condition = conditionForm(read().condition);
    element.replaceWith(condition.element);
    switches.element.dispatchEvent(new Event("change"));
  });

  /** @returns {Draft} */
  function read() {
    return {
      ...draft,
      rule: { ...head.read(), trigger: trigger.read(), ...condition.read(), actions: actions.read() },
      ...switches.read(),
    };
  }

  /** @param {Api.RuleProblem} problem @returns {import("./problems.js").Place} */
  function placeOf({ action, field: name }) {
    if (action != null) return actions.placeOf(action, name);
    if (name === "actions") return { element: actions.element, label: t("rule_then") };
    return head.placeOf(name) ?? condition.placeOf(name) ?? trigger.placeOf(name);
  }

  /** @type {(() => void)[]} */
  let unmarks = [];

  /** @param {Api.RuleProblem[]} problems of the rule as it is now */
  function showProblems(problems) {
    for (const unmark of unmarks.toReversed()) unmark();
    unmarks = problems.map((problem) => {
      const place = placeOf(problem);
      return mark(place, problemText(problem, place.label));
    });
  }

  const element = h(
    "div",
    "stack",
    head.element,
    !(isInMacros() && isMacro(rule)) && part(t("rule_when"), trigger.element),
    part(t("rule_if"), condition.element),
    part(t("rule_then"), actions.element),
    switches.element,
  );
  return { element, read, showProblems };
}
