// The list of rules, as sentences; and the recipes.

import { matcher } from "../components/searchable-choices.js";
import { describeCondition } from "../flows/condition-rows.js";
import { signButton } from "../flows/controls.js";
import { sign } from "../flows/icons.js";
import { ask, dialog } from "../lib/dialog.js";
import { h, patch } from "../lib/dom.js";
import { fold } from "../lib/folding.js";
import { icon } from "../lib/icons.js";
import { coalesce } from "../lib/net.js";
import { moment, number } from "../lib/text.js";
import { attempt, button, iconButton, once, toast } from "../lib/ui.js";
import { brokenMarks } from "../references/marks.js";
import { call, navigate, unlessTemporary, url } from "../shell/session.js";
import { actionIcon, describeAction } from "./actions.js";
import { drafts, keepDraft, newRuleAddress } from "./drafts.js";
import { isInMacros, isMacro, sectionPath } from "./macros.js";
import { fromRecipe, RECIPE_NAMES } from "./recipes.js";
import { field, t, word } from "./texts.js";
import { describeTrigger } from "./triggers.js";
import { OF_RULES } from "./variables.js";

const REFRESH_MS = 15_000;
/** The server counts up to this. */
const COUNT_MAX = 1000;

/** @param {string} name */
const recipeCard = (name) =>
  h(
    "a",
    { class: "card recipe", href: newRuleAddress({ recipe: name }) },
    actionIcon(fromRecipe(name).actions[0].kind),
    h("strong", {}, word("recipe", name)),
    h("small", {}, word("about_recipe", name)),
  );

/** The section of automations shows macros too. @param {Api.Rule} rule */
const isInSection = (rule) => !isInMacros() || isMacro(rule);

function recipes() {
  const names = RECIPE_NAMES.filter((name) => isInSection(fromRecipe(name)));
  return h("div", "recipes", names.map(recipeCard));
}

function chooseRecipe() {
  const element = dialog(t("recipes"), recipes(), "wide");
  element.onclick = ({ target }) => target instanceof Element && target.closest("a") && element.close();
  element.querySelector("a")?.focus();
}

/** @param {Api.Rule} rule @param {Api.RuleList["connections"]} connections */
function sentence({ trigger, condition, actions }, connections) {
  /** @param {Api.RuleAction} action */
  const nameOf = (action) => connections.find(({ id }) => "connection" in action && id === action.connection)?.name;
  return [
    { label: t("rule_when"), text: isInMacros() ? "" : describeTrigger(trigger) },
    { label: t("rule_if"), text: describeCondition(condition, OF_RULES) },
    { label: t("rule_then"), text: actions.map((action) => describeAction(action, nameOf(action) ?? "")).join(" · ") },
  ].filter(({ text }) => text);
}

/** @param {Api.RuleRow} row */
function runsOf(row) {
  const { id, last_run, runs_day } = row;
  /** @param {"failed" | "unclear"} state @param {string} look */
  function trouble(state, look) {
    const count = row[state] >= COUNT_MAX ? `${COUNT_MAX - 1}+` : row[state];
    const href = url("/admin/runs", { rule: id, state });
    return row[state] > 0 && h("a", { class: `tag ${look}`, href }, t(`count_${state}`, { count }));
  }
  if (!last_run) return h("small", {}, t("never_ran"));
  return [
    h("a", { href: url("/admin/runs", { rule: id }) }, t("last_run", { time: moment(last_run.at) })),
    h("small", {}, t("runs_day", { count: runs_day })),
    h("div", "tags", trouble("failed", "bad"), trouble("unclear", "warm")),
  ];
}

/** The drafts that no rule of the list stands for. @param {Api.RuleRow[]} rules */
function unsavedRules(rules) {
  const apart = [...drafts()].filter(([place, { rule }]) => isInSection(rule) && !rules.some(({ id }) => id === place));
  const links = apart.map(([place, { rule }]) =>
    h("a", { href: url(`${sectionPath()}/${place}`) }, rule.name || t("new_rule")),
  );
  return links.length > 0 && h("p", "notice", t("unsaved_rules"), links);
}

/** @param {HTMLElement} element @param {Api.RuleList} listed @param {AbortSignal} signal */
export async function showList(element, listed, signal) {
  const search = h("input", { type: "search", placeholder: t("search"), "aria-label": t("search"), oninput: show });
  const fromRecipes = button(t("recipes"), chooseRecipe);
  const list = h("div", { class: "stack", tabindex: -1 });

  const rows = () => listed.rules.filter(({ rule }) => isInSection(rule));

  let marks = await brokenMarks("rule");
  const load = coalesce(async () => {
    [listed, marks] = await Promise.all([call("rules"), brokenMarks("rule")]);
    show();
  });

  /** @param {Api.RuleRow} row */
  async function toggle({ id, is_enabled, rule }) {
    const { problems } = await call("rules/enable", { id, is_enabled: !is_enabled });
    if (problems.length) toast(t("stays_off"), " ", h("a", { href: url(`${sectionPath()}/${id}`) }, rule.name));
    await load();
  }

  /** @param {string} id @param {number} to its new index */
  async function move(id, to) {
    if (to < 0 || to >= rows().length) return;
    await call("rules/move", { id, before: rows().filter((row) => row.id !== id)[to]?.id ?? "" });
    await load();
  }

  /** @param {Api.RuleRow} row @param {number} at */
  const askPosition = ({ id, rule }, at) =>
    ask(rule.name, {
      fields: [
        field("position", {
          type: "number",
          min: 1,
          max: rows().length,
          required: true,
          hint: t("position_hint"),
        }),
      ],
      values: { position: at + 1 },
      action: ({ position }) => move(id, position - 1),
    });

  /** @param {Api.RuleRow} row */
  async function remove({ id, rule }) {
    const action = () => call("rules/delete", { id });
    const text = t("delete_rule_text", { name: rule.name });
    if (await ask(t("delete"), { text, verb: t("delete"), danger: true, action })) keepDraft(id);
    await load();
  }

  /** @param {Api.RuleRow} row @param {number} at */
  function controls(row, at) {
    const up = signButton(t("move_up"), sign("move_up"), () => attempt(() => move(row.id, at - 1)));
    const down = signButton(t("move_down"), icon("down"), () => attempt(() => move(row.id, at + 1)));
    up.ariaDisabled = String(at === 0);
    down.ariaDisabled = String(at === rows().length - 1);
    const label = `${t("position")} ${at + 1}`;
    const onclick = once(() => askPosition(row, at));
    return [
      up,
      h("button", { class: "icon", title: label, "aria-label": label, onclick }, at + 1),
      down,
      iconButton("copy", t("duplicate"), () => navigate(newRuleAddress({ copy: row.id }))),
      iconButton("bin", t("delete"), () => remove(row)),
    ];
  }

  /** @param {{row: Api.RuleRow, at: number, parts: ReturnType<typeof sentence>}} entry */
  function item({ row, at, parts }) {
    const { id, rule, is_enabled } = row;
    const state = { role: "switch", "aria-checked": is_enabled, "aria-label": rule.name };
    return h(
      "li",
      { key: id, class: is_enabled ? null : "off" },
      h("button", { class: "rule-switch", ...state, onclick: once(() => toggle(row)) }),
      h(
        "div",
        "about",
        h(
          "div",
          "tags",
          h("a", { class: "rule-name", href: url(`${sectionPath()}/${id}`) }, rule.name),
          !is_enabled && h("span", "tag", t("is_off")),
          row.is_manual && !isInMacros() && h("span", "tag", t(isMacro(rule) ? "macro" : "by_agents")),
          marks(id),
          drafts().has(id) && h("span", "tag warm", t("unsaved_changes")),
        ),
        h(
          "dl",
          {},
          parts.map(({ label, text }) => [h("dt", {}, label), h("dd", {}, text)]),
        ),
      ),
      h("div", "rule-runs", runsOf(row)),
      h("div", "rule-controls", controls(row, at)),
    );
  }

  function show() {
    const { connections } = listed;
    const rules = rows();
    const fits = matcher(search.value);
    const found = rules
      .map((row, at) => ({ row, at, parts: sentence(row.rule, connections) }))
      .filter(({ row, parts }) => fits(fold([row.rule.name, ...parts.map(({ text }) => text)].join(" "))));
    search.hidden = fromRecipes.hidden = !rules.length;
    const results = found.length ? h("ol", "card rule-list", found.map(item)) : h("p", "card none", t("no_match"));
    patch(list, unsavedRules(rules), rules.length ? results : [h("h2", {}, t("no_rules")), recipes()]);
  }

  const create = button(t("new_rule"), () => navigate(newRuleAddress()), { icon: "plus", look: "primary" });
  element.append(h("div", "bar toolbar", search, h("div", "buttons rule-starts", fromRecipes, create)), list);
  show();
  const timer = setInterval(() => document.hidden || attempt(() => load().catch(unlessTemporary)), REFRESH_MS);
  signal.addEventListener("abort", () => clearInterval(timer));
}
