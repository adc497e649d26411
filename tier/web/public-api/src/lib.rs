//! The public REST API under `/api/v1`. [`operations`] has the table of all that it offers.

#[cfg(test)]
mod access_table;
mod call;
mod configuration;
mod dispatch;
mod errors;
mod idempotency;
mod method;
mod openapi;
mod openapi_webhooks;
mod operation;
mod operations;
mod paging;
mod resources;
mod values;

use axum::Router;
use axum::response::{IntoResponse, Response};
use axum::routing::any;
use std::sync::Arc;
use web_base::{Problem, Tier};

const BASE: &str = "/api/v1";

/// The API finds its operations itself, so that an unknown path or method gets its own kind of error.
pub fn routes() -> Router<Arc<Tier>> {
    dispatch::start_counting();
    Router::new()
        .route(BASE, any(dispatch::handle))
        .route(&format!("{BASE}/{{*rest}}"), any(dispatch::handle))
}

/// The route of uploads, which get more time than other requests.
pub fn upload_route() -> Router<Arc<Tier>> {
    Router::new().route(&format!("{BASE}/files"), any(dispatch::handle))
}

/// A refusal that comes before a request's route, in the form that the clients of its path expect.
pub fn refusal_at(path: &str, problem: Problem) -> Response {
    if path.starts_with(BASE) { errors::respond(problem) } else { problem.into_response() }
}
