// The dialog of a chat's touchpoint: its settings beside their preview.

import { dialog } from "../../lib/dialog.js";
import { h } from "../../lib/dom.js";
import { fields } from "../../lib/form.js";
import { addStyles } from "../../lib/styles.js";
import { t } from "../../lib/text.js";
import { button, explain, once } from "../../lib/ui.js";
import { chatPreview } from "./chat-preview.js";

/**
 * Resolves when the dialog closes: with the values if they were saved.
 * @param {string} title @param {import("../../lib/dialog.js").Question} question
 * @param {(values: Json) => Json} toSettings @returns {Promise<Json>}
 */
export async function editChat(title, { fields: list = [], values, action }, toSettings) {
  await addStyles("admin/chat-editor");
  const controls = fields(list, values);
  const preview = chatPreview(() => toSettings(controls.read()));
  const error = h("p", { class: "bad", role: "alert" });
  /** @type {Json} */
  let saved;
  const onsubmit = once(async () => {
    error.textContent = "";
    try {
      await action(controls.read());
      saved = controls.read();
      element.close();
    } catch (problem) {
      error.textContent = explain(problem);
    }
  });
  const cancel = button(t("cancel"), () => element.close());
  const form = h(
    "form",
    // A click adds or removes a row of the chat's own form.
    { class: "form", onsubmit, oninput: preview.refresh, onclick: preview.refresh },
    controls.element,
    h("div", "buttons", error, cancel, h("button", "primary", t("save"))),
  );
  const element = dialog(title, [form, preview.element], "chat-editor");
  await new Promise((closed) => element.addEventListener("close", closed));
  preview.stop();
  return saved;
}
