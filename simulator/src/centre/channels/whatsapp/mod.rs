//! Simulates Meta's Cloud API for WhatsApp: signs webhooks, receives the replies, and reports their statuses.

mod graph;
mod webhook;

use super::phone_numbers::CustomerNumbers;
use super::webhooks::Webhooks;
use super::{Kind, SENDS_PER_SECOND, Visit, add_touchpoint};
use crate::centre::http::{Caller, Fault};
use crate::centre::layout::Queue;
use crate::centre::message_marker::Marker;
use crate::centre::shared::Shared;
use ring::hmac;
use serde_json::json;
use std::net::SocketAddr;
use std::sync::{Arc, OnceLock};
use tokio::net::TcpListener;
use uuid::Uuid;
use webhook::Update;

const APP_ID: &str = "1517776481860111";
/// The digits of the company's first number.
const FIRST_NUMBER: u64 = 12_023_000_000;
/// A customer's user id is this and their number.
const USER_ID_PREFIX: &str = "ES.";

/// One of the company's numbers, by its digits. They are also its id, and that of its business account.
type Line = u64;

pub(in crate::centre) struct Provider {
    shared: Arc<Shared>,
    webhooks: Webhooks,
    address: SocketAddr,
    numbers: CustomerNumbers,
    token: String,
    app_secret: String,
    signing_key: hmac::Key,
    /// An app has one webhook for all its numbers.
    hook_address: OnceLock<String>,
}

impl Provider {
    pub(in crate::centre) fn new(
        shared: &Arc<Shared>,
        webhooks: Webhooks,
        address: SocketAddr,
        numbers: CustomerNumbers,
    ) -> Self {
        let [token, app_secret] = [(); 2].map(|()| Uuid::now_v7().simple().to_string());
        Self {
            shared: Arc::clone(shared),
            webhooks,
            address,
            numbers,
            token,
            signing_key: hmac::Key::new(hmac::HMAC_SHA256, app_secret.as_bytes()),
            app_secret,
            hook_address: OnceLock::new(),
        }
    }

    pub(in crate::centre) async fn serve(self: Arc<Self>, listener: TcpListener) {
        axum::serve(listener, graph::routes().with_state(self)).await.ok();
    }

    async fn deliver(&self, line: Line, update: Update<'_>) -> Result<(), Fault> {
        let body = webhook::body(line, update);
        let signature = webhook::signature(&self.signing_key, &body);
        let address = self.hook_address.get().map_or("", String::as_str);
        self.webhooks.post(address, ("x-hub-signature-256", &signature), &body).await
    }
}

fn new_message_id() -> String {
    format!("wamid.{}", Uuid::now_v7().simple())
}

pub(in crate::centre) struct ChannelClient {
    pub(in crate::centre) touchpoint: String,
    provider: Arc<Provider>,
    line: Line,
}

impl ChannelClient {
    pub(in crate::centre) async fn add(
        admin: &Caller,
        queue: &Queue,
        provider: &Arc<Provider>,
        place: u64,
    ) -> Result<Self, Fault> {
        let line = FIRST_NUMBER + place;
        let settings = json!({
            "number": format!("+{line}"),
            "number_id": line.to_string(),
            "account_id": line.to_string(),
            "app_id": APP_ID,
            "server": format!("http://{}", provider.address),
            "per_second": SENDS_PER_SECOND,
        });
        let credentials = json!({ "token": provider.token, "app_secret": provider.app_secret });
        let kind = Kind { channel: "whatsapp", has_inbox: true, settings, credentials };
        let added = add_touchpoint(admin, queue, kind).await?;
        provider.hook_address.get_or_init(|| added.hook_address);
        Ok(Self { touchpoint: added.id, provider: Arc::clone(provider), line })
    }
}

impl Visit for ChannelClient {
    async fn send(&self, mark: Marker) -> Result<(), Fault> {
        let message = Update::Message {
            id: &new_message_id(),
            from: &self.provider.numbers.of(mark.customer),
            name: &format!("Customer {}", mark.customer),
            text: &mark.text(),
        };
        self.provider.deliver(self.line, message).await
    }
}
