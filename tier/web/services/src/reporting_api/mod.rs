//! The reporting API, and reports as files.

mod client;
mod conversations;
mod exports;
mod jobs;
mod library;
mod lists;
mod names;
mod openapi;
mod parameters;
mod queries;

pub use exports::{ExportPermit, Exports};
pub use names::read as read_word;

use axum::Router;
use axum::routing::{get, post};
use std::sync::Arc;
use web_base::Tier;

const BASE: &str = "/reporting/v1";

pub fn routes() -> Router<Arc<Tier>> {
    let routes = Router::new()
        .route("/openapi.json", get(openapi::description))
        .route("/dictionary", get(library::dictionary))
        .route("/reports", get(library::list))
        .route("/reports/{name}", get(queries::report))
        .route("/dashboards/{name}", get(queries::dashboard))
        .route("/questions", post(queries::query))
        .route("/rows/{name}", get(lists::rows))
        .route("/reports/{name}/jobs", post(jobs::create))
        .route("/reports/{name}/jobs/{id}", get(jobs::poll))
        .route("/reports/{name}/files/{id}", get(jobs::file))
        .route("/conversations/{id}", get(conversations::content))
        .route("/conversations/{id}/messages/{number}/files/{position}", get(conversations::file));
    Router::new().nest(BASE, routes)
}
