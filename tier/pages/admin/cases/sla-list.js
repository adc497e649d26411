// The SLA policies in their order, and the starters.

import { listAll } from "../../components/editable-table.js";
import { dialog } from "../../lib/dialog.js";
import { h, patch } from "../../lib/dom.js";
import { icon } from "../../lib/icons.js";
import { addStyles } from "../../lib/styles.js";
import { t, word } from "../../lib/text.js";
import { button, empty, facts, iconButton } from "../../lib/ui.js";
import { askToDelete } from "../../references/deletion.js";
import { brokenMarks } from "../../references/marks.js";
import { call, navigate, url } from "../../shell/session.js";
import { describeConditions, matchesEveryCase } from "./sla-conditions.js";
import { showEditor } from "./sla-editor.js";
import { fromStarter, STARTERS } from "./sla-starters.js";
import { describeTarget, needsSchedule, TARGET_KINDS } from "./sla-targets.js";

await Promise.all([addStyles("screens"), addStyles("admin/rules"), addStyles("admin/cases")]);

const NEW = "new";

async function load() {
  const [listed, schedules, marks] = await Promise.all([
    call("sla-policies"),
    listAll("Schedules"),
    brokenMarks("sla_policy"),
  ]);
  return { ...listed, marks, schedules: schedules.map(({ name }) => name) };
}

/** @typedef {Awaited<ReturnType<typeof load>>} Listed */

/** @param {string} name */
const starterCard = (name) =>
  h(
    "a",
    { class: "card recipe", href: url(`/admin/sla/${NEW}`, { starter: name }) },
    icon(STARTERS[name].icon),
    h("strong", {}, word("sla_starter", name)),
    h("small", {}, word("sla_starter_about", name)),
  );

const starters = () => h("div", "recipes", Object.keys(STARTERS).map(starterCard));

function chooseStarter() {
  const element = dialog(t("sla_starters"), starters(), "wide");
  element.onclick = ({ target }) => target instanceof Element && target.closest("a") && element.close();
  element.querySelector("a")?.focus();
}

/** What keeps a policy from working as it reads. @param {number} at @param {Listed} listed */
function warnings(at, { policies }) {
  const above = policies.slice(0, at).find(({ applies_to }) => matchesEveryCase(applies_to));
  return above && h("p", "notice", t("sla_never_applies", { name: above.name }));
}

/** @param {Api.SlaPolicy} policy @param {Fields} companies their names, by id @returns {[string, Child][]} */
function summary(policy, companies) {
  /** @type {[string, Child][]} */
  const targets = TARGET_KINDS.map((kind) => [
    word("sla_target_name", kind),
    policy[kind] && describeTarget(policy[kind]),
  ]);
  return [
    [t("sla_applies_to"), describeConditions(policy.applies_to, companies)],
    ...targets,
    [t("sla_schedule"), needsSchedule(policy) && policy.schedule],
  ];
}

/** @param {HTMLElement} element @param {Listed} listed */
function showList(element, listed) {
  const list = h("div", { class: "stack", tabindex: -1 });
  const fromStarters = button(t("sla_starters"), chooseStarter);

  async function reload() {
    listed = await load();
    show();
  }

  /** @param {string} id @param {number} position */
  async function move(id, position) {
    if (position < 0 || position >= listed.policies.length) return;
    await call("sla-policies/move", { id, position });
    await reload();
  }

  /** @param {Api.SlaPolicy} policy */
  async function remove({ id, name }) {
    const action = () => call("sla-policies/delete", { id });
    await askToDelete([{ kind: "sla_policy", id }], { text: t("sla_delete_text", { name }), action });
    await reload();
  }

  /** @param {Api.SlaPolicy} policy @param {number} at */
  function controls(policy, at) {
    const up = iconButton("down", t("sla_move_up"), () => move(policy.id, at - 1));
    const down = iconButton("down", t("sla_move_down"), () => move(policy.id, at + 1));
    up.classList.add("sla-up");
    up.ariaDisabled = String(at === 0);
    down.ariaDisabled = String(at === listed.policies.length - 1);
    return h(
      "div",
      "rule-controls",
      up,
      down,
      iconButton("bin", t("delete"), () => remove(policy)),
    );
  }

  /** @param {Api.SlaPolicy} policy @param {number} at */
  const item = (policy, at) =>
    h(
      "li",
      { key: policy.id },
      h("span", "tag", at + 1),
      h(
        "div",
        "about",
        h(
          "div",
          {},
          h("a", { class: "rule-name", href: url(`/admin/sla/${policy.id}`) }, policy.name),
          listed.marks(policy.id),
        ),
        facts(summary(policy, listed.companies)),
        warnings(at, listed),
      ),
      controls(policy, at),
    );

  function show() {
    const { policies } = listed;
    fromStarters.hidden = !policies.length;
    if (policies.length) patch(list, h("ol", "card rule-list sla-list", policies.map(item)));
    else patch(list, h("h2", {}, t("sla_no_policies")), starters());
  }

  const create = button(t("sla_new_policy"), () => navigate(url(`/admin/sla/${NEW}`)), {
    icon: "plus",
    look: "primary",
    keys: "Alt+N",
  });
  element.append(h("div", "bar toolbar", h("div", "buttons rule-starts", fromStarters, create)), list);
  show();
}

/** @param {HTMLElement} element @param {string} id of the policy to edit, if any @param {AbortSignal} signal */
export async function slaPolicies(element, id, signal) {
  const listed = await load();
  if (signal.aborted) return;
  if (!id) return showList(element, listed);
  const starter = new URLSearchParams(location.search).get("starter") ?? "";
  const policy = id === NEW ? fromStarter(starter) : listed.policies.find((one) => one.id === id);
  if (policy) return showEditor(element, policy, listed, starter);
  element.append(empty("close", t("sla_no_such_policy"), h("a", { href: url("/admin/sla") }, t("back"))));
}
