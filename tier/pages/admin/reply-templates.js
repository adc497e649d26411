import { collection } from "../components/editable-table.js";
import { NEW, showMissing } from "../components/item-page.js";
import { showItemForm } from "../components/page-form.js";
import { h } from "../lib/dom.js";
import { field } from "../lib/form.js";
import { fromPlain, toPlain } from "../lib/messages/html-sanitizer.js";
import { richControl } from "../lib/messages/rich-text.js";
import { choices, t } from "../lib/text.js";
import { anyOf, CHANNELS } from "../shell/labels.js";
import { call, navigate, url } from "../shell/session.js";

/** @param {Template | undefined} template @param {(text: Json) => boolean} isRich @returns {import("../lib/dialog.js").Question} */
function templateQuestion(template, isRich) {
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
    action: (values) =>
      call("templates/save", { template: { ...values, texts: values.texts.map(stored) }, original: template }),
  };
}

/** @param {HTMLElement} element @param {string} id */
async function templatePage(element, id) {
  const [connectors, all] = await Promise.all([call("connectors"), call("templates")]);
  const template = all.find((one) => one.id === id);
  if (!template && id !== NEW) return showMissing(element, "templates");
  const isRich = (/** @type {Json} */ text) =>
    connectors.some(({ channel, capabilities }) => channel === text.channel && capabilities.has_letters);
  showItemForm(element, "templates", template?.name ?? t("new_template"), templateQuestion(template, isRich));
}

/** @type {import("./view.js").Section} */
export async function templates(element, id) {
  if (id) return templatePage(element, id);
  await collection(element, {
    kind: "template",
    add: "new_template",
    none: t("empty_templates"),
    load: () => call("templates"),
    columns: [
      [t("collection"), (row) => row.collection],
      [t("text"), (row) => h("span", "clip muted", row.texts[0].text), "excerpt"],
    ],
    section: "templates",
    tools: [["import", () => navigate(url("/admin/import/templates"))]],
    remove: ({ id }) => call("templates/delete", { id }),
  });
}
