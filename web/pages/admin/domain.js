// The domain's own settings.

import { ask, form } from "../lib/dialog.js";
import { h } from "../lib/dom.js";
import { field } from "../lib/form.js";
import { t } from "../lib/text.js";
import { button, toast } from "../lib/ui.js";
import { call, directory, url } from "../shell/session.js";
import { channelChoices } from "./collection.js";

/** @param {HTMLElement} element */
export async function weights(element) {
  /** @type {{channel: string, points: number}[]} */
  const present = (await call("Admin/GetDomain")).settings.weights;
  const channels = channelChoices.filter(([name]) => name !== "CHANNEL_VOICE");
  element.append(
    h(
      "div",
      "card padded narrow",
      form({
        fields: channels.map(([name, label]) => ({ name, label, type: "number", min: 1, max: 100, required: true })),
        values: Object.fromEntries(present.map(({ channel, points }) => [channel, points])),
        async action(values) {
          await call("Admin/ChangeDomain", {
            settings: { weights: channels.map(([channel]) => ({ channel, points: values[channel] })) },
            mask: ["weights"],
          });
          toast(t("saved"));
        },
      }),
    ),
  );
}

const addDomain = () =>
  ask(t("new_domain"), {
    text: t("new_domain_text"),
    fields: [field("name", { required: true })],
    action: async (settings) =>
      location.assign(url("/admin", { domain: (await call("Admin/CreateDomain", { settings })).id })),
  });

/** Asks before a retention gets shorter. @param {"retention" | "facts_retention"} kind @param {Json} settings */
async function mayDelete(kind, settings) {
  const days = settings[`${kind}_days`];
  const before = directory.domain.settings[`${kind}_days`] || Number.POSITIVE_INFINITY;
  const warning = { text: t(`${kind}_text`, { days }), verb: t("delete"), danger: true, action() {} };
  return days === 0 || days >= before || (await ask(t(`${kind}_days`), warning));
}

/** @param {Json} values */
async function save({ name, ...settings }) {
  if (!(await mayDelete("retention", settings)) || !(await mayDelete("facts_retention", settings))) return;
  if (name !== directory.domain.name) await call("Admin/ChangeDomain", { settings: { name }, mask: ["name"] });
  await call("settings/save", { settings });
  toast(t("saved"));
}

/** @param {HTMLElement} element */
export function settings(element) {
  element.append(
    h(
      "div",
      "card padded narrow",
      form(
        {
          fields: [
            field("name", { required: true }),
            field("preview", { type: "checkbox" }),
            field("past_within_queues", { type: "checkbox" }),
            field("priority_numbers", { type: "checkbox" }),
            field("contact_link", { hint: t("contact_link_hint") }),
            field("country", { hint: t("country_hint") }),
            field("reject_reasons", { type: "lines" }),
            field("retention_days", { type: "number", min: 0, max: 36500, required: true, hint: t("retention_hint") }),
            field("facts_retention_days", {
              type: "number",
              min: 0,
              max: 36500,
              required: true,
              hint: t("facts_retention_hint"),
            }),
          ],
          values: { name: directory.domain.name, ...directory.domain.settings },
          action: save,
        },
        button(t("new_domain"), addDomain),
      ),
    ),
  );
}
