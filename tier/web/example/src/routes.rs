//! The routes under `/try`.

use super::services::{help_desk, team_chat};
use super::{Example, appearance, calls, mailbox, pages, phone};
use axum::routing::{any, get, post};
use axum::{Extension, Router};
use std::sync::Arc;
use web_base::Tier;

pub(super) fn router(example: &Example) -> Router<Arc<Tier>> {
    Router::new()
        .route("/try", get(pages::split_screen))
        .route("/try/mailbox", get(pages::mailbox).post(mailbox::act))
        .route("/try/phone", get(pages::phone).post(phone::act))
        .route("/try/call", get(pages::calls).post(calls::act))
        .route("/try/wallboard", get(appearance::open_wallboard))
        .route("/try/provider/{*path}", any(phone::provider::api))
        .route("/try/help-desk/oauth/tokens", post(help_desk::token))
        .route("/try/help-desk/api/v2/{*path}", any(help_desk::api))
        .route("/try/help-desk/agent/{kind}/{id}", get(help_desk::page))
        .route("/try/team/api/{method}", post(team_chat::api))
        .route("/try/team/archives/{channel}/{post}", get(team_chat::page))
        .route("/try/{*rest}", get(pages::site))
        .route_layer(Extension(example.clone()))
}
