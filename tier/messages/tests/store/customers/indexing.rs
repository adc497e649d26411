//! How the words of messages reach the search index, and stay out of it after a redaction.

use super::spellings::{found, index};
use crate::harness::{NOW, Shop, draft, shops};
use messages::content::message::Draft;
use messages::content::redaction;
use messages::conversations::routing_events::Change;
use messages::conversations::threads::{self, Thread};
use messages::lists::{index_queue, word_index};

/// An indexed conversation that an agent has, and in which the customer has just written again.
async fn with_new_message(shop: &Shop, handle: &str, text: &str) -> Thread {
    shop.assigned(handle, "Hello").await;
    index(shop).await;
    shop.write(handle, draft(text)).await
}

#[tokio::test]
async fn a_message_to_an_agent_is_indexed_without_marking_its_conversation() {
    for shop in shops().await {
        let thread = with_new_message(&shop, "bea", "Where is my parcel?").await;
        assert_eq!(shop.rows("conversation WHERE is_indexed = 0").await, 0);
        index(&shop).await;
        assert_eq!(found(&shop, "hello parcel").await, [thread.conversation]);
        assert_eq!(index_queue::length(&shop.store), 0);
    }
}

#[tokio::test]
async fn an_instance_that_stops_hands_its_queue_over() {
    for shop in shops().await {
        let thread = with_new_message(&shop, "bea", "Where is my parcel?").await;
        index_queue::hand_over(&shop.store).await.unwrap();
        assert_eq!(index_queue::length(&shop.store), 0);
        index(&shop).await;
        assert_eq!(found(&shop, "parcel").await, [thread.conversation]);
    }
}

#[tokio::test]
async fn the_next_change_of_a_conversation_makes_up_for_a_lost_queue() {
    let Some(shop) = Shop::on_postgres().await else { return };
    let other_instance = shop.open_at(&shop.location).await.unwrap();
    let thread = with_new_message(&shop, "bea", "Where is my parcel?").await;
    word_index::index_due(&other_instance).await.unwrap();
    assert!(found(&shop, "parcel").await.is_empty());

    shop.decide(&thread, Change::Released, NOW).await;
    word_index::index_due(&other_instance).await.unwrap();
    assert_eq!(found(&shop, "parcel").await, [thread.conversation]);
}

#[tokio::test]
async fn a_locked_conversation_holds_up_no_other_and_is_indexed_later() {
    let Some(shop) = Shop::on_postgres().await else { return };
    let busy = with_new_message(&shop, "bea", "Where is my parcel?").await;
    let other = shop.write("carl", draft("My parcel is late")).await;
    let tx = shop.store.begin().await.unwrap();
    threads::lock(&tx, &busy.id).await.unwrap();
    word_index::index_due(&shop.store).await.unwrap();
    assert_eq!(found(&shop, "parcel").await, [other.conversation]);

    tx.commit().await.unwrap();
    word_index::index_due(&shop.store).await.unwrap();
    assert_eq!(found(&shop, "parcel").await.len(), 2);
}

#[tokio::test]
async fn a_word_that_is_redacted_during_its_indexing_is_not_stored() {
    for shop in shops().await {
        let thread = with_new_message(&shop, "bea", "My password is turquoise").await;
        let number = threads::get(&shop.store, &thread.id).await.unwrap().last_number;
        let mut tx = shop.store.begin().await.unwrap();
        redaction::redact(&mut tx, &thread.conversation, number, "turquoise", "Ana").await.unwrap();
        let commit_later = async {
            // The indexing reads the old text meanwhile. On SQLite, it then waits for this commit.
            tokio::time::sleep(std::time::Duration::from_millis(300)).await;
            tx.commit().await
        };
        tokio::try_join!(word_index::index_due(&shop.store), commit_later).unwrap();
        assert!(found(&shop, "turquoise").await.is_empty());

        index(&shop).await;
        assert_eq!(found(&shop, "hello password").await, [thread.conversation]);
        assert!(found(&shop, "turquoise").await.is_empty());
    }
}

#[tokio::test]
async fn a_conversation_with_many_words_is_indexed_in_several_steps() {
    for shop in shops().await {
        for first in (10_000..16_000).step_by(500) {
            let codes: Vec<String> = (first..first + 500).map(|number| format!("k{number}")).collect();
            shop.write("bea", Draft::new(&first.to_string(), &codes.join(" "), Vec::new()).unwrap()).await;
        }
        index(&shop).await;
        assert_eq!(found(&shop, "k10000 k15999").await.len(), 1);
        assert_eq!(shop.rows("conversation WHERE is_indexed = 0").await, 0);
    }
}
