// The help centre's API. It also answers without credentials, and then leaves out what the public may not see.

import { SEGMENT } from "./ids.js";
import { paged } from "./paging.js";
import { found } from "./routes.js";
import { iso, secondsOf } from "./table.js";

const ROOT = "help_center(?:/([a-z]{2}(?:-[a-z]+)?))?";

export function helpCentreRoutes(data) {
  const translationsOf = (id, caller) =>
    data.helpCentre.translations.filter((each) => each.source_id === id && (!each.draft || caller?.role === "admin"));

  function mayRead({ user_segment_id: segment }, caller) {
    return !segment || (caller && (segment === SEGMENT.signedIn || caller.role !== "end-user"));
  }

  /** A list has only what is translated into its locale, which is the default one if the path names none. */
  function inLocale(name, { caller }, locale = "en-us") {
    found(data.helpCentre.locales.includes(locale));
    return data.helpCentre[name].flatMap((item) => {
      const text = translationsOf(item.id, caller).find((each) => each.locale === locale);
      if (!text || !mayRead(item, caller)) return [];
      const { title, body, draft, html_url } = text;
      return {
        ...item,
        locale,
        html_url,
        name: title,
        ...(name === "articles" ? { title, body, draft } : { description: body }),
      };
    });
  }

  function withSideloads(request, name, page) {
    const shown = { ...page };
    if (request.includes("translations")) {
      shown[name] = page[name].map((item) => ({ ...item, translations: translationsOf(item.id, request.caller) }));
    }
    for (const parents of ["sections", "categories"]) {
      if (parents !== name && request.includes(parents)) shown[parents] = inLocale(parents, request);
    }
    return shown;
  }

  const list = (request, name, items) => withSideloads(request, name, paged(request, name, items, true));
  const one = (name, id, { caller }) =>
    found(data.helpCentre[name].find((item) => item.id === Number(id) && mayRead(item, caller)));

  function attachments(request, _, id, only) {
    const article = one("articles", id, request);
    const files = data.helpCentre.files.filter(
      (each) => each.article === article.id && (!only || each.inline === (only === "inline")),
    );
    return {
      article_attachments: files.map((each) => ({
        id: each.id,
        url: data.link(`help_center/articles/attachments/${each.id}`),
        article_id: article.id,
        display_file_name: each.name,
        file_name: each.name,
        locale: article.locale,
        content_url: `${data.url}/hc/article_attachments/${each.id}`,
        relative_path: `/hc/article_attachments/${each.id}`,
        content_type: each.type,
        size: each.size,
        inline: each.inline,
        created_at: iso(data.opened),
        updated_at: iso(data.opened),
      })),
    };
  }

  /** This export has no `end_of_stream`. It ends with a page that has no `next_page`. */
  function changedArticles(request) {
    const start = Number(request.query.get("start_time"));
    const articles = data.helpCentre.articles.filter(
      (each) => secondsOf(each.updated_at) >= start && mayRead(each, request.caller),
    );
    const end_time = Math.max(start, ...articles.map((each) => secondsOf(each.updated_at)));
    return withSideloads(request, "articles", { articles, next_page: null, count: articles.length, end_time });
  }

  return [
    ["help_center/locales", "anyone", "hc", () => ({ locales: data.helpCentre.locales, default_locale: "en-us" })],
    [
      "help_center/user_segments",
      "admin",
      "hc",
      (request) => paged(request, "user_segments", data.helpCentre.userSegments, true),
    ],
    ["help_center/incremental/articles", "agent", "hc", changedArticles],
    [
      `${ROOT}/(categories|sections|articles)`,
      "anyone",
      "hc",
      (request, locale, name) => list(request, name, inLocale(name, request, locale)),
    ],
    [
      `${ROOT}/sections/(\\d+)/articles`,
      "anyone",
      "hc",
      (request, locale, id) =>
        list(
          request,
          "articles",
          inLocale("articles", request, locale).filter((each) => each.section_id === Number(id)),
        ),
    ],
    [
      `${ROOT}/articles/(\\d+)`,
      "anyone",
      "hc",
      (request, locale, id) => ({
        article: found(inLocale("articles", request, locale).find((each) => each.id === Number(id))),
      }),
    ],
    [
      "help_center/(categories|sections|articles)/(\\d+)/translations",
      "anyone",
      "hc",
      (request, name, id) =>
        paged(request, "translations", translationsOf(one(name, id, request).id, request.caller), true),
    ],
    [`${ROOT}/articles/(\\d+)/attachments(?:/(inline|block))?`, "anyone", "hc", attachments],
  ];
}
