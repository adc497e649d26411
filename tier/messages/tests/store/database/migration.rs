//! Rows in the tables of schema 1 reach today's. `tier/tests/released/stores.test.js` opens the release's own stores.

use crate::harness::{DOMAIN, NOW, Shop, draft, shops};
use crate::inbox::{wait, whole};
use messages::accounts::domains::{EVENTS, Position};
use messages::conversations::conversation::Stage;
use messages::lists::conversation_lists::{self, Filter, Scope};
use messages::organisation::rights::Right;
use messages::sql::Purpose;
use messages::{Location, SCHEMA, args, copy, leases};

/// Ana has sent one conversation back to two inboxes, and four jobs are pending.
async fn first_schema(shop: &Shop) -> Location {
    let thread = shop.assigned("one", "hello").await;
    shop.decide(&thread, wait(Stage::Inbox, &["a", "b"]), NOW + 5).await;
    shop.clock.advance(9);
    shop.write("one", draft("again")).await;
    let path = shop.as_first_schema();
    let file = rusqlite::Connection::open(&path).unwrap();
    file.execute("INSERT INTO file VALUES (?1, 1, x'00')", [&*thread.id]).unwrap();
    file.execute("INSERT INTO follower VALUES ('dom_1', 'old', 5, -2, 77, 0)", []).unwrap();
    for (position, task) in
        [r#"{"Start":{}}"#, r#""Idle""#, r#""Leave""#, r#"{"Deliver":1}"#].into_iter().enumerate()
    {
        let sql = "INSERT INTO outbox VALUES (?1, 'cluster', ?2, ?1, ?3, ?4, 'request', 1, 2, 3)";
        file.execute(sql, (position as i64, &*thread.id, &*thread.conversation, task)).unwrap();
    }
    Location::File(path)
}

#[tokio::test]
async fn a_migration_that_fails_changes_nothing_and_the_next_one_is_whole() {
    let source = Shop::on_sqlite().await;
    let first = first_schema(&source).await;
    for mut shop in shops().await {
        let location = shop.empty_location().await;
        copy::copy(&SCHEMA, &first, None, &location).await.unwrap();
        let database = location.connect(Purpose::Maintain).await.unwrap();
        let run = async |sql| {
            let tx = database.begin().await.unwrap();
            tx.script(sql).await.unwrap();
            tx.commit().await.unwrap();
        };
        // In the way of a late script.
        run("CREATE TABLE inbox_count (id BIGINT)").await;
        assert!(source.open_at(&location).await.is_err());
        assert_eq!(SCHEMA.version(database.as_ref()).await, Ok(1));
        assert_eq!(database.query("SELECT id FROM outbox", args![]).await.unwrap().len(), 4);
        run("DROP TABLE inbox_count").await;

        shop.store = source.open_at(&location).await.unwrap();
        assert_eq!(
            shop.lines("SELECT kind, account, destination, request_id, attempts FROM job ORDER BY position")
                .await,
            ["start", "idle", "leave", "deliver"].map(|kind| format!("{kind} acct_1 touch_1_1 request 3"))
        );
        let (_, position) = leases::take::<Position>(&shop.store, EVENTS, DOMAIN).await.unwrap().unwrap();
        assert_eq!(position, (u64::MAX - 1, 77).into());
        assert_eq!(
            shop.lines("SELECT channel, has_gap, customer_messages FROM leg ORDER BY part").await,
            ["digital_connect 0 -", "digital_connect 1 -"]
        );
        let traffic = shop.lines("SELECT part, author, has_file FROM traffic ORDER BY number").await;
        assert_eq!(traffic, ["1 customer 1", "2 customer 0"]);
        let queues = ["b".to_owned()];
        let inbox = Scope::Inbox(DOMAIN, &queues);
        assert_eq!(whole(&shop.store, inbox, &Filter::default()).await.len(), 1);
        assert_eq!(conversation_lists::count(&shop.store, inbox, &Filter::default()).await, Ok(1));
    }
}

#[tokio::test]
async fn a_migration_outlasts_a_deadlock_with_a_running_instance() {
    let (source, Some(shop)) = (Shop::on_sqlite().await, Shop::on_postgres().await) else { return };
    let location = shop.empty_location().await;
    copy::copy(&SCHEMA, &first_schema(&source).await, None, &location).await.unwrap();
    let database = location.connect(Purpose::Maintain).await.unwrap();
    let running = database.begin().await.unwrap();
    // So the migration is the side that the server rolls back.
    running.script("SET LOCAL deadlock_timeout = '1min'; SELECT id FROM contact").await.unwrap();
    let go_on = async {
        while running.query("SELECT pid FROM pg_locks WHERE NOT granted", args![]).await.unwrap().is_empty() {
            tokio::time::sleep(std::time::Duration::from_millis(10)).await;
        }
        running.script("SELECT id FROM thread").await?;
        running.commit().await
    };
    let (store, ()) = tokio::try_join!(source.open_at(&location), go_on).unwrap();
    assert_eq!(store.one("SELECT COUNT(*) FROM job", args![]).await, Ok(Some(4_i64)));
}

/// No recorded store has such a role, so this runs the migration's last statement again.
#[tokio::test]
async fn roles_that_could_read_transcripts_get_their_right() {
    let script = include_str!("../../../migrations/unreleased/0045-call-audio.sql");
    let update = &script[script.find("UPDATE custom_role").unwrap()..];
    let roles = [r#"["conversations.view","live.view"]"#, r#"["quality.review"]"#, r#"["live.view"]"#, "[]"];
    for shop in shops().await {
        let tx = shop.store.begin().await.unwrap();
        for (id, rights) in ["a", "b", "c", "d"].into_iter().zip(roles) {
            tx.run("INSERT INTO custom_role VALUES ($1, 'other', $1, '', $2)", args![id, rights])
                .await
                .unwrap();
        }
        tx.run(update, args![]).await.unwrap();
        tx.commit().await.unwrap();
        let roles = messages::organisation::roles::list(&shop.store, "other").await.unwrap();
        let may_read = roles.iter().map(|role| role.rights.contains(&Right::ReadTranscripts));
        assert!(may_read.eq([true, true, false, false]));
    }
}
