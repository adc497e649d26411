import { ask } from "../lib/dialog.js";
import { field } from "../lib/form.js";
import { t } from "../lib/text.js";
import { named, nameOf } from "../shell/labels.js";
import { call, desk, directory, navigate, url } from "../shell/session.js";
import { pickContact } from "./contact-changes.js";
import { hasLetters } from "./letters.js";

/** Begins a conversation in the company's app, or by mail. @param {string} [known] a contact's id */
export async function reachOut(known) {
  const picked = known ? undefined : await pickContact(t("new_conversation"));
  const contact = known ?? picked?.id;
  if (!contact) return;
  const { queues } = await call("conversations/inbox");
  // One without queues is some agent's own, and the server knows whose.
  const isOwn = (/** @type {Resource} */ one) => !one.queues.length || one.queues.some((id) => queues.includes(id));
  const apps = named(directory.touchpoints.filter((one) => directory.apps.includes(one.id) && isOwn(one)));
  if (!apps.length) throw new Error(t("no_own_app"));
  const card = apps.some(([id]) => hasLetters(id)) ? await call("contacts/get", { id: contact }) : undefined;
  const emails = card?.addresses.filter(({ kind }) => kind === "email") ?? [];
  const isMail = (/** @type {Json} */ values) => hasLetters(values.touchpoint);
  let id = "";
  await ask(t("new_conversation"), {
    text: picked && t("conversation_with", { name: nameOf(picked) }),
    fields: [
      field("subject"),
      field("touchpoint", {
        type: "select",
        choices: apps,
      }),
      field("to", {
        name: "address",
        type: "select",
        choices: emails.map(({ normal, typed }) => [normal, typed]),
        when: (values) => isMail(values) && emails.length > 0,
      }),
    ],
    verb: t("start"),
    async action(values) {
      const address = isMail(values) ? values.address : undefined;
      ({ id } = await call("conversations/start", { ...values, address, contact, epoch: desk.epoch }));
    },
  });
  if (id) navigate(url(`/desk/${id}`));
}
