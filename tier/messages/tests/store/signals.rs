//! The signals between two instances on PostgreSQL, and what makes up for lost ones.

use crate::caches::send;
use crate::harness::Shop;
use messages::Store;
use messages::base::signals::Topic;
use messages::content::message::{self, View};
use messages::conversations::threads;
use std::time::Duration;
use tokio::time::{sleep, timeout};

const PATIENCE: Duration = Duration::from_secs(20);
const PAUSE: Duration = Duration::from_millis(50);
const HANDLE: &str = "customer";

/// Makes the server write notifications to the table `lost` instead of delivering them. A change of the schemas makes
/// every connection read its prepared statements again.
const LOSE_NOTIFICATIONS: &str = "DO $$ BEGIN
    CREATE TABLE lost (payload text);
    ALTER FUNCTION pg_catalog.pg_notify RENAME TO real_notify;
    CREATE FUNCTION pg_catalog.pg_notify(text, text) RETURNS void LANGUAGE sql AS 'INSERT INTO lost VALUES ($2)';
    CREATE SCHEMA passing; DROP SCHEMA passing;
END $$";
const DELIVER_NOTIFICATIONS: &str = "DO $$ BEGIN
    DROP FUNCTION pg_catalog.pg_notify;
    ALTER FUNCTION pg_catalog.real_notify RENAME TO pg_notify;
    CREATE SCHEMA passing; DROP SCHEMA passing;
END $$";

/// A second instance, which has got the customer's first message by a signal.
async fn second_instance(shop: &Shop) -> Store {
    let other = shop.open_at(&shop.location).await.unwrap();
    let mut greetings = other.subscribe_direct(Topic::Thread("greeting"));
    // The two instances know of each other once a signal has come through.
    while timeout(PAUSE, greetings.next()).await.is_err() {
        shop.store.signal(Topic::Thread("greeting"));
    }
    let mut changes = other.subscribe_direct(Topic::Thread(HANDLE));
    send(&shop.store, shop, HANDLE, "one").await;
    timeout(PATIENCE, changes.next()).await.unwrap();
    other
}

/// Sends the customer's second message, and returns once its signal is lost.
async fn send_without_signal(shop: &Shop) {
    shop.store.any(LOSE_NOTIFICATIONS, Vec::new()).await.unwrap();
    send(&shop.store, shop, HANDLE, "two").await;
    let is_lost = async {
        while shop.lines("SELECT 1 FROM lost WHERE payload LIKE '%thread:customer%'").await.is_empty() {
            sleep(PAUSE).await;
        }
    };
    timeout(PATIENCE, is_lost).await.unwrap();
}

#[tokio::test]
async fn another_instance_continues_a_thread_from_the_published_state() {
    let Some(shop) = Shop::on_postgres().await else { return };
    let other = second_instance(&shop).await;
    // Only the signal can have brought this text.
    shop.store.any("UPDATE message SET body = 'damaged'", Vec::new()).await.unwrap();
    let cached = other.with_cached_rows();
    let thread = threads::find(&cached, HANDLE).await.unwrap().unwrap();
    assert_eq!(message::after(&cached, &thread, View::All, 0).await.unwrap()[0].body.text, "one");
    assert_eq!(send(&other, &shop, HANDLE, "two").await, (2, false));
}

#[tokio::test]
async fn an_instance_that_starts_and_leaves_wakes_only_the_readers_of_its_signals() {
    let Some(shop) = Shop::on_postgres().await else { return };
    let _other = second_instance(&shop).await;
    let bystander = shop.store.subscribe(Topic::Thread("bystander"));
    let mut reader = shop.store.subscribe_direct(Topic::Thread("greeting"));
    let new = shop.open_at(&shop.location).await.unwrap();
    new.signal(Topic::Thread("greeting"));
    timeout(PATIENCE, new.leave()).await.unwrap();
    drop(new);
    timeout(PATIENCE, reader.next()).await.expect("its first signal arrives");
    assert!(!bystander.has_pending_signal());
}

#[tokio::test]
async fn a_published_state_is_encrypted() {
    let Some(shop) = Shop::on_postgres().await else { return };
    let _other = second_instance(&shop).await;
    send_without_signal(&shop).await;
    // A state has its thread's handle in clear text, as the stored row does.
    let sql = "SELECT position('customer' IN decode(rpad(state[1], (length(state[1]) + 3) / 4 * 4, '='), 'base64'))::bigint
        FROM lost, regexp_matches(payload, ' =([^ ]+)') state";
    assert_eq!(shop.lines(sql).await, ["0"]);
}

#[tokio::test]
async fn the_next_heartbeat_reveals_a_lost_signal_and_wakes_its_reader() {
    let Some(shop) = Shop::on_postgres().await else { return };
    let other = second_instance(&shop).await;
    messages::refresh_caches(&other).await.unwrap();
    let mut reader = other.subscribe(Topic::Thread(HANDLE));
    reader.changed().await;
    send_without_signal(&shop).await;
    shop.store.any(DELIVER_NOTIFICATIONS, Vec::new()).await.unwrap();
    assert_eq!(timeout(PATIENCE, reader.changed()).await, Ok(true), "the gap wakes the reader");

    let cached = other.with_cached_rows();
    let thread = threads::find(&cached, HANDLE).await.unwrap().unwrap();
    assert_eq!(thread.last_number, 1, "the reader finds the outdated state");
    // Another reader brings the cache up to date, so the comparison of versions finds no difference.
    threads::catch_up(&cached, &thread.id, 2, 0).await.unwrap();
    messages::refresh_caches(&other).await.unwrap();
    assert!(reader.has_pending_signal(), "the comparison wakes the reader again");
}

#[tokio::test]
async fn after_a_failover_an_instance_forgets_a_commit_that_the_database_has_lost() {
    let Some(shop) = Shop::on_postgres().await else { return };
    let cached = second_instance(&shop).await.with_cached_rows();
    let tx = shop.store.begin().await.unwrap();
    tx.run_uncached("UPDATE thread SET version = version - 1, last_number = 0", Vec::new()).await.unwrap();
    tx.commit().await.unwrap();
    let last_number = async || threads::find(&cached, HANDLE).await.map(|thread| thread.unwrap().last_number);
    assert_eq!(last_number().await, Ok(1), "it is cached");

    // To an instance, a new run of a server is the same as another server.
    shop.restart_postgres();
    let is_forgotten = async {
        while last_number().await != Ok(0) {
            sleep(PAUSE).await;
        }
    };
    timeout(PATIENCE, is_forgotten).await.unwrap();
}
