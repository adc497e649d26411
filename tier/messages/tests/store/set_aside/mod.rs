//! No incoming message is discarded: it reaches a conversation, or the list of messages that were set aside.

mod after_close;
mod list;
mod property;

use crate::harness::{Shop, touchpoint_config};
use channels::email::simulated;
use channels::incoming::{Event, Message, Sender};
use channels::{AddressKind, Channel};
use messages::conversations::agent_actions;
use messages::conversations::conversation::Ending;
use messages::conversations::routing_events::{Change, End};
use messages::conversations::threads::{self, Thread};
use messages::delivery::ingest;
use messages::delivery::set_aside::{self, Filter, Listed};
use messages::touchpoints::touchpoint_configs::{self, TouchpointConfig};
use messages::{ThreadId, args};
use serde_json::json;

const ANSWER: &str = "The new bell is on its way. Anything else?";

/// A touchpoint that asks for ratings. No test here runs the jobs that would call its provider.
pub async fn connect(shop: &Shop, channel: Channel) -> TouchpointConfig {
    let mut change = touchpoint_config(&format!("touch_1_{}", channel.word()), channel);
    let mut settings = match channel {
        Channel::Email => json!({ "address": "help@shop.test", "blocked": ["@spam.test"] }),
        Channel::Sms => json!({ "number": "+34600000001", "account_sid": format!("AC{}", "1".repeat(32)) }),
        Channel::WhatsApp => {
            json!({ "number": "+34600000002", "number_id": "1", "account_id": "2", "app_id": "3" })
        }
        Channel::Messenger => json!({ "page_id": "4", "app_id": "3" }),
        _ => json!({}),
    };
    settings["rating"] = json!({ "pause_days": 0 });
    change.settings = serde_json::from_value(settings).unwrap();
    change.credentials.extend(["token", "app_secret"].map(|name| (name.to_owned(), "secret".to_owned())));
    if channel == Channel::Email {
        change.connector = simulated::CONNECTOR.name.into();
    }
    change!(shop, touchpoint_configs::save(&shop.domain, change)).unwrap()
}

async fn mail(shop: &Shop, mailbox: &TouchpointConfig, raw: &str) {
    let events = simulated::receive(&mailbox.settings.own, raw.into(), shop.store.now()).unwrap();
    ingest::take_all(&shop.store, mailbox, events).await.unwrap();
}

pub fn text_message(customer: usize, text: &str) -> Message {
    let address = format!("+34611000{customer:03}");
    let from = Sender {
        kind: AddressKind::Phone,
        address,
        name: "Luis Prado".into(),
        is_verified: true,
        ..Sender::default()
    };
    Message { id: messages::new_id(), from, text: text.into(), ..Message::default() }
}

async fn receive(shop: &Shop, line: &TouchpointConfig, message: Message) {
    ingest::take(&shop.store, line, Event::Message(Box::new(message))).await.unwrap();
}

async fn all_threads(shop: &Shop) -> Vec<Thread> {
    let mut all = Vec::new();
    for id in shop.store.all::<ThreadId>("SELECT id FROM thread ORDER BY id", args![]).await.unwrap() {
        all.push(threads::get(&shop.store, &id).await.unwrap());
    }
    all
}

pub async fn newest_thread(shop: &Shop) -> Thread {
    let id: Option<ThreadId> = shop.store.one("SELECT MAX(id) FROM thread", args![]).await.unwrap();
    threads::get(&shop.store, &id.unwrap()).await.unwrap()
}

/// The agent Nora answers and ends a thread's conversation.
async fn serve(shop: &Shop, thread: &Thread) {
    let sql = "INSERT INTO resource (id, domain, kind, name, queues, dispositions, disposition_required, presence, online, deleted)
        VALUES ('nora', $1, 'agent', 'Nora Gil', '[]', '[]', 0, '', 1, 0) ON CONFLICT DO NOTHING";
    shop.store.write(sql, args![shop.domain.id]).await.unwrap();
    shop.decide(thread, Change::Assigned("nora".into()), shop.store.now()).await;
    let answer = messages::content::message::Draft::new(&messages::new_id(), ANSWER, Vec::new()).unwrap();
    change!(shop, agent_actions::answer(&thread.conversation, "nora", answer)).unwrap();
    shop.clock.advance(1);
    shop.decide(thread, Change::ContactEnded, shop.store.now()).await;
    let end = End { ending: Ending::Completed, ..End::default() };
    shop.decide(thread, Change::Ended(end), shop.store.now()).await;
}

/// All pages of the list.
async fn listed(shop: &Shop) -> Vec<Listed> {
    let mut rows: Vec<Listed> = Vec::new();
    loop {
        let before = rows.last().map(|row| row.id.clone()).unwrap_or_default();
        let page = set_aside::page(&shop.store, &shop.domain, &Filter { before, ..Filter::default() })
            .await
            .unwrap();
        if page.is_empty() {
            return rows;
        }
        rows.extend(page);
    }
}
