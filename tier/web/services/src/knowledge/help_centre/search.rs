//! Searches for customers: those that they submit, and those that run while they type.

use super::visit::Visit;
use super::{Links, languages};
use crate::knowledge::indexes::{self, Asker};
use crate::knowledge::insights;
use ::knowledge::search::{Confidence, Hit, Query, Reader};
use articles::library::PublishedTitle;
use std::collections::BTreeSet;
use web_base::Result;
use web_base::api::{answers, requests};
use web_base::http::{Rate, Request};

const SEARCHES_PER_CLIENT: Rate = Rate(120, "searches from this address");
const SEARCHES_PER_ACCOUNT: Rate = Rate(6_000, "searches in this help centre");
pub(super) const QUESTION_MAX: usize = 300;
const EXCERPT_MAX: usize = 220;
const RESULTS_MAX: usize = 20;
const SUGGESTIONS_MAX: usize = 3;
const RELATED_MAX: usize = 5;

requests! {
    /// What a visitor has typed but not sent.
    pub(crate) struct UnsentQuestion {
        question: String,
        language: String,
    }
}

answers! {
    #[derive(Default)]
    pub(crate) struct FoundArticles {
        pub(super) articles: Vec<FoundArticle>,
    }

    pub(crate) struct FoundArticle {
        pub(super) id: i64,
        pub(super) language: String,
        pub(super) title: String,
        /// Plain text.
        pub(super) excerpt: String,
        url: String,
    }
}

impl FoundArticles {
    fn new(hits: Vec<Hit>, question: &str, links: &Links) -> Self {
        let found = |hit: Hit| FoundArticle {
            excerpt: on_one_line(&hit.quote(question, EXCERPT_MAX)),
            url: links.article(hit.id, &hit.language, &hit.title),
            id: hit.id,
            language: hit.language,
            title: hit.title,
        };
        Self { articles: hits.into_iter().map(found).collect() }
    }
}

/// Joins the lines of a quote, without the dashes of its lists.
fn on_one_line(quote: &str) -> String {
    let lines = quote.lines().map(|line| line.trim().trim_start_matches("- "));
    let mut joined = String::new();
    for line in lines.filter(|line| !line.is_empty()) {
        if !joined.is_empty() {
            let has_punctuation = joined.ends_with(['.', ':', '?', '!']);
            joined += if has_punctuation { " " } else { " · " };
        }
        joined += line;
    }
    joined
}

/// A question on one line, and within its limit.
pub(super) fn cleaned(typed: &str) -> String {
    let start: String = typed.trim().chars().take(QUESTION_MAX).collect();
    start.replace(char::is_control, " ").split_whitespace().collect::<Vec<_>>().join(" ")
}

fn query<'a>(question: &'a str, language: Option<&'a str>, limit: usize) -> Query<'a> {
    Query { language, limit, ..Query::new(question, Reader::Customer) }
}

fn admit(request: &Request) -> Result {
    request.tier.limiter.take(SEARCHES_PER_CLIENT, &request.client())?;
    request.tier.limiter.take(SEARCHES_PER_ACCOUNT, &request.sender.account)
}

/// Runs a search that a visitor has submitted, and notes it for the list of missing articles.
pub(super) async fn submit(visit: &Visit, question: &str) -> Result<FoundArticles> {
    if question.is_empty() {
        return Ok(FoundArticles::default());
    }
    let Visit { request, domain, language, .. } = visit;
    admit(request)?;
    let client = request.client();
    let asker = Asker::Visitor { network_address: &client };
    let results =
        indexes::search(&request.tier, domain, query(question, Some(language), RESULTS_MAX), asker).await?;
    if visit.is_counted() {
        insights::note_search(
            &request.tier,
            domain,
            question,
            language,
            results.confidence > Confidence::None,
        );
    }
    Ok(FoundArticles::new(results.hits, question, &visit.absolute))
}

/// The few articles that fit an unsent text. The text is not stored, and no model server gets it.
pub(crate) async fn suggest(
    request: &Request,
    domain: &str,
    links: &Links,
    unsent: UnsentQuestion,
) -> Result<FoundArticles> {
    admit(request)?;
    let question = cleaned(&unsent.question);
    let catalogue = super::catalogue(&request.tier, domain).await?;
    let language = languages::first_available(&catalogue.languages, &cleaned(&unsent.language));
    let query = query(&question, language, SUGGESTIONS_MAX);
    let mut hits = indexes::search_by_words(&request.tier, domain, query).await?.hits;
    hits.retain(Hit::is_worth_offering);
    Ok(FoundArticles::new(hits, &question, links))
}

/// The other articles that a search for an article's title finds, followed by those of its category.
pub(super) async fn related<'a>(
    visit: &'a Visit,
    article: &PublishedTitle,
) -> Result<Vec<&'a PublishedTitle>> {
    let query = query(&article.title, Some(&article.language), RELATED_MAX + 1);
    let hits = indexes::search_by_words(&visit.request.tier, &visit.domain, query).await?.hits;
    let found = hits.iter().filter(|hit| hit.is_worth_offering()).filter_map(|hit| visit.title(hit.id));
    let in_category =
        visit.catalogue.section_of(article).into_iter().flat_map(|section| visit.titles(section));
    let mut seen = BTreeSet::from([article.id]);
    Ok(found.chain(in_category).filter(|title| seen.insert(title.id)).take(RELATED_MAX).collect())
}
