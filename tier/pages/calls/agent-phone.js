// The phone that rings for the agent's calls.

import "./load-styles.js";
import { ask } from "../lib/dialog.js";
import { field } from "../lib/form.js";
import { t } from "../lib/text.js";
import { call, directory } from "../shell/session.js";

/** Whether the user takes a line's calls in the browser; without a line, those of any. @param {string} [touchpoint] */
export const usesBrowser = (touchpoint) =>
  directory.lines.some((line) => line.carries_audio && (!touchpoint || line.touchpoint === touchpoint)) &&
  directory.browser_phone.is_chosen;

/** Where a line carries audio, the browser is a choice too. */
export async function changePhone() {
  if (directory.browser_phone?.is_available) await (await import("./phone/settings.js")).openPhoneSettings();
  else await askPhone("save");
}

export const phoneField = () => field("own_phone", { name: "phone", autocomplete: "tel", hint: t("own_phone_hint") });

/** @param {string} phone empty removes it */
export const savePhone = (phone) => call("phones/save", { phone });

/** True once it is saved. @param {TextKey} verb */
export async function askPhone(verb) {
  const saved = await ask(t("own_phone"), {
    text: t("own_phone_text"),
    fields: [{ ...phoneField(), required: true }],
    values: { phone: directory.phone },
    verb: t(verb),
    action: ({ phone }) => savePhone(phone),
  });
  return Boolean(saved);
}
