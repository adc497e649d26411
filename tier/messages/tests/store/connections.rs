//! The health and credentials of connections, and the addresses that they may search by.

use crate::harness::{ACCOUNT, DOMAIN, Shop, identity, shops};
use automations::Service;
use messages::automations::connections::{self, Change, health};
use messages::conversations::threads::{Details, Thread};
use messages::customers::address::Address;
use messages::customers::contacts::{self, Authority};
use messages::delivery::ingest::Slot;
use messages::sql::Purpose;
use messages::{SCHEMA, args};
use outside::{Cause, Fault};
use serde_json::json;

const MINUTE_MS: i64 = 60_000;
const HOUR_MS: i64 = 60 * MINUTE_MS;

async fn save(shop: &Shop, id: &str, address: &str, secret: &str) -> messages::Result<String> {
    let change = Change {
        id: id.to_owned(),
        name: "Shop".to_owned(),
        service: Service::Http,
        settings: json!({ "address": address, "auth": "bearer" }).as_object().unwrap().clone(),
        credentials: [("secret".to_owned(), secret.to_owned())].into(),
        ..Change::default()
    };
    change!(shop, connections::save(DOMAIN, change)).map(|saved| saved.id)
}

/// Records the outcomes with a time between them, and gives the places of those that changed the row.
async fn writes(shop: &Shop, id: &str, outcomes: &[Option<&Fault>], apart_ms: i64) -> Vec<usize> {
    let mut writes = Vec::new();
    for (place, fault) in outcomes.iter().enumerate() {
        let before = shop.lines("SELECT * FROM automation_health").await;
        health::note(&shop.store, id, *fault).await.unwrap();
        writes.extend((shop.lines("SELECT * FROM automation_health").await != before).then_some(place));
        shop.clock.advance(apart_ms);
    }
    writes
}

#[tokio::test]
async fn health_seldom_writes_and_warns_once_a_day() {
    for shop in shops().await {
        let id = save(&shop, "", "https://shop.test", "one").await.unwrap();
        assert_eq!(writes(&shop, &id, &[None; 13], MINUTE_MS / 6).await, [0, 6, 12]);
        let declined = Cause::Declined.with("422");
        assert_eq!(writes(&shop, &id, &[Some(&declined); 9], MINUTE_MS).await, [0; 0]);

        let down = Cause::ProviderDown.with("500 no room for Ana Ruiz");
        assert_eq!(writes(&shop, &id, &[Some(&down); 30], MINUTE_MS / 2).await, [0, 1, 2, 3, 4, 10]);
        let notices = health::lasting(&shop.store, Some(DOMAIN)).await.unwrap();
        assert_eq!(
            json!(notices),
            json!([{ "kind": "connection", "id": id, "name": "Shop", "cause": "provider_down", "detail": "500" }])
        );

        let wrong = Cause::Credentials.with("401");
        let comes_and_goes = [None, Some(&wrong)].repeat(10);
        for mails in [1, 2] {
            writes(&shop, &id, &comes_and_goes, HOUR_MS).await;
            assert_eq!(shop.rows("job").await, mails);
        }

        save(&shop, &id, "https://shop.test", "two").await.unwrap();
        assert!(health::lasting(&shop.store, Some(DOMAIN)).await.unwrap().is_empty());
        health::note(&shop.store, &id, Some(&wrong)).await.unwrap();
        assert_eq!(shop.rows("job").await, 2, "a late failure of the former credentials");
    }
}

#[tokio::test]
async fn a_renewed_credential_does_not_reach_another_server() {
    for shop in shops().await {
        let id = save(&shop, "", "https://shop.test", "one").await.unwrap();
        let secret =
            async || connections::open(&shop.store, &id).await.unwrap().credentials["secret"].clone();
        let read = connections::get(&shop.store, &id).await.unwrap();
        change!(shop, connections::replace_credential(&read, "secret", Some("one"), "two")).unwrap();
        change!(shop, connections::replace_credential(&read, "secret", Some("one"), "late")).unwrap();
        assert_eq!(secret().await, "two");

        assert!(save(&shop, &id, "https://other.test", "").await.is_err());
        save(&shop, &id, "https://other.test", "three").await.unwrap();
        change!(shop, connections::replace_credential(&read, "secret", None, "late")).unwrap();
        assert_eq!(secret().await, "three");
    }
}

async fn thread_of(shop: &Shop, addresses: &[&str]) -> Thread {
    let mut tx = shop.store.begin().await.unwrap();
    let slot = Slot::lock(&tx, &messages::new_id()).await.unwrap();
    let thread = slot.enter(&mut tx, &shop.app, &identity("", addresses), &Details::default()).await.unwrap();
    tx.commit().await.unwrap();
    thread
}

async fn verified(shop: &Shop, thread: &Thread) -> String {
    let details = thread.details(&shop.store).unwrap();
    let addresses =
        contacts::verified_addresses(&shop.store, &thread.contact, &thread.id, &details).await.unwrap();
    addresses.into_iter().map(|address| address.normal).collect::<Vec<_>>().join(" ")
}

#[tokio::test]
async fn only_a_channel_or_the_company_verifies_an_address() {
    for shop in shops().await {
        let ana = thread_of(&shop, &["c-1", "ana@a.test"]).await;
        change!(shop, contacts::resolve(ACCOUNT, &identity("", &["c-1", "new@a.test"]))).unwrap();
        assert_eq!(verified(&shop, &ana).await, "new@a.test c-1 ana@a.test");

        let sharing = thread_of(&shop, &["c-2", "ana@a.test"]).await;
        assert_eq!(verified(&shop, &sharing).await, "ana@a.test c-2");

        for (by, expected) in [(Authority::Agent, ""), (Authority::Company, "ana@a.test new@a.test c-1")] {
            let visitor = thread_of(&shop, &[]).await;
            change!(shop, contacts::merge(&visitor.contact, &ana.contact, by)).unwrap();
            assert_eq!(verified(&shop, &visitor).await, expected);
        }

        let attached = Address::guess("ben@b.test", "").unwrap();
        change!(shop, contacts::attach(&ana.contact, &attached, Authority::Agent)).unwrap();
        assert_eq!(verified(&shop, &ana).await, "new@a.test c-1 ana@a.test");
        assert_eq!(verified(&shop, &thread_of(&shop, &["ben@b.test"]).await).await, "ben@b.test");
    }
}

#[tokio::test]
async fn the_migration_runs_on_a_former_connection() {
    for shop in shops().await {
        let database = shop.empty_location().await.connect(Purpose::Maintain).await.unwrap();
        SCHEMA.migrate(database.as_ref(), 18).await.unwrap();
        let tx = database.begin().await.unwrap();
        let sql = "INSERT INTO connection VALUES ('c', 'dom_1', 'Shop', 'https://shop.test', 'X-Key', 1, $1)";
        tx.query(sql, args![vec![0_u8]]).await.unwrap();
        tx.commit().await.unwrap();
        SCHEMA.migrate(database.as_ref(), SCHEMA.latest()).await.unwrap();
        assert!(database.query("SELECT service FROM connection", args![]).await.unwrap().is_empty());
    }
}
