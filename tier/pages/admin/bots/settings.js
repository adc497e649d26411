// The form of a bot's settings, and its signing secret.

import { listAddress, NEW, showHeading, showMissing } from "../../components/item-page.js";
import { replacePage } from "../../components/leave-guard.js";
import { showForm } from "../../components/page-form.js";
import { ask, dialog } from "../../lib/dialog.js";
import { h } from "../../lib/dom.js";
import { choices, t, word } from "../../lib/text.js";
import { named } from "../../shell/labels.js";
import { call, directory, url } from "../../shell/session.js";
import { snippet } from "../touchpoints/install.js";

const PHRASES = ["unsure", "none_of_these", "hand_over"];
/** The server has a standard wording for these. */
const OPTIONAL_PHRASES = ["confirm", "yes", "no", "greeting", "thanks"];
const EXTRA_FIELDS_EXAMPLE = '{"reasoning_effort": "none"}';

/** A new bot's settings. Its phrases are in the administrator's language. */
const defaults = () => ({
  kind: "built_in",
  strictness: "normal",
  confirmation: "while_small",
  time_limit_s: 30,
  knowledge_max: 6000,
  tokens_max: 1000,
  phrases: Object.fromEntries(choices("bot_phrase", PHRASES)),
});

/** @param {string} name @param {Partial<Field>} [more] @returns {Field} */
export const botField = (name, more) => ({
  name,
  label: word("bot_field", name),
  hint: word("bot_hint", name, ""),
  ...more,
});

/** A built-in bot that answers from articles is shown as a type of its own. @param {Api.BotSettings} settings */
export const shownKind = ({ kind, articles }) => (kind === "built_in" && articles !== "never" ? "articles" : kind);

/** @param {Api.BotKind | "articles"} kind */
const storedKind = (kind) => (kind === "articles" ? "built_in" : kind);

/** @param {Api.BotKind[]} kinds @returns {(values: Json) => boolean} */
const is =
  (...kinds) =>
  ({ kind }) =>
    kinds.includes(storedKind(kind));
/** A new bot that answers from articles starts without answers of its own, and so without their settings. */
const hasOwnAnswers = (/** @type {Json} */ values) => values.kind === "built_in";
const hasServer = (/** @type {Json} */ values) =>
  !is("built_in")(values) || (hasOwnAnswers(values) && values.has_embeddings);
const hasModel = (/** @type {Json} */ values) => hasServer(values) && is("built_in", "openai")(values);
const hasKey = (/** @type {Json} */ values) => hasServer(values) && values.kind !== "webhook";

/** @param {Api.BotSummary | undefined} bot @returns {Field[]} */
function mainFields(bot) {
  const kind = botField("kind", {
    type: "select",
    choices: choices("bot_kind", ["built_in", "articles", "openai", "webhook", "rasa"]),
    remark: (values) => word("bot_about", values.kind),
  });
  const articles = botField("articles", {
    type: "select",
    choices: choices("bot_articles", bot ? ["never", "quote", "write"] : ["quote", "write"]),
    remark: (values) => word("bot_articles_about", values.articles, ""),
    when: (values) => values.kind === (bot ? "built_in" : "articles"),
  });
  const strictness = choices("bot_strictness", ["loosest", "loose", "normal", "strict", "strictest"]);
  const confirmation = choices("bot_confirmation", ["while_small", "always", "when_unsure"]);
  /** @type {Choice[]} */
  const queues = named(directory.queues).map(([, name]) => [name, name]);
  return [
    botField("name", { required: true }),
    ...(bot ? [] : [kind]),
    articles,
    botField("strictness", { type: "select", choices: strictness, when: hasOwnAnswers }),
    botField("confirmation", { type: "select", choices: confirmation, when: hasOwnAnswers }),
    botField("hand_over_words", { type: "lines", when: is("built_in") }),
    botField("has_embeddings", { type: "checkbox", when: hasOwnAnswers }),
    botField("address", { required: true, placeholder: "https://", when: hasServer }),
    botField("model", { required: true, when: hasModel }),
    botField("key", {
      type: "password",
      autocomplete: "new-password",
      hint: t(bot?.has_secret ? "bot_key_kept" : "bot_key_none"),
      when: hasKey,
    }),
    botField("drops_key", { type: "checkbox", when: (values) => hasKey(values) && Boolean(bot?.has_secret) }),
    botField("instructions", { type: "textarea", when: is("openai") }),
    botField("queues", { type: "several", choices: queues, when: is("openai", "webhook", "rasa") }),
  ];
}

/** @returns {Field[]} */
function furtherFields() {
  /** @type {Choice[]} */
  const lengthFields = ["max_completion_tokens", "max_tokens"].map((name) => [name, name]);
  const further = [
    botField("unsure", { required: true, when: is("built_in") }),
    botField("none_of_these", { required: true, when: is("built_in") }),
    botField("hand_over", { when: is("built_in", "openai") }),
    ...OPTIONAL_PHRASES.map((name) => botField(name, { placeholder: t("bot_standard_phrase"), when: is("built_in") })),
    botField("time_limit_s", { type: "number", required: true, min: 1, max: 120 }),
    botField("turns_per_minute", { type: "number", min: 1, max: 1_000_000, when: hasServer }),
    botField("knowledge_max", { type: "number", required: true, min: 500, max: 400_000, when: is("openai") }),
    botField("tokens_max", { type: "number", required: true, min: 16, max: 32_000, when: is("openai") }),
    botField("length_field", { type: "select", choices: lengthFields, when: is("openai") }),
    botField("temperature", { when: is("openai") }),
    botField("extra_fields", { type: "textarea", placeholder: EXTRA_FIELDS_EXAMPLE, when: is("openai") }),
  ];
  /** @param {Field} field @returns {Field} */
  const folded = (field) => ({ ...field, when: (values) => values.shows_more && field.when?.(values) !== false });
  return [botField("shows_more", { type: "checkbox", onlyUnfolds: true }), ...further.map(folded)];
}

/** @param {string} text @returns {Record<string, unknown>} */
export function parseExtraFields(text) {
  const refusal = new Error(t("bot_bad_extra_fields", { example: EXTRA_FIELDS_EXAMPLE }));
  if (!text.trim()) return {};
  if (!text.trim().startsWith("{")) throw refusal;
  try {
    return JSON.parse(text);
  } catch {
    throw refusal;
  }
}

/** @param {Record<string, unknown>} fields */
export const writeExtraFields = (fields = {}) => (Object.keys(fields).length ? JSON.stringify(fields, null, 2) : "");

/** The settings among a form's values. The server ignores the others. @param {Json} values @returns {Api.BotSettings} */
function stored({ key: _, ...values }) {
  const temperature = Number(values.temperature.replace(",", "."));
  return {
    ...values,
    kind: storedKind(values.kind),
    address: hasServer(values) ? values.address : "",
    phrases: Object.fromEntries([...PHRASES, ...OPTIONAL_PHRASES].map((name) => [name, values[name]])),
    extra_fields: values.kind === "openai" ? parseExtraFields(values.extra_fields) : {},
    // A value that is not a number is sent as typed, so that the server rejects it.
    temperature: values.temperature === "" ? null : Number.isNaN(temperature) ? values.temperature : temperature,
  };
}

/** @param {HTMLElement} element @param {string} id */
export async function settingsPage(element, id) {
  /** @type {Json} */
  const row = (await call("bots")).find((one) => one.id === id);
  if (!row && id !== NEW) return showMissing(element, "bots");
  const settings = row?.settings ?? defaults();
  let savedId = id;
  /** @type {import("../../lib/dialog.js").Question} */
  const question = {
    fields: [...mainFields(row), ...furtherFields()],
    values: {
      ...settings,
      ...settings.phrases,
      name: row?.name,
      has_embeddings: Boolean(settings.address),
      extra_fields: writeExtraFields(settings.extra_fields),
    },
    async action(values) {
      const former = row && { ...(await call("bots/get", { id: row.id })), revision: row.revision };
      const key = values.drops_key ? "" : (hasKey(values) && values.key) || null;
      const articles = row || values.kind === "articles" ? values.articles : "never";
      const saved = await call("bots/save", {
        bot: { ...former, name: values.name, settings: stored({ ...values, articles }) },
        key,
      });
      await showSecret(saved);
      savedId = saved.id;
    },
  };
  const back = row ? url(`/admin/bots/${id}`) : listAddress("bots");
  showHeading(element, row ? `${t("settings")}: ${row.name}` : t("new_bot"), back);
  const onSaved = () => element.isConnected && replacePage(url(`/admin/bots/${savedId}`));
  showForm(element, question, { onSaved, cancelAddress: back });
}

/** Resolves when the dialog closes. @param {Api.SavedBot} saved */
async function showSecret({ secret }) {
  if (!secret) return;
  const content = h("div", "stack", h("p", "notice", t("shown_once")), snippet("signing_secret", secret));
  await closed(dialog(t("signing_secret"), content));
}

/** @param {HTMLDialogElement} element */
export const closed = (element) => new Promise((resolve) => element.addEventListener("close", resolve));

/** @param {string} id */
export const renewSecret = (id) =>
  ask(t("bot_new_secret"), {
    text: t("bot_new_secret_text"),
    verb: t("create"),
    action: async () => showSecret(await call("bots/renew", { id })),
  });
