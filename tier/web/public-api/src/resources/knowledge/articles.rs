//! Articles as their authors see them, with drafts.

use super::{ArticleAudience, stored_id};
use crate::call::Call;
use crate::errors::unknown_reference;
use crate::operation::{Identified, NoContent};
use crate::paging::{Page, Paging, list_query};
use crate::values::{NoInput, Optional, Time, inputs, non_empty, outputs};
use ::articles::library::{self, ArticleSettings, ArticleText, Translation, Writer};
use ::knowledge::search::Audience;
use messages::organisation::rights::Right::PublishArticles;
use web_base::{Problem, Result};

outputs! {
    /// What all languages of an article share.
    pub(crate) struct ArticleSummary {
        /// Unique within the workspace.
        id: String,
        /// Names it in links between articles and in configuration files. It never changes.
        slug: String,
        category_id: Option<String>,
        audience: ArticleAudience,
        /// The date of its next review, such as `2027-03-31`.
        review_date: Option<String>,
        original_language: String,
        /// When any of its texts last changed.
        updated_at: Time,
    }

    pub(crate) struct Article {
        #[serde(flatten)]
        summary: ArticleSummary,
        texts: Vec<LatestArticleText>,
    }

    /// The latest text in one language. Readers may still see an earlier version.
    pub(crate) struct LatestArticleText {
        language: String,
        title: String,
        /// Markdown.
        body: String,
        /// `draft`, `in_review`, `changes_requested` or `published`.
        state: &'static str,
        published_version: Option<i64>,
    }
}

list_query! {
    pub(crate) struct ArticlesQuery {
        /// Only the article with this slug.
        slug: Optional<String>,
    }
}

inputs! {
    pub(crate) struct NewArticle {
        /// The original language, such as `en` or `pt-BR`.
        language: String,
        title: String,
        /// Markdown.
        body: String,
        /// By default it is made from the title.
        #[serde(default)]
        slug: Optional<String>,
        #[serde(default)]
        category_id: Option<String>,
        /// By default `staff`. `public` needs `knowledge.publish`.
        #[serde(default)]
        audience: Optional<ArticleAudience>,
        #[serde(default)]
        review_date: Option<String>,
        /// By default it is a draft. `true` needs `knowledge.publish`.
        #[serde(default)]
        published: Optional<bool>,
    }

    /// The fields that are left out stay as they are. All but `language`, `title` and `body` need `knowledge.publish`.
    #[derive(Default)]
    #[serde(default)]
    pub(crate) struct ArticleChanges {
        /// The language of `title`, `body` and `published`; by default the original. A new one adds a translation.
        language: Optional<String>,
        title: Optional<String>,
        body: Optional<String>,
        /// `true` publishes the latest text, and `false` withdraws the language. Otherwise a changed text is a draft.
        published: Optional<bool>,
        category_id: Optional<Option<String>>,
        audience: Optional<ArticleAudience>,
        review_date: Optional<Option<String>>,
    }
}

impl From<library::Article> for ArticleSummary {
    fn from(article: library::Article) -> Self {
        Self {
            id: article.id.to_string(),
            slug: article.slug,
            category_id: article.settings.category.map(|id| id.to_string()),
            audience: article.settings.audience.into(),
            review_date: non_empty(&article.settings.review_date),
            original_language: article.original_language,
            updated_at: Time(article.updated_at),
        }
    }
}

impl From<Translation> for LatestArticleText {
    fn from(Translation { language, title, body, state, published_version, .. }: Translation) -> Self {
        Self { language, title, body, state: state.word(), published_version }
    }
}

impl Identified for Article {
    fn id(&self) -> String {
        self.summary.id.clone()
    }
}

fn category(id: Option<String>) -> Result<Option<i64>> {
    id.map(|id| stored_id("category", &id)).transpose().map_err(Problem::invalid)
}

pub(crate) async fn list(call: &Call, query: ArticlesQuery) -> Result<Page<ArticleSummary>> {
    let (store, domain) = (call.store(), &call.caller.domain.id);
    let paging = Paging::<i64>::of(call, query.limit, query.cursor)?;
    let mut rows = match query.slug.0 {
        None => {
            library::articles_after(store, domain, paging.after.unwrap_or(0), paging.limit as i64 + 1).await?
        }
        Some(slug) => match library::id_of_slug(store, domain, &slug).await? {
            Some(id) => vec![library::get(store, domain, id).await?],
            None => Vec::new(),
        },
    };
    let next = paging.cut(&mut rows, false, |article| article.id);
    Ok(paging.page(rows.into_iter().map(ArticleSummary::from), next))
}

pub(crate) async fn read(call: &Call, id: &str) -> Result<Article> {
    let (domain, id) = (&call.caller.domain.id, stored_id("article", id)?);
    let summary = library::get(call.store(), domain, id).await?.into();
    let texts = library::translations(call.store(), domain, id).await?;
    Ok(Article { summary, texts: texts.into_iter().map(LatestArticleText::from).collect() })
}

pub(crate) async fn get(call: &Call, _: NoInput) -> Result<Article> {
    read(call, call.id()).await
}

pub(crate) async fn create(call: &Call, new: NewArticle) -> Result<Article> {
    let publishes = new.published.or_default();
    let settings = ArticleSettings {
        category: category(new.category_id)?,
        audience: new.audience.or(ArticleAudience::Staff).into(),
        review_date: new.review_date.unwrap_or_default(),
    };
    if publishes || settings.audience == Audience::Public {
        call.caller.require(PublishArticles)?;
    }
    let text = ArticleText { language: new.language.clone(), title: new.title, body: new.body };
    let article = library::NewArticle { slug: new.slug.or_default(), settings, text };

    let tx = call.store().begin().await?;
    let mut writer = Writer::new(&tx, &call.caller.domain.id, &call.caller.user.id).await?;
    let id = writer.create(article).await.map_err(unknown_reference)?;
    if publishes {
        writer.publish(id, &new.language, None).await?;
    }
    call.commit(tx, &id.to_string()).await?;
    read(call, &id.to_string()).await
}

pub(crate) async fn update(call: &Call, changes: ArticleChanges) -> Result<Article> {
    let (domain, id) = (&call.caller.domain.id, stored_id("article", call.id())?);
    let tx = call.store().begin().await?;
    let mut writer = Writer::new(&tx, domain, &call.caller.user.id).await?;
    let present = library::get(&tx, domain, id).await?;
    let settings = ArticleSettings {
        category: changes.category_id.0.map_or(Ok(present.settings.category), category)?,
        audience: changes.audience.0.map_or(present.settings.audience, Audience::from),
        review_date: changes.review_date.text().unwrap_or_else(|| present.settings.review_date.clone()),
    };
    if settings != present.settings || changes.published.0.is_some() {
        call.caller.require(PublishArticles)?;
    }
    writer.change_settings(id, settings).await.map_err(unknown_reference)?;

    let language = library::language_code(&changes.language.or(present.original_language))?;
    let texts = library::translations(&tx, domain, id).await?;
    let latest = texts.into_iter().find(|text| text.language == language).unwrap_or_default();
    let (title, body) = (changes.title.or(latest.title), changes.body.or(latest.body));
    writer.save_text(id, ArticleText { language: language.clone(), title, body }, None).await?;
    match changes.published.0 {
        Some(true) => writer.publish(id, &language, None).await.map(drop)?,
        Some(false) => writer.unpublish(id, &language).await?,
        None => {}
    }
    tx.commit().await?;
    read(call, call.id()).await
}

pub(crate) async fn delete(call: &Call, _: NoInput) -> Result<NoContent> {
    let id = stored_id("article", call.id())?;
    let tx = call.store().begin().await?;
    let mut writer = Writer::new(&tx, &call.caller.domain.id, &call.caller.user.id).await?;
    writer.delete(id).await?;
    tx.commit().await?;
    Ok(NoContent)
}
