//! Simulates Twilio for SMS: signs webhooks, receives the replies, and reports their delivery.

use super::{Kind, Visit, add_touchpoint};
use crate::centre::http::{Caller, Fault};
use crate::centre::layout::Queue;
use crate::centre::message_marker::{Customer, Marker};
use crate::centre::shared::Shared;
use axum::extract::State;
use axum::http::{HeaderMap, HeaderName, StatusCode, Uri, header};
use base64::prelude::{BASE64_STANDARD, Engine};
use ring::hmac;
use serde_json::json;
use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::sync::Arc;
use tokio::net::TcpListener;
use uuid::Uuid;

const ACCOUNT: &str = "AC00000000000000000000000000000000";
/// The touchpoint's own rate must not be the limit that is found.
const SENDS_PER_SECOND: u16 = 1_000;
/// Numbers must be valid ones. They reach no network, since the provider is this one.
const COMPANY_PREFIX: &str = "+1202";
const CUSTOMER_PREFIX: &str = "+346";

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
    /// The way to the tier's webhooks.
    caller: Caller,
    address: SocketAddr,
    token: String,
    /// Its generator's customers are counted from here.
    first_number: u64,
}

impl Provider {
    pub(in crate::centre) fn new(
        shared: &Arc<Shared>,
        caller: Caller,
        address: SocketAddr,
        first_number: u64,
    ) -> Self {
        let token = Uuid::now_v7().simple().to_string();
        Self { shared: Arc::clone(shared), caller, address, token, first_number }
    }

    pub(in crate::centre) async fn serve(self: Arc<Self>, listener: TcpListener) {
        // A touchpoint's test reads the list of messages.
        let messages = axum::routing::post(take_answer).get(async || r#"{"messages":[]}"#);
        let routes = axum::Router::new().fallback(messages).with_state(self);
        axum::serve(listener, routes).await.ok();
    }

    fn customer_at(&self, number: &str) -> Option<Customer> {
        number.strip_prefix(CUSTOMER_PREFIX)?.parse::<u64>().ok()?.checked_sub(self.first_number)
    }

    /// The signature covers the address as the tier knows it.
    async fn deliver(&self, address: &str, fields: &Fields<'_>) -> Result<(), Fault> {
        let address = address.split('#').next().unwrap_or_default();
        let signed = fields.iter().fold(address.to_owned(), |signed, (name, value)| signed + name + value);
        let key = hmac::Key::new(hmac::HMAC_SHA1_FOR_LEGACY_USE_ONLY, self.token.as_bytes());
        let signature = BASE64_STANDARD.encode(hmac::sign(&key, signed.as_bytes()));
        let caller = self.caller.clone().with(HeaderName::from_static("x-twilio-signature"), &signature);
        let path = address.parse::<Uri>().ok().and_then(|uri| uri.into_parts().path_and_query);
        let path = path.ok_or_else(|| Fault::Unreadable("a webhook's address".to_owned()))?;
        let body = form_urlencoded::Serializer::new(String::new()).extend_pairs(fields).finish();
        caller.send(path.as_str(), body.into()).await.map(drop)
    }
}

async fn take_answer(
    State(provider): State<Arc<Provider>>,
    headers: HeaderMap,
    body: String,
) -> (StatusCode, String) {
    let credentials = format!("Basic {}", BASE64_STANDARD.encode(format!("{ACCOUNT}:{}", provider.token)));
    if headers.get(header::AUTHORIZATION).is_none_or(|given| *given != *credentials) {
        return (StatusCode::UNAUTHORIZED, String::new());
    }
    let mut state = provider.shared.provider.subscribe();
    if *state.borrow() == ProviderState::Fails {
        return (StatusCode::SERVICE_UNAVAILABLE, String::new());
    }
    let form: BTreeMap<_, _> = form_urlencoded::parse(body.as_bytes()).collect();
    let [to, text, callback] = ["To", "Body", "StatusCallback"]
        .map(|name| form.get(name).map(ToString::to_string).unwrap_or_default());
    provider.shared.hear(provider.customer_at(&to).unwrap_or_default(), &text, None);
    state.wait_for(|state| *state != ProviderState::Hangs).await.ok();

    let sid = format!("SM{}", Uuid::now_v7().simple());
    let status =
        Fields::from([("MessageSid", sid.clone()), ("MessageStatus", "delivered".into()), ("To", to)]);
    // A provider does without a report that is refused.
    tokio::spawn(async move { provider.deliver(&callback, &status).await });
    (StatusCode::CREATED, json!({ "sid": sid, "status": "queued" }).to_string())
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
        let from = format!("{CUSTOMER_PREFIX}{:08}", self.provider.first_number + mark.customer);
        let fields = Fields::from([
            ("MessageSid", format!("SM{}", Uuid::now_v7().simple())),
            ("From", from),
            ("To", self.number.clone()),
            ("Body", mark.text()),
        ]);
        self.provider.deliver(&self.hook_address, &fields).await
    }
}
