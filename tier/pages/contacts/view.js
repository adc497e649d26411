// Finding, making and erasing contacts, and the way to companies.

import { callOfferButton, mayCall } from "../calls/call-offer.js";
import { startConversation } from "../desk/actions/start-conversation.js";
import { contactCard } from "../desk/contact/card.js";
import { readInDialog } from "../desk/conversation/reader.js";
import { ask } from "../lib/dialog.js";
import { h, patch } from "../lib/dom.js";
import { field } from "../lib/form.js";
import { coalesce } from "../lib/net.js";
import { addStyles } from "../lib/styles.js";
import { addTexts, t, word } from "../lib/text.js";
import { attempt, button, iconButton } from "../lib/ui.js";
import { has, hasAny, readsConversations } from "../shell/rights.js";
import { call, directory, navigate, url } from "../shell/session.js";
import { showBlocked } from "./blocked.js";
import { caseTimeline } from "./case-timeline.js";
import { companyList, companyPage } from "./companies.js";
import { callContact, contactTable, mayWrite, newestContacts } from "./contact-list.js";
import { erasePerson, exportPerson } from "./personal-data.js";

await Promise.all([addTexts("customers"), addStyles("screens"), addStyles("cases")]);

const KINDS = ["email", "phone", "id"];
let query = "";

const toList = () => navigate(url("/contacts"));

const create = () =>
  ask(t("new_contact"), {
    fields: [field("name", { required: true }), ...KINDS.map((name) => ({ name, label: word("address", name) }))],
    action: async (values) => navigate(url(`/contacts/${(await call("contacts/create", values)).id}`)),
  });

/** @param {HTMLElement} element @param {string} id */
function showOne(element, id) {
  const past = h("div", "card contact");
  const card = contactCard(readInDialog, undefined, past);
  element.append(
    h(
      "div",
      "bar heading",
      iconButton("back", t("back"), toList),
      h("h1", "grow", t("contact")),
      has("customer_data.manage") && [
        button(t("export_person"), () => exportPerson(id)),
        button(t("erase"), () => erasePerson(id, toList)),
      ],
      mayCall() && button(t("call"), () => callContact(id), { icon: "phone", keys: "Alt+C" }),
      mayWrite() && button(t("new_conversation"), () => startConversation(id), { look: "primary" }),
    ),
    h(
      "div",
      "customer-page",
      h("div", "card", card.element),
      h("div", "stack", readsConversations() && caseTimeline({ contact: id }), past),
    ),
  );
  card.show(id);
}

/** @param {HTMLElement} element */
function blockedPage(element) {
  const list = h("div", { tabindex: -1 });
  element.append(
    h("div", "bar heading", iconButton("back", t("back"), toList), h("h1", "grow", t("blocked_contacts"))),
    list,
  );
  return showBlocked(list);
}

/** @param {string} path @param {TextKey} label */
const link = (path, label) => h("a", { class: "button", href: url(path) }, t(label));

/** @type {View} */
export function view(element, [id, company]) {
  if (id === "blocked") return blockedPage(element);
  if (id === "companies") return company ? companyPage(element, company) : companyList(element);
  if (id) return showOne(element, id);
  const input = h("input", {
    type: "search",
    class: "narrow",
    value: query,
    placeholder: t("search_contacts"),
    "aria-label": t("search_contacts"),
    oninput: () => attempt(search),
  });
  const results = h("div", "stack loads");
  const search = coalesce(async () => {
    query = input.value;
    const isBrowsing = !query.trim() && has("contacts.view");
    if (isBrowsing) return results.replaceChildren(h("h2", {}, t("contacts_newest")), await newestContacts());
    /** @type {Match[]} */
    const found = await call("contacts/search", { query });
    const rows = found.map(({ contact, addresses }) => ({ ...contact, addresses }));
    const offer = callOfferButton(query);
    patch(
      results,
      offer && h("div", "buttons", offer),
      contactTable(rows, t(query ? "no_match" : "type_to_search")),
      found.at(-1)?.more && h("p", "muted", t("more_matches")),
    );
  });
  element.append(
    h(
      "div",
      "bar heading",
      h("h1", "grow", t("contacts")),
      (has("contacts.manage") || directory.has_companies) && link("/contacts/companies", "company_list"),
      has("contacts.manage") && link("/contacts/blocked", "blocked_contacts"),
      has("customer_data.manage") && link("/admin/import/contacts", "contacts_import_export"),
      hasAny("contacts.edit", "contacts.manage") && button(t("new_contact"), create, { icon: "plus", look: "primary" }),
    ),
    input,
    results,
  );
  input.focus();
  return search();
}
