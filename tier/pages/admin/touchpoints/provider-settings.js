// A touchpoint's connector. Its form is made from the server's description.

import { listAll, optional, shortChannel } from "../../components/editable-table.js";
import { formHeading, showForm } from "../../components/page-form.js";
import { folded, fromValues, toField, toValues } from "../../components/server-form.js";
import { ask } from "../../lib/dialog.js";
import { h } from "../../lib/dom.js";
import { field } from "../../lib/form.js";
import { pictureControl } from "../../lib/pictures/picker.js";
import { addStyles } from "../../lib/styles.js";
import { t, word } from "../../lib/text.js";
import { named } from "../../shell/labels.js";
import { call, url } from "../../shell/session.js";
import { chatPreview } from "./chat-preview.js";
import { ratingFields, ratingValues, withRating } from "./rating-survey.js";
import { topicFields } from "./topic-fields.js";
import { fromTopicRows, toTopicRows } from "./topic-routes.js";

const LOGO_SIDE_PX = 384;

/** The headings of the longer forms, each by the field that it precedes. @type {Record<string, Record<string, TextKey>>} */
const HEADINGS = {
  chat: {
    "widget.title": "form_heading.appearance",
    form: "form_heading.before_chat",
    shows_wait: "form_heading.during_chat",
    identity_required: "form_heading.access",
  },
  email: {
    provider: "form_heading.mailbox",
    imap_host: "form_heading.servers",
    sign_in: "form_heading.sign_in",
    aliases: "form_heading.emails",
  },
  sip: {
    dial_format: "form_heading.dialling",
    domain: "form_heading.sip_connection",
    srtp: "form_heading.encryption",
    second_transport: "form_heading.failover",
  },
};

/** @param {Api.Connector[]} all @param {Json} touchpoint */
export const connectorsOf = (all, touchpoint) =>
  all.filter(({ channel }) => channel === shortChannel(touchpoint.settings.channel));

/** The settings that every connector has. @param {Api.Connector} connector @param {Choice[]} queues */
function commonFields({ capabilities }, queues) {
  const [usual, max] = [capabilities.file_bytes_default >> 20, capabilities.file_bytes_max >> 20];
  const route = [
    field("field", { required: true }),
    field("value", { required: true }),
    field("queue", optional(queues)),
    field("priority", { type: "number", min: 0, max: 255 }),
    field("skill"),
  ];
  const files = [
    formHeading("form_heading.files"),
    field("file_mib", {
      type: "number",
      min: 1,
      max,
      hint: t(usual === max ? "file_mib_max_hint" : "file_mib_hint", { usual, max }),
    }),
    field("file_types", { type: "lines", hint: t("file_types_hint") }),
  ];
  return [
    ...(capabilities.has_calls ? [] : files),
    formHeading("form_heading.new_conversations"),
    field("country", { hint: t("country_hint") }),
    field("routes", { type: "rows", fields: route, hint: t("routes_hint") }),
  ];
}

/** @param {Api.Connector[]} offered @param {Api.Connector} chosen */
function providerLinks(offered, chosen) {
  const query = Object.fromEntries(new URLSearchParams(location.search));
  const links = offered.map(({ name }) => {
    const href = url(location.pathname, { ...query, connector: name });
    return h("a", { href, "aria-current": name === chosen.name || null }, word("connector", name));
  });
  return h("nav", { class: "provider-links", "aria-label": t("connector") }, links);
}

/** @param {Json} touchpoint */
export const touchpointConfigOf = async ({ id }) => (await call("entrances")).find((one) => one.touchpoint === id);

/**
 * A changed server loses its credentials. A PBX's password is optional, so the server would not refuse that.
 * @param {Api.TouchpointView | undefined} config @param {Json} values
 */
function dropsPassword(config, values) {
  if (config?.channel !== "voice") return false;
  const stored = /** @type {Json} */ (config.settings);
  /** @param {string} server @param {string} password */
  const drops = (server, password) =>
    config.has_credentials.includes(password) && !values[password] && values[server] !== stored[server];
  return (
    drops("server", "password") || (values.second_transport !== "none" && drops("second_server", "second_password"))
  );
}

async function confirmNoPassword() {
  const text = t("sip.password_dropped");
  const isConfirmed = await ask(t("sip.password"), {
    text,
    verb: t("sip.without_password"),
    danger: true,
    action() {},
  });
  if (!isConfirmed) throw new Error(text);
}

/**
 * The fields of a chat that have controls of their own, by the field that they precede.
 * @param {Api.TouchpointView | undefined} config @param {Choice[]} queues @returns {Record<string, Field[]>}
 */
function chatFields(config, queues) {
  const control = pictureControl((request) => call("pictures/upload", request), LOGO_SIDE_PX);
  return {
    "widget.greeting": [field("logo", { control, hint: t("logo_hint") })],
    form: topicFields(queues, Boolean(config?.settings.flow)),
  };
}

/** The server's description of a line's numbers cannot list the queues. @param {Field} rows @param {Choice[]} queues @returns {Field} */
const withQueues = (rows, queues) => ({
  ...rows,
  fields: rows.fields?.map((one) => (one.name === "queue" ? { ...one, ...optional(queues) } : one)),
});

/** @param {Api.Connector} connector @param {Api.TouchpointView | undefined} config @param {Choice[]} queues */
function settingsFields(connector, config, queues) {
  const preceding = connector.transport === "widget" ? chatFields(config, queues) : {};
  /** @param {Api.SettingField} setting */
  function withHeading(setting) {
    const heading = HEADINGS[connector.name]?.[setting.name];
    const plain = toField(setting, config?.has_credentials);
    const own = [...(preceding[setting.name] ?? []), setting.name === "numbers" ? withQueues(plain, queues) : plain];
    return heading ? [formHeading(heading), ...own] : own;
  }
  const usual = connector.form.filter((one) => !one.advanced).flatMap(withHeading);
  const advanced = connector.form.filter((one) => one.advanced).flatMap(withHeading);
  const first = [...usual, ...ratingFields(connector)];
  const rest = [...advanced, ...commonFields(connector, queues)];
  return advanced.length ? folded(first, rest) : [...first, ...rest];
}

/** @param {Api.Connector} connector @returns {Json} */
function defaultSettings({ presets, file_types, capabilities }) {
  const files = file_types.length ? { file_types, file_mib: capabilities.file_bytes_default >> 20 } : {};
  return { ...presets, ...files };
}

/**
 * A chat's settings stand beside their preview.
 * @param {HTMLElement} element @param {import("./status.js").Touchpoint} touchpoint @param {Api.Connector} connector
 * @param {{verb: string, onSaved: () => unknown, signal: AbortSignal}} options
 */
export async function showSettings(element, { id, config, offered }, connector, { verb, onSaved, signal }) {
  const { name, channel, form, transport } = connector;
  const isChat = transport === "widget";
  const [queues] = await Promise.all([listAll("Queues"), isChat && addStyles("admin/chat-editor")]);
  if (signal.aborted) return;
  // A line that an earlier release has saved lacks the newer settings.
  const newer = transport === "calls" ? connector.presets : {};
  const settings = config ? { ...newer, ...config.settings } : defaultSettings(connector);
  const toRequest = (/** @type {Json} */ values) =>
    fromValues(form, withRating(isChat ? { ...values, ...fromTopicRows(values) } : values));
  /** @type {import("../../lib/dialog.js").Question} */
  const question = {
    text: word("about_connector", name, ""),
    fields: settingsFields(connector, config, named(queues)),
    values: { ...toValues(form, settings), ...ratingValues(settings.rating), ...(isChat && toTopicRows(settings)) },
    verb,
    async action({ advanced: _, ...values }) {
      if (dropsPassword(config, values)) await confirmNoPassword();
      // The audio of the line's flow may have to be made first.
      const send = values.carries_audio ? (await import("../calls/requests.js")).patientCall : call;
      const original = config && { settings: config.settings };
      await send("entrances/save", { touchpoint: id, channel, connector: name, ...toRequest(values), original });
    },
  };
  if (!config && offered.length > 1) element.append(providerLinks(offered, connector));
  if (!config && transport === "calls") element.append(h("p", "muted", t("sip.needs_account")));
  const holder = element.appendChild(h("div", isChat ? "chat-editor" : ""));
  const editor = showForm(holder, question, { onSaved });
  if (!isChat) return;

  const preview = chatPreview(() => toRequest(editor.read()).settings);
  // A click adds or removes a row of the chat's own form.
  for (const type of ["input", "change", "click"]) editor.element.addEventListener(type, preview.refresh);
  signal.addEventListener("abort", preview.stop);
  holder.append(preview.element);
}
