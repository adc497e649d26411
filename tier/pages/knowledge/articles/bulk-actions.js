// The actions for a selection of articles.

import { changeAll, inBatches } from "../../components/bulk-changes.js";
import { languageName } from "../../flows/languages/names.js";
import { ask, dialog } from "../../lib/dialog.js";
import { h } from "../../lib/dom.js";
import { t } from "../../lib/text.js";
import { button, toast } from "../../lib/ui.js";
import { call } from "../../shell/session.js";
import { audienceField, categoryField, reviewDateField, toChange } from "./fields.js";
import { mayPublish } from "./rights.js";

/** The server's limit. */
const BATCH = 50;

/**
 * @typedef {object} Selection
 * @property {string[]} slugs
 * @property {string} language that of the list's filter; empty for all
 * @property {Api.ArticleCategory[]} categories
 * @property {() => Promise<void>} reload
 */

/** @param {Selection} selection */
async function publishAll({ slugs, language }) {
  const title = t("library_publish");
  const { results, stop } = await inBatches(title, slugs, BATCH, async (part) => [
    await call("knowledge/articles/publish-many", { slugs: part, language }),
  ]);
  const total = (/** @type {keyof Api.PublishedDrafts} */ key) => results.reduce((sum, one) => sum + one[key], 0);
  const summary = t("library_published_count", { count: total("published") });
  if (!stop && !total("skipped")) return toast(summary);
  const skipped = total("skipped") > 0 && h("p", {}, t("library_skipped_count", { count: total("skipped") }));
  dialog(title, h("div", "stack", h("p", {}, summary), skipped, stop && h("p", "bad", stop)));
}

/** @param {Selection} selection */
export function bulkActions(selection) {
  const { slugs, language, categories, reload } = selection;
  const count = slugs.length;
  const scope = language
    ? t("library_only_language", { language: languageName(language) })
    : t("library_all_languages");

  /** @param {string} title @param {Partial<import("../../lib/dialog.js").Question>} question @param {(values: Json) => Promise<void>} act */
  const confirmed = (title, question, act) =>
    button(title, async () => {
      const values = await ask(title, { verb: title, ...question, action() {} });
      if (!values) return;
      await act(values);
      await reload();
    });

  /** @param {string} title @param {(slugs: string[]) => Promise<unknown>} send */
  const sendAll = (title, send) => changeAll(title, slugs, BATCH, (part) => send(part).then(() => []));

  /** @param {Field} field */
  const setting = (field) =>
    confirmed(field.label, { text: t("library_change_many", { count }), fields: [field], verb: t("save") }, (values) =>
      sendAll(field.label, (part) => call("knowledge/articles/change", { ...toChange(values), slugs: part })),
    );

  const unpublishAll = () =>
    sendAll(t("library_unpublish"), (part) => call("knowledge/articles/unpublish-many", { slugs: part, language }));
  const deleteAll = () => sendAll(t("delete"), (part) => call("knowledge/articles/delete", { slugs: part }));

  return [
    mayPublish() && [
      confirmed(t("library_publish"), { text: `${t("library_publish_many", { count })} ${scope}` }, () =>
        publishAll(selection),
      ),
      confirmed(t("library_unpublish"), { text: `${t("library_unpublish_many", { count })} ${scope}` }, unpublishAll),
      setting(audienceField()),
    ],
    setting(categoryField(categories)),
    setting(reviewDateField()),
    confirmed(t("delete"), { text: t("library_delete_many", { count }), danger: true }, deleteAll),
  ];
}
