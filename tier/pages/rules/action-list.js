// A rule's actions, in their order.

import { announce, signButton } from "../flows/controls.js";
import { sign } from "../flows/icons.js";
import { pick } from "../lib/dialog.js";
import { focus, h } from "../lib/dom.js";
import { fold } from "../lib/folding.js";
import { icon } from "../lib/icons.js";
import { button } from "../lib/ui.js";
import { actionFields } from "./action-fields.js";
import { actionIcon, actionName, newAction, SERVICES } from "./actions.js";
import { controlIn, placedFields } from "./problems.js";
import { t, word } from "./texts.js";

/** @typedef {import("./actions.js").Kind} Kind */

const ACTIONS_MAX = 10;

/** @param {Kind[]} kinds */
function pickKind(kinds) {
  const all = kinds.map((kind) => ({ label: actionName(kind), detail: word("about_action", kind), value: kind }));
  /** @param {string} query */
  const search = async (query) => all.filter(({ label, detail }) => fold(`${label} ${detail}`).includes(fold(query)));
  return pick(t("add_action"), search);
}

/** The action, with the only connection that it could have. @param {Api.RuleAction} action @param {import("./action-fields.js").Offer} offer */
function connected(action, offer) {
  const service = SERVICES[action.kind];
  const known = service ? offer.connections(service) : [];
  if (!("connection" in action) || action.connection || known.length !== 1) return action;
  return { ...action, connection: known[0][0] };
}

/** @param {Api.RuleAction[]} actions @param {import("./action-fields.js").Offer} offer @param {() => Kind[]} kinds those of the trigger */
export function actionList(actions, offer, kinds) {
  /** @type {Map<Element, ReturnType<typeof placedFields>>} */
  const forms = new Map();
  const items = h("ol", "rule-actions");
  const more = button(t("add_action"), add, { icon: "plus" });
  const element = h("div", "action-list", items, more);

  function changed() {
    more.hidden = items.children.length >= ACTIONS_MAX;
    announce(element);
  }

  /** @param {Api.RuleAction} action */
  function append(action) {
    const form = placedFields(actionFields(action.kind, offer), connected(action, offer));
    const up = signButton(t("move_up"), sign("move_up"), () => {
      item.previousElementSibling?.before(item);
      focus(item.previousElementSibling ? up : down);
      changed();
    });
    const down = signButton(t("move_down"), icon("down"), () => {
      item.nextElementSibling?.after(item);
      focus(item.nextElementSibling ? down : up);
      changed();
    });
    const remove = signButton(t("remove_action"), icon("bin"), () => {
      item.remove();
      changed();
      more.focus();
    });
    up.classList.add("up");
    down.classList.add("down");
    const head = h("div", "bar", actionIcon(action.kind), h("h3", "grow", actionName(action.kind)), up, down, remove);
    const about = h("small", {}, word("about_action", action.kind));
    const item = h("li", {}, h("div", "action-head", head, about), form.element);
    forms.set(item, form);
    return items.appendChild(item);
  }

  async function add() {
    const kind = await pickKind(kinds());
    if (!kind) return;
    const item = append(newAction(kind));
    changed();
    focus(controlIn(item));
  }

  for (const action of actions) append(action);
  more.hidden = actions.length >= ACTIONS_MAX;
  return {
    element,
    /** @returns {Api.RuleAction[]} */
    read: () => [...items.children].map((item) => forms.get(item)?.read()),
    /** @param {number} at @param {string} name @returns {import("./problems.js").Place} */
    placeOf(at, name) {
      const item = items.children[at];
      const head = /** @type {HTMLElement} */ (item.firstElementChild);
      return forms.get(item)?.placeOf(name) ?? { element: head, label: name };
    },
  };
}
