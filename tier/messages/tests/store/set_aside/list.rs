//! What enters the list, and the ways out of it.

use super::{connect, listed, mail, newest_thread, receive, serve, text_message};
use crate::harness::{ACCOUNT, DOMAIN, Shop, identity, shops};
use channels::Channel;
use channels::incoming::{Media, Message, Source};
use messages::content::message::{self, View};
use messages::conversations::agent_actions;
use messages::customers::contacts;
use messages::delivery::set_aside::{self, Filter, Reason};
use messages::maintenance::erasure;
use messages::{DAY_MS, Location, SCHEMA, args, blobs, copy};

const ABSENT: &str =
    "From: Ines <Ines@home.test>\nAuto-Submitted: auto-replied\nSubject: Away\n\nBack in June";
const BOUNCE: &str =
    "From: MAILER-DAEMON@home.test\nSubject: Undelivered mail\n\n<ines@home.test>: 550 5.1.1 unknown";
const SPAM: &str = "From: seller@spam.test\nSubject: Offer\n\nCheap bells";

#[tokio::test]
async fn a_guess_sets_no_first_mail_aside() {
    let shop = Shop::on_sqlite().await;
    let mailbox = connect(&shop, Channel::Email).await;
    for (headers, reason) in [
        ("Auto-Submitted: auto-generated\nSubject: Bike hire for our vacation", None),
        ("Precedence: bulk\nSubject: Auto: roof rack wanted", None),
        ("Precedence: bulk\nSubject: Absence de facture\nIn-Reply-To: <1@elsewhere.test>", None),
        ("Subject: Automatic reply: how do I turn it off", None),
        ("Return-Path: <>\nSubject: Parcel not delivered", None),
        ("X-Autoreply: yes\nSubject: Contact form", None),
        ("X-Autoreply: no\nIn-Reply-To: <1@elsewhere.test>", None),
        ("X-Autoreply: yes\nIn-Reply-To: <1@elsewhere.test>", Some(Reason::Automatic)),
        ("Auto-Submitted: auto-replied", Some(Reason::Automatic)),
    ] {
        let before = shop.rows("conversation").await;
        mail(&shop, &mailbox, &format!("From: ines@home.test\n{headers}\n\n{headers}")).await;
        let row = listed(&shop).await.into_iter().find(|row| row.preview == headers);
        assert_eq!(row.map(|row| row.reason), reason, "{headers}");
        assert_eq!(shop.rows("conversation").await - before, i64::from(reason.is_none()), "{headers}");
    }
}

#[tokio::test]
async fn a_gmail_reaction_stays_in_its_ended_conversation() {
    let shop = Shop::on_sqlite().await;
    let mailbox = connect(&shop, Channel::Email).await;
    mail(&shop, &mailbox, "From: ines@home.test\nMessage-ID: <1@home.test>\n\nMy bell is broken").await;
    serve(&shop, &newest_thread(&shop).await).await;
    let reaction = "From: ines@home.test\nIn-Reply-To: <1@home.test>\nContent-Type: multipart/alternative; boundary=b\n\n\
        --b\nContent-Type: text/plain\n\n🎉 Ines reacted via Gmail\n\
        --b\nContent-Type: text/vnd.google.email-reaction+json\n\n{\"emoji\":\"🎉\",\"version\":1}\n--b--\n";
    mail(&shop, &mailbox, reaction).await;
    let texts = shop.texts(&newest_thread(&shop).await, View::All).await;
    assert_eq!(texts.last().unwrap(), "🎉 Ines reacted via Gmail");
    assert_eq!(shop.rows("conversation").await, 1);
}

#[tokio::test]
async fn a_message_is_released_once_and_keeps_its_files() {
    for shop in shops().await {
        let (store, mailbox) = (&shop.store, connect(&shop, Channel::Email).await);
        mail(&shop, &mailbox, SPAM).await;
        let id = listed(&shop).await.remove(0).id;
        assert!(messages::delivery::ingest::release(store, "dom_2", &id).await.is_err());
        let (first, second) = tokio::join!(
            messages::delivery::ingest::release(store, DOMAIN, &id),
            messages::delivery::ingest::release(store, DOMAIN, &id)
        );
        assert_ne!(first.is_ok(), second.is_ok());
        mail(&shop, &mailbox, SPAM).await;
        assert_eq!((shop.rows("conversation").await, shop.rows("set_aside").await), (1, 0));
        blobs::sweep(store).await.unwrap();
        let original = message::original(store, &newest_thread(&shop).await, View::All, 1).await.unwrap();
        assert_eq!(original.whole().await.unwrap(), SPAM.as_bytes());

        let line = connect(&shop, Channel::Sms).await;
        receive(&shop, &line, text_message(1, "Abuse")).await;
        let ended = newest_thread(&shop).await.conversation;
        change!(shop, agent_actions::block(&ended, 0, "Nora")).unwrap();
        let media = vec![Media { name: "receipt.txt".into(), source: Source::Bytes(b"paid".into()) }];
        receive(&shop, &line, Message { media, ..text_message(1, "Sorry") }).await;
        let row = listed(&shop).await.remove(0);
        assert_eq!((row.reason, row.conversation), (Reason::Blocked, Some(ended)));
        let released = messages::delivery::ingest::release(store, DOMAIN, &row.id).await.unwrap();
        let thread = newest_thread(&shop).await;
        assert!(thread.is_open_for(&released));
        let file =
            message::file(store, &thread, View::Staff(&released), thread.last_number, 0).await.unwrap();
        assert_eq!(file.whole().await.unwrap(), b"paid");
    }
}

#[tokio::test]
async fn an_entry_belongs_to_the_writer_of_its_address_and_not_to_who_typed_it() {
    for shop in shops().await {
        let (store, mailbox) = (&shop.store, connect(&shop, Channel::Email).await);
        mail(&shop, &mailbox, ABSENT).await;
        mail(&shop, &mailbox, "From: ines@home.test\nSubject: Bell\n\nIt is broken").await;
        let writer = newest_thread(&shop).await.contact;
        let visitor =
            change!(shop, contacts::resolve(ACCOUNT, &identity("Eve", &["eve@else.test"]))).unwrap();
        let sql = "UPDATE contact SET unverified_addresses = $1 WHERE id = $2";
        store.write(sql, args![r#"["ines@home.test"]"#, visitor]).await.unwrap();

        assert!(set_aside::of_contact(store, &visitor).await.unwrap().is_empty());
        change!(shop, erasure::erase(&visitor)).unwrap();
        assert_eq!(set_aside::of_contact(store, &writer).await.unwrap()[0].body.text, "Back in June");
    }
}

#[tokio::test]
async fn entries_are_encrypted_backed_up_erased_limited_and_expired() {
    for shop in shops().await {
        let (store, mailbox) = (&shop.store, connect(&shop, Channel::Email).await);
        for raw in [ABSENT, BOUNCE, SPAM] {
            mail(&shop, &mailbox, raw).await;
        }
        let filter = Filter { sender: " INES@home.test".into(), ..Filter::default() };
        let found = set_aside::page(store, &shop.domain, &filter).await.unwrap();
        assert_eq!(found.len(), 1);

        let path = shop.folder.path().join("backup");
        let (backup, target) = (Location::File(path.clone()), shop.empty_location().await);
        copy::copy(&SCHEMA, &shop.location, None, &backup).await.unwrap();
        let bytes = String::from_utf8_lossy(&std::fs::read(path).unwrap()).into_owned();
        assert!(!bytes.contains("home.test") && !bytes.contains("Back in June"));
        copy::copy(&SCHEMA, &backup, None, &target).await.unwrap();
        let restored = shop.open_at(&target).await.unwrap();
        let original = set_aside::file(&restored, DOMAIN, &found[0].id, None).await.unwrap();
        assert_eq!(original.whole().await.unwrap(), ABSENT.as_bytes());

        let ines = change!(shop, contacts::resolve(ACCOUNT, &identity("Ines", &["ines@home.test"]))).unwrap();
        assert_eq!(set_aside::of_contact(store, &ines).await.unwrap()[0].body.text, "Back in June");
        change!(shop, erasure::erase(&ines)).unwrap();
        mail(&shop, &mailbox, ABSENT).await;
        assert_eq!(shop.lines("SELECT reason FROM set_aside").await, ["blocked"]);

        for month in ["July", "August"] {
            mail(&shop, &mailbox, &ABSENT.replace("June", month)).await;
        }
        store.write("UPDATE set_aside SET bytes = $1", args![600_i64 << 20]).await.unwrap();
        shop.clock.advance(30 * DAY_MS);
        set_aside::expire(store).await.unwrap();
        let kept: Vec<String> = listed(&shop).await.into_iter().map(|row| row.preview).collect();
        assert_eq!(kept, ["Back in August", "Cheap bells"]);

        shop.clock.advance(1);
        set_aside::expire(store).await.unwrap();
        blobs::sweep(store).await.unwrap();
        assert_eq!((shop.rows("set_aside").await, shop.rows("blob").await), (0, 0));
    }
}
