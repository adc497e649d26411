// The fields of the domain's settings, by subject.

import { h } from "../../lib/dom.js";
import { field, fields } from "../../lib/form.js";
import { t, word } from "../../lib/text.js";
import { CHANNELS } from "../../shell/labels.js";
import { priorityControl, soundsControl } from "./sounds-and-icons.js";

const DAYS_MAX = 36_500;
/** Thirty days. */
const MINUTES_MAX = 43_200;
const FAREWELL_MAX_S = 3600;

/** Minutes for each written channel; an empty one has none. @type {NonNullable<Field["control"]>} */
function minutesByChannel({ label, hint, min }, value) {
  /** @type {Field[]} */
  const list = CHANNELS.filter((name) => name !== "voice").map((name) => ({
    name,
    label: word("channel", name),
    type: "number",
    placeholder: "–",
    min,
    max: MINUTES_MAX,
  }));
  const { element, read } = fields(list, value);
  return {
    element: h("fieldset", "field by-channel", h("legend", {}, label), h("small", {}, hint), element),
    read: () => Object.fromEntries(Object.entries(read()).filter(([, minutes]) => minutes !== null)),
  };
}

/** @param {TextKey} name @param {TextKey} hint */
const days = (name, hint) => field(name, { type: "number", min: 0, max: DAYS_MAX, required: true, hint: t(hint) });

/** @returns {Choice[]} */
const zoneChoices = () => [
  ["", "UTC"],
  ...Intl.supportedValuesOf("timeZone").map((zone) => /** @type {Choice} */ ([zone, zone.replaceAll("_", " ")])),
];

/** @returns {{title: string, fields: Field[]}[]} */
export const settingGroups = () => [
  {
    title: t("domain"),
    fields: [
      field("name", { required: true }),
      field("country", { hint: t("country_hint") }),
      field("time_zone", { type: "select", choices: zoneChoices(), hint: t("time_zone_hint") }),
      field("contact_link", { hint: t("contact_link_hint") }),
    ],
  },
  {
    title: t("agents"),
    fields: [
      field("preview", { type: "checkbox" }),
      field("past_within_queues", { type: "checkbox" }),
      field("own_history_setting", { name: "own_history", type: "checkbox" }),
      field("reject_reasons", { type: "lines" }),
      field("tags_setting", { name: "tags", type: "lines", hint: t("tags_setting_hint") }),
    ],
  },
  { title: t("sounds"), fields: [field("sounds", { control: soundsControl, hint: t("sounds_hint") })] },
  {
    title: t("priorities"),
    fields: [
      field("priority_numbers", { type: "checkbox" }),
      field("priority_signs", {
        control: priorityControl,
        hint: t("priority_signs_hint"),
        when: (values) => !values.priority_numbers,
      }),
    ],
  },
  {
    title: t("replies_and_endings"),
    fields: [
      field("reply_target_minutes", { control: minutesByChannel, min: 1, hint: t("reply_target_minutes_hint") }),
      field("silence_minutes", { control: minutesByChannel, min: 2, hint: t("silence_minutes_hint") }),
      field("silence_warning", { type: "textarea", hint: t("silence_warning_hint") }),
      field("farewell_seconds", {
        type: "number",
        min: 0,
        max: FAREWELL_MAX_S,
        required: true,
        hint: t("farewell_seconds_hint"),
      }),
    ],
  },
  {
    title: t("stored_data"),
    fields: [
      days("retention_days", "retention_hint"),
      days("contact_retention_days", "contact_retention_hint"),
      days("facts_retention_days", "facts_retention_hint"),
    ],
  },
];

/** @param {string} title @param {Child[]} content */
export const settingsCard = (title, ...content) =>
  h("section", "card padded", h("h2", {}, title), h("div", "stack", content));
