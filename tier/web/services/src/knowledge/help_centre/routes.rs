//! The paths under `/help/ADDRESS`. They share one route, so that a wrong one still gets the company's page.

use super::links::id_in;
use super::visit::Visit;
use super::{api, languages, pages, sitemap};
use crate::knowledge::pictures;
use ::knowledge::search::Reader;
use axum::Router;
use axum::http::Method;
use axum::response::{IntoResponse, Redirect, Response};
use axum::routing::get;
use messages::accounts::domains;
use std::sync::Arc;
use web_base::http::{Request, no_such_endpoint};
use web_base::{Result, Tier};

pub fn routes() -> Router<Arc<Tier>> {
    Router::new().route("/help/{*path}", get(serve).post(serve).options(serve))
}

async fn serve(request: Request) -> Response {
    let path = request.head.uri.path().to_owned();
    let steps: Vec<&str> = path.split('/').filter(|step| !step.is_empty()).collect();
    match steps.as_slice() {
        [_, address, "api", rest @ ..] => api::serve(request, address, rest).await,
        [_, address, rest @ ..] => serve_site(request, address, rest).await,
        _ => no_such_endpoint().into_response(),
    }
}

async fn serve_site(request: Request, address: &str, steps: &[&str]) -> Response {
    let language = steps.first().copied().unwrap_or(request.header("accept-language")).to_owned();
    let mut visit = match Visit::admit(request, address, &language).await {
        Ok(visit) => visit,
        Err(problem) => return pages::failure::without_site(problem, &language),
    };
    match answer(&mut visit, steps).await {
        Ok(response) => response,
        Err(problem) => pages::failure::within_site(&visit, problem).await,
    }
}

async fn answer(visit: &mut Visit, steps: &[&str]) -> Result<Response> {
    let is_post = visit.request.head.method == Method::POST;
    match steps {
        [_, "articles", id] if is_post => pages::article::rate(visit, id_in(id)?).await,
        _ if is_post => Err(no_such_endpoint()),
        [] => Ok(Redirect::temporary(&visit.relative.home(&visit.language)).into_response()),
        ["sitemap.xml"] => sitemap::index(visit).await,
        ["pictures", article, id] => {
            let domain = domains::get(&visit.request.tier.store, &visit.domain).await?;
            pictures::send(&visit.request, &domain, Some(Reader::Customer), id_in(article)?, id).await
        }
        // A language without articles is served too, since a link may outlive its translation.
        [language, ..] if !matches!(languages::primary(language).len(), 2 | 3) => Err(no_such_endpoint()),
        [_] => pages::lists::home(visit).respond(visit).await,
        [_, "sitemap.xml"] => sitemap::of_language(visit).await,
        [_, "search"] => pages::results::show(visit).await?.respond(visit).await,
        [_, "categories", id] => pages::lists::category(visit, id_in(id)?)?.respond(visit).await,
        [_, "articles", id] => pages::article::show(visit, id_in(id)?).await?.respond(visit).await,
        _ => Err(no_such_endpoint()),
    }
}
