// The account's setting for search in messages.

import { ask } from "../../lib/dialog.js";
import { h, patch } from "../../lib/dom.js";
import { t } from "../../lib/text.js";
import { attempt, button } from "../../lib/ui.js";
import { call, unlessTemporary } from "../../shell/session.js";
import { settingsCard } from "./field-groups.js";

const PROGRESS_MS = 2000;

/** @param {HTMLElement} element */
export async function showSearchSetting(element) {
  let timer = 0;

  /** @param {boolean} is_enabled */
  async function change(is_enabled) {
    await ask(t("message_search"), {
      text: t(is_enabled ? "message_search_reveals" : "message_search_removal"),
      verb: t(is_enabled ? "message_search_enable" : "message_search_disable"),
      danger: !is_enabled,
      action: () => call("search/save", { is_enabled }),
    });
    await show();
  }

  async function show() {
    const { is_enabled, pending } = await call("search/settings");
    const state = t(is_enabled ? "message_search_is_on" : "message_search_is_off");
    const work = pending && t(is_enabled ? "message_search_indexing" : "message_search_removing");
    const verb = t(is_enabled ? "message_search_disable" : "message_search_enable");
    patch(
      element,
      settingsCard(
        t("message_search"),
        h("p", {}, t("message_search_text"), " ", t("message_search_reveals")),
        h(
          "div",
          "bar",
          h("p", { class: "grow tags", role: "status" }, h("span", is_enabled ? "tag good" : "tag", state), work),
          button(verb, () => change(!is_enabled)),
        ),
      ),
    );
    clearTimeout(timer);
    if (pending) timer = setTimeout(follow, PROGRESS_MS);
  }

  const follow = () => element.isConnected && attempt(() => show().catch(unlessTemporary));
  await show();
}
