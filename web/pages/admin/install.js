// What a company gives to its site, its app or its provider.

import { ask, dialog } from "../lib/dialog.js";
import { h, patch } from "../lib/dom.js";
import { field } from "../lib/form.js";
import { t } from "../lib/text.js";
import { button, copy, iconButton } from "../lib/ui.js";
import { call, directory } from "../shell/session.js";
import { entranceOf } from "./connector.js";

/** @param {TextKey} label @param {string} text */
const snippet = (label, text) =>
  h(
    "div",
    { role: "group", "aria-label": t(label) },
    h("h3", {}, t(label)),
    h(
      "div",
      "bar",
      h("code", "grow", text),
      iconButton("copy", t("copy"), () => copy(text)),
    ),
  );

/** @param {Api.Entrance} entrance @param {boolean} hasApiKey */
function secrets({ touchpoint, settings }, hasApiKey) {
  const shown = h("div", "stack");
  const renew = () =>
    ask(t("new_secrets"), {
      text: t("new_secrets_text"),
      verb: t("create"),
      fields: /** @type {Json} */ (settings).webhook ? [field("overlap", { type: "checkbox" })] : [],
      async action({ overlap }) {
        const { api_key, secret } = await call("entrances/renew", { touchpoint, overlap });
        patch(
          shown,
          h("p", "notice", t("shown_once")),
          hasApiKey && snippet("api_key", api_key),
          snippet("signing_secret", secret),
        );
      },
    });
  return [shown, h("div", "buttons", button(t("new_secrets"), renew))];
}

/** @type {Record<Api.Connector["transport"], (entrance: Api.Entrance, origin: string) => Child>} */
const INSTRUCTIONS = {
  widget(entrance, origin) {
    const frame = `${origin}/chat/${entrance.public_key}`;
    return [
      /** @type {Json} */ (entrance.settings).sites.length === 0 && h("p", "notice", t("no_sites")),
      snippet("as_script", `<script src="${origin}/widget.js" data-chat="${entrance.public_key}" async></script>`),
      snippet("as_frame", `<iframe src="${frame}" title="Chat" width="380" height="600"></iframe>`),
      h("a", { href: frame, target: "_blank" }, t("try_chat")),
      secrets(entrance, false),
    ];
  },
  feed: (entrance, origin) => [snippet("api_address", `${origin}/apps/v1/`), secrets(entrance, true)],
  provider: ({ public_key }, origin) => snippet("hook_address", `${origin}/hooks/${public_key}`),
};

/** An entrance that needs no settings is made at its first use. @param {Json} touchpoint @param {Api.Connector[]} candidates */
export async function install(touchpoint, candidates) {
  const entrance =
    (await entranceOf(touchpoint)) ??
    (await call("entrances/save", { touchpoint: touchpoint.id, channel: candidates[0].channel }));
  const { transport } = candidates.find(({ name }) => name === entrance.connector) ?? candidates[0];
  const instructions = INSTRUCTIONS[transport](entrance, directory.public_url ?? location.origin);
  dialog(`${t("install")}: ${touchpoint.name}`, h("div", "stack", instructions), "wide");
}
