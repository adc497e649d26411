//! The server: its routes, and the parts that all requests share.

pub(crate) mod assets;
pub(crate) mod download;
mod limiter;
pub(crate) mod page;
mod request;
pub(crate) mod socket;

pub(crate) use limiter::{Limiter, Rate};
pub(crate) use request::{BODY_MAX, FILE_BODY_MAX, Input, Request, bearer};

use crate::{Problem, Result, Tier, apps, chat, example, staff};
use axum::extract::{ConnectInfo, State};
use axum::http::{HeaderValue, Method, header};
use axum::response::{IntoResponse, Response};
use axum::serve::ListenerExt;
use futures::FutureExt;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;
use tokio::net::TcpListener;

/// From a request's head to its answer's head.
const REQUEST_MAX: Duration = Duration::from_secs(120);

pub(crate) async fn serve(tier: Arc<Tier>, listener: TcpListener) {
    let stop = tier.stop.clone().cancelled_owned();
    let router = axum::Router::new()
        .route_service("/centralita.apps.v1.Apps/{method}", apps::grpc(&tier))
        .fallback(answer)
        .with_state(tier);
    let listener = listener.tap_io(|stream| drop(stream.set_nodelay(true)));
    // It retries failed accepts, and never returns an error.
    let _ = axum::serve(listener, router.into_make_service_with_connect_info::<SocketAddr>())
        .with_graceful_shutdown(stop)
        .await;
}

async fn answer(
    State(tier): State<Arc<Tier>>,
    ConnectInfo(peer): ConnectInfo<SocketAddr>,
    request: axum::extract::Request,
) -> Response {
    let routed = tokio::time::timeout(REQUEST_MAX, route(Request::new(tier, peer.ip(), request))).await;
    let mut response = routed
        .unwrap_or_else(|_| Err(Problem::unavailable("the request took too long: try again")))
        .into_response();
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
    let (method, path) = (request.head.method.clone(), request.head.uri.path().trim_matches('/').to_owned());
    let method = if method == Method::HEAD { Method::GET } else { method };
    let handler = match (method.as_str(), path.split('/').collect::<Vec<_>>().as_slice()) {
        ("GET", ["assets", version, file @ ..]) => return assets::serve(&request, version, &file.join("/")),
        ("GET", ["widget.js"]) => return assets::serve(&request, "", "widget/loader.js"),
        ("GET", ["health"]) => health(request).boxed(),
        ("GET", ["" | "desk" | "live" | "history" | "contacts" | "admin", ..]) => {
            staff::page(request).boxed()
        }
        ("GET", ["sign-in"]) => return Ok(staff::sign_in::page(&request)),
        ("POST", &["sign-in", way]) => staff::sign_in::call(request, way).boxed(),
        ("GET", ["api", "socket"]) => staff::socket::open(request).boxed(),
        ("GET", &["api", "download", what]) => staff::export::download(request, what).boxed(),
        ("POST", ["api", name @ ..]) => staff::call(request, name.join("/")).boxed(),
        ("GET", &["chat", key]) => chat::page(request, key).boxed(),
        ("GET", &["chat", key, "socket"]) => chat::socket::open(request, key).boxed(),
        ("POST", &["chat", key, name]) => chat::call(request, key, name).boxed(),
        ("POST", &["apps", "v1", name]) => apps::call(request, name).boxed(),
        ("GET", ["try", rest @ ..]) => return example::page(&request, rest.is_empty()),
        _ => return Err(no_such_call()),
    };
    handler.await
}

/// The cluster is left out: customers can write while it is away.
async fn health(request: Request) -> Result<Response> {
    messages::domains::accounts(&request.tier.store).await?;
    Ok("ok\n".into_response())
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
