//! Backups, erasure and retention.

use crate::harness::{DOMAIN, NOW, Shop, draft, shops};
use messages::base::limits::Fields;
use messages::cases::actions::{self, Update};
use messages::cases::state::State;
use messages::content::message::{self, View};
use messages::conversations::agent_actions;
use messages::conversations::conversation::Ending;
use messages::conversations::routing_events::{Change, End};
use messages::customers::contacts;
use messages::maintenance::{erasure, restore};
use messages::{DAY_MS, Error, Location, SCHEMA, change_feed, copy};
use std::process::Command;
use std::time::Duration;

const PERSONAL: [&str; 10] =
    ["contact", "address", "term", "thread", "conversation", "message", "attachment", "seen", "feed", "job"];

#[tokio::test]
async fn a_backup_is_one_whole_file_without_clear_text() {
    for shop in shops().await {
        let secret = async |id| shop.with_files(&format!("SECRET {id}"), &[b"SECRET"]).await;
        let thread = shop.write("one", secret(0).await).await;
        for id in 1..10 {
            let note = secret(id).await;
            change!(shop, agent_actions::note(&thread.conversation, "Ana", note)).unwrap();
        }
        change!(
            shop,
            contacts::update(
                &thread.contact,
                "CLEAR",
                "",
                &Fields::from([("SECRET".into(), "SECRET".into())])
            )
        )
        .unwrap();
        let file = |name| shop.folder.path().join(name);
        copy::copy(&SCHEMA, &shop.location, None, &Location::File(file("backup"))).await.unwrap();
        std::fs::rename(file("backup"), file("elsewhere")).unwrap();
        let bytes = String::from_utf8_lossy(&std::fs::read(file("elsewhere")).unwrap()).into_owned();
        assert!(bytes.contains("CLEAR") && !bytes.contains("SECRET"));

        let backup = Location::File(file("elsewhere"));
        assert!(matches!(copy::copy(&SCHEMA, &backup, None, &shop.location).await, Err(Error::Conflict(_))));
        let restored = shop.open_at(&backup).await.unwrap();
        let view = View::Staff(&thread.conversation);
        let read = async |number| message::file(&restored, &thread, view, number, 0).await?.whole().await;
        for number in 1..=10 {
            assert_eq!(read(number).await.unwrap(), b"SECRET");
        }
        let sql = "UPDATE chunk SET bytes = (SELECT bytes FROM chunk ORDER BY blob DESC LIMIT 1)";
        restored.write(sql, Vec::new()).await.unwrap();
        assert!(
            matches!(read(1).await, Err(Error::Unusable(_))),
            "an encrypted value decrypts in its own row alone"
        );
    }
}

#[tokio::test]
async fn a_copy_continues_the_feed_of_changes_and_a_restore_ends_it() {
    for shop in shops().await {
        shop.write("earlier", draft("hello")).await;
        let mut page = change_feed::read(&shop.store, &shop.domain, None, 100).await.unwrap();
        while page.has_more {
            page = change_feed::read(&shop.store, &shop.domain, Some(page.next), 100).await.unwrap();
        }
        let location = shop.empty_location().await;
        copy::copy(&SCHEMA, &shop.location, None, &location).await.unwrap();
        let copied = shop.open_at(&location).await.unwrap();
        let changes = async || change_feed::read(&copied, &shop.domain, Some(page.next.clone()), 100).await;
        assert_eq!(changes().await.unwrap().records, []);
        copied.write("UPDATE contact SET name = 'Ida'", Vec::new()).await.unwrap();
        assert_eq!(changes().await.unwrap().records.len(), 1);

        restore::mark(&location).await.unwrap();
        assert!(matches!(changes().await, Err(Error::Refused { reason: "CURSOR_EXPIRED", .. })));
    }
}

#[tokio::test]
async fn a_newer_schema_serves_its_oldest_reader_and_is_never_copied() {
    for shop in shops().await {
        let latest = SCHEMA.latest() as i64;
        shop.store.write("INSERT INTO migration VALUES (998)", Vec::new()).await.unwrap();
        shop.store
            .write("INSERT INTO migration_reader VALUES (998, $1)", messages::args![latest])
            .await
            .unwrap();
        shop.open_at(&shop.location).await.unwrap();
        let backup = Location::File(shop.folder.path().join("backup"));
        let error = copy::copy(&SCHEMA, &shop.location, None, &backup).await.unwrap_err();
        assert!(error.to_string().contains("run the newer release"));

        shop.store.write("INSERT INTO migration VALUES (999)", Vec::new()).await.unwrap();
        let error = shop.open_at(&shop.location).await.err().unwrap();
        assert!(error.to_string().contains("run the newer release"));
    }
}

#[tokio::test]
async fn erasure_takes_merged_contacts_along_and_no_others() {
    for shop in shops().await {
        let counts = async || futures::future::join_all(PERSONAL.map(|table| shop.rows(table))).await;
        shop.assigned("other", "hello").await;
        let before = counts().await;
        let (one, two) = (shop.assigned("one", "hello").await, shop.assigned("two", "hello").await);
        change!(shop, agent_actions::see(&one.conversation, "ana", 1)).unwrap();
        change!(
            shop,
            contacts::attach(
                &one.contact,
                &messages::customers::address::Address::guess("a@example.com", "").unwrap(),
                contacts::Authority::Agent
            )
        )
        .unwrap();
        change!(shop, contacts::merge(&one.contact, &two.contact, contacts::Authority::Agent)).unwrap();
        for thread in [&one, &two] {
            assert!(matches!(change!(shop, erasure::erase(&one.contact)), Err(Error::Conflict(_))));
            shop.decide(thread, Change::Ended(End::default()), NOW).await;
        }
        change!(shop, erasure::erase(&one.contact)).unwrap();
        assert_eq!(counts().await, before);
    }
}

#[tokio::test]
async fn retention_takes_ended_conversations_and_at_last_the_anonymous_contact() {
    for shop in shops().await {
        let old = shop.assigned("one", "old").await;
        shop.decide(&old, Change::Ended(End::default()), NOW - 2 * DAY_MS).await;
        let new = shop.write("one", draft("new")).await;
        for (before, left) in [(NOW - 3 * DAY_MS, &["old", "new"][..]), (i64::MAX, &["new"])] {
            erasure::expire(&shop.store, DOMAIN, before).await.unwrap();
            assert_eq!(shop.texts(&new, View::Customer).await, left);
        }
        // A request that has ended without anyone's decision is still to be answered.
        shop.decide(&new, Change::Ended(End { ending: Ending::Expired, ..End::default() }), NOW).await;
        erasure::expire(&shop.store, DOMAIN, i64::MAX).await.unwrap();
        assert_eq!(shop.texts(&new, View::Customer).await, ["new"]);

        let case = old.conversation.to_string().into();
        let solve = Update { state: Some(State::Solved), ..Update::default() };
        change!(shop, actions::update(&case, &solve, actions::Actor::rule("Solve"))).unwrap();
        erasure::expire(&shop.store, DOMAIN, i64::MAX).await.unwrap();
        assert_eq!(shop.rows("support_case").await, 0);
        for table in PERSONAL {
            assert_eq!(shop.rows(table).await, 0, "{table}");
        }
    }
}

/// The names, of those given, that the SQLite file or its log has.
fn names_on_disk(shop: &Shop, names: &[String]) -> Vec<String> {
    let read = |file| std::fs::read(shop.folder.path().join(file)).unwrap_or_default();
    // Another process reads: closing the file here would drop this one's locks on it.
    let copied = Command::new("cp").args(["store", "store-copy"]).current_dir(shop.folder.path()).status();
    assert!(copied.unwrap().success());
    let bytes = String::from_utf8_lossy(&[read("store-copy"), read("store-wal")].concat()).to_lowercase();
    names.iter().filter(|name| bytes.contains(*name)).cloned().collect()
}

#[tokio::test]
async fn an_erased_name_leaves_the_sqlite_files_at_once() {
    let shop = Shop::on_sqlite().await;
    // Enough for pages to split and to merge.
    let names: Vec<String> = (0..90).map(|number| format!("quiroga{:03}x", number * 7 % 90)).collect();
    let mut ids = Vec::new();
    for name in &names {
        let thread = shop.write(name, draft("hello")).await;
        let address =
            messages::customers::address::Address::guess(&format!("{name}@example.com"), "").unwrap();
        change!(shop, contacts::update(&thread.contact, name, "", &Fields::new())).unwrap();
        change!(shop, contacts::attach(&thread.contact, &address, contacts::Authority::Agent)).unwrap();
        shop.decide(&thread, Change::Ended(End::default()), NOW).await;
        ids.push(thread.contact);
    }
    assert_eq!(names_on_disk(&shop, &names), names);
    for id in &ids[..60] {
        change!(shop, erasure::erase(id)).unwrap();
    }
    assert_eq!(names_on_disk(&shop, &names), names[60..]);
}

#[tokio::test]
async fn a_purge_that_a_reader_holds_up_follows_later() {
    let shop = Shop::on_sqlite().await;
    let names = ["zubizarreta".to_owned()];
    let thread = shop.write("one", draft("hello")).await;
    change!(shop, contacts::update(&thread.contact, &names[0], "", &Fields::new())).unwrap();
    shop.decide(&thread, Change::Ended(End::default()), NOW).await;
    let reader = rusqlite::Connection::open(shop.folder.path().join("store")).unwrap();
    reader.execute_batch("BEGIN").unwrap();
    reader.query_row("SELECT COUNT(*) FROM contact", [], |_| Ok(())).unwrap();
    change!(shop, erasure::erase(&thread.contact)).unwrap();
    assert_eq!(names_on_disk(&shop, &names), names);
    drop(reader);
    tokio::time::sleep(Duration::from_secs(2)).await;
    shop.store.check_writable().await.unwrap();
    assert!(names_on_disk(&shop, &names).is_empty());
}

#[tokio::test]
async fn a_slow_statement_lives_and_an_idle_transaction_loses_its_locks() {
    let Some(shop) = Shop::on_postgres().await else { return };
    let frozen = shop.store.begin().await.unwrap();
    frozen.any("UPDATE account SET name = 'frozen'", Vec::new()).await.unwrap();
    let queued = shop.store.begin().await.unwrap();
    let (slow, waiting, probe) = tokio::join!(
        shop.store.any("SELECT pg_sleep(11)", Vec::new()),
        queued.any("UPDATE account SET name = 'queued'", Vec::new()),
        shop.store.check_writable(),
    );
    assert_eq!((slow, probe), (Ok(true), Ok(())));
    assert!(waiting.unwrap_err().to_string().contains("lock timeout"));
    shop.store.write("UPDATE account SET name = 'next'", Vec::new()).await.unwrap();
    assert!(frozen.commit().await.is_err());
    assert_eq!(shop.store.one("SELECT name FROM account", Vec::new()).await, Ok(Some("next".to_owned())));
}
