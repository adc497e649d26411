// The address that replies are mailed to after the visitor has left.

import { h } from "../lib/dom.js";
import { emailInput } from "../lib/email-input.js";
import { text } from "./host.js";

/** @param {(address: string) => Promise<boolean>} save false for an address that the server cannot use */
export function emailForm(save) {
  const input = emailInput({ required: true, maxlength: 254, autocomplete: "email", dir: "ltr" }, text("bad_email"));
  const outcome = h("p", { "aria-live": "polite", tabindex: -1 });
  const offer = h("button", { class: "quiet", hidden: true, onclick: unfold }, text("mail_offer"));
  const form = h(
    "form",
    { hidden: true, onsubmit: submit },
    h("label", {}, h("span", {}, text("mail_label")), input),
    h("button", {}, text("mail_save")),
  );

  function unfold() {
    offer.hidden = true;
    form.hidden = false;
    input.focus();
  }

  /** @param {Event} event */
  async function submit(event) {
    event.preventDefault();
    const address = input.value.trim();
    const isSaved = await save(address).catch(() => undefined);
    outcome.textContent = text(isSaved ? "mail_saved" : isSaved === false ? "bad_email" : "failed", { address });
    outcome.className = isSaved ? "muted" : "bad";
    form.hidden = Boolean(isSaved);
    (isSaved ? outcome : input).focus();
  }

  return {
    element: h("div", "address", offer, form, outcome),
    /** @param {boolean} asks */
    show(asks) {
      offer.hidden = !asks || !form.hidden;
      if (!asks) form.hidden = true;
    },
    /** Takes the confirmation away once the chat goes on. */
    settle() {
      if (form.hidden) outcome.textContent = "";
    },
  };
}
