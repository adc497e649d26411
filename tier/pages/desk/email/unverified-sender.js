// The notice above an e-mail conversation that was forwarded for another person, or whose sender claims to be a known
// customer without proof. Any other unverified sender needs no warning, so the same actions are in the menu.

import "../load-styles.js";
import { ask } from "../../lib/dialog.js";
import { h, patch } from "../../lib/dom.js";
import { field } from "../../lib/form.js";
import { coalesce } from "../../lib/net.js";
import { isolated, t, word } from "../../lib/text.js";
import { attempt, button } from "../../lib/ui.js";
import { nameOf } from "../../shell/labels.js";
import { call, directory, unlessTemporary } from "../../shell/session.js";
import { forwardedSender } from "./forwarded-sender.js";

/** Shows above the thread. @param {string} conversation @param {import("../conversation/reader.js").Reader} reader */
export function unverifiedSenderNotice(conversation, reader) {
  const element = h("div", { class: "standing", role: "status" });
  let loadedFor = "";
  let isMine = false;
  /** @type {Api.Claim | null} */
  let claim = null;
  /** @type {import("./forwarded-sender.js").Writer | undefined} */
  let writer;

  async function confirm() {
    await call("conversations/confirm", { conversation });
    await Promise.all([load(), reader.reloadContact()]);
  }

  const changeCustomer = () =>
    ask(t("change_customer"), {
      text: t("change_customer_text"),
      fields: [{ name: "email", label: word("address", "email"), required: true }, field("name")],
      values: writer,
      action: (values) => call("conversations/change-customer", { ...values, conversation }),
    });

  /** @param {Api.Claim} claim */
  const warning = ({ holder, address }) => [
    holder && holder.name !== address && [h("strong", {}, h("bdi", {}, nameOf(holder))), " · "],
    `${address}: ${t("sender_unverified")}`,
  ];

  const load = coalesce(async () => {
    claim = await call("conversations/claim", { conversation });
    const text = claim?.is_known ? warning(claim) : writer && t("forwarded_for", { address: isolated(writer.email) });
    const actions = [claim && button(t("confirm_sender"), confirm), button(t("change_customer"), changeCustomer)];
    patch(element, text && h("p", "notice sender-notice", h("span", {}, text), isMine && actions));
  });

  reader.thread.element.before(element);
  return {
    /** @returns {Parameters<typeof import("../actions/menu.js").openMenu>[1]} */
    menuItems: () => [
      claim && { label: t("confirm_sender"), icon: "check", act: confirm },
      { label: t("change_customer"), icon: "person", act: changeCustomer },
    ],
    /** @param {Summary} summary @param {Details} details */
    show({ owner, root, name }, { sender_check, reply_to }) {
      isMine = Boolean(owner) && owner === directory.agent;
      const found = isMine ? forwardedSender(reader.mails[0]) : undefined;
      writer = found?.email === reply_to ? undefined : found;
      const state = `${root} ${name} ${isMine} ${sender_check} ${reply_to} ${writer?.email}`;
      if (state !== loadedFor) attempt(() => load().catch(unlessTemporary));
      loadedFor = state;
    },
  };
}
