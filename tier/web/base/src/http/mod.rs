//! The HTTP server, and the parts that all endpoints share.

pub mod assets;
mod body_budget;
pub mod download;
mod input;
pub mod manual;
pub mod page;
pub mod pictures;
mod rate_limiter;
mod refusal_log;
mod request;
mod request_body;
pub mod socket;
mod streamed_response;
pub mod typed;
pub mod upload;
mod websocket;

pub use access::header::bearer;
pub use assets::Assets;
pub use body_budget::{BODY_MAX, BodyBudget, Client, FILE_BODY_MAX, VALUES_MAX};
pub use input::{Input, mistyped};
pub use rate_limiter::{Rate, RateLimiter};
pub use refusal_log::RefusalLog;
pub use request::{Port, Request, Source, parse_off_thread, parse_off_thread_for};
pub use request_body::{BufferedBody, Framing, RequestBody, too_slow};
pub use streamed_response::{in_pieces, stream_within_budget};

use crate::{Problem, Result, Tier};
use access::tls::Peer;
use axum::http::header;
use axum::response::{IntoResponse, Response};
use serde::Serialize;
use std::time::Duration;

/// From a request's head to its response's head.
pub const REQUEST_MAX: Duration = Duration::from_secs(120);
const PROXY_WARNING_EVERY: Duration = Duration::from_secs(3_600);

/// Counts a request of any kind for its address.
pub fn admit(tier: &Tier, peer: &Peer, headers: &axum::http::HeaderMap) -> Result {
    warn_of_unlisted_proxy(tier, peer, headers);
    let address = access::Network::caller(&tier.config.proxies, peer.address.ip(), headers);
    tier.limiter
        .take(Rate(tier.config.limits.address_calls, "requests from this address"), &address.to_string())
}

fn warn_of_unlisted_proxy(tier: &Tier, peer: &Peer, headers: &axum::http::HeaderMap) {
    let address = peer.address.ip().to_canonical();
    if headers.contains_key("x-forwarded-for")
        && !access::Network::any_has(&tier.config.proxies, address)
        && tier.limiter.is_due("unlisted proxy", PROXY_WARNING_EVERY)
    {
        tracing::warn!(
            "X-Forwarded-For from {address} is ignored, so all its visitors share the limits of one address: \
             if it is your proxy, add it to --web-proxies"
        );
    }
}

pub fn no_such_endpoint() -> Problem {
    Problem::new(
        tonic::Code::NotFound,
        "UNKNOWN",
        "no such page or endpoint: check the address and the HTTP method",
    )
}

pub fn json(value: &impl Serialize) -> String {
    serde_json::to_string(value).expect("responses have text keys")
}

pub fn reply(answer: &impl Serialize) -> Response {
    ([(header::CONTENT_TYPE, "application/json")], json(answer)).into_response()
}
