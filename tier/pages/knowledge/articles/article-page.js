// An article as its writers and reviewers see it: the latest text, with its settings, languages and history.

import { itemHeading } from "../../components/item-page.js";
import { openMenu } from "../../desk/actions/menu.js";
import { languageName } from "../../flows/languages/names.js";
import { h, webLink } from "../../lib/dom.js";
import { dateTime, t } from "../../lib/text.js";
import { button, facts, iconButton } from "../../lib/ui.js";
import { call, navigate } from "../../shell/session.js";
import * as actions from "./actions.js";
import { articleAddress, editorAddress, listAddress } from "./addresses.js";
import { articleBody } from "./body.js";
import { audienceTag, categoryName, reviewDate, stateTags } from "./labels.js";
import { notices } from "./notices.js";
import { mayPublish } from "./rights.js";
import { personName, showVersions } from "./versions.js";

/** @typedef {import("./actions.js").Shown} Shown */

/** A writer may change or delete only what readers do not see. @param {Shown} shown */
const mayChange = ({ languages }) => mayPublish() || languages.every((one) => !one.published_version);

/** @param {Shown} shown */
function moreButton(shown) {
  const isPublished = Boolean(shown.translation.published_version);
  const isOriginal = shown.translation.language === shown.article.original_language;
  /** @type {import("../../desk/actions/menu.js").MenuItem[]} */
  const items = [];
  if (isPublished && mayPublish()) {
    items.push({ label: t("library_unpublish"), icon: "block", act: () => actions.unpublish(shown) });
  }
  if (!isOriginal && (mayPublish() || !isPublished)) {
    items.push({ label: t("library_remove_language"), icon: "minus", act: () => actions.removeLanguage(shown) });
  }
  if (mayPublish() || (mayChange(shown) && !shown.versions.length)) {
    items.push({ label: t("library_delete"), icon: "bin", act: () => actions.deleteArticle(shown) });
  }
  /** @type {HTMLElement} */
  const more = iconButton("more", t("more_actions"), () => openMenu(more, items));
  return items.length > 0 && more;
}

/** @param {Shown} shown */
function buttons(shown) {
  const { state, language } = shown.translation;
  const submit = () => call("knowledge/articles/submit", actions.subject(shown)).then(shown.reload);
  const isWithWriter = state === "draft" || state === "changes_requested";
  return h(
    "div",
    "article-buttons",
    button(t("edit"), () => navigate(editorAddress(shown.article.id, language)), { icon: "edit" }),
    isWithWriter && button(t("library_submit"), submit, { look: mayPublish() ? undefined : "primary" }),
    mayPublish() && [
      state === "in_review" && button(t("library_request_changes"), () => actions.requestChanges(shown)),
      state !== "published" && button(t("library_publish"), () => actions.publish(shown), { look: "primary" }),
    ],
    moreButton(shown),
  );
}

/** @param {string} title @param {Child} control @param {Child[]} content */
const panel = (title, control, ...content) =>
  h("section", "card", h("div", "bar", h("h2", "grow", title), control), content);

/** @param {Shown} shown @param {string | null} publicUrl */
function settingsPanel(shown, publicUrl) {
  const { settings, slug } = shown.article;
  return panel(
    t("settings"),
    mayChange(shown) && iconButton("edit", t("library_change_settings"), () => actions.changeSettings(shown)),
    facts([
      [t("library_audience"), audienceTag(settings.audience)],
      [t("library_category"), categoryName(shown.overview.categories, settings.category) || "–"],
      [t("library_review_date"), reviewDate(settings.review_date) ?? "–"],
      [t("library_key"), h("small", {}, slug)],
    ]),
    publicUrl && webLink(publicUrl, t("library_in_help_centre")),
  );
}

/** @param {Shown} shown */
function languagesPanel(shown) {
  /** @param {Api.ArticleLanguage} one */
  function row(one) {
    const href = articleAddress(shown.article.id, one.language);
    const current = one.language === shown.translation.language ? "page" : null;
    const name = h("span", {}, languageName(one.language));
    return h("a", { class: "article-language", href, "aria-current": current }, name, stateTags(one));
  }
  const add = iconButton("plus", t("library_add_language"), () => actions.addLanguage(shown));
  return panel(t("library_languages"), add, h("div", {}, shown.languages.map(row)));
}

/** @param {Shown} shown */
function historyPanel(shown) {
  const { edited_by, edited_at, published_version } = shown.translation;
  const published = shown.versions.find(({ version }) => version === published_version);
  /** @param {string} person @param {number} at */
  const byAndAt = (person, at) => [h("div", {}, personName(shown, person)), h("small", {}, dateTime(at))];
  return panel(
    t("history"),
    null,
    facts([
      [t("library_edited"), byAndAt(edited_by, edited_at)],
      [t("library_state.published"), published && byAndAt(published.published_by, published.published_at)],
    ]),
    shown.versions.length > 0 && button(t("library_versions"), () => showVersions(shown), { icon: "history" }),
  );
}

/** @param {Api.ArticleToEdit} article */
async function loadPublicUrl({ article: { id, settings }, translation: { language, published_version } }) {
  if (!published_version || settings.audience !== "public") return null;
  return (await call("knowledge/published/get", { id, language })).public_url;
}

/** @param {HTMLElement} element @param {Api.ArticleInLanguage} wanted @param {AbortSignal} signal */
export async function showArticle(element, wanted, signal) {
  const page = h("div", { class: "stack article-page", tabindex: -1 });

  async function reload() {
    const [article, overview] = await Promise.all([
      call("knowledge/articles/get", wanted),
      call("knowledge/articles/overview", {}),
    ]);
    const shown = { ...article, overview, reload };
    const { title, language } = shown.translation;
    const panels = [settingsPanel(shown, await loadPublicUrl(article)), languagesPanel(shown), historyPanel(shown)];
    const text = h("article", "card padded", articleBody(shown.html, { language }));
    const hadFocus = page.contains(document.activeElement);
    page.replaceChildren(
      itemHeading(title, listAddress(), buttons(shown)),
      h("div", "article-columns", h("div", "stack", notices(shown), text), h("div", "stack article-panels", panels)),
    );
    if (hadFocus) page.focus();
  }
  await reload();
  if (!signal.aborted) element.append(page);
}
