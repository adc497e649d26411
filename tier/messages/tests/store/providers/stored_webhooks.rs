//! The order of a backlog of webhooks: conversations under way come before new ones.

use crate::harness::{NOW, Shop, shops};
use channels::VerifiedWebhook;
use channels::incoming::{Event, Message, Sender};
use messages::base::jobs::{self, Lane, Limits};
use messages::conversations::conversation::Ending;
use messages::conversations::routing_events::{Change, End};
use messages::conversations::threads;
use messages::delivery::ingest;
use messages::delivery::outbox::{Job, Task};
use messages::delivery::stored_webhooks::{self, Urgency};

const ONE_AT_A_TIME: Limits =
    Limits { places: 1, per_account: 1, per_destination: 1, lease_ms: 20_000, is_throttled: false };

impl Shop {
    /// Finishes the next job of the intake, and returns the body of its webhook.
    async fn next_webhook(&self) -> Option<String> {
        let job: Job =
            jobs::take(&self.store, Lane::Intake.word(), &ONE_AT_A_TIME, &[]).await.unwrap().pop()?;
        let Task::ProcessWebhook(id) = &job.task else { panic!("another task: {:?}", job.task) };
        let webhook = stored_webhooks::get(&self.store, id).await.unwrap().unwrap();
        change!(self, jobs::finish(&job)).unwrap();
        Some(String::from_utf8(webhook.body).unwrap())
    }
}

#[tokio::test]
async fn an_urgent_webhook_overtakes_the_backlog_but_not_its_own_customer() {
    for shop in shops().await {
        let config = shop.test_channel().await;
        for (customer, body, urgency) in [
            ("ana", "Ana's first", Urgency::Normal),
            ("ben", "Ben's first", Urgency::Normal),
            ("cai", "Cai's first", Urgency::Normal),
            ("ben", "Ben's second", Urgency::Urgent),
            ("eva", "Eva's first", Urgency::Urgent),
            ("eva", "Eva's second", Urgency::Urgent),
        ] {
            let webhook = VerifiedWebhook { body: body.into(), ..VerifiedWebhook::default() };
            stored_webhooks::keep(&shop.store, &config, &webhook, customer, urgency).await.unwrap();
            shop.clock.advance(1_000);
        }
        for expected in
            ["Eva's first", "Eva's second", "Ana's first", "Ben's first", "Ben's second", "Cai's first"]
        {
            assert_eq!(shop.next_webhook().await.as_deref(), Some(expected));
        }
        assert_eq!(shop.next_webhook().await, None);
    }
}

#[tokio::test]
async fn a_sender_has_an_open_conversation_from_the_first_message_until_its_end() {
    for shop in shops().await {
        let config = shop.test_channel().await;
        for (is_verified, kind_of_handle) in [(true, "sender"), (false, "unproven")] {
            let sender = |address: &str| Sender { address: address.into(), is_verified, ..Sender::default() };
            let is_open = async |address| {
                ingest::has_open_conversation(&shop.store, &config, &sender(address)).await.unwrap()
            };
            assert!(!is_open("eva").await);

            let message = Message { from: sender("eva"), ..Message::default() };
            ingest::take(&shop.store, &config, Event::Message(Box::new(message))).await.unwrap();
            assert!(is_open("eva").await);
            assert!(!is_open("ben").await);

            let handle = threads::handle(&config.touchpoint, kind_of_handle, "eva");
            let thread = threads::find(&shop.store, &handle).await.unwrap().unwrap();
            shop.decide(&thread, Change::Ended(End { ending: Ending::Closed, ..End::default() }), NOW).await;
            assert!(!is_open("eva").await);
        }
    }
}
