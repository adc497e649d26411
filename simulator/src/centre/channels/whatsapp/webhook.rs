//! The body and signature of WhatsApp's webhooks.

use super::{Line, USER_ID_PREFIX};
use ring::hmac;
use serde::Serialize;
use std::fmt::Write;
use std::time::SystemTime;

/// The news in a webhook. Customers are named by the digits of their numbers.
#[derive(Clone, Copy)]
pub(super) enum Update<'a> {
    Message { id: &'a str, from: &'a str, name: &'a str, text: &'a str },
    Status { id: &'a str, to: &'a str, state: State, callback_data: &'a str },
}

/// Meta leaves `delivered` out when a message is read at once.
#[derive(Clone, Copy, Serialize)]
#[serde(rename_all = "lowercase")]
pub(super) enum State {
    Sent,
    Read,
}

#[derive(Serialize)]
struct Envelope<'a> {
    object: &'a str,
    entry: [Entry<'a>; 1],
}

#[derive(Serialize)]
struct Entry<'a> {
    id: &'a str,
    changes: [Change<'a>; 1],
}

#[derive(Serialize)]
struct Change<'a> {
    field: &'a str,
    value: Changed<'a>,
}

#[derive(Serialize)]
struct Changed<'a> {
    messaging_product: &'a str,
    metadata: Metadata<'a>,
    contacts: [Contact<'a>; 1],
    #[serde(flatten)]
    list: List<'a>,
}

#[derive(Serialize)]
struct Metadata<'a> {
    display_phone_number: &'a str,
    phone_number_id: &'a str,
}

#[derive(Serialize)]
struct Contact<'a> {
    #[serde(skip_serializing_if = "Option::is_none")]
    profile: Option<Profile<'a>>,
    wa_id: &'a str,
    user_id: &'a str,
}

#[derive(Serialize)]
struct Profile<'a> {
    name: &'a str,
}

#[derive(Serialize)]
#[serde(rename_all = "lowercase")]
enum List<'a> {
    Messages([Message<'a>; 1]),
    Statuses([Status<'a>; 1]),
}

#[derive(Serialize)]
#[serde(tag = "type", rename = "text")]
struct Message<'a> {
    id: &'a str,
    from: &'a str,
    from_user_id: &'a str,
    timestamp: &'a str,
    text: Text<'a>,
}

#[derive(Serialize)]
struct Text<'a> {
    body: &'a str,
}

#[derive(Serialize)]
struct Status<'a> {
    id: &'a str,
    status: State,
    timestamp: &'a str,
    recipient_id: &'a str,
    recipient_user_id: &'a str,
    biz_opaque_callback_data: &'a str,
}

pub(super) fn body(line: Line, update: Update<'_>) -> Vec<u8> {
    let (Update::Message { from: number, .. } | Update::Status { to: number, .. }) = update;
    let (line, user_id) = (&line.to_string(), &format!("{USER_ID_PREFIX}{number}"));
    let timestamp = &SystemTime::UNIX_EPOCH.elapsed().unwrap_or_default().as_secs().to_string();
    let (profile, list) = match update {
        Update::Message { id, from, name, text } => {
            let message = Message { id, from, from_user_id: user_id, timestamp, text: Text { body: text } };
            (Some(Profile { name }), List::Messages([message]))
        }
        Update::Status { id, to, state, callback_data } => {
            let status = Status {
                id,
                status: state,
                timestamp,
                recipient_id: to,
                recipient_user_id: user_id,
                biz_opaque_callback_data: callback_data,
            };
            (None, List::Statuses([status]))
        }
    };
    let value = Changed {
        messaging_product: "whatsapp",
        metadata: Metadata { display_phone_number: line, phone_number_id: line },
        contacts: [Contact { profile, wa_id: number, user_id }],
        list,
    };
    let entry = Entry { id: line, changes: [Change { field: "messages", value }] };
    serde_json::to_vec(&Envelope { object: "whatsapp_business_account", entry: [entry] })
        .expect("its keys are texts")
}

/// The value of `X-Hub-Signature-256`.
pub(super) fn signature(app_secret: &hmac::Key, body: &[u8]) -> String {
    hmac::sign(app_secret, body).as_ref().iter().fold("sha256=".to_owned(), |mut text, byte| {
        let _ = write!(text, "{byte:02x}");
        text
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_body_is_signed_as_by_meta() {
        let key = hmac::Key::new(hmac::HMAC_SHA256, b"app-secret");
        assert_eq!(
            signature(&key, br#"{"object":"page","entry":[]}"#),
            "sha256=e6e9d7a842a48e17f43a34d6125d0d933e2aab92ee37f0993a4d493b50e3d438"
        );
    }
}
