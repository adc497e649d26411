//! The search for contacts by name and address.

use crate::customers::addresses::{COUNTRIES, MAILBOXES, NUMBERS, seeded};
use crate::harness::{ACCOUNT, Shop, identity, shops};
use messages::ContactId;
use messages::customers::address::{Address, Kind};
use messages::customers::contacts::search::{self, FOUND_MAX, NAME_TERMS_MAX, TERM_MAX, WORDS_BYTES_MAX};
use messages::customers::contacts::{self, Identity};
use proptest::prelude::*;
use proptest::strategy::ValueTree;
use proptest::test_runner::TestRunner;

const NAMES: &str = r"\PC{0,256}|[\u{20000}-\u{2a6d0}]{256}|([a-zß田ﷺ김ü]{1,3}[ '-]){0,64}";

pub async fn found(store: &messages::Db, query: &str) -> Vec<ContactId> {
    let found = search::find(store, ACCOUNT, query).await.unwrap();
    found.matches.into_iter().map(|one| one.contact.id).collect()
}

/// Each identity becomes a contact, and each of its queries finds it alone.
async fn check(shop: &Shop, table: &[(Identity, &[&str])]) {
    let mut ids = Vec::new();
    for (identity, _) in table {
        ids.push(change!(shop, contacts::resolve(ACCOUNT, identity)).unwrap());
    }
    for (id, (identity, queries)) in ids.iter().zip(table) {
        let typed = identity.addresses.iter().map(|address| address.typed.as_str());
        for query in queries.iter().copied().chain(typed) {
            assert_eq!(found(&shop.store, query).await, std::slice::from_ref(id), "{query}");
        }
    }
}

#[tokio::test]
async fn a_name_is_found_from_any_keyboard() {
    let table: &[(&str, &[&str])] = &[
        ("Yılmaz", &["YILMAZ", "yilmaz"]),
        ("IŞIK İpek", &["Işık", "isik ipek"]),
        ("Łukasz", &["lukasz"]),
        ("Søren Kjær", &["soren", "soeren kjaer"]),
        ("Strauß", &["strauss", "STRAUẞ"]),
        ("Jürgen Schroeder", &["jurgen", "juergen", "Schröder"]),
        ("Đặng", &["dang"]),
        ("Þórður", &["thordur"]),
        ("Παππάς", &["ΠΑΠΠΑΣ", "παππασ"]),
        ("Семён", &["СЕМЕН"]),
        ("علي كريم", &["علی", "کریم"]),
        ("田中花子", &["花子", "田中 花子", "花子\u{3000}田中", "田中"]),
        ("山本 太郎", &["山本太郎", "太郎"]),
        ("サトウ", &["さとう", "ｻﾄｳ"]),
        ("김민수", &["민수", "김 민수"]),
        ("สมชายใจดี", &["ใจดี"]),
        ("Sean O'Brien", &["brien", "obrien", "o brien", "O´Brien sean", "sean bri"]),
        ("Luca D Angelo", &["d'angelo"]),
        ("Shop info@shop.example", &["info@shop", "shop info@"]),
        ("Park Ji-ho", &["jiho", "ji ho", "ho park"]),
    ];
    let table: Vec<_> = table.iter().map(|(name, queries)| (identity(name, &[]), *queries)).collect();
    for shop in shops().await {
        check(&shop, &table).await;
        for query in ["rien", "花子 山本", "sean angelo"] {
            assert!(found(&shop.store, query).await.is_empty(), "{query}");
        }
    }
}

#[tokio::test]
async fn an_address_is_found_as_it_was_typed_and_as_it_is_dialled() {
    let table: &[(Kind, &str, &str, &[&str])] = &[
        (Kind::Phone, "ES", "0044 (0)7911 123456", &["07911 123456", "0044 (0)79", "0011 44 7911 123456"]),
        (Kind::Phone, "RU", "8 (912) 345-67-89", &["+7 912", "67-89"]),
        (Kind::Phone, "", "+7 812 765 43 21", &["8 (812) 765-43-21", "8 812", "8 10 7 812 765 43 21"]),
        (Kind::Phone, "", "+54 9 11 2345-0000", &["011 15-2345-0000"]),
        (Kind::Phone, "", "+36 20 555 1111", &["06 20 555 1111"]),
        (Kind::Phone, "BR", "0 21 11 96123-2222", &["(11) 96123-2222"]),
        (
            Kind::Phone,
            "ES",
            "Tel. 600 111 333 ext. 5",
            &["Móvil 600 111 333", "٦٠٠١١١٣٣٣", "whatsapp:+34600111333"],
        ),
        (Kind::Phone, "US", "1-888-EXAMPLE", &["888 392 6753"]),
        (Kind::Email, "", "a@xn--mller-kva.example", &["a@müller", "a@muller.example"]),
        (Kind::Email, "", "mailto:o’neil@example.com?subject=Hi", &["o'neil@"]),
    ];
    let owner = |kind, typed, country| Identity {
        addresses: vec![Address::read(kind, typed, country).unwrap()],
        ..identity("Name", &[])
    };
    let table: Vec<_> = table
        .iter()
        .map(|(kind, country, typed, queries)| (owner(*kind, typed, country), *queries))
        .collect();
    for shop in shops().await {
        check(&shop, &table).await;
    }
}

#[tokio::test]
async fn a_search_fills_its_page_and_reports_further_matches() {
    for shop in shops().await {
        for count in 1..=FOUND_MAX + 2 {
            // Each matches with three terms, which are neighbours in the index.
            let name = format!("Ann{count:02}a Ann{count:02}b Ann{count:02}c");
            change!(shop, contacts::resolve(ACCOUNT, &identity(&name, &[]))).unwrap();
            let found = search::find(&shop.store, ACCOUNT, "ann").await.unwrap();
            assert_eq!((found.matches.len(), found.more), (count.min(FOUND_MAX), count > FOUND_MAX));
        }
    }
}

#[tokio::test]
async fn any_contact_is_stored_and_found_by_its_own_texts() {
    let mut runner = TestRunner::new(seeded());
    let people = proptest::collection::vec((NAMES, NUMBERS, MAILBOXES, COUNTRIES), 30);
    let people = people.new_tree(&mut runner).unwrap().current();
    for shop in shops().await {
        for (name, number, mailbox, country) in &people {
            let given =
                [Address::read(Kind::Phone, number, country), Address::read(Kind::Email, mailbox, "")];
            change!(shop, contacts::resolve(ACCOUNT, &identity(name, &[]))).unwrap();
            // A name of ordinary length stays below the limits on terms.
            let name: String = name.chars().take(30).collect();
            let person =
                Identity { addresses: given.into_iter().flatten().collect(), ..identity(&name, &[]) };
            let id = change!(shop, contacts::resolve(ACCOUNT, &person)).unwrap();
            let name = Some(&name).filter(|name| name.contains(|c: char| c.is_ascii_alphabetic()));
            for query in person.addresses.iter().map(|address| &address.typed).chain(name) {
                assert!(found(&shop.store, query).await.contains(&id), "{query}");
            }
        }
    }
}

proptest! {
    #![proptest_config(seeded())]

    #[test]
    fn terms_are_bounded(name in NAMES) {
        let (terms, words) = search::terms(&name, &[]);
        prop_assert!(terms.len() <= NAME_TERMS_MAX && words.len() <= WORDS_BYTES_MAX);
        prop_assert!(terms.iter().all(|term| (1..=TERM_MAX).contains(&term.chars().count())));
    }
}
