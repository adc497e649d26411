// A touchpoint's way in: the chat widget, or the company's app.

import { ask, dialog } from "../lib/dialog.js";
import { h, patch } from "../lib/dom.js";
import { field } from "../lib/form.js";
import { t } from "../lib/text.js";
import { button, copy, iconButton } from "../lib/ui.js";
import { call, directory } from "../shell/session.js";
import { optional, shortChannel } from "./collection.js";

/** @param {Json} touchpoint */
export const hasEntrance = (touchpoint) =>
  ["chat", "digital_connect"].includes(shortChannel(touchpoint.settings.channel));

/** It is made at its first use. @param {Json} touchpoint */
async function entranceOf({ id, settings }) {
  /** @type {Json[]} */
  const all = await call("entrances");
  return (
    all.find((one) => one.touchpoint === id) ??
    call("entrances/save", { touchpoint: id, channel: shortChannel(settings.channel) })
  );
}

const CHAT = [
  field("sites", { type: "lines", hint: t("sites_hint") }),
  field("title"),
  field("color", { type: "color" }),
  field("greeting", { type: "textarea", hint: t("default_hint") }),
  field("away", { type: "textarea", hint: t("default_hint") }),
  field("form", {
    type: "rows",
    hint: t("form_hint"),
    fields: [
      field("field", { name: "name", required: true }),
      field("label"),
      field("options", { type: "lines" }),
      field("required", { type: "checkbox" }),
    ],
  }),
  field("identity_required", { type: "checkbox" }),
  field("chats_per_minute", { type: "number", min: 1, hint: t("default_hint") }),
];

/** @param {Json} touchpoint @param {Choice[]} queues */
export async function editEntrance(touchpoint, queues) {
  const entrance = await entranceOf(touchpoint);
  const route = [
    field("field", { required: true }),
    field("value", { required: true }),
    field("queue", optional(queues)),
    field("priority", { type: "number", min: 0, max: 255 }),
    field("skill"),
  ];
  await ask(`${t("way_in")}: ${touchpoint.name}`, {
    fields: [
      ...(entrance.channel === "chat" ? CHAT : [field("webhook", { hint: t("webhook_hint") })]),
      field("file_mib", {
        type: "number",
        min: 1,
        max: entrance.channel === "chat" ? 25 : 10,
        hint: t("file_mib_hint"),
      }),
      field("file_types", { type: "lines", hint: t("file_types_hint") }),
      field("country", { hint: t("country_hint") }),
      field("routes", { type: "rows", fields: route, hint: t("routes_hint") }),
    ],
    values: { color: "#0f766e", ...entrance.settings.widget, ...entrance.settings },
    action: ({ title, color, greeting, away, ...settings }) =>
      call("entrances/save", {
        ...entrance,
        settings: { ...settings, widget: { ...settings.widget, title, color, greeting, away } },
      }),
  });
}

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

/** @param {Json} touchpoint */
export async function install(touchpoint) {
  const { channel, public_key, settings } = await entranceOf(touchpoint);
  const origin = directory.public_url ?? location.origin;
  const frame = `${origin}/chat/${public_key}`;
  const secrets = h("div", "stack");
  const renew = () =>
    ask(t("new_secrets"), {
      text: t("new_secrets_text"),
      verb: t("create"),
      fields: settings.webhook ? [field("overlap", { type: "checkbox" })] : [],
      async action({ overlap }) {
        const { api_key, secret } = await call("entrances/renew", { touchpoint: touchpoint.id, overlap });
        patch(
          secrets,
          h("p", "notice", t("shown_once")),
          channel !== "chat" && snippet("api_key", api_key),
          snippet("signing_secret", secret),
        );
      },
    });
  const ways =
    channel === "chat"
      ? [
          settings.sites.length === 0 && h("p", "notice", t("no_sites")),
          snippet("as_script", `<script src="${origin}/widget.js" data-chat="${public_key}" async></script>`),
          snippet("as_frame", `<iframe src="${frame}" title="Chat" width="380" height="600"></iframe>`),
          h("a", { href: frame, target: "_blank" }, t("try_chat")),
        ]
      : snippet("api_address", `${origin}/apps/v1/`);
  dialog(
    `${t("install")}: ${touchpoint.name}`,
    h("div", "stack", ways, secrets, h("div", "buttons", button(t("new_secrets"), renew))),
    "wide",
  );
}
