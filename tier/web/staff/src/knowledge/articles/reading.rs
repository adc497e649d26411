//! The published articles, which all staff of a workspace may read.

use super::pictures;
use ::knowledge::formats::Reference;
use ::knowledge::search::{Audience, Query, Reader};
use articles::library::list::PAGE;
use articles::library::{self, Category, PublishedArticle, PublishedTitle, TitleFilter};
use messages::base::limits;
use std::collections::BTreeMap;
use web_base::Caller;
use web_base::Result;
use web_base::api::{Nothing, answers, requests};
use web_services::knowledge::{help_centre, indexes, rendering};

requests! {
    pub(crate) struct FindPublishedArticles {
        /// A search gives one page of the best articles from all categories.
        search: String,
        category: Option<i64>,
        /// The reader's language. An article that lacks it is listed in another.
        language: String,
        page: u32,
    }

    pub(crate) struct ArticleInLanguage {
        pub(super) id: i64,
        pub(super) language: String,
    }
}

answers! {
    pub(crate) struct PublishedArticlePage {
        rows: Vec<PublishedTitle>,
        total: i64,
    }

    pub(crate) struct PublishedCategories {
        categories: Vec<Category>,
    }

    pub(crate) struct ArticleToRead {
        article: PublishedArticle,
        html: String,
        /// Its address in the help centre, if customers can read it there.
        public_url: Option<String>,
    }
}

pub(super) async fn list(caller: &Caller, request: FindPublishedArticles) -> Result<PublishedArticlePage> {
    let (store, domain) = (caller.store(), &caller.domain.id);
    let FindPublishedArticles { search, category, language, page } = request;
    let filter = TitleFilter { language: Some(language), ..TitleFilter::default() };
    if search.trim().is_empty() {
        let filter = TitleFilter { category, offset: i64::from(page) * PAGE, limit: Some(PAGE), ..filter };
        let rows = library::published_titles(store, domain, Reader::Staff, &filter).await?;
        let total = library::published_count(store, domain, Reader::Staff, category).await?;
        return Ok(PublishedArticlePage { rows, total });
    }

    let search: String = search.chars().take(limits::NAME_MAX).collect();
    let query = Query { limit: PAGE as usize, ..Query::new(&search, Reader::Staff) };
    let hits = indexes::search_by_words(&caller.tier, domain, query).await?.hits;
    let filter = TitleFilter { ids: Some(hits.iter().map(|hit| hit.id).collect()), ..filter };
    let mut rows = library::published_titles(store, domain, Reader::Staff, &filter).await?;
    rows.sort_by_cached_key(|title| hits.iter().position(|hit| hit.id == title.id));
    Ok(PublishedArticlePage { total: rows.len() as i64, rows })
}

pub(super) async fn categories(caller: &Caller, _: Nothing) -> Result<PublishedCategories> {
    let counted = library::categories::published(caller.store(), &caller.domain.id, Reader::Staff).await?;
    Ok(PublishedCategories { categories: counted.into_iter().map(|(category, _)| category).collect() })
}

pub(super) async fn get(
    caller: &Caller,
    ArticleInLanguage { id, language }: ArticleInLanguage,
) -> Result<ArticleToRead> {
    let domain = &caller.domain.id;
    let article = library::published_article(caller.store(), domain, Reader::Staff, id, &language).await?;
    let public_url = match article.audience {
        Audience::Public => {
            help_centre::article_url(&caller.tier, domain, id, &article.language, &article.title).await?
        }
        Audience::Staff => None,
    };
    Ok(ArticleToRead { html: render(caller, id, &article.body).await?, article, public_url })
}

/// An article's body as HTML for the staff's screens. A link to an unpublished article is shown as text.
pub(super) async fn render(caller: &Caller, article: i64, body: &str) -> Result<String> {
    let (account, domain) = (&caller.user.account, &caller.domain.id);
    let (mut addresses, mut slugs) = (BTreeMap::new(), Vec::new());
    for reference in rendering::references(account, body).await? {
        match &reference {
            Reference::Article(slug) => slugs.push(slug.clone()),
            Reference::Picture(id) => {
                drop(addresses.insert(reference.clone(), pictures::path(domain, article, id)))
            }
        }
    }
    let filter = TitleFilter { slugs: Some(slugs), language: Some(String::new()), ..TitleFilter::default() };
    for target in library::published_titles(caller.store(), domain, Reader::Staff, &filter).await? {
        addresses.insert(Reference::Article(target.slug), format!("/knowledge/articles/{}", target.id));
    }
    rendering::to_html(account, body, addresses).await
}
