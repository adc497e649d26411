//! The facts of flows, bots, deliveries and ratings, from the store's own functions.

use crate::harness::{DOMAIN, Shop, draft, shops, touchpoint_config};
use crate::support::{end, lines, query, wait};
use channels::Channel;
use channels::incoming::{Event, Message, Sender};
use messages::conversations::agent_actions;
use messages::conversations::conversation::Ending;
use messages::conversations::ratings::{self, Rating};
use messages::conversations::routing_events::Change;
use messages::conversations::threads::{self, Thread};
use messages::delivery::delivery_status::State;
use messages::delivery::{ingest, sending};
use messages::maintenance::erasure;
use messages::self_service::bots::{self, Bot};
use messages::self_service::flows::{self, Draft, Names};
use messages::self_service::runs;
use messages::sql::Json;
use messages::touchpoints::rating_settings::Survey;
use messages::touchpoints::touchpoint_configs;
use outside::Cause;
use reports::Dimension;
use reports::Measure::*;
use serde_json::{Value, json};

impl Shop {
    async fn start_with_bot(&mut self) {
        self.add_queue("a").await;
        change!(self, bots::save(DOMAIN, Bot { name: "Spoke".into(), ..Bot::default() })).unwrap();
        let flow = json!({ "name": "Help", "fallback_queue": "A", "start": "bot", "steps": [
            { "name": "bot", "kind": "bot", "bot": "Spoke", "timeout_s": 60,
              "exits": { "solved": "end", "hand_over": "agent", "silence": "end" } },
            { "name": "agent", "kind": "assign" },
            { "name": "end", "kind": "close", "text": "Bye" }] });
        let draft = Draft { draft: Json(serde_json::from_value(flow).unwrap()), ..Draft::default() };
        let id = change!(self, flows::save(DOMAIN, "Ana", draft)).unwrap().id;
        let names = Names::of(&self.store, DOMAIN, Vec::new()).await.unwrap();
        assert!(flows::publish(&self.store, DOMAIN, &names, "Ana", &id, 1).await.unwrap().number.is_some());
        let mut change = touchpoint_config("touch_1_1", Channel::App);
        change.settings.flow = id;
        self.app = change!(self, touchpoint_configs::save(&self.domain, change)).unwrap();
    }

    async fn end_turn(&self, thread: &Thread, result: Value) {
        let result = serde_json::from_value(result).unwrap();
        assert_eq!(change!(self, runs::answer(&thread.conversation, 1, result)), Ok(true));
    }
}

#[tokio::test]
async fn a_bot_solves_hands_over_is_left_or_fails() {
    for mut shop in shops().await {
        shop.start_with_bot().await;
        let mut threads = Vec::new();
        for handle in ["solved", "handed over", "left", "failed"] {
            threads.push(shop.write(handle, draft("Hi")).await);
        }
        assert_eq!(shop.totals(&[Runs, BotTalks, FlowMeanMs]).await, "4 0 -");
        shop.at(2);
        for (thread, next) in threads.iter().zip(["close", "hand_over", "continue"]) {
            shop.end_turn(thread, json!({ "bot": { "messages": [{ "text": "So" }], "next": next } })).await;
        }
        shop.end_turn(&threads[3], json!({ "failure": "down" })).await;
        shop.decide(&threads[1], wait("a", Default::default()), shop.at(2)).await;
        shop.decide(&threads[1], Change::Assigned("ana".into()), shop.at(30)).await;
        shop.at(62);
        runs::wake_due(&shop.store).await.unwrap();
        change!(shop, erasure::erase(&threads[0].contact)).unwrap();

        assert_eq!(
            shop.totals(&[BotSolved, BotHandedOver, BotLeft, BotFailed, BotMeanMs]).await,
            "1 1 1 1 17000"
        );
        assert_eq!(
            shop.totals(&[Runs, RunsClosed, RunsAssigned, RunsFallback, FlowMeanMs]).await,
            "4 2 1 1 17000"
        );
        assert_eq!(lines(&shop.ask(&query(&[Runs], &[Dimension::Queue])).await), ["a: 1", ": 3"]);
        let by_bot = shop.ask(&query(&[BotTalks], &[Dimension::Flow, Dimension::Bot])).await;
        assert_eq!(by_bot.rows[0].keys.iter().map(|key| &key.name).collect::<Vec<_>>(), ["Help", "Spoke"]);
        shop.assert_aggregates_equal_rebuilt_ones().await;
    }
}

#[tokio::test]
async fn a_delivery_counts_as_failed_until_it_is_sent_again() {
    for shop in shops().await {
        let mut change = touchpoint_config("touch_1_2", Channel::Email);
        change.connector = "test".into();
        change.settings.own.insert("server".into(), "https://provider.test".into());
        change.credentials.insert("token".into(), "SECRET".into());
        let line = change!(shop, touchpoint_configs::save(&shop.domain, change)).unwrap();
        let from = Sender { address: "eva".into(), is_verified: true, ..Sender::default() };
        let message = Event::Message(Box::new(Message { from, ..Message::default() }));
        ingest::take(&shop.store, &line, message).await.unwrap();
        let thread = threads::find(&shop.store, &threads::handle("touch_1_2", "sender", "eva"))
            .await
            .unwrap()
            .unwrap();
        shop.decide(&thread, Change::Assigned("ana".into()), shop.at(0)).await;
        let number = change!(shop, agent_actions::answer(&thread.conversation, "ana", draft("one"))).unwrap();
        change!(shop, agent_actions::answer(&thread.conversation, "ana", draft("two"))).unwrap();
        assert_eq!(shop.totals(&[Deliveries, FailedDeliveries]).await, "2 0");

        shop.at(7_200);
        change!(shop, sending::refuse(&thread, number, State::Failed, &Cause::Filtered.with(""))).unwrap();
        assert_eq!(lines(&shop.ask(&query(&[FailedDeliveries], &[Dimension::Cause])).await), ["filtered: 1"]);
        assert_eq!(shop.totals(&[FailureRate]).await, "0.5");
        change!(shop, sending::record_attempt(&thread, number)).unwrap();
        assert_eq!(shop.totals(&[Deliveries, FailedDeliveries]).await, "2 0");
    }
}

#[tokio::test]
async fn the_response_rate_counts_a_late_rating_at_its_question() {
    let shop = Shop::on_sqlite().await;
    let mut change = touchpoint_config("touch_1_1", Channel::App);
    change.settings.rating = Some(Survey::default());
    change!(shop, touchpoint_configs::save(&shop.domain, change)).unwrap();
    let mut threads = Vec::new();
    for handle in ["one", "two", "three", "four"] {
        let thread = shop.assigned(handle, "hello").await;
        change!(shop, agent_actions::answer(&thread.conversation, "ana", draft("yes"))).unwrap();
        shop.decide(&thread, end(Ending::Completed), shop.store.now()).await;
        threads.push(thread);
    }
    for (thread, (score, seconds)) in threads.iter().zip([(4, 0), (3, 0), (1, 86_400)]) {
        shop.at(seconds);
        shop.totals(&[Ratings]).await;
        change!(shop, ratings::give(thread, Rating::new(score, "").unwrap())).unwrap();
    }
    change!(shop, erasure::erase(&threads[0].contact)).unwrap();
    let measures = [Ratings, RatingMean, Satisfaction, RatingRequests, ResponseRate];
    assert_eq!(shop.totals(&measures).await, "2 3.5 0.5 4 0.75");
}
