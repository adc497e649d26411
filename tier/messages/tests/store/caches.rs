//! Batches, and the caches of two instances.

use crate::harness::{DOMAIN, Shop, draft, shops};
use futures::future::join_all;
use messages::accounts::domains;
use messages::base::signals::Topic;
use messages::content::message::{self, View};
use messages::conversations::conversation::Ending;
use messages::conversations::routing_events::{Change, End};
use messages::conversations::threads::{self, Details};
use messages::customers::contacts::Identity;
use messages::delivery::ingest::{self, Slot};
use messages::maintenance::erasure;
use messages::{Error, Result, Store, Tx, Write, transact, values};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;
use tokio::time::timeout;

const PATIENCE: Duration = Duration::from_secs(20);

async fn write(tx: &mut Tx, shop: &Shop, handle: &str, text: &str) -> Result<i64> {
    let slot = Slot::lock(tx, handle).await?;
    let mut thread = slot.enter(tx, &shop.app, &Identity::default(), &Details::default()).await?;
    ingest::write(tx, &shop.app, &mut thread, draft(text)).await
}

/// The message's number, and whether it needed locks.
async fn send(store: &Store, shop: &Shop, handle: &str, text: &str) -> (i64, bool) {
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
        holder.commit().await.unwrap();
        outcome
    };
    assert_eq!(tokio::join!(waiting, free), (((2, true), 1), ((2, false), 0)));
}

#[tokio::test]
async fn another_instance_continues_a_thread_from_the_published_state() {
    let Some(shop) = Shop::on_postgres().await else { return };
    let other = shop.open_at(&shop.location).await.unwrap();
    let mut changes = other.subscribe_direct(Topic::Thread("customer"));
    // The two instances know of each other once a signal has come through.
    while timeout(Duration::from_millis(50), changes.next()).await.is_err() {
        shop.store.signal(Topic::Thread("customer"));
    }
    let mut changes = other.subscribe_direct(Topic::Thread("second"));
    send(&shop.store, &shop, "second", "one").await;
    timeout(PATIENCE, changes.next()).await.unwrap();
    // Only the signal can have brought this text.
    shop.store.any("UPDATE message SET body = 'damaged'", Vec::new()).await.unwrap();
    let cached = other.with_cached_rows();
    let thread = threads::find(&cached, "second").await.unwrap().unwrap();
    assert_eq!(message::after(&cached, &thread, View::All, 0).await.unwrap()[0].body.text, "one");
    assert_eq!(send(&other, &shop, "second", "two").await, (2, false));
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
