//! Batches, and the caches of two instances.

use crate::harness::{DOMAIN, NOW, Shop, draft, shops};
use crate::set_aside::{connect, newest_thread, text_message};
use channels::Channel;
use channels::email::simulated;
use channels::incoming::Event;
use futures::future::join_all;
use messages::accounts::domains;
use messages::base::refusals;
use messages::content::message::{self, View};
use messages::conversations::agent_actions;
use messages::conversations::conversation::{self, Conversation, Ending};
use messages::conversations::read_ahead::{self, Subjects};
use messages::conversations::routing_events::{Change, End};
use messages::conversations::threads::{self, Details};
use messages::customers::contacts::Identity;
use messages::customers::opt_outs;
use messages::delivery::ingest::{self, Slot};
use messages::delivery::sending;
use messages::lists::desk_summaries::Work;
use messages::maintenance::erasure;
use messages::staff::sessions;
use messages::staff::users::{self, Role, User};
use messages::{Error, Result, Store, Tx, Write, encryption, key_rotation, transact, values};
use outside::Cause;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

const PATIENCE: Duration = Duration::from_secs(20);

async fn write(tx: &mut Tx, shop: &Shop, handle: &str, text: &str) -> Result<i64> {
    let slot = Slot::lock(tx, handle).await?;
    let mut thread = slot.enter(tx, &shop.app, &Identity::default(), &Details::default()).await?;
    ingest::write(tx, &shop.app, &mut thread, draft(text)).await
}

/// The message's number, and whether it needed locks.
pub async fn send(store: &Store, shop: &Shop, handle: &str, text: &str) -> (i64, bool) {
    transact!(store, |tx| write(tx, shop, handle, text).await.map(|number| (number, tx.holds_locks())))
        .await
        .unwrap()
}

#[tokio::test]
async fn new_conversations_and_their_messages_need_no_locks() {
    for shop in shops().await {
        let handles: Vec<String> = (0..30).map(|customer| format!("customer {customer}")).collect();
        for (text, number) in [("one", 1), ("two", 2), ("one", 1)] {
            let sent = join_all(handles.iter().map(|handle| send(&shop.store, &shop, handle, text))).await;
            assert_eq!(sent, [(number, false); 30], "{text}");
        }
        assert_eq!(
            (shop.rows("message").await, shop.rows("traffic").await, shop.rows("job").await),
            (60, 60, 30)
        );
        assert_eq!(shop.lines("SELECT COUNT(DISTINCT visitor) FROM contact").await, ["30"]);
    }
}

#[tokio::test]
async fn a_refused_row_fails_its_own_transaction_alone() {
    for shop in shops().await {
        let store = &shop.store;
        let mark = async |name: &str| {
            transact!(store, |tx| Write::insert("mark", values![name, made_at = 0]).run(tx).await).await
        };
        mark("test taken").await.unwrap();
        let outcomes = join_all(["test first", "test taken", "test last"].map(mark)).await;
        assert!(matches!(outcomes[..], [Ok(()), Err(Error::Database(_)), Ok(())]), "{outcomes:?}");
        assert_eq!(shop.lines("SELECT COUNT(*) FROM mark WHERE name LIKE 'test %'").await, ["3"]);
    }
}

#[tokio::test]
async fn a_locked_thread_holds_up_no_other_of_its_batch() {
    let Some(shop) = Shop::on_postgres().await else { return };
    let held = shop.write("held", draft("one")).await;
    shop.write("free", draft("one")).await;
    let holder = shop.store.begin().await.unwrap();
    threads::lock(&holder, &held.id).await.unwrap();
    let finished = AtomicUsize::new(0);
    let waiting =
        async { (send(&shop.store, &shop, "held", "two").await, finished.fetch_add(1, Ordering::Relaxed)) };
    let free = async {
        let outcome =
            (send(&shop.store, &shop, "free", "two").await, finished.fetch_add(1, Ordering::Relaxed));
        // The other message may have needed a reading first, and so have missed this batch.
        let waiters = "SELECT pid FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'";
        while shop.lines(waiters).await.is_empty() {}
        holder.commit().await.unwrap();
        outcome
    };
    assert_eq!(tokio::join!(waiting, free), (((2, true), 1), ((2, false), 0)));
}

#[tokio::test]
async fn a_plan_that_has_lost_to_another_instance_needs_no_locks() {
    let shop = Shop::on_sqlite().await;
    let other = shop.open_at(&shop.location).await.unwrap();
    for (number, store) in (1..).zip([&shop.store, &other, &shop.store, &other]) {
        assert_eq!(send(store, &shop, "customer", &format!("text {number}")).await.0, number);
    }
    assert_eq!(send(&shop.store, &shop, "customer", "last").await, (5, false));
}

#[tokio::test]
async fn the_end_of_a_session_leaves_nearly_all_others_cached() {
    let shop = Shop::on_sqlite().await;
    let user = User {
        account: shop.domain.account.clone(),
        name: "Ana".into(),
        email: "ana@example.com".into(),
        role: Role::Administrator,
        ..User::default()
    };
    let user = change!(shop, users::save(&user)).unwrap();
    let mut ids = Vec::new();
    for _ in 0..20 {
        ids.push(encryption::hash(change!(shop, sessions::begin(&user, "", "")).unwrap()));
    }
    let count_known = async || {
        let known = join_all(ids.iter().map(|id| sessions::find(&shop.store, id))).await;
        known.into_iter().flatten().flatten().count()
    };
    assert_eq!(count_known().await, 20);
    // Only the cache still has them after this.
    let tx = shop.store.begin().await.unwrap();
    tx.run_uncached("DELETE FROM session WHERE id <> $1", messages::args![ids[0]]).await.unwrap();
    tx.commit().await.unwrap();
    change!(shop, sessions::end(&user, &ids[0])).unwrap();
    assert_eq!(sessions::find(&shop.store, &ids[0]).await, Ok(None));
    assert!(count_known().await >= 10);
}

/// Two instances on one SQLite file exchange no signals at all.
#[tokio::test]
async fn without_signals_a_setting_and_an_erased_key_leave_with_the_next_refresh() {
    let shop = Shop::on_sqlite().await;
    let other = shop.open_at(&shop.location).await.unwrap();
    let thread = shop.assigned("customer", "one").await;
    shop.decide(
        &thread,
        Change::Ended(End { ending: Ending::Closed, ..End::default() }),
        shop.store.now() + 1,
    )
    .await;
    let read = async || {
        messages::refresh_caches(&other).await.unwrap();
        let has_thread = threads::find(&other.with_cached_rows(), "customer").await.unwrap().is_some();
        (domains::get(&other, DOMAIN).await.unwrap().name, has_thread)
    };
    assert_eq!(read().await, ("Shop".to_owned(), true));
    change!(shop, domains::add(DOMAIN, &shop.domain.account, "Renamed")).unwrap();
    change!(shop, erasure::erase(&thread.contact)).unwrap();
    assert!(threads::find(&other.with_cached_rows(), "customer").await.unwrap().is_some(), "it is cached");
    assert_eq!(read().await, ("Renamed".to_owned(), false));
}

#[tokio::test]
async fn without_signals_a_master_key_is_retired_only_when_no_cache_needs_it() {
    let shop = Shop::on_sqlite().await;
    messages::refresh_caches(&shop.store).await.unwrap();
    shop.write("customer", draft("one")).await;
    let (cached, key_file) = (shop.store.with_cached_rows(), shop.folder.path().join("key"));
    key_rotation::add(&key_file).unwrap();
    let command = shop.open_at(&shop.location).await.unwrap();
    key_rotation::rewrap(&command).await.unwrap();
    let refresh_every_second = async {
        for _ in 0..PATIENCE.as_secs() {
            tokio::time::sleep(Duration::from_secs(1)).await;
            messages::refresh_caches(&shop.store).await.unwrap();
        }
    };
    let archive = shop.folder.path().join("old");
    tokio::select! {
        retired = key_rotation::retire(&command, &key_file, &archive) => retired.unwrap(),
        () = refresh_every_second => panic!("the key was not retired"),
    }
    let thread = threads::find(&cached, "customer").await.unwrap().unwrap();
    let with_the_last_key = shop.open_at(&shop.location).await.unwrap();
    assert_eq!(thread.details(&with_the_last_key).map(drop), Ok(()));
}

#[tokio::test]
async fn without_signals_a_desk_finds_its_assignment_even_if_the_follower_is_late() {
    let shop = Shop::on_sqlite().await;
    let other = shop.open_at(&shop.location).await.unwrap();
    let thread = shop.assigned("customer", "one").await;
    // The desk's instance has the thread from before its assignment to Ben.
    threads::find(&other.with_cached_rows(), "customer").await.unwrap().unwrap();
    let mut work = Work::default();
    let read_when_due = async |work: &mut Work| {
        if let Some(at) = work.due_at() {
            tokio::time::pause();
            tokio::time::sleep_until(at).await;
            tokio::time::resume();
        }
        work.read(&other, "ben").await.unwrap().len()
    };
    assert_eq!((read_when_due(&mut work).await, work.due_at()), (0, None));
    work.expect(1);
    assert_eq!([read_when_due(&mut work).await, read_when_due(&mut work).await], [0, 0]);
    shop.decide(&thread, Change::Assigned("ben".into()), NOW).await;
    assert_eq!((read_when_due(&mut work).await, work.due_at()), (1, None));

    // One that never shows is given up.
    work.expect(2);
    let mut is_waiting = Vec::new();
    for _ in 0..5 {
        read_when_due(&mut work).await;
        is_waiting.push(work.due_at().is_some());
    }
    assert_eq!(is_waiting, [true, true, true, true, false]);
}

#[tokio::test]
async fn without_signals_a_reader_gets_nothing_older_than_it_has() {
    let shop = Shop::on_sqlite().await;
    let other = shop.open_at(&shop.location).await.unwrap().with_cached_rows();
    shop.write("customer", draft("one")).await;
    threads::find(&other, "customer").await.unwrap();
    let thread = shop.write("customer", draft("two")).await;
    let thread = threads::get(&shop.store, &thread.id).await.unwrap();
    assert_eq!(message::after(&other, &thread, View::All, 1).await.unwrap().len(), 1);

    assert_eq!(threads::get(&other, &thread.id).await.unwrap().last_number, 1, "it is cached");
    threads::catch_up(&other, &thread.id, 2, 0).await.unwrap();
    assert_eq!(threads::get(&other, &thread.id).await.unwrap().last_number, 2);
}

#[tokio::test]
async fn events_that_were_read_ahead_find_their_thread_in_the_cache() {
    let shop = Shop::on_sqlite().await;
    let thread = shop.assigned("customer", "one").await;
    let routing = conversation::get(&shop.store, &thread.conversation).await.unwrap().routing;
    let other = shop.open_at(&shop.location).await.unwrap();
    let subjects = Subjects { routings: [routing, "unknown".to_owned()].into(), ..Subjects::default() };
    read_ahead::fill_caches(&other, &subjects).await.unwrap();
    shop.store.write("DELETE FROM thread", Vec::new()).await.unwrap();
    assert!(threads::find(&other.with_cached_rows(), "customer").await.unwrap().is_some());
}

#[tokio::test]
async fn a_transaction_that_loses_one_of_its_threads_leaves_the_other_and_its_batch_whole() {
    for shop in shops().await {
        let store = &shop.store;
        for handle in ["current", "outdated", "bystander"] {
            send(store, &shop, handle, "one").await;
        }
        // As a commit of another instance whose signal is lost.
        let tx = store.begin().await.unwrap();
        tx.run_uncached("UPDATE thread SET version = version + 1 WHERE handle = 'outdated'", Vec::new())
            .await
            .unwrap();
        tx.commit().await.unwrap();
        let both = transact!(store, |tx| {
            let numbers =
                [write(tx, &shop, "current", "two").await?, write(tx, &shop, "outdated", "two").await?];
            Result::Ok((numbers, tx.holds_locks()))
        });
        let (both, bystander) = tokio::join!(both, send(store, &shop, "bystander", "two"));
        assert_eq!((both, bystander), (Ok(([2, 2], false)), (2, false)));
        assert_eq!(shop.lines("SELECT last_number FROM thread").await, ["2", "2", "2"]);
    }
}

#[tokio::test]
async fn messages_of_a_served_conversation_leave_its_row_alone() {
    for shop in shops().await {
        let thread = shop.assigned("customer", "one").await;
        let (id, store) = (&thread.conversation, &shop.store);
        let row = shop.lines("SELECT * FROM conversation").await;
        let shown = async || {
            let Conversation { last_text, waits_since, .. } = conversation::get(store, id).await.unwrap();
            (last_text, waits_since)
        };
        let reply =
            transact!(store, |tx| agent_actions::answer(tx, id, "ana", draft("reply")).await).await.unwrap();
        assert_eq!(shown().await, (reply, None));
        shop.clock.advance(5);
        let (question, _) = send(store, &shop, "customer", "two").await;
        assert_eq!(shown().await, (question, Some(NOW + 5)));
        assert_eq!(shop.lines("SELECT * FROM conversation").await, row);

        shop.decide(&thread, Change::Released, NOW + 6).await;
        assert_eq!(shown().await, (question, Some(NOW + 5)));
        assert_eq!(shop.lines("SELECT last_text, waits_since FROM thread").await, ["- -"]);
    }
}

#[tokio::test]
async fn mail_and_sms_of_new_and_known_senders_need_no_locks() {
    for shop in shops().await {
        let (mailbox, line) = (connect(&shop, Channel::Email).await, connect(&shop, Channel::Sms).await);
        let store = &shop.store.may_lock(false);
        for number in 0..2 {
            let raw = format!(
                "From: Eva <eva@home.test>\r\nTo: help@shop.test\r\nSubject: Bell {number}\r\n\
                Message-ID: <{number}@home.test>\r\n\r\nMy bell is broken."
            );
            let mail = simulated::receive(&mailbox.settings.own, raw.into(), NOW).unwrap();
            ingest::take_all(store, &mailbox, mail).await.unwrap();
            ingest::take(store, &line, Event::Message(Box::new(text_message(1, "My bell is broken."))))
                .await
                .unwrap();
        }
        assert_eq!(
            (shop.rows("message").await, shop.rows("thread").await, shop.rows("contact").await),
            (4, 3, 2)
        );
    }
}

#[tokio::test]
async fn without_signals_no_reply_leaves_after_an_opt_out() {
    let shop = Shop::on_sqlite().await;
    let line = connect(&shop, Channel::Sms).await;
    let message = text_message(1, "Hello");
    let from = message.from.clone();
    ingest::take(&shop.store, &line, Event::Message(Box::new(message))).await.unwrap();
    let thread = newest_thread(&shop).await;
    shop.decide(&thread, Change::Assigned("ana".into()), NOW).await;
    let reply = change!(shop, agent_actions::answer(&thread.conversation, "ana", draft("reply"))).unwrap();
    let other = shop.open_at(&shop.location).await.unwrap();
    let attempt = async || transact!(other, |tx| sending::record_attempt(tx, &thread, reply).await).await;
    assert_eq!((opt_outs::is_withheld(&other, &thread).await, attempt().await), (Ok(false), Ok(())));

    let opt_out = Event::Consent { id: "stop".into(), from, at: NOW, is_allowed: false };
    ingest::take(&shop.store, &line, opt_out).await.unwrap();
    assert_eq!(attempt().await, Err(refusals::reply_forbidden(Cause::OptedOut)));
}

#[tokio::test]
async fn without_signals_or_refreshes_an_ended_session_leaves_within_two_seconds() {
    let shop = Shop::on_sqlite().await;
    let (account, email, name) = (shop.domain.account.clone(), "ana@shop.test".into(), "Ana".into());
    let user = User { account, email, name, role: Role::Administrator, ..User::default() };
    let user = change!(shop, users::save(&user)).unwrap();
    let session = encryption::hash(change!(shop, sessions::begin(&user, "", "")).unwrap());
    let other = shop.open_at(&shop.location).await.unwrap();
    assert!(sessions::find(&other, &session).await.unwrap().is_some());
    change!(shop, sessions::end(&user, &session)).unwrap();
    tokio::time::sleep(Duration::from_secs(2)).await;
    assert!(sessions::find(&other, &session).await.unwrap().is_none());
}
