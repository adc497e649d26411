//! Random traffic on all written channels. Every accepted message can be reached, and every request can reach an agent.

use super::{all_threads, connect, listed, mail, receive, serve, text_message};
use crate::customers::addresses::seeded;
use crate::harness::{DOMAIN, Shop, shops};
use channels::Channel;
use channels::incoming::{Amendment, Message};
use messages::Error;
use messages::content::message::{self, Author, Draft, Kind, View};
use messages::conversations::agent_actions;
use messages::conversations::threads::Details;
use messages::customers::blocks;
use messages::customers::contacts::Identity;
use messages::delivery::ingest::{self, Slot};
use messages::delivery::set_aside;
use messages::touchpoints::touchpoint_configs::TouchpointConfig;
use proptest::prelude::*;
use proptest::sample::select;
use proptest::strategy::ValueTree;
use proptest::test_runner::TestRunner;
use std::collections::BTreeSet;

const CHANNELS: &[Channel] =
    &[Channel::Email, Channel::Sms, Channel::WhatsApp, Channel::Messenger, Channel::Chat, Channel::App];
/// A text with `#` is a request, and gets the number of its step there.
const TEXTS: &[&str] = &[
    "5",
    "Thanks Nora!",
    "4 merci",
    "Where is order #",
    "1 - order # is broken",
    "2/5 of order # came",
    "Thanks, now cancel order #",
];
const HEADERS: &[&str] = &[
    "From: ines@home.test",
    "From: ines@home.test\nAuto-Submitted: auto-replied",
    "From: ines@home.test\nPrecedence: bulk\nSubject: vacation",
    "From: ines@home.test\nX-Autoreply: yes",
    "From: seller@spam.test",
    "From: help@shop.test\nX-Loop: help@shop.test",
    "From: MAILER-DAEMON@home.test\nSubject: Undelivered mail",
    "Subject: No sender",
];

#[derive(Debug, Clone)]
enum Step {
    Write { channel: usize, customer: usize, text: &'static str },
    Mail { headers: &'static str, is_reply: bool, text: &'static str },
    React { customer: usize },
    ServeAll,
    Block(usize),
    UnblockAll,
    Wait,
}

fn step() -> impl Strategy<Value = Step> {
    prop_oneof![
        12 => (1..CHANNELS.len(), 0..2_usize, select(TEXTS)).prop_map(|(channel, customer, text)| Step::Write { channel, customer, text }),
        8 => (select(HEADERS), any::<bool>(), select(TEXTS)).prop_map(|(headers, is_reply, text)| Step::Mail { headers, is_reply, text }),
        1 => (0..4_usize).prop_map(|customer| Step::React { customer }),
        3 => Just(Step::ServeAll),
        2 => (0..12_usize).prop_map(Step::Block),
        1 => Just(Step::UnblockAll),
        1 => Just(Step::Wait),
    ]
}

/// False if a chat or an app refuses the message, which its sender sees.
async fn write_directly(
    shop: &Shop,
    touchpoint_config: &TouchpointConfig,
    customer: usize,
    text: &str,
) -> bool {
    let mut tx = shop.store.begin().await.unwrap();
    let slot = Slot::lock(&tx, &format!("{} {customer}", touchpoint_config.touchpoint)).await.unwrap();
    let mut thread =
        slot.enter(&mut tx, touchpoint_config, &Identity::default(), &Details::default()).await.unwrap();
    let draft = Draft::new(&messages::new_id(), text, Vec::new()).unwrap();
    let outcome = ingest::write(&mut tx, touchpoint_config, &mut thread, draft).await;
    if matches!(outcome, Err(Error::Refused { reason: "CONTACT_BLOCKED", .. })) {
        return false;
    }
    outcome.unwrap();
    tx.commit().await.unwrap();
    true
}

/// Returns the text of the message that was accepted, if one was. Providers deliver each message twice.
async fn run(shop: &Shop, touchpoints: &[TouchpointConfig], number: usize, step: &Step) -> Option<String> {
    let numbered = |text: &str| text.replace('#', &format!("#{number}"));
    match *step {
        Step::Write { channel, customer, text } => {
            let (touchpoint_config, text) = (&touchpoints[channel], numbered(text));
            if !touchpoint_config.connector().unwrap().has_provider() {
                return write_directly(shop, touchpoint_config, customer, &text).await.then_some(text);
            }
            let message = text_message(customer, &text);
            receive(shop, touchpoint_config, message.clone()).await;
            receive(shop, touchpoint_config, message).await;
            return Some(text);
        }
        Step::Mail { headers, is_reply, text } => {
            let parent = if is_reply { "In-Reply-To: <0@home.test>\n" } else { "" };
            let raw = format!("{headers}\nMessage-ID: <{number}@home.test>\n{parent}\n{}", numbered(text));
            mail(shop, &touchpoints[0], &raw).await;
            mail(shop, &touchpoints[0], &raw).await;
            return Some(numbered(text));
        }
        Step::React { customer } => {
            let amendment = Some(Amendment::Reaction);
            receive(
                shop,
                &touchpoints[2],
                Message { amendment, is_aside: true, ..text_message(customer, "😮") },
            )
            .await;
            return Some("😮".to_owned());
        }
        Step::ServeAll => {
            for thread in all_threads(shop).await {
                let has_no_address = thread.touchpoint == touchpoints[0].touchpoint
                    && thread.details(&shop.store).unwrap().reply_to.is_empty();
                if thread.open && !has_no_address {
                    serve(shop, &thread).await;
                }
            }
        }
        Step::Block(index) => {
            let thread = all_threads(shop).await.into_iter().nth(index)?;
            change!(shop, agent_actions::block(&thread.conversation, 0, "Nora")).unwrap();
        }
        Step::UnblockAll => {
            for blocked in blocks::list(&shop.store, &shop.domain.account).await.unwrap() {
                change!(shop, blocks::lift(&blocked.contact)).unwrap();
            }
        }
        Step::Wait => shop.clock.advance(200_000),
    }
    None
}

/// The customers' texts in all conversations, and whether each came while its conversation was open.
async fn in_conversations(shop: &Shop) -> Vec<(String, bool)> {
    let mut texts = Vec::new();
    for thread in all_threads(shop).await {
        let (mut after, mut ended) = (0, BTreeSet::new());
        while after < thread.last_number {
            for one in message::after(&shop.store, &thread, View::All, after).await.unwrap() {
                after = one.head.number;
                if one.head.kind == Kind::Notice && one.body.event == "ended" {
                    ended.insert(one.head.conversation);
                } else if one.head.author == Author::Customer {
                    texts.push((one.body.text, !ended.contains(&one.head.conversation)));
                }
            }
        }
    }
    texts
}

#[tokio::test]
async fn every_accepted_message_can_be_reached_by_staff() {
    let mut runner = TestRunner::new(seeded());
    for shop in shops().await {
        let steps = proptest::collection::vec(step(), seeded().cases as usize);
        let mut steps = steps.new_tree(&mut runner).unwrap().current();
        steps.insert(0, Step::Mail { headers: HEADERS[0], is_reply: false, text: "Hello" });
        let (mut touchpoints, mut accepted) = (Vec::new(), Vec::new());
        for channel in CHANNELS {
            touchpoints.push(connect(&shop, *channel).await);
        }
        for (number, step) in steps.iter().enumerate() {
            accepted.extend(run(&shop, &touchpoints, number, step).await);
        }

        let rows = listed(&shop).await;
        let mut reachable: Vec<String> =
            in_conversations(&shop).await.into_iter().map(|(text, _)| text).collect();
        for row in rows.iter().filter(|row| row.conversation.is_none()) {
            reachable.push(set_aside::open(&shop.store, DOMAIN, &row.id).await.unwrap().body.text);
        }
        accepted.sort();
        reachable.sort();
        assert_eq!(reachable, accepted, "each accepted message is stored exactly once");
        assert!(
            rows.iter().any(|row| row.conversation.is_some())
                && rows.iter().any(|row| row.conversation.is_none())
        );

        for row in rows {
            ingest::release(&shop.store, DOMAIN, &row.id).await.unwrap();
        }
        let stored = in_conversations(&shop).await;
        for request in accepted.into_iter().filter(|text| text.contains('#')) {
            assert!(stored.contains(&(request.clone(), true)), "no agent can get {request:?}");
        }
    }
}
