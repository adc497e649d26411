// The list of bots, and the page of one.

import { collection } from "../../components/editable-table.js";
import { listAddress, NEW, rememberList, showHeading, showMissing } from "../../components/item-page.js";
import { h } from "../../lib/dom.js";
import { moment, number, t, word } from "../../lib/text.js";
import { button } from "../../lib/ui.js";
import { call, navigate, url } from "../../shell/session.js";
import { answerPage, answers, editOutOfScope, importExamples } from "./answers.js";
import { described } from "./failure.js";
import { renewSecret, settingsPage, shownKind } from "./settings.js";
import { tryBot } from "./test-chat.js";
import { showUnanswered } from "./unanswered.js";

/** As in tier/bots/src/limits.rs. */
const SMALL_BOT_EXAMPLES = 1000;

/** @param {Api.BotSummary | Json} bot */
const hasAnswers = ({ settings }) => settings.kind === "built_in" || settings.kind === "openai";

/** @type {import("../view.js").Section} */
export async function bots(element, id, _signal, part) {
  if (id === NEW || part === "settings") return settingsPage(element, id);
  if (id && part) return answerPage(element, id, part);
  if (id) {
    rememberList(`bots/${id}`);
    return page(element, id);
  }
  await collection(element, {
    kind: "bot",
    add: "new_bot",
    none: t("empty_bots"),
    section: "bots",
    load: () => call("bots"),
    columns: [
      [t("kind"), (row) => word("bot_kind", shownKind(row.settings))],
      [t("bot_answers"), (row) => hasAnswers(row) && number(row.answer_count), "figure"],
      [t("bot_unanswered"), (row) => row.settings.kind === "built_in" && number(row.unanswered_count), "figure"],
      [t("health"), (row) => row.is_failing && h("span", "tag bad", t("failing"))],
    ],
    remove: (row) => call("bots/delete", { id: row.id }),
  });
}

/** @param {Api.BotSummary} bot */
const lastFailure = ({ failure, failed_at, is_failing }) =>
  failure &&
  h(
    "p",
    is_failing ? "notice" : "muted",
    t("bot_last_failure", { time: moment(failed_at ?? 0) }),
    " ",
    described(failure),
  );

/** @param {Api.BotSummary} bot */
const articleUse = ({ settings }) =>
  h(
    "p",
    "muted",
    word("bot_articles_about", settings.articles),
    " ",
    h("a", { href: url("/knowledge/articles") }, t("bot_open_articles")),
  );

/** Describes the safeguards against wrong answers of a built-in bot. @param {Api.BotSummary} bot */
function safeguards({ settings, answer_count, example_count }) {
  const isSmall = example_count < SMALL_BOT_EXAMPLES;
  const confirmation = {
    while_small: isSmall ? t("bot_confirms_small", { count: SMALL_BOT_EXAMPLES }) : t("bot_answers_at_once"),
    always: t("bot_confirms_always"),
    when_unsure: t("bot_answers_at_once"),
  }[settings.confirmation];
  const words = settings.hand_over_words.join(", ");
  const hasOnlyArticles = settings.articles !== "never" && answer_count === 0;
  return [
    !hasOnlyArticles && h("p", isSmall && settings.confirmation === "when_unsure" ? "notice" : "muted", confirmation),
    h("p", "muted", words ? t("bot_hands_over_words", { words }) : t("bot_hands_over_protest")),
  ];
}

/** @param {HTMLElement} element @param {string} id */
async function page(element, id) {
  const bot = (await call("bots")).find((one) => one.id === id);
  if (!bot) return showMissing(element, "bots");
  const { kind } = bot.settings;
  const type = shownKind(bot.settings);

  /** Any dialog may change the bot or its health. @param {string} label @param {() => unknown} action */
  const control = (label, action) =>
    button(label, async () => {
      await action();
      const at = controls.indexOf(/** @type {HTMLButtonElement} */ (document.activeElement));
      await page(element, id);
      /** @type {HTMLElement | undefined} */ (element.querySelector(".tags")?.children[at])?.focus();
    });
  const controls = [
    control(t("bot_try"), () => tryBot(bot)),
    kind === "built_in" &&
      control(`${t("bot_unanswered")} (${number(bot.unanswered_count)})`, () => showUnanswered(id)),
    kind === "built_in" && control(word("bot_field", "out_of_scope"), () => editOutOfScope(id)),
    hasAnswers(bot) && control(t("bot_import"), () => importExamples(id)),
    kind === "webhook" && control(t("bot_new_secret"), () => renewSecret(id)),
    button(t("settings"), () => navigate(url(`/admin/bots/${id}/settings`))),
  ].filter((one) => one !== false);

  const content = h(
    "div",
    "stack bot-overview",
    h("p", "muted", `${word("bot_kind", type)}. ${word("bot_about", type)}`),
    type === "articles" && articleUse(bot),
    kind === "built_in" && safeguards(bot),
    lastFailure(bot),
    h("div", "tags", controls),
    hasAnswers(bot) && h("h2", {}, t("bot_answers")),
  );
  if (hasAnswers(bot)) await answers(content, id, t(type === "articles" ? "bot_needs_no_answers" : "empty_answers"));
  showHeading(element, bot.name, listAddress("bots"));
  element.querySelector(".bot-overview")?.remove();
  element.append(content);
}
