//! The stored state of calls, from their start to their retention.

use crate::harness::{NOW, Shop, draft, shops, touchpoint_config};
use channels::Channel;
use channels::voice::{ChosenBy, Dialable, Settings};
use futures::future::try_join_all;
use messages::accounts::daily_limits::{self, Kind, Limit};
use messages::automations::connections;
use messages::content::message::{self, View};
use messages::conversations::conversation::{self, Conversation, Ending};
use messages::conversations::routing_events::{self, Arrival, Change};
use messages::conversations::{agent_actions, snoozes, threads};
use messages::customers::contact_access::ContactAccess;
use messages::lists::conversation_lists;
use messages::maintenance::erasure;
use messages::touchpoints::touchpoint_configs::{self, TouchpointConfig};
use messages::voice::calls::{self, Decision, End, Incoming, Outcome, Outgoing, Progress, Side, State};
use messages::{Error, leases, transact};

const LINE: &str = "touch_1_2";
const NUMBER: &str = "+34600111222";

async fn line(shop: &Shop) -> TouchpointConfig {
    save_line(shop, true).await
}

async fn save_line(shop: &Shop, is_enabled: bool) -> TouchpointConfig {
    let mut change = touchpoint_configs::Change {
        connector: "simulated_phone".into(),
        ..touchpoint_config(LINE, Channel::Voice)
    };
    change.settings.own.insert("is_enabled".into(), is_enabled.into());
    change.settings.own.insert("prefixes".into(), vec!["+346"].into());
    change!(shop, touchpoint_configs::save(&shop.domain, change)).unwrap()
}

fn dialable(number: &str) -> Dialable {
    let mut settings = Settings::default();
    settings.prefixes.push("+346".into());
    settings.permit(number, ChosenBy::Agent).unwrap()
}

fn incoming(key: &str, number: &str) -> Incoming {
    Incoming { key: key.into(), number: number.into(), dialled: "900".into(), ..Incoming::default() }
}

/// The cluster has it, by the store's id.
async fn route(shop: &Shop, call: &Conversation) {
    let arrival = Arrival {
        routing: call.id.to_string(),
        reference: call.id.clone(),
        customer: call.contact.to_string(),
        ..Arrival::default()
    };
    change!(shop, routing_events::arrive(&shop.domain, &arrival, shop.store.now())).unwrap();
}

async fn waiting(shop: &Shop, line: &TouchpointConfig, key: &str) -> Conversation {
    let call = change!(shop, calls::arrive(line, incoming(key, NUMBER), "first")).unwrap();
    route(shop, &call).await;
    call
}

async fn decide(shop: &Shop, call: &Conversation, change: Change) {
    change!(shop, routing_events::apply(&call.id, change, shop.store.now())).unwrap();
}

async fn complete(shop: &Shop, call: &Conversation) {
    decide(
        shop,
        call,
        Change::Ended(routing_events::End { ending: Ending::Completed, ..Default::default() }),
    )
    .await;
}

/// Reports a state at this many seconds after the test's start.
async fn report_at(shop: &Shop, seconds: i64, call: &Conversation, progress: Progress) {
    shop.clock.advance(NOW + seconds * 1_000 - shop.store.now());
    change!(shop, calls::report(&call.id, progress)).unwrap();
}

#[tokio::test]
async fn a_number_finds_its_contact_but_does_not_verify_it() {
    for shop in shops().await {
        let line = line(&shop).await;
        let headers = vec![("X-Menu-Choice".into(), "2\r\nX-Other: 1".into())];
        let first = Incoming { name: "Rosa".into(), headers, ..incoming("a", "0034600111222") };
        let call = change!(shop, calls::arrive(&line, first.clone(), "first")).unwrap();
        assert_eq!(change!(shop, calls::arrive(&line, first, "first")).unwrap().id, call.id);
        let summary = conversation_lists::summary(&shop.store, &call.id).await.unwrap();
        assert_eq!(
            [&summary.number, &summary.labels.name, &summary.unverified_name],
            [NUMBER, NUMBER, "Rosa"]
        );
        assert_eq!(
            [&summary.details.data["menu_choice"], &summary.details.data["dialled"]],
            ["2 X-Other: 1", "900"]
        );
        assert!(connections::verified(&shop.store, &call).await.unwrap().phones.is_empty());

        let second = change!(shop, calls::arrive(&line, incoming("b", "34600111222"), "first")).unwrap();
        assert!(second.contact == call.contact && second.thread != call.thread);
        for (call, agent, is_open) in [(&call, "ana", true), (&second, "ben", false)] {
            route(&shop, call).await;
            decide(&shop, call, Change::Assigned(agent.into())).await;
            let reach = ContactAccess::of(&shop.store, agent, &call.contact).await.unwrap();
            assert_eq!(
                [reach.holds(), reach.verifies(call), reach.may_change()],
                [true, is_open, is_open],
                "{agent}"
            );
        }
        let withheld = change!(shop, calls::arrive(&line, incoming("c", ""), "first")).unwrap();
        let another = change!(shop, calls::arrive(&line, incoming("d", ""), "first")).unwrap();
        assert_ne!(withheld.contact, another.contact);

        change!(shop, agent_actions::block(&call.id, 0, "Sue")).unwrap();
        let refusal = change!(shop, calls::arrive(&line, incoming("e", NUMBER), "first"));
        assert!(matches!(refusal, Err(Error::Refused { reason: "CONTACT_BLOCKED", .. })));
    }
}

#[tokio::test]
async fn calls_arrive_without_taking_turns_at_their_account() {
    for shop in shops().await {
        let (line, without_locks) = (line(&shop).await, shop.store.may_lock(false));
        let arrive = async |key: String, number: String| {
            transact!(without_locks, |tx| calls::arrive(tx, &line, incoming(&key, &number), "first").await)
                .await
        };
        let new_callers = (0..20).map(|count| arrive(count.to_string(), format!("+346001110{count:02}")));
        let first_calls = try_join_all(new_callers).await.unwrap();
        let known = arrive("known".into(), "+34600111000".into()).await.unwrap();
        assert_eq!(known.contact, first_calls[0].contact);
        let repeated = arrive("known".into(), "+34600111000".into()).await.unwrap();
        assert_eq!(repeated.id, known.id);
        arrive("withheld".into(), String::new()).await.unwrap();

        let sql = "SELECT holder, has_new_contact, COUNT(*) FROM call GROUP BY 1, 2 ORDER BY 2";
        assert_eq!(shop.lines(sql).await, ["first 0 1", "first 1 21"]);
    }
}

#[tokio::test]
async fn simultaneous_first_calls_of_a_number_share_one_contact() {
    for shop in shops().await {
        let line = line(&shop).await;
        let arrive = async |key| {
            transact!(shop.store, |tx| calls::arrive(tx, &line, incoming(key, NUMBER), "first").await).await
        };
        try_join_all(["a", "b", "c", "d"].map(arrive)).await.unwrap();
        assert_eq!([shop.rows("call").await, shop.rows("contact").await], [4, 1]);
    }
}

#[tokio::test]
async fn each_segment_has_its_own_talk_and_hold_time() {
    for shop in shops().await {
        let call = waiting(&shop, &line(&shop).await, "a").await;
        decide(&shop, &call, Change::Assigned("ana".into())).await;
        report_at(&shop, 2, &call, Progress::Talking("ana".into())).await;
        assert!(change!(shop, agent_actions::answer(&call.id, "ana", draft("Hello"))).is_err());
        assert!(change!(shop, snoozes::set(&call.id, "ana", Some(NOW + 60_000))).is_err());
        assert!(change!(shop, calls::hold(&call.id, "ben", true)).is_err());
        change!(shop, calls::hold(&call.id, "ana", true)).unwrap();
        report_at(&shop, 12, &call, Progress::Held).await;
        report_at(&shop, 17, &call, Progress::Held).await;

        decide(&shop, &call, Change::Released).await;
        decide(&shop, &call, Change::Assigned("ben".into())).await;
        assert!(!calls::get(&shop.store, &call.id).await.unwrap().is_held);
        report_at(&shop, 17, &call, Progress::Talking("ben".into())).await;
        let end = End { outcome: Outcome::Completed, by: Side::Customer, at: NOW + 37_000 };
        change!(shop, calls::end(&call.id, end)).unwrap();
        complete(&shop, &call).await;
        assert_eq!(
            shop.lines("SELECT agent, talk_ms, hold_ms, outcome FROM leg ORDER BY part").await,
            ["ana 10000 5000 transferred", "ben 20000 0 completed"]
        );
        let thread = threads::get(&shop.store, &call.thread).await.unwrap();
        assert_eq!(message::after(&shop.store, &thread, View::Customer, 0).await.unwrap(), []);

        change!(shop, erasure::erase(&call.contact)).unwrap();
        assert_eq!([shop.rows("call").await, shop.rows("leg").await], [0, 2]);
    }
}

#[tokio::test]
async fn retention_takes_an_ended_call_and_leaves_a_live_one() {
    for shop in shops().await {
        let line = line(&shop).await;
        let (ended, live) = (waiting(&shop, &line, "a").await, waiting(&shop, &line, "b").await);
        let end = End { outcome: Outcome::Abandoned, by: Side::Customer, at: NOW };
        change!(shop, calls::end(&ended.id, end)).unwrap();
        complete(&shop, &ended).await;

        erasure::expire(&shop.store, &shop.domain.id, i64::MAX).await.unwrap();
        assert_eq!(shop.lines("SELECT conversation FROM call").await, [live.id.to_string()]);
        assert_eq!(shop.rows("thread").await, 1);
        assert_eq!(shop.lines("SELECT conversation FROM leg").await, [ended.id.to_string()]);
    }
}

#[tokio::test]
async fn a_double_click_makes_one_call_and_its_segment_has_the_outcome() {
    for shop in shops().await {
        let line = line(&shop).await;
        let chat = shop.assigned("rosa", "Call me").await;
        let former = conversation::get(&shop.store, &chat.conversation).await.unwrap();
        let to = |number: &str| Outgoing {
            contact: chat.contact.clone(),
            number: dialable(number),
            caller_id: String::new(),
            desk: ("ana".into(), 1),
            continues: Some(former.clone()),
        };
        let call = change!(shop, calls::begin_outbound(&line, to(NUMBER))).unwrap().conversation;
        let again = change!(shop, calls::begin_outbound(&line, to(NUMBER))).unwrap();
        assert!(again.conversation.id == call.id && !again.is_new);
        assert!(change!(shop, calls::begin_outbound(&line, to("+34600111333"))).is_err());
        assert_eq!(calls::unheld(&shop.store, LINE).await.unwrap(), std::slice::from_ref(&call.id));

        route(&shop, &call).await;
        decide(&shop, &call, Change::Assigned("ana".into())).await;
        change!(shop, calls::end(&call.id, End::by_system(Outcome::Busy, NOW))).unwrap();
        complete(&shop, &call).await;
        assert_eq!(shop.lines("SELECT outcome, talk_ms FROM leg WHERE channel = 'voice'").await, ["busy -"]);
        let follow_ups = calls::follow_ups(&shop.store, &former).await.unwrap();
        assert_eq!(follow_ups[0].call.as_ref().unwrap().outcome, Outcome::Busy);
        assert!(threads::get(&shop.store, &chat.id).await.unwrap().open);
    }
}

#[tokio::test]
async fn a_call_ends_with_its_switchboard_and_a_callback_outlives_it() {
    for shop in shops().await {
        let line = line(&shop).await;
        let (plain, booked) = (waiting(&shop, &line, "a").await, waiting(&shop, &line, "b").await);
        let lost = waiting(&shop, &line, "c").await;
        change!(shop, routing_events::lose(&lost.id, NOW)).unwrap();
        assert_eq!(shop.rows("conversation").await, 3);
        change!(shop, calls::follow(&booked.id, Decision::Booked(String::new()))).unwrap();
        let hung_up = End { outcome: Outcome::Abandoned, by: Side::Customer, at: NOW };
        change!(shop, calls::end(&booked.id, hung_up)).unwrap();

        assert_eq!(calls::interrupt_orphans(&shop.store, LINE, "first").await, Ok(0));
        assert_eq!(calls::interrupt_orphans(&shop.store, LINE, "second").await, Ok(1));
        for ended in [&plain, &lost] {
            assert_eq!(calls::get(&shop.store, &ended.id).await.unwrap().outcome, Outcome::Interrupted);
        }
        assert_eq!(calls::unheld(&shop.store, LINE).await.unwrap(), []);
        let offer = messages::reporting::facts::offers::Offer {
            id: "offer_1_1".into(),
            agent: "ana".into(),
            queue: None,
        };
        decide(&shop, &booked, Change::Offered(offer)).await;
        assert_eq!(calls::unheld(&shop.store, LINE).await.unwrap(), std::slice::from_ref(&booked.id));

        waiting(&shop, &line, "d").await;
        leases::take::<()>(&shop.store, touchpoint_configs::SWITCHBOARDS, LINE).await.unwrap().unwrap();
        shop.clock.advance(16_000);
        assert_eq!(calls::interrupt_unowned(&shop.store).await, Ok(0));
        shop.clock.advance(5_000);
        assert_eq!(calls::interrupt_unowned(&shop.store).await, Ok(1));
        assert_eq!(calls::get(&shop.store, &booked.id).await.unwrap().state, State::Waiting);
        save_line(&shop, false).await;
        assert_eq!(calls::interrupt_unowned(&shop.store).await, Ok(1));
        assert_eq!(calls::get(&shop.store, &booked.id).await.unwrap().outcome, Outcome::Failed);
    }
}

fn total_of(kind: Kind, total: i64) -> daily_limits::Change {
    daily_limits::Change { id: LINE.into(), kind, limit: Limit { total: Some(total), per_customer: None } }
}

#[tokio::test]
async fn outgoing_minutes_count_at_the_end_of_a_call_and_stop_the_next() {
    for shop in shops().await {
        let line = line(&shop).await;
        change!(shop, daily_limits::save(&shop.domain.id, total_of(Kind::CallMinutes, 2))).unwrap();
        let inbound = waiting(&shop, &line, "a").await;
        let by = |agent: &str| Outgoing {
            contact: inbound.contact.clone(),
            number: dialable(NUMBER),
            caller_id: String::new(),
            desk: (agent.into(), 1),
            continues: None,
        };
        let outbound = change!(shop, calls::begin_outbound(&line, by("ana"))).unwrap().conversation;
        route(&shop, &outbound).await;
        for (call, agent) in [(&outbound, "ana"), (&inbound, "ben")] {
            decide(&shop, call, Change::Assigned(agent.into())).await;
            report_at(&shop, 10, call, Progress::Talking(agent.into())).await;
        }
        for call in [&outbound, &inbound] {
            let end = End { outcome: Outcome::Completed, by: Side::Customer, at: NOW + 131_000 };
            change!(shop, calls::end(&call.id, end)).unwrap();
            complete(&shop, call).await;
        }
        assert_eq!(shop.lines("SELECT used FROM daily_limit WHERE kind = 'call_minutes'").await, ["3"]);
        assert_eq!(daily_limits::reached(&shop.store).await.unwrap(), [LINE]);
        assert!(change!(shop, calls::begin_outbound(&line, by("eva"))).is_err());
        waiting(&shop, &line, "b").await;

        change!(shop, daily_limits::save(&shop.domain.id, total_of(Kind::CallMinutes, 4))).unwrap();
        change!(shop, calls::begin_outbound(&line, by("eva"))).unwrap();
    }
}
