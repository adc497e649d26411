// An administrator's sign-in at a touchpoint's provider.

import { url } from "../shell/session.js";

/** By a mailbox's provider, or by a connector. @type {Record<string, TextKey>} */
const LABELS = { google: "sign_in_google", microsoft: "sign_in_microsoft", messenger: "connect_page" };

/** The label of its button, and its act. @param {Api.Entrance} entrance @returns {[TextKey, () => unknown]} */
export function signIn({ touchpoint, connector, settings }) {
  const leave = () => location.assign(url("/api/oauth/start", { touchpoint }));
  return [LABELS[/** @type {Json} */ (settings).provider ?? connector] ?? "sign_in", leave];
}
