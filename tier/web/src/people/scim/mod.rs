//! SCIM 2.0 (RFC 7643 and 7644), by which an identity provider creates, changes and deactivates users and groups.
//!
//! A resource is JSON whose shape `schemas` defines. What groups give their members is in `people::provisioning`.

mod attribute;
mod change;
mod discovery;
mod endpoints;
mod failure;
mod filter;
mod group_writes;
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

use self::failure::Result;
use self::resources::Resources;
use crate::Tier;
use crate::http::{Client, Request};
use crate::staff::Caller;
use axum::Router;
use axum::extract::Path;
use axum::response::{IntoResponse, Response};
use axum::routing::any;
use messages::organisation::rights::Right;
use opentelemetry::KeyValue;
use opentelemetry::metrics::Counter;
use std::sync::{Arc, LazyLock};

const ROOT: &str = "/scim/v2";

static REQUESTS: LazyLock<Counter<u64>> = LazyLock::new(|| {
    opentelemetry::global::meter("centralita")
        .u64_counter("centralita.scim.requests")
        .with_description("SCIM requests, by the status of their response.")
        .build()
});

pub(crate) fn routes() -> Router<Arc<Tier>> {
    // Dashboards show 0 instead of no data.
    REQUESTS.add(0, &[KeyValue::new("status", "200")]);
    Router::new().route(ROOT, any(handle)).route(&format!("{ROOT}/{{*path}}"), any(handle))
}

async fn handle(path: Option<Path<String>>, mut request: Request) -> Response {
    let path = path.map(|Path(path)| path).unwrap_or_default();
    let response = answer(&path, &mut request).await.into_response();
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
