//! A body at the webhooks of WhatsApp, Messenger and Twilio, and as their response to a send. Nothing is sent.

#![no_main]

use async_trait::async_trait;
use centralita_fuzz::assert_bounded;
use channels::incoming::{Event, Message};
use channels::{Connector, Provider, Setup, Transport, VerifiedWebhook, Webhook, registry};
use hyper::{Request, StatusCode};
use outside::{Fault, Vault};
use serde_json::json;
use std::sync::{Arc, LazyLock};
use std::time::Duration;

/// A card has fixed words, and a number such as `1e300` is written out.
const GROWTH_MAX: usize = 64;

static PROVIDERS: LazyLock<[(&Connector, Box<dyn Provider>); 3]> =
    LazyLock::new(|| ["whatsapp", "messenger", "twilio"].map(open));

libfuzzer_sys::fuzz_target!(|body: &[u8]| {
    let (head, ()) = Request::post("/").body(()).unwrap().into_parts();
    let arrival = VerifiedWebhook { body: body.to_vec(), ..VerifiedWebhook::default() };
    for (connector, provider) in &*PROVIDERS {
        let hook = connector.hook.expect("it has a webhook");
        (hook.recipient)(body);
        hook.shared.map(|shared| (shared.recipients)(body));
        assert!(provider.verify(&Webhook { head: &head, body }).is_err(), "it has no signature");
        let events = provider.read(&arrival).unwrap_or_default();
        let messages = events.iter().filter_map(|event| match event {
            Event::Message(message) => Some(&**message),
            _ => None,
        });
        messages.clone().for_each(assert_has_place);
        assert_bounded(messages.map(content_bytes).sum(), body, GROWTH_MAX);
    }
    let _ = channels::whatsapp::read_send_response(StatusCode::OK, body);
    let _ = channels::sms::twilio::read_send_response(StatusCode::OK, body);
});

fn assert_has_place(message: &Message) {
    assert!(!message.id.is_empty(), "a repeat could not be told");
    assert_eq!(message.from.address.is_empty(), message.set_aside.is_some());
    assert!(message.from.name.chars().count() <= store::validation::NAME_MAX);
}

fn content_bytes(message: &Message) -> usize {
    let of_cards = message.cards.iter().flat_map(|card| card.lines.iter().chain([&card.title, &card.link]));
    let names = message.media.iter().map(|file| &file.name);
    of_cards.chain(names).chain([&message.text]).map(String::len).sum()
}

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
