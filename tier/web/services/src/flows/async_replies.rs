//! The URL to which a bot posts a delayed reply. Only that bot gets it, and it is valid for one turn.

use super::Requester;
use crate::bots;
use axum::extract::Path;
use axum::response::Response;
use base64::prelude::{BASE64_URL_SAFE_NO_PAD, Engine};
use flows::check::Kind;
use flows::run::{Input, Request};
use messages::self_service::runs;
use messages::{ConversationId, Error, encryption};
use serde::{Deserialize, Serialize};
use web_base::api::Nothing;
use web_base::http::{self, BODY_MAX};
use web_base::{Problem, Result, Tier};

const PLACE: &str = "turn";

#[derive(Serialize, Deserialize)]
struct Token {
    conversation: ConversationId,
    turn: i64,
}

fn key(tier: &Tier) -> encryption::Key {
    tier.store.tickets.derive("bot turns")
}

pub(super) fn address(tier: &Tier, conversation: &ConversationId, turn: i64) -> String {
    let token = key(tier).encrypt_json(PLACE, &Token { conversation: conversation.clone(), turn });
    format!("{}/hooks/bots/{}", tier.customers_url(), BASE64_URL_SAFE_NO_PAD.encode(token))
}

fn over() -> Problem {
    Error::conflict("this turn is over: it was answered, its time ran out, or the customer has moved on")
        .into()
}

pub async fn receive(Path(token): Path<String>, mut request: http::Request) -> Result<Response> {
    let tier = &*std::sync::Arc::clone(&request.tier);
    let token = key(tier).decrypt_json(PLACE, BASE64_URL_SAFE_NO_PAD.decode(token).unwrap_or_default());
    let Token { conversation, turn } = token.map_err(|_| Problem::unknown("turn"))?;
    let body = request.bytes(BODY_MAX).await?;
    let pending = runs::pending(&tier.store, &conversation, turn).await?.ok_or_else(over)?;
    let Some(Request::Bot { bot, .. }) = pending.run.request() else { return Err(over()) };
    let requester =
        Requester { tier, domain: &pending.conversation.domain, bindings: &pending.compiled.bindings };
    let bot = requester.find(Kind::Bot, bot).await?.unwrap_or_default();
    let reply = bots::read_later(tier, &bot, &body).await?;

    let mut tx = tier.store.begin().await?;
    if !runs::answer(&mut tx, &conversation, turn, Input::Bot(reply)).await? {
        return Err(over());
    }
    tx.commit().await?;
    Ok(http::reply(&Nothing {}))
}
