//! Runs of flows at their deadlines, and after a restore.

use crate::harness::{DOMAIN, Shop, draft, entrance, shops};
use channels::Channel;
use flows::Flow;
use messages::flows::{self as stored, Draft, Names};
use messages::message::View;
use messages::resources::{self, Resource};
use messages::sql::Json;
use messages::threads::Thread;
use messages::{entrances, routing, runs};

const FLOW: &str = r#"{ "name": "Ask", "fallback_queue": "Support", "start": "ask", "steps": [
    { "name": "ask", "kind": "question", "text": "How many?", "expects": "number", "timeout_s": 60,
      "exits": { "answered": "agent", "invalid": "agent", "timeout": "end" } },
    { "name": "agent", "kind": "assign", "priority": 7 },
    { "name": "end", "kind": "close", "text": "Bye" }] }"#;

async fn with_flow(mut shop: Shop) -> Shop {
    let queue = Resource {
        id: "queue_1_1".into(),
        domain: DOMAIN.into(),
        name: "Support".into(),
        ..Resource::default()
    };
    change!(shop, resources::save(&queue)).unwrap();
    let draft = Draft { draft: Json(Flow::read(FLOW).unwrap()), ..Draft::default() };
    let id = change!(shop, stored::save(DOMAIN, "Ana", draft)).unwrap().id;
    let names = Names::of(&shop.store, DOMAIN, Vec::new()).await.unwrap();
    stored::publish(&shop.store, DOMAIN, &names, "Ana", &id, 1).await.unwrap();
    let mut change = entrance("touch_1_1", Channel::App);
    change.settings.flow = id;
    shop.app = change!(shop, entrances::save(&shop.domain, change)).unwrap();
    shop
}

async fn wake_after(shop: &Shop, ms: i64, thread: &Thread) -> Vec<String> {
    shop.clock.advance(ms);
    runs::wake_due(&shop.store).await.unwrap();
    shop.texts(thread, View::Customer).await
}

#[tokio::test]
async fn a_deadline_passes_once_and_not_for_a_conversation_that_the_cluster_has() {
    for shop in shops().await {
        let shop = with_flow(shop).await;
        let silent = shop.write("silent", draft("Hi")).await;
        // As after a restore of the store: the cluster has a conversation that is still in its flow here.
        let restored = shop.assigned("restored", "Hi").await;
        assert_eq!(wake_after(&shop, 59_999, &silent).await, ["Hi", "How many?"]);
        for _ in 0..2 {
            assert_eq!(wake_after(&shop, 1, &silent).await, ["Hi", "How many?", "Bye"]);
        }
        assert_eq!(shop.texts(&restored, View::Customer).await, ["Hi", "How many?"]);
        assert_eq!(shop.lines("SELECT stage FROM conversation ORDER BY stage").await, ["assigned", "ended"]);
        assert_eq!(shop.rows("leg").await, 1);
    }
}

#[tokio::test]
async fn a_conversation_that_the_cluster_has_lost_keeps_its_route_and_is_not_asked_again() {
    for shop in shops().await {
        let shop = with_flow(shop).await;
        shop.write("eva", draft("Hi")).await;
        let thread = shop.assigned("eva", "3").await;
        change!(shop, routing::lose(&thread.conversation, shop.store.now() + 1)).unwrap();
        assert_eq!(wake_after(&shop, 600_000, &thread).await, ["Hi", "How many?", "3"]);
        let starts = shop.lines("SELECT task FROM job WHERE kind = 'start'").await;
        assert!(starts.len() == 1 && starts[0].contains(r#""priority":7"#), "{starts:?}");
    }
}

#[tokio::test]
async fn a_run_whose_state_or_version_is_gone_reaches_an_agent() {
    for damage in ["UPDATE run SET state = (SELECT details FROM thread)", "UPDATE run SET version = 'gone'"] {
        let shop = with_flow(Shop::on_sqlite().await).await;
        let thread = shop.write("eva", draft("Hi")).await;
        shop.store.write(damage, Vec::new()).await.unwrap();
        wake_after(&shop, 60_000, &thread).await;
        assert_eq!(
            shop.lines("SELECT stage, kind FROM conversation, job").await,
            ["starting start"],
            "{damage}"
        );
    }
}
