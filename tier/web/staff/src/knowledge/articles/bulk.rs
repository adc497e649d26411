//! Acts on several articles in one transaction. Pages send a larger selection in parts.

use super::writer;
use crate::done;
use ::knowledge::search::Audience;
use articles::library::list::{self, ArticleLanguage, ListedArticle};
use articles::library::{ArticleSettings, ReviewState};
use messages::Tx;
use messages::base::limits;
use messages::organisation::rights::Right::PublishArticles;
use web_base::Caller;
use web_base::Result;
use web_base::api::{Nothing, answers, requests};

/// On SQLite, all other writes wait for the transaction.
const ARTICLES_MAX: usize = 50;

requests! {
    pub(crate) struct SelectedArticles {
        slugs: Vec<String>,
    }

    pub(crate) struct SelectedTranslations {
        slugs: Vec<String>,
        /// Empty for all languages.
        language: String,
    }

    /// What is absent stays as it is.
    pub(crate) struct ChangeArticles {
        slugs: Vec<String>,
        /// Zero for no category.
        category: Option<i64>,
        audience: Option<Audience>,
        review_date: Option<String>,
    }
}

answers! {
    #[derive(Default)]
    pub(crate) struct PublishedDrafts {
        published: u32,
        /// The drafts that have no body, or in which a reviewer has requested changes.
        skipped: u32,
    }
}

impl SelectedTranslations {
    fn includes(&self, translation: &ArticleLanguage) -> bool {
        self.language.is_empty() || self.language == translation.language
    }
}

/// Articles that a colleague has deleted meanwhile are left out.
async fn selected(tx: &Tx, caller: &Caller, slugs: &[String]) -> Result<Vec<ListedArticle>> {
    limits::count("articles", slugs.len(), ARTICLES_MAX)?;
    Ok(list::with_slugs(tx, &caller.domain.id, slugs).await?)
}

pub(super) async fn change(caller: &Caller, request: ChangeArticles) -> Result<Nothing> {
    let tx = caller.store().begin().await?;
    let mut writer = writer(&tx, caller).await?;
    for ListedArticle { article, .. } in selected(&tx, caller, &request.slugs).await? {
        let old = article.settings;
        let new = ArticleSettings {
            category: request.category.or(old.category).filter(|id| *id != 0),
            audience: request.audience.unwrap_or(old.audience),
            review_date: request.review_date.clone().unwrap_or(old.review_date),
        };
        if new.audience != old.audience || writer.is_published(article.id).await? {
            caller.require(PublishArticles)?;
        }
        writer.change_settings(article.id, new).await?;
    }
    done(tx).await
}

pub(super) async fn publish(caller: &Caller, request: SelectedTranslations) -> Result<PublishedDrafts> {
    let tx = caller.store().begin().await?;
    let mut writer = writer(&tx, caller).await?;
    let mut outcome = PublishedDrafts::default();
    for ListedArticle { article, mut languages } in selected(&tx, caller, &request.slugs).await? {
        languages.retain(|translation| request.includes(translation));
        for translation in languages {
            if translation.is_empty || translation.state == ReviewState::ChangesRequested {
                outcome.skipped += 1;
            } else if writer.publish(article.id, &translation.language, None).await? {
                outcome.published += 1;
            }
        }
    }
    tx.commit().await?;
    Ok(outcome)
}

pub(super) async fn unpublish(caller: &Caller, request: SelectedTranslations) -> Result<Nothing> {
    let tx = caller.store().begin().await?;
    let mut writer = writer(&tx, caller).await?;
    for ListedArticle { article, mut languages } in selected(&tx, caller, &request.slugs).await? {
        languages.retain(|translation| request.includes(translation));
        for translation in languages {
            writer.unpublish(article.id, &translation.language).await?;
        }
    }
    done(tx).await
}

pub(super) async fn delete(caller: &Caller, request: SelectedArticles) -> Result<Nothing> {
    let tx = caller.store().begin().await?;
    let mut writer = writer(&tx, caller).await?;
    for ListedArticle { article, .. } in selected(&tx, caller, &request.slugs).await? {
        if writer.has_versions(article.id).await? {
            caller.require(PublishArticles)?;
        }
        writer.delete(article.id).await?;
    }
    done(tx).await
}
