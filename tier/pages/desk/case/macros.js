// The buttons in the side panel that run a macro with one click.

import "./load-assets.js";
import { h, patch } from "../../lib/dom.js";
import { t } from "../../lib/text.js";
import { attempt, button } from "../../lib/ui.js";
import { call, directory, unlessTemporary } from "../../shell/session.js";

/** The search behind "All macros" has the others. */
const BUTTONS_MAX = 6;

/** @param {import("../conversation/reader.js").Reader} reader */
export function macroSection(reader) {
  let isRequested = false;
  const element = h("div", { hidden: true });

  /** @param {string} conversation */
  async function load(conversation) {
    const [{ rules }, { describeMacro, runMacro }] = await Promise.all([
      call("conversations/automations", { conversation }),
      import("../actions/run-rule.js"),
    ]);
    const buttons = rules.slice(0, BUTTONS_MAX).map((macro) => {
      const run = button(macro.name, () => runMacro(conversation, macro, reader));
      run.title = describeMacro(macro);
      return run;
    });
    const all = rules.length > BUTTONS_MAX && button(t("all_macros"), () => reader.runRule(), { icon: "more" });
    const content = [h("h3", {}, t("macro_buttons")), h("div", "tags", buttons, all)];
    patch(
      element,
      rules.length > 0 && h("section", { class: "case-section", "aria-label": t("macro_buttons") }, content),
    );
  }

  return {
    element,
    /** @param {string} conversation @param {boolean} mayRun */
    show(conversation, mayRun) {
      element.hidden = !mayRun || !directory.has_manual_rules;
      if (element.hidden || isRequested) return;
      isRequested = true;
      attempt(() => load(conversation).catch(unlessTemporary));
    },
  };
}
