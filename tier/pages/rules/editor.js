// The editor of one rule: it checks while one types, keeps a draft, and saves.

import { ask } from "../lib/dialog.js";
import { focus, h, patch } from "../lib/dom.js";
import { icon } from "../lib/icons.js";
import { Problem } from "../lib/net.js";
import { dateTime } from "../lib/text.js";
import { button, empty, explain, once, toast } from "../lib/ui.js";
import { call, navigate, url } from "../shell/session.js";
import { drafts, isNew, keepDraft } from "./drafts.js";
import { ruleForm } from "./form.js";
import { sectionPath } from "./macros.js";
import { controlIn } from "./problems.js";
import { fromRecipe } from "./recipes.js";
import { showRuleTest } from "./test-dialog.js";
import { t } from "./texts.js";

/** @typedef {import("./drafts.js").Draft} Draft */

const QUIET_MS = 600;

/** The rule at an address, without unsaved changes. @param {string} place @param {Api.RuleRow[]} rules @returns {Draft | undefined} */
function original(place, rules) {
  const query = new URLSearchParams(location.search);
  const fresh = { id: "", revision: 0, is_enabled: true, is_manual: false };
  const row = rules.find(({ id }) => id === (isNew(place) ? query.get("copy") : place));
  if (!row) return isNew(place) ? { ...fresh, rule: fromRecipe(query.get("recipe") ?? "") } : undefined;
  const { id, revision, rule, is_enabled, is_manual } = row;
  if (!isNew(place)) return { id, revision, rule, is_enabled, is_manual };
  // A copy that is on would do everything twice.
  return { ...fresh, is_enabled: false, is_manual, rule: { ...rule, name: t("copy_of", { name: rule.name }) } };
}

class Editor {
  #notice = h("div", { role: "alert" });
  #status = h("p", { class: "grow", role: "status" });
  /** Empty fields are not reported until the user first tries to save or test. */
  #isStrict = false;
  #timer = 0;

  /** @param {string} place @param {Draft} draft @param {Api.RuleList} listed @param {boolean} isRestored */
  constructor(place, draft, listed, isRestored) {
    this.place = place;
    this.listed = listed;
    this.isRestored = isRestored;
    this.form = ruleForm(draft, listed);
    this.unchanged = isRestored ? "" : JSON.stringify(this.form.read());
  }

  /** @param {HTMLElement} element @param {AbortSignal} signal */
  mount(element, signal) {
    const { id, rule } = this.form.read();
    const stored = this.listed.rules.find((row) => row.id === id);
    const changed = () => this.#changed();
    const head = h(
      "div",
      "bar rule-head",
      h("a", { class: "back", href: url(sectionPath()), "aria-label": t("all_rules") }, icon("back")),
      h(
        "div",
        "grow",
        h("h2", {}, stored?.rule.name ?? t("new_rule")),
        stored && h("small", {}, t("changed_by", { name: stored.changed_by, time: dateTime(stored.changed_at) })),
      ),
      stored && h("a", { href: url("/admin/runs", { rule: id }) }, t("its_runs")),
    );
    const foot = h(
      "div",
      "buttons rule-foot",
      this.#status,
      button(t("cancel"), () => this.#cancel()),
      button(t("try_rule"), () => this.#try(), { keys: "Alt+T" }),
      h("button", { class: "primary", "aria-keyshortcuts": "Alt+S", title: `${t("save")} (Alt+S)` }, t("save")),
    );
    const onsubmit = once(() => this.#save(this.form.read()));
    const own = { class: "rule-editor stack", novalidate: true, tabindex: -1, onsubmit };
    this.element = h(
      "form",
      { ...own, oninput: changed, onchange: changed },
      head,
      this.#notice,
      this.form.element,
      foot,
    );
    element.append(this.element);
    signal.addEventListener("abort", () => clearTimeout(this.#timer));
    this.signal = signal;
    if (this.isRestored)
      this.#tell(
        t("draft_restored"),
        button(t("discard_changes"), () => this.#reopen()),
      );
    (rule.name ? this.element : controlIn(this.form.element))?.focus({ preventScroll: true });
    this.#checkSoon();
  }

  /** @param {string} text @param {Child[]} buttons */
  #tell(text, ...buttons) {
    patch(this.#notice, h("div", "notice", text, buttons));
    this.#notice.scrollIntoView({ block: "nearest" });
  }

  get #isChanged() {
    return JSON.stringify(this.form.read()) !== this.unchanged;
  }

  #changed() {
    // A field that is taken away may still report its last change.
    if (this.signal?.aborted) return;
    keepDraft(this.place, this.#isChanged ? this.form.read() : undefined);
    this.#checkSoon();
  }

  /** Saving checks again, so a check that fails changes nothing. */
  #checkSoon() {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#check().catch(() => {}), QUIET_MS);
  }

  async #check() {
    const { rule } = this.form.read();
    const { problems } = await call("rules/check", { rule });
    this.#show(problems, rule);
    return problems;
  }

  /** @param {Api.RuleProblem[]} problems @param {Api.Rule} rule the one that was checked */
  #show(problems, rule) {
    if (JSON.stringify(rule) !== JSON.stringify(this.form.read().rule)) return;
    const shown = problems.filter(({ fault }) => this.#isStrict || fault.code !== "missing");
    this.form.showProblems(shown);
    const count = shown.length;
    patch(this.#status, count > 0 && h("span", "bad", t("problem_count", { count })));
  }

  #goToProblem() {
    const place = this.element?.querySelector(".problem")?.parentElement;
    focus(place && controlIn(place));
    place?.querySelector(".problem")?.scrollIntoView({ block: "nearest" });
  }

  async #try() {
    if (!this.element?.reportValidity()) return;
    this.#isStrict = true;
    if ((await this.#check()).length) this.#goToProblem();
    else await showRuleTest(this.form.read().rule);
  }

  /** @param {Draft} draft */
  async #save(draft) {
    if (!this.element?.reportValidity()) return;
    this.#isStrict = true;
    clearTimeout(this.#timer);
    try {
      const { problems } = await call("rules/save", draft);
      this.#show(problems, draft.rule);
      if (problems.length) return this.#goToProblem();
    } catch (error) {
      return this.#refused(draft, Problem.of(error));
    }
    this.#leave(url(sectionPath()));
    toast(t(draft.is_enabled ? "saved_on" : "saved_off", { name: draft.rule.name }));
  }

  /** @param {Draft} draft @param {Problem} refusal */
  async #refused({ id, revision }, refusal) {
    const mayBeStale = Boolean(id) && !refusal.passing;
    const theirs = mayBeStale ? (await call("rules")).rules.find((row) => row.id === id) : undefined;
    if (!mayBeStale || theirs?.revision === revision) {
      patch(this.#status, h("span", "bad", explain(refusal)));
      return;
    }
    /** @param {Partial<Draft>} over */
    const saveAs = (over) => this.#save({ ...this.form.read(), ...over });
    if (theirs)
      this.#tell(
        t("rule_conflict", { name: theirs.changed_by }),
        button(t("load_theirs"), () => this.#reopen()),
        button(t("keep_mine"), () => saveAs({ revision: theirs.revision })),
      );
    else
      this.#tell(
        t("rule_deleted"),
        button(t("save_as_new"), () => saveAs({ id: "", revision: 0 })),
      );
    focus(this.#notice.querySelector("button"));
  }

  async #cancel() {
    const question = { text: t("discard_text"), verb: t("discard_changes"), danger: true, action() {} };
    if (!this.#isChanged || (await ask(t("discard_changes"), question))) this.#leave(url(sectionPath()));
  }

  #reopen() {
    this.#leave(location.pathname + location.search);
  }

  /** Forgets the draft. @param {string} address */
  #leave(address) {
    keepDraft(this.place);
    if (!this.signal?.aborted) navigate(address);
  }
}

/** @param {HTMLElement} element @param {string} place a rule's id, or that of a new one @param {Api.RuleList} listed @param {AbortSignal} signal */
export function showEditor(element, place, listed, signal) {
  const kept = drafts().get(place);
  const draft = kept ?? original(place, listed.rules);
  if (draft) new Editor(place, draft, listed, Boolean(kept)).mount(element, signal);
  else element.append(empty("close", t("no_such_rule"), h("a", { href: url(sectionPath()) }, t("all_rules"))));
}
