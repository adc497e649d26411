//! The pages and counts of inboxes.

use crate::harness::{ACCOUNT, DOMAIN, NOW, Shop, draft, shops};
use channels::Channel;
use messages::Store;
use messages::base::limits::PAGE;
use messages::cases::lists::{self, CaseFilter, CaseOrder, Visibility};
use messages::conversations::agent_actions;
use messages::conversations::conversation::Stage;
use messages::conversations::routing_events::{self, Arrival, Change, End, Wait};
use messages::lists::conversation_lists::{self, Filter, Scope, Summary};
use proptest::prelude::*;
use proptest::strategy::ValueTree;
use proptest::test_runner::TestRunner;

const QUEUES: [&str; 3] = ["a", "b", "c"];

pub fn wait(stage: Stage, queues: &[&str]) -> Change {
    Change::Waiting(Wait {
        stage,
        queues: queues.iter().map(|queue| (*queue).into()).collect(),
        ..Wait::default()
    })
}

/// All pages of a list.
pub async fn whole(db: &Store, scope: Scope<'_>, filter: &Filter) -> Vec<Summary> {
    let (mut rows, mut filter) = (Vec::new(), filter.clone());
    loop {
        let page = conversation_lists::page(db, scope, &filter).await.unwrap();
        rows.extend(page.rows);
        if page.next.is_none() {
            return rows;
        }
        filter.after = page.next;
    }
}

fn change() -> impl Strategy<Value = Change> {
    let queues = || prop::sample::subsequence(&QUEUES[..], 1..=3).prop_shuffle();
    prop_oneof![
        12 => queues().prop_map(|queues| wait(Stage::Inbox, &queues)),
        1 => queues().prop_map(|queues| wait(Stage::Queued, &queues)),
        1 => Just(Change::Assigned("ana".into())),
        1 => Just(Change::Priority(9)),
        1 => Just(Change::Ended(End::default())),
    ]
}

impl Shop {
    /// Conversations that go through random changes; many start in the same millisecond.
    async fn random_backlog(&self) {
        let lives = prop::collection::vec(prop::collection::vec(change(), 1..4), 2 * PAGE);
        let lives = lives.new_tree(&mut TestRunner::deterministic()).unwrap().current();
        let mut tx = self.store.begin().await.unwrap();
        for (number, changes) in lives.into_iter().enumerate() {
            let arrival = Arrival {
                routing: format!("conv_1_{number}"),
                channel: [Channel::Sms, Channel::Email][number % 2],
                touchpoint: format!("touch_1_{}", 2 + number % 3),
                ..Arrival::default()
            };
            routing_events::arrive(&mut tx, &self.domain, &arrival, number as i64 % 17).await.unwrap();
            for change in changes {
                routing_events::follow(&mut tx, &arrival.routing, change, NOW).await.unwrap();
            }
        }
        tx.commit().await.unwrap();
    }
}

#[tokio::test]
async fn pages_and_counts_agree_with_the_list_of_all_live_conversations() {
    let filters = [
        Filter::default(),
        Filter { newest_first: true, ..Filter::default() },
        Filter { queue: "b".into(), ..Filter::default() },
        Filter { channel: "sms".into(), touchpoint: "touch_1_3".into(), ..Filter::default() },
        Filter { from: Some(5), ..Filter::default() },
    ];
    for shop in shops().await {
        shop.random_backlog().await;
        let mut longest = 0;
        for filter in &filters {
            let live = whole(&shop.store, Scope::Live(DOMAIN), filter).await;
            for own in [&[][..], &["a"], &["c", "b"], &QUEUES] {
                let own: Vec<String> = own.iter().map(|queue| (*queue).into()).collect();
                let mut expected = live.clone();
                expected.retain(|Summary { conversation, .. }| {
                    conversation.stage == Stage::Inbox
                        && conversation.queues.iter().any(|queue| own.contains(queue))
                });
                let scope = Scope::Inbox(DOMAIN, &own);
                assert!(whole(&shop.store, scope, filter).await == expected, "{own:?} {filter:?}");
                assert_eq!(
                    conversation_lists::count(&shop.store, scope, filter).await,
                    Ok(expected.len() as i64)
                );
                longest = longest.max(expected.len());
            }
        }
        assert!(longest > PAGE);
        compare_with_lists_of_cases(&shop).await;
    }
}

/// The desk's inbox has the rows, the order and the count of the same list under Cases.
async fn compare_with_lists_of_cases(shop: &Shop) {
    for own in [&[][..], &["a"], &["c", "b"], &QUEUES] {
        let own_queues: Vec<String> = own.iter().map(|queue| (*queue).into()).collect();
        let conversations = whole(&shop.store, Scope::Inbox(DOMAIN, &own_queues), &Filter::default()).await;
        let user = Visibility {
            account: ACCOUNT.into(),
            domain: DOMAIN.into(),
            own_queues,
            ..Visibility::default()
        };
        let page =
            lists::page(&shop.store, &user, &CaseFilter::inbox(), CaseOrder::Priority, 0).await.unwrap();
        let (entries, has_more) = user.inbox().first_page(&shop.store).await.unwrap();
        let at_desk = entries.iter().map(|entry| &entry.case).take(page.rows.len());
        assert!(at_desk.eq(page.rows.iter().map(|row| &row.case.id)), "{own:?}");
        assert_eq!(has_more, conversations.len() > PAGE);
        assert_eq!(
            lists::counts(&shop.store, &user, &[CaseFilter::inbox()]).await.map(|counts| counts[0]),
            Ok(conversations.len() as i64)
        );
    }
}

#[tokio::test]
async fn a_conversation_that_is_sent_back_counts_the_texts_that_its_agent_has_not_seen() {
    for shop in shops().await {
        let thread = shop.assigned("one", "hello").await;
        let unread = async || {
            conversation_lists::summary(&shop.store, &thread.conversation).await.unwrap().labels.unread
        };
        change!(shop, agent_actions::see(&thread.conversation, "ana", 2)).unwrap();
        shop.decide(&thread, wait(Stage::Inbox, &["a"]), NOW).await;
        assert_eq!(unread().await, 0);
        for text in ["one", "two"] {
            shop.write("one", draft(text)).await;
        }
        assert_eq!(unread().await, 2);
        shop.decide(&thread, Change::Assigned("ben".into()), NOW).await;
        assert_eq!(unread().await, 3, "its next agent has seen none");
    }
}

#[tokio::test]
async fn an_agents_work_and_its_ids_are_those_of_its_page() {
    for shop in shops().await {
        for handle in ["one", "two", "three"] {
            shop.assigned(handle, "hello").await;
            shop.clock.advance(1);
        }
        shop.write("unowned", draft("hello")).await;
        let rows = whole(&shop.store, Scope::Work("ana"), &Filter::default()).await;
        assert_eq!((rows.len(), &conversation_lists::work(&shop.store, "ana").await.unwrap()), (3, &rows));
        assert!(conversation_lists::work(&shop.store, "").await.unwrap().is_empty());
        for newest_first in [false, true] {
            let filter = Filter { newest_first, ..Filter::default() };
            let rows = whole(&shop.store, Scope::Work("ana"), &filter).await;
            let ids: Vec<_> = rows.into_iter().map(|row| row.conversation.id).collect();
            assert_eq!(conversation_lists::ids_of_work(&shop.store, "ana", &filter).await.unwrap(), ids);
        }
    }
}
