// The list of a what-if's changes, with the dialogs that add and edit them.

import { compare, matcher, searchable } from "../../components/searchable-choices.js";
import { ask, dialog, pick } from "../../lib/dialog.js";
import { focus, h, patch } from "../../lib/dom.js";
import { fold } from "../../lib/folding.js";
import { t, word } from "../../lib/text.js";
import { button, iconButton, once } from "../../lib/ui.js";
import { named } from "../../shell/labels.js";
import { CHANGE_FORMS } from "./change-forms.js";
import { changeText } from "./change-texts.js";
import { formOf, QUEUE_FORMS, queueRows, settingsForm } from "./settings-forms.js";

/** @typedef {import("./change-texts.js").AnyChange} AnyChange */

const FORMS = [...Object.keys(CHANGE_FORMS), ...QUEUE_FORMS, "routing", "hours"];

/** @param {AnyChange} change @returns {change is Api.WhatIfSettingsChange} */
const isOfSettings = (change) => !(change.kind in CHANGE_FORMS);

/** @param {string} title @param {Choice[]} choices */
async function pickOne(title, choices) {
  if (choices.length === 1) return choices[0][0];
  return pick(title, async (typed) => {
    const fits = matcher(typed);
    return choices.filter(([, label]) => fits(fold(label))).map(([value, label]) => ({ value, label, detail: "" }));
  });
}

/** @param {(form: string) => unknown} onChosen */
function chooseForm(onChosen) {
  /** @param {string} form */
  function option(form) {
    const onclick = once(() => {
      element.close();
      return onChosen(form);
    });
    return h(
      "button",
      { type: "button", onclick },
      h("strong", {}, word("what_if_kind", form)),
      h("small", {}, word("what_if_about", form)),
    );
  }
  const element = dialog(t("what_if_add_change"), h("div", "what-if-kinds", FORMS.map(option)), "wide");
}

/** @param {Api.WhatIfRequest} request has the first changes @param {Api.WhatIfChoices} current */
export function changeList(request, current) {
  /** @type {AnyChange[]} */
  const changes = [...request.changes, ...request.settings];
  const queues = named(queueRows(current)).sort(([, one], [, other]) => compare(one, other));
  const list = h("ul", { class: "what-if-changes", "aria-label": t("what_if_changes") });
  const addButton = button(t("what_if_add_change"), () => chooseForm(add), { icon: "plus" });

  /** The saved schedules, and those that only this what-if has. @returns {Choice[]} */
  function schedules() {
    const all = [...current.schedules, ...changes.filter((change) => change.kind === "hours")];
    return [...new Set(all.map(({ name }) => name))].map((name) => [name, name]);
  }

  /** @param {string} form @param {Json} [former] a change of the list, or only the subject of a new one */
  function edit(form, former) {
    const question =
      CHANGE_FORMS[form]?.({ queues, agents: current.agents }, former) ??
      settingsForm(form, current, former, schedules());
    const subject = former?.name || new Map(queues).get(former?.queue);
    const place = changes.includes(former) ? changes.indexOf(former) : changes.length;
    return ask([word("what_if_kind", form), subject].filter(Boolean).join(": "), {
      ...question,
      fields: question.fields.map(searchable),
      verb: t("what_if_use_change"),
      action(values) {
        changes[place] = question.toChange(values);
        // A result refers to changes by their numbers in this order.
        changes.sort((one, other) => Number(isOfSettings(one)) - Number(isOfSettings(other)));
        show();
      },
    });
  }

  /** @param {string} form */
  async function add(form) {
    if (form in CHANGE_FORMS) return edit(form);
    // A second change to the same settings would undo the first, so that one is opened instead.
    /** @type {Json[]} */
    const alike = changes.filter((change) => formOf(change) === form);
    if (form === "routing") return edit(form, alike[0] ?? {});
    const key = form === "hours" ? "name" : "queue";
    const subject =
      form === "hours"
        ? await pickOne(t("hours"), [...schedules(), ["", t("new_schedule")]])
        : await pickOne(t("queue"), queues);
    if (subject !== undefined) await edit(form, alike.find((change) => change[key] === subject) ?? { [key]: subject });
  }

  /** @param {AnyChange} change @param {number} place */
  function item(change, place) {
    function remove() {
      changes.splice(place, 1);
      show();
      focus(addButton);
    }
    return h(
      "li",
      "bar",
      h("span", "grow", changeText(change, current)),
      iconButton("edit", t("edit"), () => edit(formOf(change), change)),
      iconButton("close", t("remove"), remove),
    );
  }

  function show() {
    patch(list, changes.length ? changes.map(item) : h("li", "muted", t("what_if_no_changes_yet")));
  }

  show();
  const read = () => ({
    settings: changes.filter(isOfSettings),
    changes: changes.filter((change) => !isOfSettings(change)),
  });
  return { element: list, addButton, read };
}
