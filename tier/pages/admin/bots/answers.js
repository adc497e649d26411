// A bot's answers with their examples, and the import of examples.

import { collection } from "../../components/editable-table.js";
import { addressByName, NEW, nameInAddress, showMissing } from "../../components/item-page.js";
import { showItemForm } from "../../components/page-form.js";
import { toBase64 } from "../../lib/base64.js";
import { ask } from "../../lib/dialog.js";
import { h } from "../../lib/dom.js";
import { fields } from "../../lib/form.js";
import { choices, number, t, word } from "../../lib/text.js";
import { toast } from "../../lib/ui.js";
import { call } from "../../shell/session.js";
import { botField } from "./settings.js";

/** Lines in a box that shows a dozen. @param {Field} field @param {Json} value */
function manyLines(field, value) {
  const { element, read } = fields([{ ...field, control: undefined, type: "lines" }], { [field.name]: value });
  element.querySelector("textarea")?.setAttribute("rows", "12");
  element.classList.add("is-textarea");
  return { element, read: () => read()[field.name] };
}

/** @param {Json} answer */
const textOf = ({ text, then }) =>
  text || then !== "continue" ? h("span", "clip muted", text) : h("span", "tag warm", t("bot_no_text"));

/**
 * Saves the bot with one answer replaced, added or removed.
 * @param {Api.Bot} bot @param {string | undefined} name nothing for a new answer @param {Api.BotAnswer[]} wanted
 */
function replaceAnswer(bot, name, ...wanted) {
  const changed = name ? bot.answers.flatMap((one) => (one.name === name ? wanted : one)) : [...bot.answers, ...wanted];
  return call("bots/save", { bot: { ...bot, answers: changed } });
}

/** @param {HTMLElement} element @param {string} id that of the bot @param {string} part the end of the address */
export async function answerPage(element, id, part) {
  const wanted = nameInAddress();
  const bot = await call("bots/get", { id });
  const answer = bot.answers.find(({ name }) => name === wanted);
  if (!answer && part !== NEW) return showMissing(element, `bots/${id}`);
  showItemForm(element, `bots/${id}`, `${bot.name}: ${answer?.name ?? t("bot_new_answer")}`, {
    fields: [
      botField("name", { required: true, hint: bot.settings.kind === "built_in" ? t("bot_answer_hint") : "" }),
      botField("then", { type: "select", choices: choices("bot_next", ["continue", "close", "hand_over"]) }),
      botField("text", { type: "textarea" }),
      botField("examples", { control: manyLines }),
    ],
    values: answer,
    action: ({ name, text, examples, then }) => replaceAnswer(bot, answer?.name, { name, text, examples, then }),
  });
}

/** @param {HTMLElement} element @param {string} id @param {string} none the text of an empty list */
export async function answers(element, id, none) {
  /** @type {Api.Bot} */
  let bot;
  await collection(element, {
    add: "bot_new_answer",
    none,
    section: `bots/${id}`,
    address: ({ name }) => addressByName(`bots/${id}`, name),
    async load() {
      bot = await call("bots/get", { id });
      const rows = bot.answers.map((answer) => ({ ...answer, id: answer.name }));
      return rows.sort((one, other) => one.name.localeCompare(other.name));
    },
    columns: [
      [t("text"), textOf, "excerpt"],
      [t("bot_examples"), (row) => number(row.examples.length), "figure"],
      [word("bot_field", "then"), (row) => row.then !== "continue" && word("bot_next", row.then)],
    ],
    remove: (row) => replaceAnswer(bot, row.name),
  });
}

/** @param {string} id */
export async function editOutOfScope(id) {
  const bot = await call("bots/get", { id });
  await ask(bot.name, {
    fields: [botField("out_of_scope", { control: manyLines })],
    values: bot,
    action: (changed) => call("bots/save", { bot: changed }),
  });
}

/** @param {string} id */
export async function importExamples(id) {
  let summary = "";
  await ask(t("bot_import"), {
    fields: [botField("file", { type: "file", required: true, endings: ["csv", "tsv", "txt"] })],
    verb: t("add"),
    async action({ file }) {
      const added = await call("bots/import", { id, file: { data: await toBase64(file) } });
      summary = [
        t("bot_imported", { count: added.answers }),
        t("bot_imported_examples", { count: added.examples }),
      ].join(" ");
    },
  });
  if (summary) toast(summary);
}
