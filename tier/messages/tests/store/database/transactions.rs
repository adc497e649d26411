//! What a transaction sees, and when it may commit.

use crate::harness::{DOMAIN, Shop, shops};
use futures::FutureExt;
use messages::accounts::follower_lag;
use messages::base::signals::Topic;
use messages::sql::Value;
use messages::{Result, Tx};
use std::time::Duration;
use tokio::time::timeout;

const INSERT: &str = "INSERT INTO mark (name, made_at) VALUES ($1, 0)";
const MARKS: &str = "SELECT name FROM mark WHERE name LIKE 'test %' ORDER BY name";

async fn mark(tx: &Tx, name: &str) -> Result {
    tx.run(INSERT, vec![Value::Text(format!("test {name}"))]).await
}

#[tokio::test]
async fn a_query_sees_the_writes_before_it_however_many() {
    for shop in shops().await {
        let tx = shop.store.begin().await.unwrap();
        for (from, until) in [(0, 1), (1, 100)] {
            for number in from..until {
                mark(&tx, &number.to_string()).await.unwrap();
            }
            assert_eq!(tx.all::<String>(MARKS, Vec::new()).await.unwrap().len(), until);
        }
        assert!(shop.lines(MARKS).await.is_empty());
        mark(&tx, "last").await.unwrap();
        tx.commit().await.unwrap();
        assert_eq!(shop.lines(MARKS).await.len(), 101);
    }
}

#[tokio::test]
async fn no_commit_succeeds_after_a_statement_that_has_failed() {
    let duplicate = (INSERT, vec![Value::Text("test first".into())]);
    let never_sent = (INSERT, Vec::new());
    let never_prepared = ("INSERT INTO nowhere VALUES (1)", Vec::new());
    for shop in shops().await {
        for (sql, parameters) in [&duplicate, &never_sent, &never_prepared] {
            for has_query in [false, true] {
                let tx = shop.store.begin().await.unwrap();
                mark(&tx, "first").await.unwrap();
                // A caller that overlooks all failures but the commit's.
                let _ = tx.run(sql, parameters.clone()).await;
                let _ = mark(&tx, "next").await;
                if has_query {
                    assert!(tx.any(MARKS, Vec::new()).await.is_err(), "{sql}");
                }
                assert!(tx.commit().await.is_err(), "{sql}");
                assert!(shop.lines(MARKS).await.is_empty(), "{sql}");
            }
        }
    }
}

#[tokio::test]
async fn no_commit_succeeds_after_a_query_that_was_dropped_with_writes_aboard() {
    let Some(shop) = Shop::on_postgres().await else { return };
    let tx = shop.store.begin().await.unwrap();
    mark(&tx, "first").await.unwrap();
    assert!(tx.any(MARKS, Vec::new()).now_or_never().is_none());
    mark(&tx, "next").await.unwrap();
    assert!(tx.commit().await.is_err());
    assert!(shop.lines(MARKS).await.is_empty());
}

#[tokio::test]
async fn a_backlog_is_of_one_domain_and_lapses() {
    for shop in shops().await {
        change!(shop, follower_lag::note(DOMAIN)).unwrap();
        let exists =
            async |domain| follower_lag::read(&shop.store, domain).await.map(|lag| lag.is_behind).unwrap();
        assert!(exists(DOMAIN).await && !exists("dom_2").await);
        shop.clock.advance(2_001);
        assert!(!exists(DOMAIN).await);
    }
}

#[tokio::test]
async fn a_commit_whose_caller_has_gone_still_sends_its_signals() {
    let Some(shop) = Shop::on_postgres().await else { return };
    let holder = shop.store.begin().await.unwrap();
    holder.any("UPDATE account SET name = 'held'", Vec::new()).await.unwrap();
    let mut signs = shop.store.subscribe_direct(Topic::Directory(DOMAIN));
    let tx = shop.store.begin().await.unwrap();
    tx.run("UPDATE account SET name = 'late'", Vec::new()).await.unwrap();
    tx.wake(Topic::Directory(DOMAIN));
    let is_waiting =
        async { while shop.lines("SELECT pid FROM pg_locks WHERE NOT granted").await.is_empty() {} };
    tokio::select! {
        outcome = tx.commit() => panic!("it did not wait: {outcome:?}"),
        () = is_waiting => {}
    }
    holder.commit().await.unwrap();
    timeout(Duration::from_secs(60), signs.next()).await.unwrap();
    assert_eq!(shop.lines("SELECT name FROM account").await, ["late"]);
}

/// SQLite has only one writer anyway.
#[tokio::test]
async fn a_locking_limit_holds_up_only_the_locking_transactions_of_its_handle() {
    let Some(shop) = Shop::on_postgres().await else { return };
    let limited = shop.store.with_locking_limit(2);
    let (first, _second) = (limited.begin().await.unwrap(), limited.clone().begin().await.unwrap());
    assert!(timeout(Duration::from_millis(500), limited.begin()).await.is_err());

    shop.store.begin().await.unwrap().commit().await.unwrap();
    let planned = limited.plan();
    follower_lag::note(&planned, DOMAIN).await.unwrap();
    planned.commit().await.unwrap();

    first.commit().await.unwrap();
    assert!(timeout(Duration::from_secs(30), limited.begin()).await.is_ok());
}
