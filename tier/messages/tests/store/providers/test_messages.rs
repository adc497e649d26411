//! What a test may clear in a touchpoint's health, the limits of round trips, and the size of a connection's log.

use crate::harness::{DOMAIN, Shop, shops, touchpoint_config};
use automations::Service;
use channels::Channel;
use channels::incoming::{Event, Media, Message, Sender, Source};
use messages::DAY_MS;
use messages::automations::connections;
use messages::delivery::ingest;
use messages::touchpoints::health::{self, Kind};
use messages::touchpoints::test_messages::{self, Language, Origin};
use messages::touchpoints::touchpoint_configs::{self, TouchpointConfig};
use outside::Cause;
use serde_json::json;

const HOUR_MS: i64 = 3_600_000;

/// Records requests in order, and compares the cause that health shows after each.
async fn assert_causes(
    shop: &Shop,
    touchpoint_config: &TouchpointConfig,
    steps: &[(Kind, Option<Cause>, &str)],
) {
    for (step, (kind, cause, expected)) in steps.iter().enumerate() {
        let mut tx = shop.store.begin().await.unwrap();
        health::record(&mut tx, touchpoint_config, *kind, cause.map(|cause| cause.with("")).as_ref());
        tx.commit().await.unwrap();
        let all = health::of(&shop.store, &touchpoint_config.touchpoint).await.unwrap();
        assert_eq!(all.into_iter().map(|one| one.cause).collect::<String>(), *expected, "step {step}");
    }
}

#[tokio::test]
async fn a_success_clears_only_the_failures_that_it_refutes() {
    for shop in shops().await {
        let steps = [
            (Kind::Send, Some(Cause::Credentials), "credentials"),
            (Kind::Check, None, ""),
            (Kind::Send, Some(Cause::QuotaUsed), "quota_used"),
            (Kind::Test, None, "quota_used"),
            (Kind::Fetch, None, "quota_used"),
            (Kind::Send, Some(Cause::ProviderDown), "provider_down"),
            (Kind::Check, None, "quota_used"),
            (Kind::RoundTrip, None, ""),
            (Kind::Send, Some(Cause::AppNotReviewed), "app_not_reviewed"),
            (Kind::RoundTrip, None, "app_not_reviewed"),
            (Kind::Send, None, ""),
            (Kind::Check, Some(Cause::WrongWebhook), "wrong_webhook"),
            (Kind::Send, None, "wrong_webhook"),
            (Kind::Test, Some(Cause::Rejected), "rejected"),
            (Kind::Test, None, ""),
        ];
        assert_causes(&shop, &shop.test_channel().await, &steps).await;
    }
}

#[tokio::test]
async fn only_a_call_or_an_administrator_clears_the_refusal_of_calls() {
    for shop in shops().await {
        let mut change = touchpoint_config("touch_1_3", Channel::Voice);
        change.connector = "simulated_phone".into();
        let line = change!(shop, touchpoint_configs::save(&shop.domain, change)).unwrap();
        let steps = [
            (Kind::Test, Some(Cause::PbxDown), "exchange_down"),
            (Kind::Register, None, ""),
            (Kind::Call, Some(Cause::Credentials), "credentials"),
            (Kind::Register, None, "credentials"),
            (Kind::Test, None, "credentials"),
            (Kind::Call, None, ""),
            (Kind::Call, Some(Cause::Credentials), "credentials"),
        ];
        assert_causes(&shop, &line, &steps).await;
        change!(shop, health::settle(&line)).unwrap();
        assert_causes(&shop, &line, &[(Kind::Test, None, "")]).await;
    }
}

/// Starts a round trip, and returns its code.
async fn start(shop: &Shop, touchpoint_config: &TouchpointConfig) -> messages::Result<String> {
    let origin = Origin::Touchpoint(Box::new(touchpoint_config.clone()));
    let progress = change!(shop, test_messages::start(&origin, "", Language::ENGLISH))?;
    Ok(json!(progress)["code"].as_str().unwrap().to_owned())
}

async fn is_stored(shop: &Shop, touchpoint_config: &TouchpointConfig, text: &str, media: Vec<Media>) -> bool {
    let before = shop.rows("message").await;
    let from = Sender { address: "eva@customer.test".into(), is_verified: true, ..Sender::default() };
    let message = Message { from, text: text.to_owned(), media, ..Message::default() };
    ingest::take(&shop.store, touchpoint_config, Event::Message(Box::new(message))).await.unwrap();
    shop.rows("message").await > before
}

#[tokio::test]
async fn only_the_bare_code_of_a_current_round_trip_is_kept_from_the_agents() {
    for shop in shops().await {
        let touchpoint_config = shop.test_channel().await;
        let expired = start(&shop, &touchpoint_config).await.unwrap();
        shop.clock.advance(HOUR_MS / 2);
        let code = start(&shop, &touchpoint_config).await.unwrap();
        for text in [&code, &format!("{}.\n", code.to_lowercase())] {
            assert!(!is_stored(&shop, &touchpoint_config, text, Vec::new()).await, "{text}");
        }
        assert_eq!((shop.rows("job").await, shop.rows("contact").await), (1, 0));
        for text in [&expired, "TEST-00000000", "Hello", "TESTé", &format!("{code} Where is my order?")] {
            assert!(is_stored(&shop, &touchpoint_config, text, Vec::new()).await, "{text}");
        }
        let file = Media { name: "a.txt".into(), source: Source::Bytes(b"a".into()) };
        assert!(is_stored(&shop, &touchpoint_config, &code, vec![file]).await);
    }
}

#[tokio::test]
async fn a_test_message_is_sent_once_and_its_recipient_is_not_stored_in_clear() {
    for shop in shops().await {
        let touchpoint_config = shop.test_channel().await;
        is_stored(&shop, &touchpoint_config, &start(&shop, &touchpoint_config).await.unwrap(), Vec::new())
            .await;
        let row = shop.store.one("SELECT id, state FROM round_trip", Vec::new()).await;
        let (id, state): (String, Vec<u8>) = row.unwrap().unwrap();
        assert!(!String::from_utf8_lossy(&state).contains("eva@"));

        let origin = Origin::Touchpoint(Box::new(touchpoint_config));
        for expected in [Some("eva@customer.test"), None] {
            let message = change!(shop, test_messages::begin_send(&origin, &id)).unwrap();
            assert_eq!(message.map(|message| message.to).as_deref(), expected);
        }
        let progress = change!(shop, test_messages::latest(&origin)).unwrap();
        assert_eq!(json!(progress)["failure"]["cause"], "no_answer");
    }
}

#[tokio::test]
async fn round_trips_are_limited_to_ten_an_hour_and_deleted_after_a_day() {
    for shop in shops().await {
        let touchpoint_config = shop.test_channel().await;
        for count in 1..=11 {
            assert_eq!(start(&shop, &touchpoint_config).await.is_ok(), count <= 10);
        }
        shop.clock.advance(HOUR_MS);
        start(&shop, &touchpoint_config).await.unwrap();
        shop.clock.advance(DAY_MS);
        test_messages::expire(&shop.store).await.unwrap();
        assert_eq!(shop.rows("round_trip").await, 1);
    }
}

#[tokio::test]
async fn a_connections_log_is_bounded_and_deleted_with_it() {
    for shop in shops().await {
        let change = connections::Change {
            name: "Shop".to_owned(),
            service: Service::Http,
            settings: json!({ "address": "https://shop.test" }).as_object().unwrap().clone(),
            ..connections::Change::default()
        };
        let id = change!(shop, connections::save(DOMAIN, change)).unwrap().id;
        for _ in 0..105 {
            for fault in [None, Some(Cause::Declined.with("422"))] {
                connections::health::note(&shop.store, &id, fault.as_ref()).await.unwrap();
            }
        }
        let log = connections::log(&shop.store, &id).await.unwrap();
        let failures = log.iter().filter(|entry| entry.trace.status == Some(422)).count();
        assert_eq!((failures, log.len()), (100, 101));
        let connection = connections::get(&shop.store, &id).await.unwrap();
        change!(shop, connections::delete(&connection)).unwrap();
        assert_eq!(shop.rows("connection_exchange").await, 0);
    }
}
