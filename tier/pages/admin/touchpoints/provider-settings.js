// A touchpoint's connector. Its form is made from the server's description.

import { ask } from "../../lib/dialog.js";
import { field } from "../../lib/form.js";
import { t, word } from "../../lib/text.js";
import { call } from "../../shell/session.js";
import { optional, shortChannel } from "../components/editable-table.js";
import { folded, fromValues, toField, toValues } from "../components/server-form.js";
import { editChat } from "./chat-editor.js";
import { ratingFields, ratingValues, withRating } from "./rating-survey.js";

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
    field("country", { hint: t("country_hint") }),
    field("routes", { type: "rows", fields: route, hint: t("routes_hint") }),
  ];
}

/** @param {Api.Connector[]} candidates */
async function choose(candidates) {
  if (candidates.length === 1) return candidates[0];
  /** @type {Choice[]} */
  const choices = candidates.map(({ name }) => [name, word("connector", name)]);
  const chosen = await ask(t("touchpoint"), {
    fields: [field("connector", { type: "select", choices })],
    verb: t("next"),
    action() {},
  });
  return candidates.find(({ name }) => name === chosen?.connector);
}

/** @param {Json} touchpoint */
export const touchpointConfigOf = async ({ id }) => (await call("entrances")).find((one) => one.touchpoint === id);

/**
 * A changed server loses its credentials. A PBX's password is optional, so the server would not refuse that.
 * @param {Api.TouchpointView | undefined} config @param {Json} values
 */
function dropsPassword(config, { server, password }) {
  if (config?.channel !== "voice" || !config.has_credentials.length) return false;
  return !password && server !== /** @type {Json} */ (config.settings).server;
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

/** Says whether it was saved, and whether it is new. @param {Json} touchpoint @param {Api.Connector[]} candidates @param {Choice[]} queues */
export async function editTouchpointConfig(touchpoint, candidates, queues) {
  const config = await touchpointConfigOf(touchpoint);
  const offered = candidates.filter(({ is_offered }) => is_offered);
  const connector = candidates.find(({ name }) => name === config?.connector) ?? (await choose(offered));
  if (!connector) return;
  const { name, channel, form, file_types, capabilities, presets } = connector;
  const files = file_types.length ? { file_types, file_mib: capabilities.file_bytes_default >> 20 } : {};
  /** @param {boolean} isAdvanced */
  const own = (isAdvanced) =>
    form.filter(({ advanced }) => advanced === isAdvanced).map((one) => toField(one, config?.has_credentials));
  const rest = [...own(true), ...commonFields(connector, queues)];
  const first = [...own(false), ...ratingFields(connector)];
  const title = `${t("touchpoint")}: ${touchpoint.name}`;
  /** @type {Json} */
  const settings = config?.settings ?? { ...presets, ...files };
  const read = (/** @type {Json} */ values) => fromValues(form, withRating(values));
  /** @type {import("../../lib/dialog.js").Question} */
  const question = {
    text: word("about_connector", name, ""),
    fields: own(true).length ? folded(first, rest) : [...first, ...rest],
    values: { ...toValues(form, settings), ...ratingValues(settings.rating) },
    async action({ advanced: _, ...values }) {
      if (dropsPassword(config, values)) await confirmNoPassword();
      await call("entrances/save", { touchpoint: touchpoint.id, channel, connector: name, ...read(values) });
    },
  };
  const saved = await (connector.transport === "widget"
    ? editChat(title, question, (values) => read(values).settings)
    : ask(title, question));
  return saved && { isNew: !config };
}
