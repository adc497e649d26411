//! Who the customer of an e-mail is, and how long a contact is kept.

use crate::harness::{ACCOUNT, DOMAIN, Shop, identity, shops, touchpoint_config};
use channels::Channel;
use channels::email::simulated;
use messages::accounts::domains;
use messages::content::message::View;
use messages::conversations::conversation::Ending;
use messages::conversations::routing_events::{self, Arrival, Change, End};
use messages::conversations::threads::{self, Thread};
use messages::conversations::{conversation, customer_change};
use messages::customers::address::Address;
use messages::customers::contact_access::ContactAccess;
use messages::customers::contacts::{self, Authority};
use messages::customers::sender_verification;
use messages::delivery::ingest;
use messages::maintenance::{contact_retention, erasure};
use messages::self_service::runs;
use messages::touchpoints::touchpoint_configs::{self, TouchpointConfig};
use messages::{DAY_MS, ThreadId};

async fn mailbox(shop: &Shop, trust: &str) -> TouchpointConfig {
    let mut change = touchpoint_config("touch_1_2", Channel::Email);
    change.connector = "email_simulated".into();
    change.settings.own.insert("address".into(), "help@shop.test".into());
    let mut mailbox = change!(shop, touchpoint_configs::save(&shop.domain, change)).unwrap();
    mailbox.settings.0.own.insert("trust".into(), trust.into());
    mailbox
}

/// Delivers an e-mail with these headers, and returns the newest thread.
async fn receive(shop: &Shop, mailbox: &TouchpointConfig, headers: &str) -> Thread {
    let raw = format!("{headers}\nSubject: {}\n\nMy lamp is broken.\n", messages::new_id());
    for event in simulated::receive(&mailbox.settings.own, raw.into_bytes(), shop.store.now()).unwrap() {
        ingest::take(&shop.store, mailbox, event).await.unwrap();
    }
    let id = ThreadId::from(shop.lines("SELECT MAX(id) FROM thread").await.remove(0));
    threads::get(&shop.store, &id).await.unwrap()
}

async fn name(shop: &Shop, thread: &Thread) -> String {
    contacts::whole(&shop.store, &thread.contact).await.unwrap().name
}

async fn end(shop: &Shop, thread: &Thread) {
    shop.decide(thread, Change::Ended(End { ending: Ending::Completed, ..End::default() }), shop.store.now())
        .await;
}

#[tokio::test]
async fn the_writer_of_a_relayed_mail_is_the_customer() {
    let shop = Shop::on_sqlite().await;
    let mailbox = mailbox(&shop, "all").await;
    for (headers, expected) in [
        ("From: Site <no-reply@site.test>\nReply-To: Ida <ida@a.test>", "Ida ida@a.test unverified"),
        ("From: Site <no-reply@site.test>\nReply-To: Jo@a.test", "jo@a.test jo@a.test unverified"),
        ("From: Site <no-reply@site.test>\nReply-To: Jo <jo@a.test>", "Jo jo@a.test unverified"),
        ("From: \"'Kim' via Team\" <team@shop.test>\nReply-To: kim@a.test", "Kim kim@a.test unverified"),
        ("From: help@shop.test\nX-Original-From: Lu <lu@a.test>", "Lu lu@a.test unverified"),
        ("From: Max <max@a.test>\nX-Original-From: Lu <lu@a.test>", "Max max@a.test verified"),
        ("From: Ned <ned@a.test>\nReply-To: boss@a.test, NED@a.test", "Ned ned@a.test verified"),
        ("From: Oda <oda@a.test>\nReply-To: help@shop.test", "Oda oda@a.test verified"),
        (
            "From: Pia <pia@a.test>\nReply-To: l@b.test\nList-Post: <mailto:l@b.test>",
            "Pia pia@a.test verified",
        ),
        ("From: Rui <rui@a.test>\nReply-To: no address", "Rui rui@a.test verified"),
        ("From: Ida Berg <ida@a.test>", "Ida Berg ida@a.test verified"),
    ] {
        let thread = receive(&shop, &mailbox, headers).await;
        let address = thread.details(&shop.store).unwrap().reply_to;
        let check =
            sender_verification::of(&shop.store, &thread).await.unwrap().map_or("verified", |_| "unverified");
        assert_eq!(format!("{} {address} {check}", name(&shop, &thread).await), expected);
    }
}

#[tokio::test]
async fn an_unverified_mail_unlocks_nothing_until_it_is_confirmed() {
    for shop in shops().await {
        let (store, mailbox) = (&shop.store, mailbox(&shop, "none").await);
        let ida =
            change!(shop, contacts::resolve(ACCOUNT, &identity("Ida", &["c-7", "ida@a.test"]))).unwrap();
        let first = receive(&shop, &mailbox, "From: ida@a.test\nMessage-ID: <1@a.test>").await;
        let second = receive(&shop, &mailbox, "From: Not Ida <IDA@a.test>").await;
        assert_eq!((&first.contact, &second.contact, &*name(&shop, &second).await), (&ida, &ida, "Ida"));
        let redirected =
            receive(&shop, &mailbox, "From: ida@a.test\nReply-To: x@b.test\nReferences: <1@a.test>").await;
        assert_ne!(redirected.contact, ida);

        shop.decide(&second, Change::Assigned("ana".into()), store.now()).await;
        let earlier = conversation::get(store, &first.conversation).await.unwrap();
        assert!(ContactAccess::of(store, "ana", &ida).await.unwrap().verifies(&earlier));
        let unlocked = async || {
            let thread = threads::get(store, &second.id).await.unwrap();
            let id_in_flows = runs::contact(store, &thread).await.unwrap().id;
            let details = threads::get(store, &thread.id).await.unwrap().details(store).unwrap();
            let for_crm = contacts::verified_addresses(store, &ida, &thread.id, &details).await.unwrap();
            (id_in_flows, for_crm.len(), ContactAccess::of(store, "ana", &ida).await.unwrap().may_change())
        };
        assert_eq!(unlocked().await, (String::new(), 0, false));
        change!(shop, sender_verification::confirm(&second, Authority::Agent)).unwrap();
        assert_eq!(unlocked().await, ("c-7".into(), 0, false));
        change!(shop, sender_verification::confirm(&second, Authority::Company)).unwrap();
        assert_eq!(unlocked().await, ("c-7".into(), 2, true));
    }
}

#[tokio::test]
async fn a_thread_with_a_changed_customer_belongs_to_that_customer_alone() {
    for shop in shops().await {
        let forwarded = receive(&shop, &mailbox(&shop, "all").await, "From: sam@shop.test").await;
        let address = Address::guess("ida@a.test", "").unwrap();
        change!(shop, customer_change::apply(&forwarded.conversation, &address, "Ida", "Ana")).unwrap();
        change!(shop, erasure::erase(&forwarded.contact)).unwrap();
        let thread = threads::get(&shop.store, &forwarded.id).await.unwrap();
        assert_eq!(shop.texts(&thread, View::Customer).await, ["My lamp is broken."]);
        assert_eq!(name(&shop, &thread).await, "Ida");

        let arrival = Arrival {
            routing: messages::new_id(),
            reference: thread.conversation.clone(),
            customer: forwarded.contact.to_string(),
            ..Arrival::default()
        };
        let arrived = change!(shop, routing_events::arrive(&shop.domain, &arrival, shop.store.now()));
        assert_eq!(
            arrived,
            Ok(Some(thread.conversation.clone())),
            "the cluster still names the former contact"
        );
        end(&shop, &thread).await;
        erasure::expire(&shop.store, DOMAIN, i64::MAX).await.unwrap();
        assert_eq!(shop.rows("contact").await, 0, "a provisional contact goes with its last conversation");
    }
}

/// SQLite has only one writer, which waits before it reads anything.
#[tokio::test]
async fn a_transaction_that_waits_for_a_change_of_customer_gets_the_new_contacts_key() {
    let Some(shop) = Shop::on_postgres().await else { return };
    let forwarded = receive(&shop, &mailbox(&shop, "all").await, "From: sam@shop.test").await;
    let address = Address::guess("ida@a.test", "").unwrap();
    let mut changing = shop.store.begin().await.unwrap();
    customer_change::apply(&mut changing, &forwarded.conversation, &address, "Ida", "Ana").await.unwrap();

    let commit_once_awaited = async {
        while shop.lines("SELECT pid FROM pg_locks WHERE NOT granted").await.is_empty() {}
        changing.commit().await.unwrap();
    };
    let wait = async { change!(shop, threads::lock(&forwarded.id)).unwrap() };
    let (locked, ()) = tokio::join!(wait, commit_once_awaited);
    let cached = threads::get(&shop.store.with_cached_rows(), &forwarded.id).await.unwrap();
    let customers =
        [locked, cached].map(|thread| thread.details(&shop.store).map(|details| details.reply_to));
    assert_eq!(customers, [Ok("ida@a.test".to_owned()), Ok("ida@a.test".to_owned())]);
}

#[tokio::test]
async fn a_contact_is_deleted_after_its_days_without_a_conversation() {
    for shop in shops().await {
        let keep = async |domain, contact_retention_days| {
            let settings = domains::Settings { contact_retention_days, ..Default::default() };
            change!(shop, domains::configure(domain, settings)).unwrap();
        };
        let names_after = async |days: i64| {
            shop.clock.advance(days * DAY_MS);
            while contact_retention::expire(&shop.store, ACCOUNT).await.unwrap() {}
            shop.lines("SELECT name FROM contact ORDER BY name").await.join(" ")
        };
        let thread = receive(&shop, &mailbox(&shop, "all").await, "From: Ida <ida@a.test>").await;
        end(&shop, &thread).await;
        change!(shop, contacts::resolve(ACCOUNT, &identity("Jo", &["+34600111222"]))).unwrap();
        change!(shop, domains::add("dom_2", ACCOUNT, "Other")).unwrap();
        keep(DOMAIN, 5).await;
        assert_eq!(
            [names_after(0).await, names_after(99).await],
            ["Ida Jo"; 2],
            "the other domain keeps them"
        );
        keep("dom_2", 10).await;
        assert_eq!([names_after(0).await, names_after(9).await], ["Ida Jo"; 2]);
        assert_eq!([names_after(1).await, names_after(9).await], ["Ida"; 2]);
        erasure::expire(&shop.store, DOMAIN, i64::MAX).await.unwrap();
        assert_eq!([names_after(0).await, names_after(9).await, names_after(1).await], ["Ida", "Ida", ""]);
        assert_eq!(shop.rows("address").await, 0);
    }
}
