//! Runs of flows at their deadlines, and after a restore.

use crate::harness::{DOMAIN, Shop, draft, shops, touchpoint_config};
use channels::Channel;
use channels::incoming::{Amendment, Event, Message, Sender, ThreadKey};
use flows::Flow;
use messages::accounts::cluster_config::{self, Resource};
use messages::content::message::View;
use messages::conversations::threads::Thread;
use messages::conversations::{routing_events, threads};
use messages::delivery::{ingest, sending};
use messages::self_service::flows::{self as stored, Draft, Names};
use messages::self_service::runs;
use messages::sql::Json;
use messages::touchpoints::touchpoint_configs;

const FLOW: &str = r#"{ "name": "Ask", "fallback_queue": "Support", "start": "ask", "steps": [
    { "name": "ask", "kind": "question", "text": "How many?", "expects": "number", "timeout_s": 60,
      "exits": { "answered": "agent", "invalid": "agent", "timeout": "end" } },
    { "name": "agent", "kind": "assign", "priority": 7 },
    { "name": "end", "kind": "close", "text": "Bye" }] }"#;

async fn with_flow(shop: Shop) -> Shop {
    with_flow_of(shop, FLOW).await
}

async fn with_flow_of(mut shop: Shop, file: &str) -> Shop {
    let queue = Resource {
        id: "queue_1_1".into(),
        domain: DOMAIN.into(),
        name: "Support".into(),
        ..Resource::default()
    };
    change!(shop, cluster_config::save(&queue)).unwrap();
    let draft = Draft { draft: Json(Flow::read(file).unwrap()), ..Draft::default() };
    let id = change!(shop, stored::save(DOMAIN, "Ana", draft)).unwrap().id;
    let names = Names::of(&shop.store, DOMAIN, Vec::new()).await.unwrap();
    stored::publish(&shop.store, DOMAIN, &names, "Ana", &id, 1).await.unwrap();
    let mut change = touchpoint_config("touch_1_1", Channel::App);
    change.settings.flow = id;
    shop.app = change!(shop, touchpoint_configs::save(&shop.domain, change)).unwrap();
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
        change!(shop, routing_events::lose(&thread.conversation, shop.store.now() + 1)).unwrap();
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

#[tokio::test]
async fn only_a_message_that_follows_the_sent_question_answers_it() {
    const TWO_QUESTIONS: &str = r#"{ "name": "Ask", "fallback_queue": "Support", "start": "a", "steps": [
        { "name": "a", "kind": "question", "text": "Adults?", "expects": "number", "variable": "a", "tries": 1,
          "exits": { "answered": "b", "invalid": "end", "timeout": "end" } },
        { "name": "b", "kind": "question", "text": "Children?", "expects": "number", "variable": "b", "tries": 1,
          "exits": { "answered": "end", "invalid": "end", "timeout": "end" } },
        { "name": "end", "kind": "close", "text": "{vars.a}+{vars.b}" }] }"#;
    for shop in shops().await {
        let shop = with_flow_of(shop, TWO_QUESTIONS).await;
        let mut change = touchpoint_config("touch_1_2", Channel::Email);
        change.connector = "test".into();
        change.settings.flow = shop.app.settings.flow.clone();
        change.settings.own.insert("server".into(), "https://provider.test".into());
        change.credentials.insert("token".into(), "SECRET".into());
        let line = change!(shop, touchpoint_configs::save(&shop.domain, change)).unwrap();
        let write = async |text: &str, message: Message| {
            shop.clock.advance(2_000);
            let from = Sender { address: "eva".into(), is_verified: true, ..Sender::default() };
            let message = Message {
                id: text.into(),
                text: text.into(),
                from,
                written_at: Some(shop.store.now()),
                ..message
            };
            ingest::take(&shop.store, &line, Event::Message(Box::new(message))).await.unwrap();
            threads::find(&shop.store, &threads::handle(&line.touchpoint, "sender", "eva"))
                .await
                .unwrap()
                .unwrap()
        };
        let send_last = async |thread: Thread, id: &str| {
            change!(shop, sending::record_attempt(&thread, thread.last_number)).unwrap();
            change!(shop, sending::accept(&thread, thread.last_number, &[id.to_owned()])).unwrap();
        };

        let asked = write("Hi", Message::default()).await;
        write("9", Message::default()).await;
        send_last(asked, "adults").await;
        send_last(write("2", Message::default()).await, "children").await;
        write("3", Message { about: "2".into(), amendment: Some(Amendment::Edit), ..Message::default() })
            .await;
        shop.clock.advance(10_000);
        write("4", Message { thread: ThreadKey::References(vec!["adults".into()]), ..Message::default() })
            .await;
        let thread = write("1", Message::default()).await;
        assert_eq!(
            shop.texts(&thread, View::Customer).await,
            ["Hi", "Adults?", "9", "2", "Children?", "3", "4", "Children?", "1", "2+1"]
        );
    }
}
