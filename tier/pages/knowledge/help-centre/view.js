// The settings of the help centre, and its address while it is on.

import { showForm } from "../../components/page-form.js";
import { languageName } from "../../flows/languages/names.js";
import { h } from "../../lib/dom.js";
import { t } from "../../lib/text.js";
import { toast } from "../../lib/ui.js";
import { call, directory } from "../../shell/session.js";

/** @param {string} href @param {string} label */
const outsideLink = (href, label) => h("p", {}, h("a", { href, target: "_blank", rel: "noopener" }, label));

/** @param {Api.HelpCentreOverview} overview */
function statusCard({ settings, url_prefix, public_articles: count }) {
  const address = url_prefix + settings.address;
  const articles = count ? t("help_centre_articles", { count }) : t("help_centre_no_articles");
  return h(
    "section",
    "card stack help-centre-status",
    h("h2", {}, t(settings.is_on ? "help_centre_is_live" : "help_centre_is_off")),
    h("p", "muted", `${t("help_centre_text")} ${articles}`),
    settings.is_on && outsideLink(address, address),
    settings.is_on && settings.is_indexed && outsideLink(`${address}/sitemap.xml`, t("help_centre_sitemap")),
  );
}

/** @param {string} id @returns {Choice} */
const chatChoice = (id) => [id, directory.touchpoints.find((touchpoint) => touchpoint.id === id)?.name ?? id];

/** @param {string} code @returns {Choice} */
const languageChoice = (code) => [code, languageName(code)];

/** @param {Api.HelpCentreOverview} overview @returns {Field[]} */
const settingFields = ({ url_prefix, chats, languages }) => [
  { name: "is_on", label: t("help_centre_on"), type: "checkbox" },
  {
    name: "address",
    label: t("help_centre_address_label"),
    hint: t("help_centre_address_hint", { url: url_prefix }),
    required: true,
  },
  { name: "name", label: t("help_centre_name"), hint: t("help_centre_name_hint") },
  {
    name: "chat",
    label: t("help_centre_chat"),
    hint: t("help_centre_chat_hint"),
    type: "select",
    choices: [["", t("help_centre_no_chat")], ...chats.map(chatChoice)],
  },
  {
    name: "website",
    label: t("help_centre_website"),
    hint: t("help_centre_website_hint"),
    placeholder: "https://example.com",
  },
  {
    name: "language",
    label: t("help_centre_language"),
    hint: t("help_centre_language_hint"),
    type: "select",
    choices: [["", t("help_centre_commonest_language")], ...languages.map(languageChoice)],
    when: () => languages.length > 1,
  },
  {
    name: "suggests_in_chat",
    label: t("help_centre_suggests"),
    hint: t("help_centre_suggests_hint"),
    type: "checkbox",
  },
  { name: "is_indexed", label: t("help_centre_indexed"), type: "checkbox" },
];

/** @type {View} */
export async function view(element) {
  const overview = await call("knowledge/help-centre");
  const status = h("div", {}, statusCard(overview));
  element.append(status);

  let original = overview.settings;
  async function onSaved() {
    const stored = await call("knowledge/help-centre");
    original = stored.settings;
    status.replaceChildren(statusCard(stored));
    toast(t("saved"));
  }
  const action = (/** @type {Json} */ settings) => call("knowledge/help-centre/save", { ...settings, original });
  showForm(element, { fields: settingFields(overview), values: overview.settings, action }, { onSaved });
}
