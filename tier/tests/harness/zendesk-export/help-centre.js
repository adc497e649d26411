// The help centre's categories, sections and articles, with their translations and files.

import { SEGMENT } from "./ids.js";
import { USER } from "./people.js";
import { iso } from "./table.js";

const [CATEGORY, SECTION, ARTICLE, FILE] = [400_000_000_001, 401_000_000_001, 402_000_000_001, 403_000_000_001];

export function helpCentre(data) {
  const times = { created_at: iso(data.opened), updated_at: iso(data.opened) };
  const translations = [];
  const files = [
    { article: ARTICLE + 1, name: "lights.png", type: "image/png", inline: true },
    { article: ARTICLE + 1, name: "manual.pdf", type: "application/pdf", inline: false },
    { article: ARTICLE + 4, name: "refund-steps.png", type: "image/png", inline: true, needsCredentials: true },
  ].map((each, place) => ({
    id: FILE + place,
    token: `a${FILE + place}`,
    size: 900 + place,
    state: "present",
    ...each,
  }));
  const picture = (place) =>
    `<p><img src="${data.url}/hc/article_attachments/${FILE + place}" alt="${files[place].name}"></p>`;

  /** `texts` has a title, a body and perhaps `true` for a draft, by locale. The first locale is the source. */
  function item(path, source_type, id, texts, more) {
    const [locale] = Object.keys(texts);
    const page = (code) => `${data.url}/hc/${code}/${path}/${id}`;
    for (const [code, [title, body, draft = false]] of Object.entries(texts)) {
      translations.push({
        id: 404_000_000_001 + translations.length,
        url: data.link(`help_center/${path}/${id}/translations/${code}`),
        html_url: page(code),
        source_id: id,
        source_type,
        locale: code,
        title,
        body,
        outdated: false,
        draft,
        hidden: false,
        ...times,
        updated_by_id: USER.admin,
        created_by_id: USER.admin,
      });
    }
    const [name, body, draft = false] = texts[locale];
    const text = path === "articles" ? { title: name, body, draft } : { description: body };
    const url = data.link(`help_center/${locale}/${path}/${id}`);
    return {
      id,
      url,
      html_url: page(locale),
      position: 0,
      ...times,
      name,
      ...text,
      locale,
      source_locale: locale,
      outdated: false,
      ...more,
    };
  }
  const category = (place, texts) => item("categories", "Category", CATEGORY + place, texts);
  const section = (place, inCategory, parent_section_id, texts) =>
    item("sections", "Section", SECTION + place, texts, {
      category_id: CATEGORY + inCategory,
      parent_section_id,
      sorting: "manual",
      theme_template: "section_page",
    });
  const article = (place, inSection, texts, more) =>
    item("articles", "Article", ARTICLE + place, texts, {
      author_id: USER.admin,
      comments_disabled: false,
      promoted: false,
      vote_sum: 0,
      vote_count: 0,
      section_id: SECTION + inSection,
      outdated_locales: [],
      edited_at: times.updated_at,
      user_segment_id: null,
      user_segment_ids: more?.user_segment_id ? [more.user_segment_id] : [],
      permission_group_id: 405_000_000_001,
      content_tag_ids: [],
      label_names: [],
      ...more,
    });

  return {
    locales: ["en-us", "es", "de"],
    files,
    translations,
    categories: [
      category(0, { "en-us": ["Products", "Setting up and repairs"], es: ["Productos", "Instalación y averías"] }),
      category(1, { "en-us": ["Orders", ""], es: ["Pedidos", ""] }),
    ],
    sections: [
      section(0, 0, null, { "en-us": ["Hardware", ""], es: ["Equipos", ""] }),
      section(1, 0, SECTION, { "en-us": ["Routers", "All models"], es: ["Routers", ""] }),
      section(2, 1, null, { "en-us": ["Returns", ""], es: ["Devoluciones", ""] }),
    ],
    articles: [
      article(
        0,
        2,
        {
          "en-us": [
            "How to return an item",
            "<h2>Within 30 days</h2><ol><li>Pack it.</li><li>Print the <strong>label</strong>.</li></ol>",
          ],
          es: ["Cómo devolver un artículo", "<p>Tiene 30 días para devolverlo.</p>"],
          de: ["Einen Artikel zurückgeben", "<p>Noch nicht geprüft.</p>", true],
        },
        { promoted: true, label_names: ["returns", "label"] },
      ),
      article(1, 1, {
        "en-us": [
          "What the lights mean",
          `${picture(0)}<table><tr><td>Red</td><td>No line</td></tr></table><p>See <a href="${data.url}/hc/en-us/articles/${ARTICLE}-How-to-return-an-item">returns</a>.</p>`,
        ],
      }),
      article(2, 0, { "en-us": ["Next year's models", "<p>Not announced yet.</p>", true] }),
      article(
        3,
        2,
        { "en-us": ["Members' discounts", "<p>Members save a tenth.</p>"] },
        { user_segment_id: SEGMENT.signedIn },
      ),
      article(
        4,
        2,
        { "en-us": ["Approving refunds", `<p>Ask Priya above 200.</p>${picture(2)}`] },
        { user_segment_id: SEGMENT.staff },
      ),
      article(5, 2, { es: ["Envíos a Canarias", "<p>Tardan diez días.</p>"] }),
      article(6, 0, { "en-us": ["Still to be written", null, true] }, { author_id: USER.formerAgent }),
    ],
    userSegments: [
      [SEGMENT.signedIn, "Signed-in users", "signed_in_users"],
      [SEGMENT.staff, "Agents and admins", "staff"],
    ].map(([id, name, user_type]) => ({
      id,
      name,
      user_type,
      group_ids: [],
      organization_ids: [],
      tags: [],
      or_tags: [],
      built_in: true,
      ...times,
    })),
  };
}
