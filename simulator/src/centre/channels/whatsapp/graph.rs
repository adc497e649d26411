//! The part of Meta's Graph API that the tier calls: sending, read receipts, and the test of a touchpoint.

use super::webhook::{State as MessageState, Update};
use super::{APP_ID, Line, Provider, USER_ID_PREFIX, new_message_id};
use axum::Router;
use axum::body::Bytes;
use axum::extract::{Path, State};
use axum::http::{HeaderMap, StatusCode, Uri, header};
use axum::routing::post;
use serde::Deserialize;
use serde_json::json;
use std::sync::Arc;

type Answer = (StatusCode, String);

/// An agent's message, or a read receipt.
#[derive(Deserialize)]
#[serde(untagged)]
enum Posted {
    Message(Message),
    Receipt {
        #[expect(dead_code, reason = "it tells a receipt from a wrong request")]
        message_id: String,
    },
}

#[derive(Deserialize)]
struct Message {
    /// A number with its plus, or a user id.
    #[serde(alias = "recipient")]
    to: String,
    text: Text,
    #[serde(default)]
    biz_opaque_callback_data: String,
}

#[derive(Deserialize)]
struct Text {
    body: String,
}

pub(super) fn routes() -> Router<Arc<Provider>> {
    Router::new().route("/{version}/{line}/messages", post(take_message)).fallback(describe)
}

fn refusal(status: StatusCode, code: u32, message: &str) -> Answer {
    (status, json!({ "error": { "code": code, "message": message } }).to_string())
}

fn check_token(headers: &HeaderMap, token: &str) -> Result<(), Answer> {
    let given =
        headers.get(header::AUTHORIZATION).and_then(|given| given.as_bytes().strip_prefix(b"Bearer "));
    if given == Some(token.as_bytes()) {
        return Ok(());
    }
    Err(refusal(StatusCode::UNAUTHORIZED, 190, "Error validating access token"))
}

async fn take_message(
    State(provider): State<Arc<Provider>>,
    Path((_version, line)): Path<(String, Line)>,
    headers: HeaderMap,
    body: Bytes,
) -> Result<String, Answer> {
    check_token(&headers, &provider.token)?;
    let Message { to, text, biz_opaque_callback_data } = match serde_json::from_slice(&body) {
        Ok(Posted::Message(message)) => message,
        Ok(Posted::Receipt { .. }) => return Ok(r#"{"success":true}"#.to_owned()),
        Err(_) => return Err(refusal(StatusCode::BAD_REQUEST, 100, "Invalid parameter")),
    };
    // Meta would take a number without its plus for one in the company's country.
    let digits = to.strip_prefix('+').or(to.strip_prefix(USER_ID_PREFIX)).unwrap_or_default().to_owned();
    provider.shared.hear(provider.numbers.customer_at(&digits).unwrap_or_default(), &text.body, None);

    let id = new_message_id();
    let answer = format!(
        r#"{{"messaging_product":"whatsapp","contacts":[{{"input":{}}}],"messages":[{{"id":"{id}"}}]}}"#,
        json!(to)
    );
    tokio::spawn(async move {
        for state in [MessageState::Sent, MessageState::Read] {
            let status =
                Update::Status { id: &id, to: &digits, state, callback_data: &biz_opaque_callback_data };
            // A provider does without a report that is refused.
            let _ = provider.deliver(line, status).await;
        }
    });
    Ok(answer)
}

/// Describes an app and a number that are set up correctly.
async fn describe(
    State(provider): State<Arc<Provider>>,
    uri: Uri,
    headers: HeaderMap,
) -> Result<String, Answer> {
    let path: Vec<&str> = uri.path().split('/').skip(2).collect();
    match path[..] {
        ["debug_token"] | [APP_ID, _] => check_token(&headers, &format!("{APP_ID}|{}", provider.app_secret))?,
        _ => check_token(&headers, &provider.token)?,
    }
    let description = match path[..] {
        ["debug_token"] => {
            let scopes = ["whatsapp_business_messaging", "whatsapp_business_management"];
            json!({ "data": { "app_id": APP_ID, "is_valid": true, "expires_at": 0, "scopes": scopes } })
        }
        [APP_ID, "subscriptions"] => json!({ "data": [{
            "object": "whatsapp_business_account",
            "callback_url": provider.hook_address.get(),
            "active": true,
            "fields": [{ "name": "messages" }],
        }] }),
        [line, "phone_numbers"] => {
            json!({ "data": [{ "id": line, "display_phone_number": format!("+{line}") }] })
        }
        // The first field answers a subscription, and the second a question for them.
        [_, "subscribed_apps"] => {
            json!({ "success": true, "data": [{ "whatsapp_business_api_data": { "id": APP_ID } }] })
        }
        [_, "message_templates"] => json!({ "data": [] }),
        [_] => json!({ "status": "CONNECTED", "health_status": { "can_send_message": "AVAILABLE" } }),
        _ => return Err(refusal(StatusCode::BAD_REQUEST, 100, "Unsupported request")),
    };
    Ok(description.to_string())
}
