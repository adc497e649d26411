//! Articles. Each language has its published text, or its draft if it has none.

use super::super::item::{Item, Review, Saving, Stored};
use super::super::names::Names;
use ::articles::imports::exports::{self, ExportedText};
use ::articles::library::{self, ArticleSettings, ArticleText, NewArticle, ReviewState, Writer, pictures};
use ::knowledge::formats::{Reference, references};
use ::knowledge::search::Audience;
use messages::customers::custom_fields::read_date;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use web_base::Caller;
use web_base::{Problem, Result};
use web_catalogue::{Effect, Kind, References, uses};

/// Within these limits, the articles leave room for the other sections in the request that applies them.
const TEXTS_MAX: i64 = 3_000;
const TEXT_BYTES_MAX: i64 = 6 << 20;

#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Article {
    /// Its slug.
    name: String,
    category: String,
    is_public: bool,
    review_date: String,
    original_language: String,
    texts: BTreeMap<String, Text>,
}

#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
struct Text {
    title: String,
    body: String,
    is_published: bool,
}

impl Text {
    fn in_language(&self, language: &str) -> ArticleText {
        ArticleText { language: language.to_owned(), title: self.title.clone(), body: self.body.clone() }
    }
}

impl Article {
    /// The pictures in its texts, each with its slug.
    pub(super) fn pictures(&self) -> impl Iterator<Item = (String, String)> {
        let all = self.texts.values().flat_map(|text| references(&text.body));
        all.filter_map(|reference| match reference {
            Reference::Picture(id) => Some((self.name.clone(), id)),
            _ => None,
        })
    }
}

/// A code that is a key must be written as it is stored, or every plan would show a change.
pub(super) fn check_language(language: &str) -> Result {
    match library::language_code(language)? {
        code if code == language => Ok(()),
        code => Err(Problem::invalid(format!("write the language '{language:.40}' as '{code}'"))),
    }
}

impl Item for Article {
    const SECTION: &'static str = "articles";
    const KINDS: &'static [Kind] = &[Kind::Article];

    async fn is_large(caller: &Caller) -> Result<bool> {
        let (texts, bytes) = exports::size(caller.store(), &caller.domain.id).await?;
        Ok(texts > TEXTS_MAX || bytes > TEXT_BYTES_MAX)
    }

    async fn list(caller: &Caller) -> Result<Vec<Stored<Self>>> {
        let (store, domain) = (caller.store(), &caller.domain.id);
        let mut texts: BTreeMap<i64, BTreeMap<String, Text>> = BTreeMap::new();
        for ExportedText { article, language, published_version, title, body } in
            exports::texts(store, domain).await?
        {
            let text = Text { title, body, is_published: published_version.is_some() };
            texts.entry(article).or_default().insert(language, text);
        }
        let all = library::articles_after(store, domain, 0, library::ARTICLES_MAX as i64).await?;
        let stored = |article: library::Article| {
            let item = Self {
                name: article.slug,
                category: article.settings.category.map(|id| id.to_string()).unwrap_or_default(),
                is_public: article.settings.audience == Audience::Public,
                review_date: article.settings.review_date,
                original_language: article.original_language,
                texts: texts.remove(&article.id)?,
            };
            Some(Stored::new(article.id.to_string(), item))
        };
        Ok(all.into_iter().filter_map(stored).collect())
    }

    fn references(&mut self) -> References<'_> {
        uses::of_id(Kind::ArticleCategory, Effect::Removed, &mut self.category)
    }

    fn normalised(mut self) -> Result<Self> {
        if Reference::of(&format!("article:{}", self.name)).is_none() {
            return Err(Problem::invalid("name: use only letters, digits, hyphens and underscores"));
        }
        if !self.texts.contains_key(&self.original_language) {
            return Err(Problem::invalid("original_language: name one of the languages in texts"));
        }
        if !self.review_date.is_empty() {
            let date = read_date(&self.review_date);
            self.review_date =
                date.ok_or_else(|| Problem::invalid("review_date: write it like 2027-03-31"))?.to_string();
        }
        for (language, text) in &mut self.texts {
            check_language(language)?;
            ArticleText { title: text.title, body: text.body, .. } = text.in_language(language).cleaned()?;
            if text.is_published && text.body.is_empty() {
                return Err(Problem::invalid(format!("texts.{language}: a published text needs a body")));
            }
        }
        Ok(self)
    }

    fn declare(&self, _: &str, names: &mut Names) {
        names.articles.insert(self.name.clone());
    }

    async fn review(&self, former: Option<&Stored<Self>>, caller: &Caller, names: &Names) -> Result<Review> {
        let (mut review, mut stored_pictures) = (Review::default(), Vec::new());
        if let Some(Stored { id, item: former, .. }) = former {
            if self.original_language != former.original_language {
                review.problems.push("original_language: it cannot be changed".to_owned());
            }
            if self.is_public && !former.is_public {
                review.notes.push("it is for staff now, and becomes public".to_owned());
            }
            if self.texts == former.texts {
                return Ok(review);
            }
            let id = id.parse().map_err(Problem::invalid)?;
            stored_pictures = pictures::ids(caller.store(), &caller.domain.id, id).await?;
            for latest in library::translations(caller.store(), &caller.domain.id, id).await? {
                let language = &latest.language;
                let is_replaced = self.texts.get(language) != former.texts.get(language);
                let is_kept = self
                    .texts
                    .get(language)
                    .is_some_and(|text| text.title == latest.title && text.body == latest.body);
                if is_replaced && !is_kept && latest.state != ReviewState::Published {
                    review.notes.push(format!("its unpublished text in '{language}' will be lost"));
                }
            }
        }
        let is_known = |id: &String| {
            stored_pictures.contains(id) || names.article_pictures.contains(&(self.name.clone(), id.clone()))
        };
        let is_missing = |reference| matches!(reference, Reference::Picture(id) if !is_known(&id));
        if self.texts.values().flat_map(|text| references(&text.body)).any(is_missing) {
            review.notes.push("its pictures are not in the files: add them again in the editor".to_owned());
        }
        Ok(review)
    }

    async fn save(self, Saving { caller, former, .. }: Saving<'_, Self>) -> Result {
        let audience = if self.is_public { Audience::Public } else { Audience::Staff };
        let settings =
            ArticleSettings { category: self.category.parse().ok(), audience, review_date: self.review_date };
        let original = &self.original_language;
        let tx = caller.store().begin().await?;
        let mut writer = Writer::new(&tx, &caller.domain.id, &caller.user.id).await?;
        let id = if let Some(former) = former {
            let id = former.id.parse().map_err(Problem::invalid)?;
            writer.change_settings(id, settings).await?;
            id
        } else {
            let text = self.texts[original].in_language(original);
            writer.create(NewArticle { slug: self.name, settings, text }).await?
        };

        let mut former_texts = former.map(|former| former.item.texts.clone()).unwrap_or_default();
        let mut texts = Vec::from_iter(self.texts);
        texts.sort_by_key(|(language, _)| language != original);
        for (language, text) in &texts {
            // An unchanged language keeps the draft that an author may be writing.
            if former_texts.remove(language).as_ref() == Some(text) {
                continue;
            }
            writer.save_text(id, text.in_language(language), None).await?;
            if text.is_published {
                writer.publish(id, language, None).await?;
            } else {
                writer.unpublish(id, language).await?;
            }
        }
        for language in former_texts.keys() {
            writer.delete_translation(id, language).await?;
        }
        Ok(tx.commit().await?)
    }

    async fn delete(caller: &Caller, id: String) -> Result {
        let id = id.parse().map_err(Problem::invalid)?;
        let tx = caller.store().begin().await?;
        let mut writer = Writer::new(&tx, &caller.domain.id, &caller.user.id).await?;
        writer.delete(id).await?;
        Ok(tx.commit().await?)
    }
}
