//! The table of routes, and the middleware that limits requests and sets default headers.

use web_base::http::upload::UPLOAD_MAX;
use web_base::http::{Port, REQUEST_MAX, RefusalLog, Request, admit, assets, no_such_endpoint, pictures};
use web_base::{Problem, Tier, health};
use web_services::live::wallboard;
use web_services::providers::{file_links, webhooks};
use web_services::{apps, chat};

use access::tls::Peer;
use axum::Router;
use axum::extract::{Extension, State};
use axum::http::{HeaderName, HeaderValue, Uri, header};
use axum::middleware::{Next, from_fn_with_state};
use axum::response::Response;
use axum::routing::{any, get, post};
use std::sync::Arc;
use std::time::Duration;

const SCREENS: [&str; 13] = [
    "desk",
    "cases",
    "live",
    "history",
    "quality",
    "reports",
    "planning",
    "contacts",
    "people",
    "flows",
    "admin",
    "schedule",
    "knowledge",
];

const DEFAULT_HEADERS: [(HeaderName, &str); 4] = [
    (header::X_CONTENT_TYPE_OPTIONS, "nosniff"),
    (header::CONTENT_SECURITY_POLICY, "sandbox; default-src 'none'; frame-ancestors 'none'"),
    (header::REFERRER_POLICY, "same-origin"),
    (header::CACHE_CONTROL, "no-store"),
];

pub(super) fn router(tier: &Arc<Tier>, port: Port) -> Router {
    let mut routes = customer_routes();
    let mut uploads = Router::new().route("/chat/{key}/uploads", post(chat::stream).fallback(unknown));
    if port == Port::All {
        let with_visible_changes =
            from_fn_with_state(Arc::clone(tier), web_base::cluster::changes::middleware);
        routes = routes.merge(staff_routes().route_layer(with_visible_changes));
        routes = routes.merge(tier.config.extension.routes.clone());
        uploads = uploads.route("/api/uploads", post(web_staff::upload).fallback(unknown));
        uploads = uploads.merge(web_public_api::upload_route());
    }
    routes
        .fallback(unknown)
        .method_not_allowed_fallback(unknown)
        .layer(from_fn_with_state((Arc::clone(tier), REQUEST_MAX), guard))
        .merge(uploads.route_layer(from_fn_with_state((Arc::clone(tier), UPLOAD_MAX), guard)))
        // gRPC has its own deadlines and refusals.
        .route("/centralita.apps.v1.Apps/{method}", any(apps::grpc::handle))
        .with_state(Arc::clone(tier))
}

/// Over HTTP/2 a socket starts with `CONNECT`.
fn customer_routes() -> Router<Arc<Tier>> {
    Router::new()
        .route("/assets/{version}/{*name}", get(assets::file))
        .route("/widget.js", get(assets::widget))
        .route("/pictures/{id}", get(pictures::serve))
        .route("/health", get(health::handle))
        .route("/chat/{key}", get(chat::page))
        .route("/chat/{key}/socket", get(chat::socket::open).connect(chat::socket::open))
        .route("/chat/{key}/session", post(chat::session))
        .route("/chat/{key}/send", post(chat::send))
        .route("/chat/{key}/upload", post(chat::upload))
        .route("/chat/{key}/file", post(chat::file))
        .route("/chat/{key}/context", post(chat::context))
        .route("/chat/{key}/received", post(chat::received))
        .route("/chat/{key}/standing", post(chat::queue_status))
        .route("/chat/{key}/rate", post(chat::rate))
        .route("/chat/{key}/end", post(chat::end))
        .route("/chat/{key}/articles", post(chat::suggested_articles::find))
        .merge(web_services::knowledge::help_centre::routes())
        .route("/apps/v1/{method}", post(apps::handle))
        .route("/hooks/{key}", get(webhooks::receive).post(webhooks::receive))
        .route("/hooks/bots/{turn}", post(web_services::flows::async_replies::receive))
        .route("/hooks/calendars/{language}/{file}", get(web_staff::planning::my_week::calendar::serve))
        .route("/hooks/files/{token}", get(file_links::serve))
}

fn staff_routes() -> Router<Arc<Tier>> {
    let mut routes = Router::new().route("/", get(web_staff::page));
    for screen in SCREENS {
        routes = routes.route(&format!("/{screen}"), get(web_staff::page));
        routes = routes.route(&format!("/{screen}/{{*rest}}"), get(web_staff::page));
    }
    routes
        .route("/manual", get(web_base::http::manual::serve))
        .route("/manual/{*page}", get(web_base::http::manual::serve))
        .route("/sign-in", get(web_staff::auth::sign_in::page))
        .route("/sign-in/{way}", get(web_staff::auth::oidc::step).post(web_staff::auth::sign_in::handle))
        .route("/api/socket", get(web_staff::socket::open).connect(web_staff::socket::open))
        .route("/api/directory/{hash}", get(web_staff::directory::shared::serve))
        .route("/api/live/socket", get(web_staff::live::socket::open).connect(web_staff::live::socket::open))
        .route("/wallboard", get(wallboard::page))
        .route("/api/wallboard/socket", get(wallboard::socket::open).connect(wallboard::socket::open))
        .route("/api/reports/file", get(web_staff::reports::report_files::download))
        .merge(web_services::reporting_api::routes())
        .merge(web_public_api::routes())
        .merge(web_services::people::scim::routes())
        .route("/api/download/audit-log", get(web_staff::audit::list::download))
        .route("/api/download/person", get(web_staff::contacts::personal_data::download))
        .route("/api/download/{what}", get(web_staff::history::export::download))
        .route("/api/oauth/{step}", get(web_staff::touchpoints::oauth::step))
        .route("/api/chat-preview", get(chat::preview))
        .route("/api/article-pictures/{article}/{id}", get(web_staff::knowledge::articles::pictures::serve))
        .route(
            "/api/recording-audio/{conversation}/{kind}",
            get(web_staff::calls::recordings::download::serve),
        )
        .route("/api/html", get(web_staff::desk::html::show))
        .route("/api/{*name}", post(web_staff::handle))
}

/// It takes the request, whose body is then read to its end.
async fn unknown(_: Request) -> Problem {
    no_such_endpoint()
}

/// A path means the same with a slash at its end, or with several at its start.
pub(super) fn trim_slashes(uri: &mut Uri) {
    let path = uri.path().trim_matches('/');
    if path.len() + 1 >= uri.path().len() {
        return;
    }
    let mut parts = uri.clone().into_parts();
    let query = uri.query().map(|query| format!("?{query}")).unwrap_or_default();
    parts.path_and_query = format!("/{path}{query}").parse().ok();
    if let Ok(trimmed) = Uri::from_parts(parts) {
        *uri = trimmed;
    }
}

/// A refusal by the guard, in the form that the clients of a path expect.
fn refusal_at(path: &str, problem: Problem) -> Response {
    if web_services::people::scim::serves(path) {
        return web_services::people::scim::refusal(problem);
    }
    web_public_api::refusal_at(path, problem)
}

/// Counts a request, limits its time, records its refusal, and gives its response the safe default headers.
async fn guard(
    State((tier, time_max)): State<(Arc<Tier>, Duration)>,
    Extension((peer, port)): Extension<(Peer, Port)>,
    mut request: axum::extract::Request,
    next: Next,
) -> Response {
    let uri = request.uri().clone();
    let refusals = RefusalLog::new(request.method().clone(), uri.clone());
    request.extensions_mut().insert(refusals.clone());
    let refusal = |problem| refusal_at(uri.path(), problem);
    let late = |_| refusal(Problem::unavailable("the request took too long: try again"));
    let mut response = match admit(&tier, &peer, request.headers()) {
        Ok(()) => tokio::time::timeout(time_max, next.run(request)).await.unwrap_or_else(late),
        Err(problem) => {
            drop(Request::new(Arc::clone(&tier), peer.clone(), port, request));
            refusal(problem)
        }
    };
    if let Some(problem) = response.extensions().get::<Problem>() {
        tier.metrics.refused(problem);
        Box::pin(refusals.note(&tier, problem)).await;
    }
    let headers = response.headers_mut();
    if port.is_secure(&tier, &peer) {
        headers.insert(header::STRICT_TRANSPORT_SECURITY, HeaderValue::from_static("max-age=31536000"));
    }
    for (name, default) in DEFAULT_HEADERS {
        headers.entry(name).or_insert(HeaderValue::from_static(default));
    }
    response
}
