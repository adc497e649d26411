//! Simulates Twilio for SMS: signs webhooks, receives the replies, and reports their delivery.

use super::phone_numbers::CustomerNumbers;
use super::webhooks::Webhooks;
use super::{Kind, SENDS_PER_SECOND, Visit, add_touchpoint};
use crate::centre::http::{Caller, Fault};
use crate::centre::layout::Queue;
use crate::centre::message_marker::Marker;
use crate::centre::shared::Shared;
use axum::extract::State;
use axum::http::{HeaderMap, StatusCode, header};
use base64::prelude::{BASE64_STANDARD, Engine};
use ring::hmac;
use serde_json::json;
use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::sync::Arc;
use tokio::net::TcpListener;
use uuid::Uuid;

const ACCOUNT: &str = "AC00000000000000000000000000000000";
/// Numbers must be valid ones. They reach no network, since the provider is this one.
const COMPANY_PREFIX: &str = "+1202";

type Fields<'a> = BTreeMap<&'a str, String>;

/// How the simulated provider responds to an agent's message.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ProviderState {
    /// It delivers the message, and says so.
    Well,
    /// It delivers the message, and answers only when this state is over.
    Hangs,
    /// It answers 503, and delivers nothing.
    Fails,
}

pub(in crate::centre) struct Provider {
    shared: Arc<Shared>,
    webhooks: Webhooks,
    address: SocketAddr,
    token: String,
    /// The header with which the tier must call.
    authorization: String,
    signing_key: hmac::Key,
    numbers: CustomerNumbers,
}

impl Provider {
    pub(in crate::centre) fn new(
        shared: &Arc<Shared>,
        webhooks: Webhooks,
        address: SocketAddr,
        numbers: CustomerNumbers,
    ) -> Self {
        let token = Uuid::now_v7().simple().to_string();
        let authorization = format!("Basic {}", BASE64_STANDARD.encode(format!("{ACCOUNT}:{token}")));
        let signing_key = hmac::Key::new(hmac::HMAC_SHA1_FOR_LEGACY_USE_ONLY, token.as_bytes());
        Self { shared: Arc::clone(shared), webhooks, address, token, authorization, signing_key, numbers }
    }

    pub(in crate::centre) async fn serve(self: Arc<Self>, listener: TcpListener) {
        // A touchpoint's test reads the list of messages.
        let messages = axum::routing::post(take_answer).get(async || r#"{"messages":[]}"#);
        let routes = axum::Router::new().fallback(messages).with_state(self);
        axum::serve(listener, routes).await.ok();
    }

    /// The signature covers the address as the tier knows it.
    async fn deliver(&self, address: &str, fields: &Fields<'_>) -> Result<(), Fault> {
        let address = address.split('#').next().unwrap_or_default();
        let signed = fields.iter().fold(address.to_owned(), |signed, (name, value)| signed + name + value);
        let signature = BASE64_STANDARD.encode(hmac::sign(&self.signing_key, signed.as_bytes()));
        let body = form_urlencoded::Serializer::new(String::new()).extend_pairs(fields).finish();
        self.webhooks.post(address, ("x-twilio-signature", &signature), body.as_bytes()).await
    }
}

async fn take_answer(
    State(provider): State<Arc<Provider>>,
    headers: HeaderMap,
    body: String,
) -> (StatusCode, String) {
    if headers.get(header::AUTHORIZATION).is_none_or(|given| *given != *provider.authorization) {
        return (StatusCode::UNAUTHORIZED, String::new());
    }
    let mut state = provider.shared.provider.subscribe();
    if *state.borrow() == ProviderState::Fails {
        return (StatusCode::SERVICE_UNAVAILABLE, String::new());
    }
    let form: BTreeMap<_, _> = form_urlencoded::parse(body.as_bytes()).collect();
    let [to, text, callback] = ["To", "Body", "StatusCallback"]
        .map(|name| form.get(name).map(ToString::to_string).unwrap_or_default());
    let customer = to.strip_prefix('+').and_then(|digits| provider.numbers.customer_at(digits));
    provider.shared.hear(customer.unwrap_or_default(), &text, None);
    state.wait_for(|state| *state != ProviderState::Hangs).await.ok();

    let sid = format!("SM{}", Uuid::now_v7().simple());
    let status =
        Fields::from([("MessageSid", sid.clone()), ("MessageStatus", "delivered".into()), ("To", to)]);
    // A provider does without a report that is refused.
    tokio::spawn(async move { provider.deliver(&callback, &status).await });
    (StatusCode::CREATED, format!(r#"{{"sid":"{sid}","status":"queued"}}"#))
}

pub(in crate::centre) struct ChannelClient {
    pub(in crate::centre) touchpoint: String,
    provider: Arc<Provider>,
    number: String,
    hook_address: String,
}

impl ChannelClient {
    pub(in crate::centre) async fn add(
        admin: &Caller,
        queue: &Queue,
        provider: &Arc<Provider>,
        line: u64,
    ) -> Result<Self, Fault> {
        let number = format!("{COMPANY_PREFIX}{}", 2_000_000 + line);
        let server = format!("http://{}", provider.address);
        let settings = json!({ "number": number, "account_sid": ACCOUNT, "server": server, "per_second": SENDS_PER_SECOND });
        let credentials = json!({ "token": provider.token });
        let kind = Kind { channel: "sms", has_inbox: true, settings, credentials };
        let added = add_touchpoint(admin, queue, kind).await?;
        Ok(Self {
            touchpoint: added.id,
            provider: Arc::clone(provider),
            number,
            hook_address: added.hook_address,
        })
    }
}

impl Visit for ChannelClient {
    async fn send(&self, mark: Marker) -> Result<(), Fault> {
        let from = format!("+{}", self.provider.numbers.of(mark.customer));
        let fields = Fields::from([
            ("MessageSid", format!("SM{}", Uuid::now_v7().simple())),
            ("From", from),
            ("To", self.number.clone()),
            ("Body", mark.text()),
        ]);
        self.provider.deliver(&self.hook_address, &fields).await
    }
}
