// The Cases screen: a list of cases, or one case by its number.

import { addStyles } from "../lib/styles.js";
import { addTexts } from "../lib/text.js";
import { attempt } from "../lib/ui.js";
import { ListScreen } from "./list-screen.js";

await Promise.all([addTexts("cases", "customers"), addStyles("screens"), addStyles("cases")]);

/** @type {View} */
export async function view(element, [number], signal) {
  // The e-mails with notices link to this.
  if (new URLSearchParams(location.search).has("notices"))
    attempt(async () => (await import("./preferences.js")).chooseNotices());
  if (!number) return new ListScreen(signal).show(element);
  const { casePage } = await import("./case-page.js");
  if (!signal.aborted) await casePage(element, number, signal);
}
