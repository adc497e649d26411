// An administrator's sign-in at the provider of a touchpoint or a connection.

import { url } from "../shell/session.js";

/** By a mailbox's provider, or by a connector. @type {Record<string, TextKey>} */
const LABELS = { google: "sign_in_google", microsoft: "sign_in_microsoft", messenger: "connect_page" };

/** @param {string} provider */
export const signInLabel = (provider) => LABELS[provider] ?? "sign_in";

/** The label of its button, and its action. @param {Api.TouchpointView} config @returns {[TextKey, () => unknown]} */
export function signIn({ touchpoint, connector, settings }) {
  const leave = () => location.assign(url("/api/oauth/start", { touchpoint }));
  return [signInLabel(/** @type {Json} */ (settings).provider ?? connector), leave];
}

/** The provider redirects back with the result in the URL, which is read once. @param {"touchpoint" | "connection"} kind */
export function signInOutcome(kind) {
  const query = new URLSearchParams(location.search);
  if (!query.get("signed_in")) return;
  history.replaceState(null, "", url(location.pathname));
  return { id: query.get(kind), succeeded: query.get("signed_in") === "ok" };
}
