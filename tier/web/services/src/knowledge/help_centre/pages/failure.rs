//! The pages that a visitor gets in place of a refusal's JSON.

use super::brand::Brand;
use super::breadcrumbs;
use super::layout::{self, HTML, Page};
use crate::knowledge::help_centre::languages;
use crate::knowledge::help_centre::visit::Visit;
use axum::http::header;
use axum::response::{IntoResponse, Response};
use texts::{Text, text};
use tonic::Code;
use web_base::Problem;

pub(crate) async fn within_site(visit: &Visit, problem: Problem) -> Response {
    let title = visit.text(heading(&problem));
    let mut content = format!("{}<h1>{title}</h1>", breadcrumbs(visit, None));
    if problem.code == Code::NotFound {
        content += &format!("<p>{}</p>", visit.text(text!("help_centre.not_found_advice")));
    }
    let brand = Brand::of(visit).await.unwrap_or_default();
    let page = Page { title: title.to_owned(), content, ..Page::default() };
    respond(problem, &brand, page.html(visit, &brand))
}

/// For a request that was refused before its help centre was known.
pub(crate) fn without_site(problem: Problem, wishes: &str) -> Response {
    let language = languages::of_texts(wishes.split([',', ';']).next().unwrap_or_default());
    let title = heading(&problem).in_language(language);
    let brand = Brand::default();
    let html = format!("{}<main><h1>{title}</h1></main>", layout::head(language.code(), title, &brand));
    respond(problem, &brand, html)
}

fn heading(problem: &Problem) -> Text {
    if problem.code == Code::NotFound {
        text!("help_centre.not_found")
    } else {
        text!("help_centre.try_later")
    }
}

/// Keeps the problem's status and `Retry-After`.
fn respond(problem: Problem, brand: &Brand, html: String) -> Response {
    let headers =
        [(header::CONTENT_TYPE, HTML.to_owned()), (header::CONTENT_SECURITY_POLICY, brand.policy())];
    let mut response = problem.into_response();
    *response.body_mut() = html.into();
    (headers, response).into_response()
}
