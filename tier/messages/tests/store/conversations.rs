//! Threads and conversations under races, retries and routing events.

use crate::harness::{ACCOUNT, DOMAIN, NOW, Shop, draft, identity, shops};
use futures::future::{join_all, try_join_all};
use messages::accounts::domains;
use messages::accounts::domains::{EVENTS, Position};
use messages::base::jobs::{self, Limits};
use messages::content::message::View;
use messages::conversations::conversation::{Ending, Stage};
use messages::conversations::outbound::{self, OutboundRequest};
use messages::conversations::routing_events::{self, Arrival, Change, End, Wait};
use messages::conversations::{agent_actions, threads};
use messages::customers::contacts;
use messages::delivery::outbox::Task;
use messages::leases::{self, LEASE_MS};
use messages::lists::conversation_lists::{self, Filter, Scope};
use messages::reporting::legacy_live;
use messages::{ContactId, Error};
use std::time::Duration;
use tokio::time::timeout;

#[tokio::test]
async fn racing_and_repeated_messages_make_one_thread_without_gaps() {
    for shop in shops().await {
        let written =
            join_all((0..40).map(|number| shop.write("one", draft(&(number / 2).to_string())))).await;
        assert_eq!(threads::get(&shop.store, &written[0].id).await.unwrap().last_number, 20);
        assert_eq!(
            join_all(["message", "thread", "contact", "conversation", "job"].map(|table| shop.rows(table)))
                .await,
            [20, 1, 1, 1, 1]
        );
    }
}

#[tokio::test]
async fn a_dropped_transaction_leaves_nothing_and_spares_its_neighbours() {
    for shop in shops().await {
        join_all((0..30).map(async |number| {
            let tx = shop.store.begin().await.unwrap();
            domains::add_account(&tx, &number.to_string(), "").await.unwrap();
            match number % 3 {
                0 => tx.commit().await.unwrap(),
                1 => assert!(tx.any("INSERT INTO account (id) VALUES (NULL)", Vec::new()).await.is_err()),
                _ => {}
            }
        }))
        .await;
        assert_eq!(shop.rows("account").await, 11);
    }
}

#[tokio::test]
async fn a_former_owner_is_refused_but_its_retry_is_recognised() {
    for shop in shops().await {
        let thread = shop.assigned("one", "hello").await;
        let answer =
            async |text| change!(shop, agent_actions::answer(&thread.conversation, "ana", draft(text)));
        let number = answer("in time").await.unwrap();
        shop.decide(&thread, Change::Released, NOW).await;
        assert!(matches!(answer("late").await, Err(Error::Refused { reason: "NOT_OWNER", .. })));
        assert_eq!(answer("in time").await, Ok(number));
    }
}

#[tokio::test]
async fn a_message_that_crosses_the_end_begins_the_next_conversation() {
    for shop in shops().await {
        let first = shop.assigned("one", "hello").await;
        let ended_at = NOW;
        shop.write("one", draft("wait!")).await;
        shop.decide(&first, Change::ContactEnded, ended_at).await;
        let next = threads::get(&shop.store, &first.id).await.unwrap();
        assert_eq!(shop.texts(&next, View::Staff(&next.conversation)).await, ["wait!"]);
        // Even by a clock that is far behind, it moves once.
        shop.decide(&next, Change::ContactEnded, 0).await;
        assert_eq!(shop.rows("conversation").await, 2);
    }
}

#[tokio::test]
async fn an_answered_message_stays_although_the_leaders_clock_is_behind() {
    for shop in shops().await {
        for (handle, last_words, moved) in [("served", None, 0), ("unanswered", Some("wait!"), 1)] {
            let first = shop.assigned(handle, "hello").await;
            shop.write(handle, draft("my parcel")).await;
            change!(shop, agent_actions::answer(&first.conversation, "ana", draft("on its way"))).unwrap();
            if let Some(text) = last_words {
                shop.write(handle, draft(text)).await;
                change!(shop, agent_actions::note(&first.conversation, "Ana", draft("no answer"))).unwrap();
            }
            let before = shop.rows("conversation").await;
            shop.decide(&first, Change::ContactEnded, NOW - 60_000).await;
            assert_eq!(shop.rows("conversation").await, before + moved, "{handle}");
            if let Some(text) = last_words {
                let next = threads::get(&shop.store, &first.id).await.unwrap();
                assert_eq!(shop.texts(&next, View::Staff(&next.conversation)).await, [text]);
            }
        }
    }
}

#[tokio::test]
async fn a_pause_costs_two_calls_which_leave_in_order_and_to_one_taker() {
    for shop in shops().await {
        let thread = shop.assigned("one", "hello").await;
        for (text, silence) in
            [("brief", agent_actions::IDLE_AFTER_MS / 2), ("long", agent_actions::IDLE_AFTER_MS)]
        {
            change!(shop, agent_actions::answer(&thread.conversation, "ana", draft(text))).unwrap();
            agent_actions::mark_idle(&shop.store, NOW + silence).await.unwrap();
            shop.write("one", draft(text)).await;
        }
        for task in [Task::Idle, Task::Wake] {
            let limits = Limits {
                places: 9,
                per_account: 9,
                per_destination: 9,
                lease_ms: 1_000,
                is_throttled: false,
            };
            let take = async || jobs::take::<Task>(&shop.store, "cluster", &limits, &[]).await.unwrap();
            assert_eq!(take().await.len(), 1, "by a taker that dies");
            shop.clock.advance(limits.lease_ms);
            let taken = join_all((0..4).map(|_| take())).await.concat();
            assert_eq!(taken.iter().map(|job| &job.task).collect::<Vec<_>>(), [&task]);
            change!(shop, jobs::finish(&taken[0])).unwrap();
        }
        assert_eq!(shop.rows("job").await, 0);
    }
}

#[tokio::test]
async fn a_former_follower_is_fenced_off() {
    for shop in shops().await {
        let take = async || leases::take::<Position>(&shop.store, EVENTS, DOMAIN).await.unwrap();
        let advance = async |lease: &leases::Lease, next| {
            let tx = shop.store.begin().await.unwrap();
            lease.advance(&tx, &Position::from((u64::MAX, next)), 0).await?;
            tx.commit().await
        };
        let (one, first) = take().await.unwrap();
        assert_eq!(first, Position::default());
        advance(&one, 7).await.unwrap();
        assert!(take().await.is_none());
        one.release(&shop.store).await.unwrap();
        let (two, position) = take().await.unwrap();
        assert_eq!(position, (u64::MAX, 7).into());
        assert!(advance(&one, 8).await.is_err());

        shop.clock.advance(LEASE_MS);
        assert!(take().await.is_none());
        shop.clock.advance(1);
        assert!(take().await.is_some() && advance(&two, 8).await.is_err());
    }
}

#[tokio::test]
async fn a_lease_is_renewed_while_all_connections_are_busy() {
    const CONNECTIONS: usize = 14;
    let Some(shop) = Shop::on_postgres().await else { return };
    let take = async || leases::take::<Position>(&shop.store, EVENTS, DOMAIN).await.unwrap();
    let (lease, position) = take().await.unwrap();
    let busy = try_join_all((0..CONNECTIONS).map(|_| shop.store.begin())).await.unwrap();
    let one_more = timeout(Duration::from_millis(200), shop.store.begin()).await;
    assert!(one_more.is_err(), "the pool has more than {CONNECTIONS} connections");

    shop.clock.advance(LEASE_MS);
    lease.renew(&shop.store, &position).await.unwrap();
    drop(busy);
    shop.clock.advance(LEASE_MS);
    assert!(take().await.is_none());
}

#[tokio::test]
async fn each_segment_counts_in_its_queue() {
    for shop in shops().await {
        let thread = shop.write("one", draft("hello")).await;
        let wait = |queue: &str| {
            Change::Waiting(Wait { stage: Stage::Queued, queues: vec![queue.into()], ..Wait::default() })
        };
        let left = Change::Ended(End { ending: Ending::Abandoned, ..End::default() });
        for (at, change) in [
            (0, wait("a")),
            (5, wait("a")),
            (20, Change::Assigned("ana".into())),
            (50, Change::Released),
            (50, wait("b")),
            (90, left),
        ] {
            shop.decide(&thread, change, at).await;
        }
        let figures = legacy_live::since(&shop.store, DOMAIN, 0).await.unwrap();
        let figures: Vec<_> = figures
            .iter()
            .map(|of| (of.arrived, of.answered, of.abandoned, of.mean_wait, of.mean_handling))
            .collect();
        assert_eq!(figures, [(1, 1, 0, Some(20), Some(30)), (1, 0, 1, None, None)]);
    }
}

#[tokio::test]
async fn calls_of_another_service_are_listed_page_by_page_under_one_contact() {
    for shop in shops().await {
        for number in 0..130 {
            let customer = ["+34600111222", "0034 600 111 222"][number % 2].into();
            let call = Arrival { routing: format!("conv_1_{number}"), customer, ..Arrival::default() };
            change!(shop, routing_events::arrive(&shop.domain, &call, 5)).unwrap();
        }
        assert_eq!(shop.rows("contact").await, 1);
        let filter = Filter { search: "111 222".into(), newest_first: true, ..Filter::default() };
        let first = conversation_lists::page(&shop.store, Scope::Live(DOMAIN), &filter).await.unwrap();
        let second = conversation_lists::page(
            &shop.store,
            Scope::Live(DOMAIN),
            &Filter { after: first.next, ..filter },
        )
        .await
        .unwrap();
        let listed = first.rows.into_iter().chain(second.rows).map(|row| row.conversation.routing);
        assert!(listed.eq((0..130).rev().map(|number| format!("conv_1_{number}"))) && second.next.is_none());
    }
}

#[tokio::test]
async fn the_last_domain_counts_regardless_of_the_order_of_arrivals() {
    for shop in shops().await {
        for order in [[0, 1, 2], [0, 2, 1], [1, 0, 2], [2, 1, 0]] {
            let thread = shop.write(&format!("{order:?}"), draft("hello")).await;
            for hop in order {
                let domain = domains::Domain { id: format!("dom_{}", hop + 1), ..shop.domain.clone() };
                let (reference, customer) = (thread.conversation.clone(), thread.contact.to_string());
                let arrival =
                    Arrival { routing: messages::new_id(), reference, customer, hop, ..Arrival::default() };
                change!(shop, routing_events::arrive(&domain, &arrival, 0)).unwrap();
            }
        }
        assert_eq!(
            (shop.rows("conversation").await, shop.rows("conversation WHERE domain = 'dom_3'").await),
            (4, 4)
        );
    }
}

#[tokio::test]
async fn outbound_conversations_keep_their_subjects_and_guess_no_customer() {
    for shop in shops().await {
        let contact =
            async |ids: &[&str]| change!(shop, contacts::resolve(ACCOUNT, &identity("Name", ids))).unwrap();
        let begin = async |root: &ContactId, subject: &str| {
            let opening = OutboundRequest {
                contact: root.clone(),
                subject: subject.into(),
                desk: ("ana".into(), 1),
                ..OutboundRequest::default()
            };
            change!(shop, outbound::begin(&shop.app, opening))
        };
        assert!(matches!(begin(&contact(&["x", "y"]).await, "").await, Err(Error::Conflict(_))));
        let (known, caller) = (contact(&["C-1"]).await, contact(&["600111222"]).await);
        let first = begin(&known, "first").await.unwrap();
        change!(shop, routing_events::apply(&first.id, Change::Ended(End::default()), NOW)).unwrap();
        change!(shop, contacts::merge(&caller, &known, contacts::Authority::Agent)).unwrap();
        for (conversation, subject) in [(begin(&known, "second").await.unwrap(), "second"), (first, "first")]
        {
            let details = conversation_lists::summary(&shop.store, &conversation.id).await.unwrap().details;
            assert_eq!((details.subject.as_str(), details.customer_id.as_str()), (subject, "C-1"));
        }
    }
}

#[tokio::test]
async fn the_lag_is_that_of_the_last_events_or_the_time_without_a_follower() {
    for shop in shops().await {
        let (lease, position) = leases::take::<Position>(&shop.store, EVENTS, DOMAIN).await.unwrap().unwrap();
        let tx = shop.store.begin().await.unwrap();
        lease.advance(&tx, &position, 600_000).await.unwrap();
        tx.commit().await.unwrap();
        assert_eq!(leases::lag(&shop.store, EVENTS, Some(DOMAIN)).await, Ok(600_000));
        assert_eq!(leases::lag(&shop.store, EVENTS, Some("dom_2")).await, Ok(0));
        shop.clock.advance(LEASE_MS + messages::DAY_MS);
        assert_eq!(leases::lag(&shop.store, EVENTS, None).await, Ok(messages::DAY_MS));
    }
}
