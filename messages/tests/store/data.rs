use crate::harness::{DOMAIN, draft, shops};
use messages::limits::Fields;
use messages::message::{self, Draft, View};
use messages::routing::{Change, End};
use messages::{DAY_MS, Error, Location, Store, agent, contacts, copy, erasure, now};

const PERSONAL: [&str; 11] = [
    "contact",
    "address",
    "term",
    "thread",
    "conversation",
    "leg",
    "message",
    "file",
    "seen",
    "feed",
    "outbox",
];

#[tokio::test]
async fn a_backup_is_one_whole_file_without_clear_text() {
    for shop in shops().await {
        let secret =
            || Draft::new(&messages::new_id(), "SECRET", Some(("SECRET", b"SECRET".to_vec()))).unwrap();
        let thread = shop.write("one", secret()).await;
        for _ in 0..9 {
            change!(shop, agent::note(&thread.conversation, "Ana", secret())).unwrap();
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
        copy::copy(&shop.location, &Location::File(file("backup"))).await.unwrap();
        std::fs::rename(file("backup"), file("elsewhere")).unwrap();
        let bytes = String::from_utf8_lossy(&std::fs::read(file("elsewhere")).unwrap()).into_owned();
        assert!(bytes.contains("CLEAR") && !bytes.contains("SECRET"));

        let backup = Location::File(file("elsewhere"));
        assert!(matches!(copy::copy(&backup, &shop.location).await, Err(Error::Conflict(_))));
        let restored = Store::open(&backup, &file("key")).await.unwrap();
        let read =
            async |number| message::file(&restored, &thread, View::Staff(&thread.conversation), number).await;
        for number in 1..=10 {
            assert_eq!(read(number).await.unwrap().1, b"SECRET");
        }
        restored
            .write("UPDATE file SET bytes = (SELECT bytes FROM file WHERE number = 2)", Vec::new())
            .await
            .unwrap();
        assert!(
            matches!(read(1).await, Err(Error::Unusable(_))),
            "a sealed value opens in its own row alone"
        );
    }
}

#[tokio::test]
async fn a_newer_schema_is_refused() {
    for shop in shops().await {
        shop.store.write("INSERT INTO migration VALUES (999)", Vec::new()).await.unwrap();
        let error = Store::open(&shop.location, &shop.folder.path().join("key")).await.err().unwrap();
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
        change!(shop, agent::see(&one.conversation, "ana", 1)).unwrap();
        change!(
            shop,
            contacts::attach(&one.contact, &messages::address::Address::guess("a@example.com", "").unwrap())
        )
        .unwrap();
        change!(shop, contacts::merge(&one.contact, &two.contact)).unwrap();
        for thread in [&one, &two] {
            assert!(matches!(change!(shop, erasure::erase(&one.contact)), Err(Error::Conflict(_))));
            shop.decide(thread, Change::Ended(End::default()), now()).await;
        }
        change!(shop, erasure::erase(&one.contact)).unwrap();
        assert_eq!(counts().await, before);
    }
}

#[tokio::test]
async fn retention_takes_ended_conversations_and_at_last_the_anonymous_contact() {
    for shop in shops().await {
        let old = shop.assigned("one", "old").await;
        shop.decide(&old, Change::Ended(End::default()), now() - 2 * DAY_MS).await;
        let new = shop.write("one", draft("new")).await;
        for (before, left) in [(now() - 3 * DAY_MS, &["old", "new"][..]), (i64::MAX, &["new"])] {
            erasure::expire(&shop.store, DOMAIN, before).await.unwrap();
            assert_eq!(shop.texts(&new, View::Customer).await, left);
        }
        shop.decide(&new, Change::Ended(End::default()), now()).await;
        erasure::expire(&shop.store, DOMAIN, i64::MAX).await.unwrap();
        for table in PERSONAL {
            assert_eq!(shop.rows(table).await, 0, "{table}");
        }
    }
}
