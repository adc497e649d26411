// A bot's answers with their examples, and the import of examples.

import { toBase64 } from "../../lib/base64.js";
import { ask } from "../../lib/dialog.js";
import { h } from "../../lib/dom.js";
import { fields } from "../../lib/form.js";
import { choices, number, t, word } from "../../lib/text.js";
import { toast } from "../../lib/ui.js";
import { call } from "../../shell/session.js";
import { collection } from "../components/editable-table.js";
import { botField } from "./settings.js";

/** Lines in a box that shows a dozen. @param {Field} field @param {Json} value */
function manyLines(field, value) {
  const { element, read } = fields([{ ...field, control: undefined, type: "lines" }], { [field.name]: value });
  element.querySelector("textarea")?.setAttribute("rows", "12");
  return { element, read: () => read()[field.name] };
}

/** @param {Json} answer */
const textOf = ({ text, then }) =>
  text || then !== "continue" ? h("span", "clip muted", text) : h("span", "tag warm", t("bot_no_text"));

/** @param {HTMLElement} element @param {string} id */
export async function answers(element, id) {
  /** @type {Api.Bot} */
  let bot;
  /** Saves the bot with one answer replaced, added or removed. @param {Json} row @param {Api.BotAnswer[]} wanted */
  function replace(row, ...wanted) {
    const changed = [...bot.answers];
    changed.splice(row?.at ?? changed.length, 1, ...wanted);
    return call("bots/save", { bot: { ...bot, answers: changed } });
  }
  await collection(element, {
    add: "bot_new_answer",
    async load() {
      bot = await call("bots/get", { id });
      const rows = bot.answers.map((answer, at) => ({ ...answer, at, id: answer.name }));
      return rows.sort((one, other) => one.name.localeCompare(other.name));
    },
    columns: [
      [t("text"), textOf],
      [t("bot_examples"), (row) => number(row.examples.length), "figure"],
      [word("bot_field", "then"), (row) => row.then !== "continue" && word("bot_next", row.then)],
    ],
    edit: (row) => ({
      fields: [
        botField("name", { required: true, hint: bot.settings.kind === "built_in" ? t("bot_answer_hint") : "" }),
        botField("text", { type: "textarea" }),
        botField("then", { type: "select", choices: choices("bot_next", ["continue", "close", "hand_over"]) }),
        botField("examples", { control: manyLines }),
      ],
      values: row,
      action: ({ name, text, examples, then }) => replace(row, { name, text, examples, then }),
    }),
    remove: (row) => replace(row),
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
