//! A body at the webhooks of WhatsApp, Messenger and Twilio, and as their reply to a send. Nothing is sent.

#![no_main]

use async_trait::async_trait;
use centralita_fuzz::assert_bounded;
use channels::{Arrival, Connector, Fault, Provider, Setup, Transport, Vault, Webhook, registry};
use hyper::{Request, StatusCode};
use serde_json::json;
use std::sync::{Arc, LazyLock};
use std::time::Duration;

/// The shortest entry has two bytes, and becomes an event with all its fields.
const GROWTH_MAX: usize = 1_000;

static PROVIDERS: LazyLock<[(&Connector, Box<dyn Provider>); 3]> =
    LazyLock::new(|| ["whatsapp", "messenger", "twilio"].map(open));

libfuzzer_sys::fuzz_target!(|body: &[u8]| {
    let (head, ()) = Request::post("/").body(()).unwrap().into_parts();
    let arrival = Arrival { body: body.to_vec(), ..Arrival::default() };
    for (connector, provider) in &*PROVIDERS {
        let hook = connector.hook.expect("it has a webhook");
        (hook.recipient)(body);
        hook.shared.map(|shared| (shared.recipients)(body));
        assert!(provider.verify(&Webhook { head: &head, body }).is_err(), "it has no signature");
        let events = provider.read(&arrival).unwrap_or_default();
        assert_bounded(format!("{events:?}").len(), body, GROWTH_MAX);
    }
    let _ = channels::whatsapp::read_reply(StatusCode::OK, body);
    let _ = channels::sms::twilio::read_reply(StatusCode::OK, body);
});

fn open(name: &str) -> (&'static Connector, Box<dyn Provider>) {
    let connector = registry::named(name).expect("it is registered");
    let Transport::Provider(open) = connector.transport else { panic!("{name} has no provider") };
    let setup = Setup {
        settings: json!({ "number_id": "1", "page_id": "1" }).as_object().cloned().unwrap(),
        credentials: ["token", "app_secret"].map(|name| (name.to_owned(), "secret".to_owned())).into(),
        vault: Arc::new(NoVault),
        http: Arc::new(access::http::Client::for_accounts(Vec::new(), None, Duration::ZERO)),
        hook_address: "https://centre.test/hooks/a".to_owned(),
    };
    (connector, open(setup).expect("the settings are right"))
}

struct NoVault;

#[async_trait]
impl Vault for NoVault {
    async fn replace(&self, _: &str, _: &str, _: &str) -> Result<(), Fault> {
        unreachable!("these providers renew nothing")
    }
}
