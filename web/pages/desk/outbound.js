import { ask } from "../lib/dialog.js";
import { field } from "../lib/form.js";
import { t } from "../lib/text.js";
import { named } from "../shell/labels.js";
import { call, desk, directory, navigate, url } from "../shell/session.js";
import { pickContact } from "./contact-changes.js";

/** Begins a conversation in the company's app. @param {string} [known] a contact's id */
export async function reachOut(known) {
  const contact = known ?? (await pickContact(t("new_conversation")))?.id;
  if (!contact) return;
  let id = "";
  await ask(t("new_conversation"), {
    fields: [
      field("subject"),
      field("touchpoint", {
        type: "select",
        choices: named(directory.touchpoints).filter(([one]) => directory.apps.includes(one)),
      }),
    ],
    verb: t("start"),
    async action(values) {
      ({ id } = await call("conversations/start", { ...values, contact, epoch: desk.epoch }));
    },
  });
  if (id) navigate(url(`/desk/${id}`));
}
