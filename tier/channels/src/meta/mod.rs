//! The parts that WhatsApp and Messenger share: Meta's signature, its handshake, and the Graph API.

mod app;
mod errors;
mod graph;
mod json;
mod usage;
mod webhook_scanner;

pub(crate) use app::App;
pub use errors::ERRORS;
pub(crate) use errors::{fault_of, setup_fault};
pub(crate) use graph::{Api, Graph, message_id};
pub(crate) use json::{Lenient, parse};
pub(crate) use webhook_scanner::{Step, ids_at};

use crate::incoming::webhook::parameter;
use crate::incoming::{Card, CardKind};
use crate::send_response::SendResponse;
use crate::{Handshake, Webhook};
use outside::form::{Control, Field};
use outside::{Cause, Fault};
use ring::hmac;

/// The name of the credential that signs webhooks.
pub(crate) const APP_SECRET: &str = "app_secret";
/// The name of the credential for requests.
pub(crate) const TOKEN: &str = "token";
pub(crate) const SIGNATURE_HEADER: &str = "x-hub-signature-256";

pub(crate) const APP_ID_FIELD: Field = Field::new("app_id", "meta.app_id", Control::Text).required();
pub(crate) const APP_SECRET_FIELD: Field =
    Field::new(APP_SECRET, "meta.app_secret", Control::Secret).hint("meta.app_secret_hint").required();

/// Checks the HMAC-SHA256 of a webhook's bytes.
pub(crate) fn verify(app_secret: &str, webhook: &Webhook<'_>) -> Result<(), Fault> {
    let header = webhook.head.headers.get(SIGNATURE_HEADER).and_then(|value| value.to_str().ok());
    let signature = header.and_then(|header| from_hex(header.strip_prefix("sha256=")?)).unwrap_or_default();
    hmac::verify(&hmac::Key::new(hmac::HMAC_SHA256, app_secret.as_bytes()), webhook.body, &signature)
        .map_err(|_| Cause::Signature.with("X-Hub-Signature-256 is missing, or not made with the app secret"))
}

fn from_hex(digits: &str) -> Option<Vec<u8>> {
    let byte = |at: usize| u8::from_str_radix(digits.get(at..at + 2)?, 16).ok();
    (0..digits.len()).step_by(2).map(byte).collect()
}

pub(crate) fn handshake(query: &str) -> Handshake {
    Handshake { key: parameter(query, "hub.verify_token"), challenge: parameter(query, "hub.challenge") }
}

/// A product of the company's catalogue. It is stored as a link, a kind of card that every release can read.
pub(crate) fn product_card(name: &str, lines: impl IntoIterator<Item = String>) -> Card {
    Card::new(CardKind::Link, format!("🛒 {name}"), lines)
}

/// Reads the response to a send.
#[must_use]
pub fn read_send_response(status: hyper::StatusCode, body: &[u8]) -> SendResponse {
    graph::outcome(status, body).and_then(|response| message_id(&response)).into()
}
