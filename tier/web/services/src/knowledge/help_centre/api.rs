//! The help centre as JSON, for a company's own app or site. It needs no key, since all of it is public.

use super::links::id_in;
use super::visit::Visit;
use super::{article, search};
use articles::library::PublishedTitle;
use axum::http::{HeaderName, Method, StatusCode, header};
use axum::response::{IntoResponse, Response};
use serde::{Deserialize, Serialize};
use web_base::api::Nothing;
use web_base::http::{self, BODY_MAX, Request, no_such_endpoint};
use web_base::{Problem, Result};

const OPEN_TO_ALL_SITES: [(HeaderName, &str); 4] = [
    (header::ACCESS_CONTROL_ALLOW_ORIGIN, "*"),
    (header::ACCESS_CONTROL_ALLOW_HEADERS, "content-type, if-none-match"),
    (header::ACCESS_CONTROL_EXPOSE_HEADERS, "etag, retry-after"),
    (header::ACCESS_CONTROL_MAX_AGE, "7200"),
];

#[derive(Serialize)]
struct Categories<'a> {
    languages: &'a [String],
    categories: Vec<Category<'a>>,
}

#[derive(Serialize)]
struct Category<'a> {
    id: i64,
    name: &'a str,
    article_count: usize,
}

#[derive(Serialize)]
struct CategoryPage<'a> {
    name: &'a str,
    page: usize,
    pages: usize,
    articles: Vec<Summary<'a>>,
}

#[derive(Serialize)]
struct Summary<'a> {
    id: i64,
    language: &'a str,
    title: &'a str,
    updated_on: String,
    url: String,
}

#[derive(Serialize)]
struct WholeArticle<'a> {
    #[serde(flatten)]
    summary: Summary<'a>,
    html: String,
}

#[derive(Deserialize)]
struct Rating {
    is_helpful: bool,
}

pub(super) async fn serve(request: Request, address: &str, steps: &[&str]) -> Response {
    if request.head.method == Method::OPTIONS {
        return (StatusCode::NO_CONTENT, OPEN_TO_ALL_SITES).into_response();
    }
    (OPEN_TO_ALL_SITES, answer(request, address, steps).await).into_response()
}

async fn answer(request: Request, address: &str, steps: &[&str]) -> Result<Response> {
    let language = request.query("language");
    let visit = Visit::admit(request, address, &language).await?;
    if visit.request.head.method == Method::POST {
        return post(visit, steps).await;
    }
    let json = match steps {
        ["categories"] => serde_json::to_string(&categories(&visit)),
        ["categories", id] => serde_json::to_string(&category(&visit, id_in(id)?)?),
        ["articles", id] => serde_json::to_string(&whole_article(&visit, id_in(id)?).await?),
        ["search"] => {
            let question = search::cleaned(&visit.request.query("q"));
            serde_json::to_string(&search::submit(&visit, &question).await?)
        }
        _ => return Err(no_such_endpoint()),
    };
    visit.respond("application/json", json.map_err(Problem::unavailable)?).await
}

async fn post(mut visit: Visit, steps: &[&str]) -> Result<Response> {
    match steps {
        ["suggestions"] => {
            let unsent = visit.request.read(BODY_MAX).await?;
            Ok(http::reply(&search::suggest(&visit.request, &visit.domain, &visit.absolute, unsent).await?))
        }
        ["articles", id, "rating"] => {
            let Rating { is_helpful } = visit.request.read(BODY_MAX).await?;
            article::rate(&visit, id_in(id)?, is_helpful)?;
            Ok(http::reply(&Nothing {}))
        }
        _ => Err(no_such_endpoint()),
    }
}

fn categories(visit: &Visit) -> Categories<'_> {
    let categories = visit.catalogue.sections.iter().map(|section| Category {
        id: section.id,
        name: visit.section_name(section),
        article_count: visit.titles(section).len(),
    });
    Categories { languages: &visit.catalogue.languages, categories: categories.collect() }
}

fn category(visit: &Visit, id: i64) -> Result<CategoryPage<'_>> {
    let listing = visit.listing(id)?;
    Ok(CategoryPage {
        name: visit.section_name(listing.section),
        page: listing.page,
        pages: listing.pages,
        articles: listing.titles.into_iter().map(|title| summary(visit, title)).collect(),
    })
}

async fn whole_article(visit: &Visit, id: i64) -> Result<WholeArticle<'_>> {
    let found = article::read(visit, id, &visit.absolute).await?;
    article::count_view(visit, id);
    Ok(WholeArticle { summary: summary(visit, found.title), html: found.html })
}

fn summary<'a>(visit: &Visit, title: &'a PublishedTitle) -> Summary<'a> {
    Summary {
        id: title.id,
        language: &title.language,
        title: &title.title,
        updated_on: article::published_on(title),
        url: visit.absolute.article(title.id, &title.language, &title.title),
    }
}
