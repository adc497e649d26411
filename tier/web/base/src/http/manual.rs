//! Serves the manual, which the build has rendered. It holds no account's data, so it needs no sign-in.

use super::{Assets, assets};
use axum::http::{StatusCode, Uri, header};
use axum::response::{Html, IntoResponse, Redirect, Response};

const POLICY: &str =
    "default-src 'none'; style-src 'self'; img-src 'self'; base-uri 'none'; frame-ancestors 'none'";
const NOT_FOUND: &str = "<title>Page not found · Centralita</title><main><h1>Page not found</h1>\
    <p>This version of the manual has no such page. Start at <a href=\"/manual\">its first page</a>.</p></main>";

pub async fn serve(uri: Uri) -> Response {
    let path = uri.path();
    if let Some((_, bytes)) = Assets::get().manual_images.iter().find(|(url, _)| *url == path) {
        let kind = if path.ends_with(".svg") { "image/svg+xml" } else { "image/png" };
        let headers = [(header::CONTENT_TYPE, kind), (header::CACHE_CONTROL, "public, max-age=3600")];
        return (headers, *bytes).into_response();
    }
    if let Some((_, present)) = Assets::get().manual_moved.iter().find(|(earlier, _)| *earlier == path) {
        return Redirect::permanent(present).into_response();
    }
    match Assets::get().manual_pages.iter().find(|(url, _)| *url == path) {
        Some((_, content)) => document(StatusCode::OK, content),
        None => document(StatusCode::NOT_FOUND, NOT_FOUND),
    }
}

fn document(status: StatusCode, content: &str) -> Response {
    let html = format!(
        "<!doctype html><html lang=\"en\"><meta charset=\"utf-8\">\
         <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\
         <link rel=\"icon\" href=\"{}\"><link rel=\"stylesheet\" href=\"{}\"><link rel=\"stylesheet\" href=\"{}\">{content}",
        assets::url("styles/icon.svg"),
        assets::url("styles/base.css"),
        assets::url("styles/manual.css"),
    );
    (status, [(header::CONTENT_SECURITY_POLICY, POLICY)], Html(html)).into_response()
}
