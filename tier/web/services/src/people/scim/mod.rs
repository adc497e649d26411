//! SCIM 2.0 (RFC 7643 and 7644), by which an identity provider creates, changes and deactivates users and groups.
//!
//! A resource is JSON whose shape `schemas` defines. What groups give their members is in `people::provisioning`.

mod attribute;
mod change;
mod deactivation;
mod discovery;
mod endpoints;
mod failure;
mod filter;
mod group_writes;
mod names;
mod operation;
mod parser;
mod patch;
mod projection;
mod query;
mod resources;
mod schemas;
mod search;
mod user_writes;
mod values;

use self::failure::{Failure, Result};
use self::resources::Resources;
use axum::Router;
use axum::extract::Path;
use axum::extract::rejection::PathRejection;
use axum::response::{IntoResponse, Response};
use axum::routing::any;
use messages::organisation::rights::Right;
use opentelemetry::KeyValue;
use opentelemetry::metrics::Counter;
use std::sync::{Arc, LazyLock};
use web_base::Caller;
use web_base::http::{Client, Request, no_such_endpoint};
use web_base::{Problem, Tier};

const ROOT: &str = "/scim/v2";

static REQUESTS: LazyLock<Counter<u64>> = LazyLock::new(|| {
    opentelemetry::global::meter("centralita")
        .u64_counter("centralita.scim.requests")
        .with_description("SCIM requests, by the status of their response.")
        .build()
});

pub fn routes() -> Router<Arc<Tier>> {
    // A rate misses the first increase of a series that did not exist.
    for status in ["200", "201", "401", "403", "500", "503"] {
        REQUESTS.add(0, &[KeyValue::new("status", status)]);
    }
    Router::new().route(ROOT, any(handle)).route(&format!("{ROOT}/{{*path}}"), any(handle))
}

/// Whether a path is one of SCIM's.
pub fn serves(path: &str) -> bool {
    path.strip_prefix(ROOT).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}

/// A refusal that comes from outside the route, in SCIM's form.
pub fn refusal(problem: Problem) -> Response {
    counted(Failure::from(problem).into_response())
}

async fn handle(
    path: std::result::Result<Option<Path<String>>, PathRejection>,
    mut request: Request,
) -> Response {
    let Ok(path) = path else { return refusal(no_such_endpoint()) };
    let path = path.map(|Path(path)| path).unwrap_or_default();
    counted(answer(&path, &mut request).await.into_response())
}

fn counted(response: Response) -> Response {
    REQUESTS.add(1, &[KeyValue::new("status", response.status().as_str().to_owned())]);
    response
}

async fn answer(path: &str, request: &mut Request) -> Result<Response> {
    let (caller, key) = Caller::of_key(request).await?;
    caller.tier.admit(&key.account, &key.id, caller.tier.config.limits.app_calls)?;
    caller.require(Right::Provision)?;
    // A user's requests may have more values than an app's, and a large group needs them.
    request.sender = Client::user(&caller.user);
    let base = request.own_origin().unwrap_or_default() + ROOT;
    endpoints::answer(&Resources { caller, base }, path, request).await
}
