//! One name or number in several spellings.

use crate::harness::{ACCOUNT, DOMAIN, Shop, draft, identity, shops};
use channels::incoming::{Event, Message, Sender};
use messages::ConversationId;
use messages::customers::address::{Address, Kind};
use messages::customers::contacts;
use messages::delivery::ingest;
use messages::lists::conversation_lists::{self, Filter, Scope};
use messages::lists::word_index;
use messages::sql::Purpose;
use messages::staff::people;
use messages::staff::users::{self, Role, User};
use std::collections::BTreeMap;

pub async fn index(shop: &Shop) {
    change!(shop, word_index::enable(ACCOUNT, true)).unwrap();
    while word_index::carry_out_change(&shop.store).await.unwrap() {}
    while word_index::index_due(&shop.store).await.unwrap() {}
}

pub async fn found(shop: &Shop, search: &str) -> Vec<ConversationId> {
    let filter = Filter { search: search.into(), ..Filter::default() };
    let page = conversation_lists::page(&shop.store, Scope::Live(DOMAIN), &filter).await.unwrap();
    page.rows.into_iter().map(|row| row.conversation.id).collect()
}

#[tokio::test]
async fn a_number_is_found_in_any_spelling() {
    let cases: [(&str, &[&str]); 8] = [
        ("I rang 655 404 321 3 times", &["655404321", "655 40 43 21", "+34655404321", "rang 655404321"]),
        ("Mine is +34677123908", &["677123908", "677 123 908", "0034 677-123-908"]),
        ("Try +44 (0)20 7946 0321", &["02079460321", "+442079460321"]),
        ("Invoice FR90817", &["90817", "fr-90817", "FR90817"]),
        ("Return RMA-0066120", &["RMA0066120", "66120"]),
        ("رقم ٨٨٤٥١", &["88451", "۸۸۴۵۱", "٨٨٤٥١"]),
        ("Pay to DE89 3704 0044 0532 0130 00", &["DE89370400440532013000"]),
        ("Pay to GB29NWBK60161331926819", &["GB29 NWBK 6016 1331 9268 19"]),
    ];
    for shop in shops().await {
        let mut written = Vec::new();
        for (text, _) in cases {
            written.push(shop.write(text, draft(text)).await.conversation);
        }
        index(&shop).await;
        for ((_, searches), id) in cases.iter().zip(written.chunks(1)) {
            for search in *searches {
                assert_eq!(found(&shop, search).await, id, "{search}");
            }
        }
        for search in ["655404322", "9081", "IT90817", "invoice 655404321"] {
            assert!(found(&shop, search).await.is_empty(), "{search}");
        }
    }
}

#[tokio::test]
async fn an_answer_within_a_quote_is_found() {
    for shop in shops().await {
        let message = Message {
            id: "1".into(),
            from: Sender { kind: Kind::Email, address: "bea@b.test".into(), ..Sender::default() },
            text: "See below".into(),
            quote: "Which colour? Turquoise".into(),
            ..Message::default()
        };
        ingest::take(&shop.store, &shop.app, Event::Message(Box::new(message))).await.unwrap();
        index(&shop).await;
        assert_eq!(found(&shop, "turquoise").await.len(), 1);
    }
}

#[tokio::test]
async fn frequent_words_are_found_page_by_page_in_a_long_list() {
    for shop in shops().await {
        let mut expected = Vec::new();
        for customer in 0..110 {
            shop.clock.advance(1);
            let has_both = customer % 20 != 0;
            let text = if has_both { "my parcel is late" } else { "my parcel is here" };
            let thread = shop.write(&format!("customer {customer}"), draft(text)).await;
            expected.extend(has_both.then_some(thread.conversation));
        }
        index(&shop).await;
        // Older conversations without the words fill the list's start, and those of another domain have all of them.
        let numbers = "(WITH RECURSIVE n (i) AS (VALUES (1) UNION ALL SELECT i + 1 FROM n WHERE i < 3000) SELECT i FROM n) n";
        let database = shop.location.connect(Purpose::Maintain).await.unwrap();
        let tx = database.begin().await.unwrap();
        let padding = format!(
            "INSERT INTO word SELECT hash, 'other ' || i FROM (SELECT DISTINCT hash FROM word) known, {numbers};
            CREATE TEMPORARY TABLE copies AS
                SELECT conversation.*, i FROM conversation, {numbers} WHERE id = '{}' AND i <= 980;
            UPDATE copies SET id = 'older ' || i, started_at = 0;
            ALTER TABLE copies DROP COLUMN i;
            INSERT INTO conversation SELECT * FROM copies",
            expected[0]
        );
        tx.script(&padding).await.unwrap();
        tx.commit().await.unwrap();

        let (scope, mut filter) =
            (Scope::Live(DOMAIN), Filter { search: "late parcel".into(), ..Filter::default() });
        assert_eq!(conversation_lists::count(&shop.store, scope, &filter).await, Ok(104));
        let first = conversation_lists::page(&shop.store, scope, &filter).await.unwrap();
        filter.after = first.next;
        let second = conversation_lists::page(&shop.store, scope, &filter).await.unwrap();
        let ids: Vec<_> =
            first.rows.iter().chain(&second.rows).map(|row| row.conversation.id.clone()).collect();
        assert_eq!((ids, second.next), (expected, None));
    }
}

#[tokio::test]
async fn a_brazilian_mobile_is_one_contact_with_and_without_its_nine() {
    for shop in shops().await {
        for (first, second, is_one) in [
            ("+5531988776655", "+553188776655", true),
            ("+554199112233", "+5541999112233", true),
            // A fixed line, and a stranger's mobile.
            ("+551132654321", "+5511932654321", false),
        ] {
            let one = change!(shop, contacts::resolve(ACCOUNT, &identity("Bia", &[first]))).unwrap();
            let by_search = contacts::search::find(&shop.store, ACCOUNT, &second[3..]).await.unwrap();
            let other = change!(shop, contacts::resolve(ACCOUNT, &identity("Bia", &[second]))).unwrap();
            assert_eq!(one == other, is_one, "{second}");
            assert_eq!(by_search.matches.len(), usize::from(is_one), "{second}");
        }
    }
}

#[test]
fn a_trunk_zero_does_not_make_up_for_a_missing_digit() {
    for (country, typed) in [("FR", "01 45 67 89 0"), ("", "+33 07 81 23 45 6"), ("CH", "079 123 45 6")] {
        assert!(Address::read(Kind::Phone, typed, country).is_err(), "{typed}");
    }
    assert_eq!(Address::read(Kind::Phone, "02 1234 5678", "IT").unwrap().normal, "+390212345678");
}

/// The pages' tests read the same table.
#[test]
fn names_of_people_are_folded_like_those_of_contacts() {
    let table: BTreeMap<String, String> = serde_json::from_str(include_str!("../folded.json")).unwrap();
    for (text, folded) in table {
        assert_eq!(people::fold(&text), folded);
    }
}

#[tokio::test]
async fn a_person_is_found_without_the_special_letters_of_their_name() {
    let shop = Shop::on_sqlite().await;
    for (name, email) in [("Łukasz Wałęsa", "first@example.com"), ("Lucas Vale", "second@example.com")] {
        let user = User {
            account: ACCOUNT.into(),
            email: email.into(),
            name: name.into(),
            role: Role::Administrator,
            ..User::default()
        };
        change!(shop, users::save(&user)).unwrap();
    }
    for search in ["Lukasz", "walesa ŁUK"] {
        let filter = people::list::Filter { search: search.into(), ..Default::default() };
        let found = people::list::find(&shop.store, &shop.domain, &filter).await.unwrap();
        let names: Vec<&str> = found.iter().map(|person| person.name.as_str()).collect();
        assert_eq!(names, ["Łukasz Wałęsa"], "{search}");
    }
}
