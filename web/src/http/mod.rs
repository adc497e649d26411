//! The server: its routes, and the parts that all requests share.

pub(crate) mod assets;
mod bodies;
pub(crate) mod download;
mod incoming;
mod input;
mod limiter;
mod paced;
pub(crate) mod page;
mod request;
mod server;
pub(crate) mod socket;

pub(crate) use access::header::bearer;
pub(crate) use bodies::{BODY_MAX, Bodies, CAP_MIB_MIN, Client, FILE_BODY_MAX, VALUES_MAX};
pub(crate) use incoming::{Framing, Incoming, Whole, too_slow};
pub(crate) use input::{Input, mistyped};
pub(crate) use limiter::{Limiter, Rate};
pub(crate) use paced::paced;
pub(crate) use request::Request;
pub(crate) use server::{Port, serve};

use crate::{Problem, Result, Tier, apps, chat, example, staff};
use access::tls::Peer;
use axum::extract::{Extension, State};
use axum::http::{HeaderValue, Method, header};
use axum::response::{IntoResponse, Response};
use futures::FutureExt;
use std::sync::Arc;
use std::time::Duration;

/// From a request's head to its answer's head.
pub(crate) const REQUEST_MAX: Duration = Duration::from_secs(120);
const PROXY_WARNING_EVERY: Duration = Duration::from_secs(3_600);

fn router(tier: &Arc<Tier>) -> axum::Router {
    axum::Router::new()
        .route("/centralita.apps.v1.Apps/{method}", axum::routing::any(apps::grpc::answer))
        .fallback(answer)
        .with_state(Arc::clone(tier))
}

/// Counts a request of any kind for its address.
pub(crate) fn admit(tier: &Tier, peer: &Peer, headers: &axum::http::HeaderMap) -> Result {
    warn_of_unlisted_proxy(tier, peer, headers);
    let address = access::Network::caller(&tier.config.proxies, peer.address.ip(), headers);
    tier.limiter.take(Rate(tier.config.limits.address_calls, "calls from this address"), &address.to_string())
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

async fn answer(
    State(tier): State<Arc<Tier>>,
    Extension((peer, port)): Extension<(Peer, Port)>,
    request: axum::extract::Request,
) -> Response {
    let request = Request::new(Arc::clone(&tier), peer, port, request);
    let secure = request.is_secure();
    let mut response = tokio::time::timeout(REQUEST_MAX, route(request))
        .await
        .unwrap_or_else(|_| Err(Problem::unavailable("the request took too long: try again")))
        .inspect_err(|problem| tier.metrics.refused(problem))
        .into_response();
    if secure {
        response
            .headers_mut()
            .insert(header::STRICT_TRANSPORT_SECURITY, HeaderValue::from_static("max-age=31536000"));
    }
    for (name, default) in [
        (header::X_CONTENT_TYPE_OPTIONS, "nosniff"),
        (header::CONTENT_SECURITY_POLICY, "sandbox; default-src 'none'; frame-ancestors 'none'"),
        (header::REFERRER_POLICY, "same-origin"),
        (header::CACHE_CONTROL, "no-store"),
    ] {
        response.headers_mut().entry(name).or_insert(HeaderValue::from_static(default));
    }
    response
}

async fn route(request: Request) -> Result<Response> {
    admit(&request.tier, &request.peer, &request.head.headers)?;
    let (method, path) = (request.head.method.clone(), request.head.uri.path().trim_matches('/').to_owned());
    // Over HTTP/2 a socket begins with CONNECT.
    let opens_socket = method == Method::CONNECT && path.ends_with("/socket");
    let method = if method == Method::HEAD || opens_socket { Method::GET } else { method };
    let handler = match (method.as_str(), path.split('/').collect::<Vec<_>>().as_slice()) {
        ("GET", ["assets", version, file @ ..]) => return assets::serve(&request, version, &file.join("/")),
        ("GET", ["widget.js"]) => return assets::serve(&request, "", "widget/loader.js"),
        ("GET", ["health"]) => return crate::health::answer(&request.tier),
        ("GET", &["chat", key]) => chat::page(request, key).boxed(),
        ("GET", &["chat", key, "socket"]) => chat::socket::open(request, key).boxed(),
        ("POST", &["chat", key, name]) => chat::call(request, key, name).boxed(),
        ("POST", &["apps", "v1", name]) => apps::call(request, name).boxed(),
        _ if request.port == Port::Public => return Err(no_such_call()),
        ("GET", ["" | "desk" | "live" | "history" | "contacts" | "admin", ..]) => {
            staff::page(request).boxed()
        }
        ("GET", ["sign-in"]) => return Ok(staff::sign_in::page(&request)),
        ("GET", &["sign-in", step]) => staff::oidc::step(request, step).boxed(),
        ("POST", &["sign-in", way]) => staff::sign_in::call(request, way).boxed(),
        ("GET", ["api", "socket"]) => staff::socket::open(request).boxed(),
        ("GET", &["api", "download", what]) => staff::export::download(request, what).boxed(),
        ("POST", ["api", name @ ..]) => staff::call(request, name.join("/")).boxed(),
        ("GET", ["try", rest @ ..]) => return example::page(&request, rest.is_empty()),
        _ => return Err(no_such_call()),
    };
    handler.await
}

pub(crate) fn no_such_call() -> Problem {
    Problem::new(
        tonic::Code::NotFound,
        "UNKNOWN",
        "no such page or call: check the address and the HTTP method",
    )
}

pub(crate) fn reply(json: &serde_json::Value) -> Response {
    ([(header::CONTENT_TYPE, "application/json")], json.to_string()).into_response()
}
