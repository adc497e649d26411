// Writes and publishes articles for the tests of the knowledge base.

/** A picture of one pixel, in base64. */
export const PNG = "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==";

const slugOf = async (admin, id) => (await admin.call("knowledge/articles/get", { id })).article.slug;

/** Creates a public article, or with an `id` saves another text of one. Gives `{id, slug, language, edit_number}`. */
export async function saveDraft(admin, { id, title, body, audience, language = "en", category }) {
  const text = { language, title, body };
  if (!id) {
    return admin.call("knowledge/articles/create", { text, settings: { audience: audience ?? "public", category } });
  }
  const { article, translation } = await admin.call("knowledge/articles/get", { id, language });
  if (audience || category)
    await admin.call("knowledge/articles/change", { slugs: [article.slug], audience, category });
  const edit_number = translation.language === language.toLowerCase() ? translation.edit_number : 0;
  return admin.call("knowledge/articles/save", { slug: article.slug, text, edit_number });
}

/** As `saveDraft`, but also publishes the text. */
export async function publish(admin, article) {
  const saved = await saveDraft(admin, article);
  await admin.call("knowledge/articles/publish", saved);
  return saved;
}

export const setAudience = async (admin, id, audience) =>
  admin.call("knowledge/articles/change", { slugs: [await slugOf(admin, id)], audience });

export const unpublish = async (admin, id, language = "en") =>
  admin.call("knowledge/articles/unpublish", { slug: await slugOf(admin, id), language });

/** Gives the picture's id, which is the same for the same content. */
export const addPicture = async (admin, id, content = PNG) =>
  (await admin.call("knowledge/articles/add-picture", { slug: await slugOf(admin, id), content })).id;
