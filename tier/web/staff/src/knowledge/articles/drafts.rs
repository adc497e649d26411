//! What only writers may read: the list of all articles, their drafts and their versions.

use super::reading::{ArticleInLanguage, render};
use articles::library::list::{self, ArticleFilter, ArticleLanguage, ArticleStateFilter, ListedArticle};
use articles::library::oversized::{self, OversizedArticle};
use articles::library::versions::{self, ArticleVersion};
use articles::library::{self, Article, ArticleText, Category, Translation, categories};
use messages::accounts::audit;
use messages::base::limits;
use std::collections::{BTreeMap, BTreeSet};
use web_base::Caller;
use web_base::Result;
use web_base::api::{answers, requests};

requests! {
    pub(crate) struct FindArticles {
        filter: ArticleFilter,
        page: u32,
    }

    pub(crate) struct GetArticleOverview {
        /// The user's date, such as `2027-03-31`.
        today: String,
    }

    pub(crate) struct GetArticleVersion {
        id: i64,
        language: String,
        version: i64,
    }

    pub(crate) struct PreviewArticle {
        /// Zero for an article that is not saved yet.
        id: i64,
        body: String,
    }
}

answers! {
    pub(crate) struct ArticleListPage {
        rows: Vec<ListedArticle>,
        total: i64,
        /// The last page, if the wanted one is beyond it.
        page: i64,
    }

    pub(crate) struct MatchingArticles {
        slugs: Vec<String>,
    }

    pub(crate) struct ArticleOverview {
        categories: Vec<Category>,
        /// A category's id with its number of articles. The id 0 has those without a category.
        article_counts: Vec<(i64, i64)>,
        /// The most used first.
        languages: Vec<String>,
        in_review: i64,
        changes_requested: i64,
        outdated: i64,
        review_due: i64,
        oversized: Vec<OversizedArticle>,
    }

    pub(crate) struct ArticleToEdit {
        article: Article,
        languages: Vec<ArticleLanguage>,
        /// In the wanted language if the article has it, and otherwise in the original.
        translation: Translation,
        html: String,
        versions: Vec<ArticleVersion>,
        /// The names of its writers and reviewers, by id.
        names: BTreeMap<String, String>,
    }

    pub(crate) struct RenderedArticle {
        html: String,
    }
}

pub(super) async fn list(
    caller: &Caller,
    FindArticles { filter, page }: FindArticles,
) -> Result<ArticleListPage> {
    limits::length("search", &filter.search, limits::NAME_MAX)?;
    let total = list::count(caller.store(), &caller.domain.id, &filter).await?;
    let page = i64::from(page).min((total - 1).max(0) / list::PAGE);
    let rows = list::page(caller.store(), &caller.domain.id, &filter, page * list::PAGE).await?;
    Ok(ArticleListPage { rows, total, page })
}

pub(super) async fn slugs(caller: &Caller, filter: ArticleFilter) -> Result<MatchingArticles> {
    limits::length("search", &filter.search, limits::NAME_MAX)?;
    Ok(MatchingArticles { slugs: list::slugs(caller.store(), &caller.domain.id, &filter).await? })
}

pub(super) async fn overview(caller: &Caller, request: GetArticleOverview) -> Result<ArticleOverview> {
    let (store, domain) = (caller.store(), &caller.domain.id);
    let in_state = |state| ArticleFilter { state, ..ArticleFilter::default() };
    let due = ArticleFilter { review_due_by: request.today, ..ArticleFilter::default() };
    Ok(ArticleOverview {
        categories: categories::list(store, domain).await?,
        article_counts: list::counts_by_category(store, domain).await?,
        languages: list::languages(store, domain).await?,
        oversized: oversized::list(store, domain).await?,
        in_review: list::count(store, domain, &in_state(ArticleStateFilter::InReview)).await?,
        changes_requested: list::count(store, domain, &in_state(ArticleStateFilter::ChangesRequested))
            .await?,
        outdated: list::count(store, domain, &in_state(ArticleStateFilter::Outdated)).await?,
        review_due: if due.review_due_by.is_empty() { 0 } else { list::count(store, domain, &due).await? },
    })
}

pub(super) async fn get(
    caller: &Caller,
    ArticleInLanguage { id, language }: ArticleInLanguage,
) -> Result<ArticleToEdit> {
    let (store, domain) = (caller.store(), &caller.domain.id);
    let ListedArticle { article, languages } = list::one(store, domain, id).await?;
    let wanted = library::language_code(&language).unwrap_or_default();
    let has_wanted = languages.iter().any(|one| one.language == wanted);
    let language = if has_wanted { &wanted } else { &article.original_language };
    let translation = library::translation(store, domain, id, language).await?;
    let versions = versions::list(store, domain, id, language).await?;

    let mut people = BTreeSet::from([translation.edited_by.as_str(), translation.reviewed_by.as_str()]);
    for version in &versions {
        people.extend([version.edited_by.as_str(), version.published_by.as_str()]);
    }
    let names = audit::lists::names(store, &caller.user.account, people).await?;
    let html = render(caller, id, &translation.body).await?;
    Ok(ArticleToEdit { article, languages, translation, html, versions, names })
}

pub(super) async fn version(caller: &Caller, request: GetArticleVersion) -> Result<ArticleText> {
    let GetArticleVersion { id, language, version } = request;
    Ok(versions::text(caller.store(), &caller.domain.id, id, &language, version).await?)
}

pub(super) async fn preview(
    caller: &Caller,
    PreviewArticle { id, body }: PreviewArticle,
) -> Result<RenderedArticle> {
    library::check_size(&body)?;
    Ok(RenderedArticle { html: render(caller, id, &body).await? })
}
