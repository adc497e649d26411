//! Searches and reads what is published. Articles for staff are left out unless a request asks for them.

use super::{AUTHORS, ArticleAudience, stored_id};
use crate::call::Call;
use crate::operation::Download;
use crate::paging::Limit;
use crate::values::{Optional, Time, inputs, outputs};
use ::articles::library::{self, pictures};
use ::knowledge::search::{Audience, Hit, Query, Reader};
use axum::response::IntoResponse;
use web_base::Result;
use web_base::http::{Client, stream_within_budget};
use web_services::knowledge::help_centre;
use web_services::knowledge::indexes::{self, Asker};

const DEFAULT_RESULTS: usize = 10;
const QUOTE_MAX: usize = 400;

inputs! {
    pub(crate) struct SearchQuery {
        /// A question, or some words.
        query: String,
        /// The preferred language, such as `es`.
        #[serde(default)]
        language: Optional<String>,
        /// Also finds articles for staff. It needs `knowledge.write` or `knowledge.publish`.
        #[serde(default)]
        include_staff: Optional<bool>,
        /// The most results; by default 10.
        #[serde(default)]
        limit: Optional<Limit>,
    }

    #[derive(Default)]
    #[serde(default)]
    pub(crate) struct ReadingQuery {
        /// The preferred language. If the article lacks it, another is returned.
        language: Optional<String>,
        /// Allows an article for staff. It needs `knowledge.write` or `knowledge.publish`.
        include_staff: Optional<bool>,
    }

    #[derive(Default)]
    #[serde(default)]
    pub(crate) struct PictureQuery {
        /// Allows an article for staff. It needs `knowledge.write` or `knowledge.publish`.
        include_staff: Optional<bool>,
    }
}

outputs! {
    pub(crate) struct ArticleSearchResults {
        /// The best comes first.
        data: Vec<FoundArticle>,
    }

    pub(crate) struct FoundArticle {
        id: String,
        audience: ArticleAudience,
        language: String,
        title: String,
        /// The part that fits the query best.
        quote: String,
        /// Its page in the help centre, if that shows it.
        url: Option<String>,
    }

    pub(crate) struct PublishedArticle {
        id: String,
        audience: ArticleAudience,
        language: String,
        /// All languages in which it is published.
        languages: Vec<String>,
        title: String,
        /// Markdown, in which `picture:ID` and `article:SLUG` stand for its pictures and for other articles.
        body: String,
        version: i64,
        published_at: Time,
    }
}

fn reader(call: &Call, include_staff: Optional<bool>) -> Result<Reader> {
    if !include_staff.or_default() {
        return Ok(Reader::Customer);
    }
    call.caller.require_any(AUTHORS)?;
    Ok(Reader::Staff)
}

pub(crate) async fn search(call: &Call, request: SearchQuery) -> Result<ArticleSearchResults> {
    let (tier, domain) = (&call.caller.tier, &call.caller.domain.id);
    let language = request.language.0.as_deref().map(library::language_code).transpose()?;
    let query = Query {
        language: language.as_deref(),
        limit: request.limit.or(Limit(DEFAULT_RESULTS)).0,
        ..Query::new(&request.query, reader(call, request.include_staff)?)
    };
    let hits = indexes::search(tier, domain, query, Asker::Staff).await?.hits;
    let links = help_centre::links(tier, domain).await?;
    let found = |hit: Hit| {
        let links = links.as_ref().filter(|_| hit.audience == Audience::Public);
        FoundArticle {
            id: hit.id.to_string(),
            audience: hit.audience.into(),
            quote: hit.quote(&request.query, QUOTE_MAX),
            url: links.map(|links| links.article(hit.id, &hit.language, &hit.title)),
            language: hit.language,
            title: hit.title,
        }
    };
    Ok(ArticleSearchResults { data: hits.into_iter().map(found).collect() })
}

pub(crate) async fn get(call: &Call, query: ReadingQuery) -> Result<PublishedArticle> {
    let (reader, id) = (reader(call, query.include_staff)?, stored_id("article", call.id())?);
    let language = query.language.or_default();
    let article =
        library::published_article(call.store(), &call.caller.domain.id, reader, id, &language).await?;
    Ok(PublishedArticle {
        id: id.to_string(),
        audience: article.audience.into(),
        language: article.language,
        languages: article.languages,
        title: article.title,
        body: ::knowledge::formats::without_hidden_text(&article.body),
        version: article.version,
        published_at: Time(article.published_at),
    })
}

pub(crate) async fn picture(call: &Call, query: PictureQuery) -> Result<Download> {
    let (reader, article) = (reader(call, query.include_staff)?, stored_id("article", call.id())?);
    let id = call.path_values.last().map_or("", String::as_str);
    let (bodies, client) = (&call.caller.tier.bodies, Client::app(&call.key.account, &call.key.id));
    let size_bytes = pictures::size(call.store(), &call.caller.domain.id, reader, article, id).await?;
    let room = bodies.wait(&client, size_bytes as usize).await?;
    let picture = pictures::published(call.store(), &call.caller.domain.id, reader, article, id).await?;
    Ok(Download(stream_within_budget(picture.content.into_response(), bodies, &client, Some(room)).await?))
}
