//! Articles and templates for a customer's message. The page sends the words that it already shows, and all staff may
//! read what is found, so a suggestion needs no query.

use super::templates::{self, SuggestedTemplate};
use ::knowledge::search::{Audience, Hit, Query, Reader, detect_language};
use articles::models::{self, Use};
use messages::base::limits::{self, TEXT_MAX};
use messages::wording;
use web_base::Caller;
use web_base::api::{Nothing, answers, requests};
use web_base::{Problem, Result};
use web_services::knowledge::help_centre;
use web_services::knowledge::indexes::{self, Asker};
use web_services::knowledge::insights::{self, Event};

const SUGGESTED_MAX: usize = 3;
const FOUND_MAX: usize = 12;
const QUOTE_CHARACTERS_MAX: usize = 600;

requests! {
    pub(super) struct DeskSuggestionRequest {
        /// The customer's last message.
        question: String,
        previous_question: Option<String>,
        queue: String,
        /// The channel's short name.
        channel: String,
    }

    pub(super) struct DeskArticleSearch {
        text: String,
    }

    pub(super) struct DeskArticleUse {
        id: i64,
        language: String,
    }
}

answers! {
    #[derive(Default)]
    pub(super) struct DeskSuggestions {
        articles: Vec<DeskArticle>,
        templates: Vec<SuggestedTemplate>,
    }

    pub(super) struct DeskArticle {
        id: i64,
        language: String,
        title: String,
        audience: Audience,
        /// The part that best fits the question.
        quote: String,
        /// The address of a public article, while the help centre is on.
        link: Option<String>,
    }
}

pub(super) async fn describe(caller: &Caller, hits: &[Hit], question: &str) -> Result<Vec<DeskArticle>> {
    let links = help_centre::links(&caller.tier, &caller.domain.id).await?;
    let article = |hit: &Hit| {
        let links = links.as_ref().filter(|_| hit.audience == Audience::Public);
        DeskArticle {
            id: hit.id,
            language: hit.language.clone(),
            title: hit.title.clone(),
            audience: hit.audience,
            quote: hit.quote(question, QUOTE_CHARACTERS_MAX),
            link: links.map(|links| links.article(hit.id, &hit.language, &hit.title)),
        }
    };
    Ok(hits.iter().map(article).collect())
}

pub(super) async fn suggest(caller: &Caller, request: DeskSuggestionRequest) -> Result<DeskSuggestions> {
    let DeskSuggestionRequest { question, previous_question, queue, channel } = &request;
    limits::length("message", question, TEXT_MAX)?;
    limits::length("message", previous_question.as_deref().unwrap_or_default(), TEXT_MAX)?;
    let settings = models::settings(caller.store(), &caller.domain.id).await?;
    if !settings.allows(Use::Suggestions, Some(queue)) {
        return Ok(DeskSuggestions::default());
    }
    let query = Query {
        previous_question: previous_question.as_deref(),
        language: detect_language(question),
        limit: SUGGESTED_MAX,
        ..Query::new(question, Reader::Staff)
    };
    let templates = templates::suggest(caller, &query, channel).await?;
    let mut hits = indexes::search(&caller.tier, &caller.domain.id, query, Asker::Staff).await?.hits;
    hits.retain(Hit::is_worth_offering);
    Ok(DeskSuggestions { articles: describe(caller, &hits, question).await?, templates })
}

pub(super) async fn search(
    caller: &Caller,
    DeskArticleSearch { text }: DeskArticleSearch,
) -> Result<Vec<DeskArticle>> {
    limits::length("message", &text, TEXT_MAX)?;
    let query = Query { limit: FOUND_MAX, ..Query::new(&text, Reader::Staff) };
    let results = indexes::search_by_words(&caller.tier, &caller.domain.id, query).await?;
    describe(caller, &results.hits, &text).await
}

/// Counts an article that is about to be inserted. It may have been withdrawn since it was suggested.
pub(super) async fn use_article(
    caller: &Caller,
    DeskArticleUse { id, language }: DeskArticleUse,
) -> Result<Nothing> {
    let index = indexes::current(&caller.tier, &caller.domain.id).await?;
    let audience = index.get(id, &language).map(|article| article.document().audience);
    if audience != Some(Audience::Public) {
        let refusal = messages::Error::conflict(wording!(
            "article_not_for_customers",
            "this article is not published for customers: answer in your own words"
        ));
        return Err(Problem::from(refusal));
    }
    insights::record(&caller.tier, &caller.domain.id, Event::UsedAtDesk { article: id });
    Ok(Nothing {})
}
