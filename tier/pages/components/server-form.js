// A form that the server describes: a connector's, or a service's.

import { field } from "../lib/form.js";
import { richControl } from "../lib/messages/rich-text.js";
import { t, texts } from "../lib/text.js";

/** @param {string} key */
const text = (key) => texts.staff[key] ?? key;

/** @param {Api.SettingField} setting @param {string[]} kept the names of stored credentials @returns {Field} */
export function toField(setting, kept = []) {
  const { name, required, when } = setting;
  const common = {
    name,
    required,
    label: text(setting.label),
    hint: setting.hint ? text(setting.hint) : undefined,
    when: when ? (/** @type {Json} */ values) => when.values.includes(values[when.field]) : undefined,
  };
  switch (setting.type) {
    case "secret": {
      const isKept = kept.includes(name);
      const placeholder = isKept ? t("credential_kept") : undefined;
      return { ...common, type: "password", autocomplete: "new-password", required: required && !isKept, placeholder };
    }
    case "server":
      return common;
    case "rich":
      return { ...common, control: richControl };
    case "select":
      return {
        ...common,
        type: "select",
        choices: setting.options.map(({ value, label }) => [value, text(label)]),
        fills: (values) => Object.fromEntries(setting.options.find(({ value }) => value === values[name])?.fills ?? []),
      };
    case "number":
      return { ...common, type: "number", min: setting.min };
    case "rows":
      return { ...common, type: "rows", fields: setting.fields.map((one) => toField(one)) };
    default:
      return { ...common, type: setting.type };
  }
}

/** The values of a form, in which a dotted name stands for a part of an object. @param {Api.SettingField[]} form @param {Json} settings */
export function toValues(form, settings) {
  const values = { ...settings };
  for (const setting of form) {
    const [outer, inner] = setting.name.split(".");
    values[setting.name] = inner ? settings[outer]?.[inner] : settings[outer];
    if (setting.type === "color" || setting.type === "number") values[setting.name] ??= setting.preset;
  }
  return values;
}

/** @param {Api.SettingField[]} form @param {Json} values */
export function fromValues(form, values) {
  const settings = { ...values };
  /** @type {Fields} */
  const credentials = {};
  for (const { name, type } of form) {
    const [outer, inner] = name.split(".");
    if (type === "secret") credentials[name] = values[name];
    else if (inner) settings[outer] = { ...settings[outer], [inner]: values[name] };
    if (type === "secret" || inner) delete settings[name];
  }
  return { settings, credentials };
}

/** The first fields, and the rest on request. @param {Field[]} first @param {Field[]} rest */
export function folded(first, rest) {
  const onRequest = rest.map((one) => ({
    ...one,
    when: (/** @type {Json} */ values) => values.advanced && one.when?.(values) !== false,
  }));
  return [...first, field("advanced", { type: "checkbox", onlyUnfolds: true }), ...onRequest];
}
