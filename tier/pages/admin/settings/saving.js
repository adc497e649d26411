// Saves a part of the settings that several forms share, without undoing what a colleague has changed meanwhile.

import { call, directory } from "../../shell/session.js";

/** @param {Json} values @param {string[]} names */
const only = (values, names) => Object.fromEntries(names.map((name) => [name, values[name] ?? null]));

/** For the store's settings of the workspace, as they are now. The result saves some of them. */
export function settingsSaver() {
  const shown = { ...directory.domain.settings };
  return async (/** @type {Json} */ settings) => {
    const names = Object.keys(settings);
    if (!names.length) return;
    Object.assign(shown, only(await call("settings/save", { settings, original: only(shown, names) }), names));
  };
}

/** The same for the cluster's settings. @param {Cluster.Domain} domain as the form shows it */
export function routingSaver(domain) {
  const shown = { ...domain.settings };
  return async (/** @type {Json} */ settings) => {
    const mask = Object.keys(settings);
    await call("Admin/ChangeDomain", { settings, mask, original: only(shown, mask) });
    Object.assign(shown, only((await call("Admin/GetDomain")).settings, mask));
  };
}
