//! Finding, merging and splitting contacts.

use crate::harness::{ACCOUNT, Shop, identity, shops};
use messages::ContactId;
use messages::customers::address::Address;
use messages::customers::contacts;
use messages::customers::contacts::{Authority, search};
use proptest::strategy::{Strategy, ValueTree};
use proptest::test_runner::TestRunner;

async fn found(shop: &Shop, query: &str) -> Vec<ContactId> {
    search::find(&shop.store, ACCOUNT, query)
        .await
        .unwrap()
        .matches
        .into_iter()
        .map(|one| one.contact.id)
        .collect()
}

#[tokio::test]
async fn a_contact_is_found_as_people_type() {
    for shop in shops().await {
        let maria = identity("María-José O’Brien", &["C-17", "MJ@example.com", "+44 20 7946 0142"]);
        let id = change!(shop, contacts::resolve(ACCOUNT, &maria)).unwrap();
        let other = change!(shop, contacts::resolve(ACCOUNT, &identity("Mario Rossi", &[]))).unwrap();
        for query in [
            "maria",
            "JOSE\u{301}",
            "o'brien mar",
            " mj@Example",
            "M <mj@example.com>",
            "c-17",
            "020 7946",
            "+44 (0)20",
            "004420",
            "0142",
        ] {
            assert_eq!(found(&shop, query).await, std::slice::from_ref(&id), "{query}");
        }
        for query in ["", "%", "_", "\0", "maria rossi"] {
            assert!(found(&shop, query).await.is_empty(), "{query}");
        }
        assert_eq!(
            change!(
                shop,
                contacts::attach(&other, &Address::guess("mj@example.com", "").unwrap(), Authority::Agent)
            ),
            Err(messages::base::refusals::address_taken(&id))
        );
    }
}

#[tokio::test]
async fn merges_and_splits_agree_with_a_forest() {
    const COUNT: usize = 6;
    let steps = proptest::collection::vec((0..COUNT, proptest::option::weighted(0.6, 0..COUNT)), 80);
    let steps = steps.new_tree(&mut TestRunner::default()).unwrap().current();
    let root = |parents: &[Option<usize>], one| {
        std::iter::successors(Some(one), |one| parents[*one]).last().unwrap()
    };
    for shop in shops().await {
        let (mut ids, mut parents) = (Vec::new(), [None; COUNT]);
        for one in 0..COUNT {
            ids.push(
                change!(shop, contacts::resolve(ACCOUNT, &identity("Name", &[&format!("id{one}")]))).unwrap(),
            );
        }
        for (step, &(one, into)) in steps.iter().enumerate() {
            if let Some(into) = into {
                change!(shop, contacts::merge(&ids[one], &ids[into], Authority::Agent)).unwrap();
                let (from, to) = (root(&parents, one), root(&parents, into));
                parents[from] = (from != to).then_some(to);
            } else {
                change!(shop, contacts::split(&ids[one])).unwrap();
                parents[one] = None;
            }
            for one in 0..COUNT {
                assert_eq!(
                    found(&shop, &format!("id{one}")).await,
                    [ids[root(&parents, one)].clone()],
                    "{:?}",
                    &steps[..=step]
                );
            }
        }
    }
}
