import { h } from "../lib/dom.js";
import { field } from "../lib/form.js";
import { fromPlain, toPlain } from "../lib/messages/html-sanitizer.js";
import { richControl } from "../lib/messages/rich-text.js";
import { choices, t } from "../lib/text.js";
import { anyOf, CHANNELS } from "../shell/labels.js";
import { call, navigate, url } from "../shell/session.js";
import { collection } from "./components/editable-table.js";

/** @param {Template | undefined} template @param {(text: Json) => boolean} isRich @returns {import("../lib/dialog.js").Question} */
function edit(template, isRich) {
  /** @param {Json} one */
  const shown = (one) => ({ ...one, html: one.html || fromPlain(one.text) });
  /** @param {Json} one */
  const stored = (one) => (isRich(one) ? { ...one, text: toPlain(one.html) } : { ...one, html: "" });
  /** The text follows a change of the channel. @param {Json} now @param {Json} former */
  function fills(now, former) {
    if (isRich(now) === isRich(former)) return {};
    if (!isRich(now)) return { text: toPlain(now.html) };
    return toPlain(now.html) === now.text ? {} : { html: fromPlain(now.text) };
  }
  const text = [
    field("channel", { ...anyOf(choices("channel", CHANNELS)), fills }),
    field("language"),
    field("text", { type: "textarea", required: true, when: (one) => !isRich(one) }),
    field("text", { name: "html", control: richControl, when: isRich }),
  ];
  return {
    fields: [
      field("name", { required: true }),
      field("collection"),
      field("texts", {
        type: "rows",
        fields: text,
        hint: `${t("variables_in_templates_hint")} ${t("case_number_hint")}`,
      }),
    ],
    values: { ...template, texts: template?.texts.map(shown) ?? [{}] },
    action: (values) => call("templates/save", { template: { ...values, texts: values.texts.map(stored) } }),
  };
}

/** @param {HTMLElement} element */
export async function templates(element) {
  const connectors = await call("connectors");
  const isRich = (/** @type {Json} */ text) =>
    connectors.some(({ channel, capabilities }) => channel === text.channel && capabilities.has_letters);
  await collection(element, {
    add: "new_template",
    load: () => call("templates"),
    columns: [
      [t("collection"), (row) => row.collection],
      [t("text"), (row) => h("span", "clip muted", row.texts[0].text)],
    ],
    edit: (row) => edit(row, isRich),
    tools: [["import", () => navigate(url("/admin/import/templates"))]],
    remove: ({ id }) => call("templates/delete", { id }),
  });
}
