//! The stored forms in these tests are those that the release of schema 1 gave to the typed texts.

use crate::customers::search::found;
use crate::harness::{ACCOUNT, NOW, Shop, identity, shops};
use messages::conversations::routing_events::{self, Arrival};
use messages::customers::address::Kind;
use messages::customers::backfill::{self, BATCH};
use messages::customers::contacts;
use messages::{ContactId, Location, SCHEMA, Store, args, copy};

/// The state of an address, with its normal form.
#[derive(Debug, PartialEq)]
enum Outcome {
    Attached(String),
    Suggested(String),
    Unreadable,
}
use Outcome::{Attached, Suggested, Unreadable};

impl Shop {
    /// A contact without terms.
    async fn former(&self, name: &str, typed: &str, normal: &str) -> ContactId {
        let id = change!(self, contacts::resolve(ACCOUNT, &identity(name, &[]))).unwrap();
        self.store_as(&id, typed, normal).await;
        id
    }

    async fn store_as(&self, id: &str, typed: &str, normal: &str) {
        let kind = if typed.contains('@') { Kind::Email } else { Kind::Phone };
        let sql = "INSERT INTO address (account, kind, normal, typed, contact) VALUES ($1, $2, $3, $4, $5)";
        self.store.write(sql, args![ACCOUNT, kind, normal, typed, id]).await.unwrap();
        self.store.write("DELETE FROM term WHERE contact = $1", args![id]).await.unwrap();
    }

    async fn has_countries(&self, countries: &[&str]) {
        for country in countries {
            let settings = format!(r#"{{"country":"{country}"}}"#);
            let sql = "INSERT INTO domain (id, account, name, settings) VALUES ($1, $2, $1, $3)";
            self.store.write(sql, args![country, ACCOUNT, settings]).await.unwrap();
        }
    }

    /// A file with the rows of this SQLite store, in the tables and columns of schema 1.
    pub fn as_first_schema(&self) -> std::path::PathBuf {
        let path = self.folder.path().join("backup");
        let backup = rusqlite::Connection::open(&path).unwrap();
        backup.execute_batch(include_str!("../../../migrations/126654f/0001-first.sql")).unwrap();
        let sql = "SELECT t.name, group_concat(c.name) FROM sqlite_schema t, pragma_table_info(t.name) c
            WHERE t.type = 'table' GROUP BY t.name";
        let mut select = backup.prepare(sql).unwrap();
        let tables = select.query_map([], |row| <(String, String)>::try_from(row)).unwrap();
        let tables: Vec<_> = tables.map(Result::unwrap).collect();
        backup.execute("ATTACH ? AS later", [self.location.to_string()]).unwrap();
        for (table, columns) in tables.into_iter().filter(|(name, _)| name != "outbox" && name != "follower")
        {
            let sql = format!("INSERT INTO main.{table} ({columns}) SELECT {columns} FROM later.{table}");
            backup.execute(&sql, []).unwrap();
        }
        backup.execute_batch("CREATE TABLE main.migration AS SELECT 1 AS number").unwrap();
        path
    }

    async fn forget_repair(&self) {
        self.store.write("DELETE FROM mark WHERE name LIKE 'repair %'", args![]).await.unwrap();
    }

    async fn repair(&self) {
        self.forget_repair().await;
        self.open_at(&self.location).await.unwrap();
    }
}

async fn outcomes(store: &Store, id: &str) -> Vec<Outcome> {
    let attached = store.all("SELECT normal FROM address WHERE contact = $1", args![id]).await.unwrap();
    let sql = "SELECT normal FROM unattached_address WHERE contact = $1";
    let unattached: Vec<String> = store.all(sql, args![id]).await.unwrap();
    let unattached =
        unattached.into_iter().map(|normal| if normal.is_empty() { Unreadable } else { Suggested(normal) });
    attached.into_iter().map(Attached).chain(unattached).collect()
}

#[tokio::test]
async fn addresses_are_read_again_and_never_guessed() {
    let attached = |normal: &str| Attached(normal.into());
    let table = [
        ("+7 812 123-45-67", "+7121234567", attached("+78121234567")),
        ("45 12 34 56", "+45123456", attached("+4545123456")),
        ("0011 44 20 7946 0018", "+11442079460018", attached("+442079460018")),
        // The account no longer has Italy, Japan and Cape Verde.
        ("393 765 4321", "+3937654321", attached("+393937654321")),
        ("010 49 30 123456", "+4930123456", attached("+4930123456")),
        ("0 673 234 5417", "+6732345417", attached("+6732345417")),
        ("090-1234-5678", "+819012345678", attached("+819012345678")),
        ("0033 6 12 34 56 78", "+33612345678", attached("+33612345678")),
        ("+34 (0)600 111 333", "+34600111333", attached("+34600111333")),
        ("393 123 4567", "+3931234567", Suggested("+393931234567".into())),
        ("+39 393 123 4567", "+393931234567", attached("+393931234567")),
        ("07700 900123", "+3407700900123", Unreadable),
        // A local number of the United States, though Antigua would complete it.
        ("460 1234", "+14601234", Unreadable),
        ("a@xn--mller-kva.example", "a@xn--mller-kva.example", attached("a@müller.example")),
        ("(ana@example.com)", "(ana@example.com)", attached("ana@example.com")),
        ("smtp:ana@example.com", "smtp:ana@example.com", Suggested("ana@example.com".into())),
        ("ana@example.com/x", "ana@example.com/x", Unreadable),
    ];
    for shop in shops().await {
        shop.has_countries(&["ES", "DK", "AU", "US", "AG"]).await;
        let mut ids = Vec::new();
        for (typed, stored, _) in &table {
            ids.push(shop.former("Søren", typed, stored).await);
        }
        // A second repair changes nothing.
        for _ in 0..2 {
            shop.repair().await;
            for (id, (typed, _, right)) in ids.iter().zip(&table) {
                assert_eq!(outcomes(&shop.store, id).await, std::slice::from_ref(right), "{typed}");
                let is_suggested = matches!(right, Suggested(_));
                assert_eq!(found(&shop.store, typed).await.contains(id), !is_suggested, "{typed}");
            }
            assert_eq!(found(&shop.store, "soren").await.len(), table.len());
        }
    }
}

#[tokio::test]
async fn a_number_with_two_valid_readings_is_unreadable() {
    for shop in shops().await {
        shop.has_countries(&["HK"]).await;
        // Alabama if `00` was meant as a plus, Singapore by Hong Kong's `001`.
        let id = shop.former("Ana", "001 65 9234 5678", "+16592345678").await;
        shop.repair().await;
        assert_eq!(outcomes(&shop.store, &id).await, [Unreadable]);
    }
}

#[tokio::test]
async fn a_caller_whose_text_is_no_address_is_still_recognised() {
    for shop in shops().await {
        let arrival = || Arrival {
            routing: messages::new_id(),
            customer: "sip:ana@example.com".into(),
            ..Arrival::default()
        };
        change!(shop, routing_events::arrive(&shop.domain, &arrival(), NOW)).unwrap();
        shop.store.write("UPDATE address SET kind = 'email'", args![]).await.unwrap();
        shop.repair().await;
        change!(shop, routing_events::arrive(&shop.domain, &arrival(), NOW)).unwrap();
        assert_eq!((shop.rows("contact").await, shop.rows("unattached_address").await), (1, 0));
    }
}

#[tokio::test]
async fn a_broken_repair_goes_on_at_two_instances() {
    for shop in shops().await {
        // The right form of the first contact is the wrong form of the last, which is in another batch.
        let first = shop.former("First", "+7 812 123-45-67", "+7121234567").await;
        let mut tx = shop.store.begin().await.unwrap();
        for _ in 0..BATCH {
            contacts::resolve(&mut tx, ACCOUNT, &identity("Between", &[])).await.unwrap();
        }
        tx.commit().await.unwrap();
        let last = shop.former("Last", "+7 495 123-45-67", "+78121234567").await;
        change!(shop, contacts::merge(&first, &last, contacts::Authority::Agent)).unwrap();

        // The second batch fails.
        shop.forget_repair().await;
        let sql =
            "INSERT INTO address (account, kind, normal, typed, contact) VALUES ($1, 'fax', '', '', $2)";
        shop.store.write(sql, args![ACCOUNT, last]).await.unwrap();
        assert!(shop.open_at(&shop.location).await.is_err());
        assert_eq!(outcomes(&shop.store, &first).await, [Suggested("+78121234567".into())]);
        shop.store.write("DELETE FROM address WHERE kind = 'fax'", args![]).await.unwrap();

        tokio::try_join!(shop.open_at(&shop.location), shop.open_at(&shop.location)).unwrap();
        assert_eq!(outcomes(&shop.store, &first).await, [Attached("+78121234567".into())]);
        assert_eq!(outcomes(&shop.store, &last).await, [Attached("+74951234567".into())]);
        assert_eq!(found(&shop.store, "8 812 123").await, [last]);
    }
}

#[tokio::test]
async fn a_backup_of_the_first_schema_is_repaired_once() {
    let (mut sources, targets) = (shops().await, shops().await);
    let source = sources.remove(0);
    let id = source.former("Ana", "+370 800 12345", "+370012345").await;
    let backup = Location::File(source.as_first_schema());
    for target in targets {
        let location = target.empty_location().await;
        copy::copy(&SCHEMA, &backup, None, &location).await.unwrap();
        let restored = source.open_at(&location).await.unwrap();
        assert_eq!(outcomes(&restored, &id).await, [Attached("+37080012345".into())]);

        restored.write("UPDATE address SET normal = '+370012345'", args![]).await.unwrap();
        source.open_at(&location).await.unwrap();
        assert_eq!(outcomes(&restored, &id).await, [Attached("+370012345".into())]);
    }
}

#[tokio::test]
async fn users_get_the_normal_form_unless_another_has_it() {
    let table = [
        ("1", "o’neil@xn--mller-kva.example", "o'neil@müller.example"),
        ("2", "b@xn--mller-kva.example", "b@xn--mller-kva.example"),
        ("3", "b@müller.example", "b@müller.example"),
        ("4", "c:d@example.com", "c:d@example.com"),
    ];
    for shop in shops().await {
        for (id, stored, _) in table {
            let sql = "INSERT INTO staff (id, account, email, name, role, agent, domains, queues, disabled)
                VALUES ($1, $2, $3, 'Name', 'agent', '', '[]', '[]', 0)";
            shop.store.write(sql, args![id, ACCOUNT, stored]).await.unwrap();
        }
        shop.repair().await;
        for (id, stored, right) in table {
            assert_eq!(messages::staff::users::get(&shop.store, ACCOUNT, id).await.unwrap().email, right);
            assert_eq!(backfill::stored_email(&shop.store, &stored.to_uppercase()).await.unwrap(), right);
        }
    }
}
