// Invitations and password reset links. A link that was not e-mailed is shown for copying.

import { byCause, causeOf, inBatches } from "../../components/bulk-changes.js";
import { dialog } from "../../lib/dialog.js";
import { h } from "../../lib/dom.js";
import { language, t } from "../../lib/text.js";
import { button, copy, iconButton, toast } from "../../lib/ui.js";
import { postponeReload } from "../../shell/postponed-reload.js";
import { call } from "../../shell/session.js";

/** The server's limit. */
const PEOPLE_PER_CALL = 10;
const LINKS_SHOWN = 20;

/** The pages' language, for e-mails to those whose own is not known. */
export const ownLanguage = /** @type {Api.MailLanguage} */ (language);

/** The focus scrolls a field to its caret, so that is put at the link's beginning. @param {string} link */
function linkField(link) {
  const field = h("input", { readonly: true, value: link });
  field.setSelectionRange(0, 0);
  return field;
}

/** @param {Api.GivenLink[]} links @param {TextKey} life the text that says how long they work */
function toCopy(links, life) {
  const lines = links.map(({ email, link }) => `${email}\t${link}`);
  const unshown = links.length - LINKS_SHOWN;
  const row = (/** @type {Api.GivenLink} */ { name, link }) =>
    h(
      "div",
      "given-link",
      h("label", {}, name, linkField(link)),
      iconButton("copy", t("copy_link_of", { name }), () => copy(link)),
    );
  return [
    h("p", {}, t("pass_links_on"), " ", t(life)),
    links.length > 1 && button(t("copy_links"), () => copy(lines.join("\n")), { icon: "copy" }),
    links.slice(0, LINKS_SHOWN).map(row),
    unshown > 0 && h("small", {}, t("and_more", { count: unshown })),
  ];
}

/** @param {TextKey} title @param {"people/invite" | "people/reset"} name @param {string[]} ids @param {TextKey} life */
async function give(title, name, ids, life) {
  // A reload would stop the batches, and lose the links, which are shown only once.
  const allowReload = postponeReload();
  const work = (/** @type {string[]} */ people) => call(name, { people, language: ownLanguage });
  const { results, done, stop } = await inBatches(t(title), ids, PEOPLE_PER_CALL, work);
  const mailed = results.filter(({ link, refusal }) => !link && !refusal);
  const links = results.filter(({ link }) => link);
  const leftOut = results.flatMap(({ name, refusal }) => (refusal ? { name, cause: causeOf(refusal) } : []));
  const summary = [
    mailed.length === 1 && t("mailed_to", { email: mailed[0].email }),
    mailed.length > 1 && t("mailed_count", { count: mailed.length }),
    done > results.length && t("signed_in_before", { count: done - results.length }),
  ]
    .filter(Boolean)
    .join(" ");
  if (!stop && !links.length && !leftOut.length) {
    toast(summary);
    return allowReload();
  }
  const content = [summary && h("p", {}, summary), stop && h("p", "bad", stop), byCause(leftOut)];
  const report = h("div", "stack", content, links.length > 0 && toCopy(links, life));
  dialog(t(title), report).addEventListener("close", allowReload);
}

/** @param {string[]} ids */
export const invite = (ids) => give("invitations", "people/invite", ids, "invitation_life");

/** @param {string} id */
export const resetPassword = (id) => give("reset_password", "people/reset", [id], "reset_life");
