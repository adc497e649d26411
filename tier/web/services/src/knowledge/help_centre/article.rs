//! Reads and rates a public article, for its page and for the JSON routes.

use super::Links;
use super::page_cache::{Key, PageCache};
use super::visit::Visit;
use crate::knowledge::insights::{self, Event};
use crate::knowledge::{indexes, rendering};
use ::knowledge::formats::Reference;
use ::knowledge::search::Reader;
use articles::library::PublishedTitle;
use messages::accounts::domains;
use std::time::Duration;
use web_base::http::Rate;
use web_base::{Problem, Result};

const RATINGS_PER_CLIENT: Rate = Rate(10, "ratings from this address");
/// For at least this long, further ratings of an article from one address are not counted.
const RATED_ONCE_WITHIN: Duration = Duration::from_secs(3_600);
const RATED: &str = "rated article";
const DESCRIPTION_MAX: usize = 160;

pub(super) struct Article<'a> {
    pub(super) title: &'a PublishedTitle,
    pub(super) html: String,
    /// The start of its text, for search engines and previews of links.
    pub(super) description: String,
}

/// A link to an article that is not public becomes plain text.
pub(super) async fn read<'a>(visit: &'a Visit, id: i64, links: &Links) -> Result<Article<'a>> {
    let title = visit.title(id).ok_or_else(|| Problem::unknown("article"))?;
    let index = indexes::current(&visit.request.tier, &visit.domain).await?;
    // The index has the staff's articles too, and may be newer than the catalogue.
    let found =
        index.get(id, &title.language).filter(|found| Reader::Customer.may_read(found.document().audience));
    let found = found.ok_or_else(|| Problem::unknown("article"))?;

    let html = html(visit, id, &found.document().body, links).await?;
    let description = found.passages().first().map(|passage| first_words(&passage.text)).unwrap_or_default();
    Ok(Article { title, html, description })
}

async fn html(visit: &Visit, article: i64, body: &str, links: &Links) -> Result<String> {
    let store = &visit.request.tier.store;
    let cache = store.memory::<PageCache>();
    let key = Key {
        root: links.start(),
        domain: visit.domain.clone(),
        revision: visit.catalogue.revision,
        article,
        reader_language: visit.language.clone(),
    };
    if let Some(html) = cache.get(&key) {
        return Ok(html);
    }
    let with_address = |reference: Reference| {
        let address = match &reference {
            Reference::Picture(picture) => links.picture(article, picture),
            Reference::Article(slug) => {
                let linked = visit.title(visit.catalogue.id_of_slug(slug)?)?;
                links.article(linked.id, &visit.language, &linked.title)
            }
        };
        Some((reference, address))
    };
    let account = domains::get(store, &visit.domain).await?.account;
    let addresses =
        rendering::references(&account, body).await?.into_iter().filter_map(with_address).collect();
    let html = rendering::to_html(&account, body, addresses).await?;
    cache.insert(key, html.clone());
    Ok(html)
}

fn first_words(text: &str) -> String {
    let line = text.split_whitespace().collect::<Vec<_>>().join(" ");
    let Some((end, _)) = line.char_indices().nth(DESCRIPTION_MAX) else { return line };
    let end = line[..end].rfind(' ').unwrap_or(end);
    format!("{}…", &line[..end])
}

/// The day of a translation's publication in UTC, as `2027-01-31`.
pub(super) fn published_on(title: &PublishedTitle) -> String {
    jiff::Timestamp::from_millisecond(title.published_at).unwrap_or_default().strftime("%Y-%m-%d").to_string()
}

pub(super) fn count_view(visit: &Visit, article: i64) {
    if visit.is_counted() {
        insights::record(&visit.request.tier, &visit.domain, Event::Viewed { article });
    }
}

/// Counts an answer to "Was this article helpful?", and returns the article.
pub(super) fn rate(visit: &Visit, article: i64, is_helpful: bool) -> Result<&PublishedTitle> {
    let (tier, client) = (&visit.request.tier, visit.request.client());
    let title = visit.title(article).ok_or_else(|| Problem::unknown("article"))?;
    tier.limiter.take(RATINGS_PER_CLIENT, &client)?;
    let key = format!("{} {article} {client}", visit.domain);
    if !tier.limiter.remembers(RATED, &key) {
        tier.limiter.remember(RATED, &key, RATED_ONCE_WITHIN);
        insights::record(tier, &visit.domain, Event::Rated { article, is_helpful });
    }
    Ok(title)
}
