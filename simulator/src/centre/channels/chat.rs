//! Simulates chat visitors, with the same requests as the widget.

use super::{Kind, Visit, add_touchpoint, id_of};
use crate::centre::http::{Caller, Fault, PAUSE};
use crate::centre::layout::Queue;
use crate::centre::message_marker::{Customer, Marker};
use crate::centre::responses::{self, Message};
use crate::centre::shared::Shared;
use crate::centre::socket::Socket;
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::convert::Infallible;
use std::sync::Arc;
use tokio::sync::Notify;
use tokio_util::task::AbortOnDropHandle;

/// The touchpoint's own limit must not be the one that is found.
const CHATS_PER_MINUTE: u32 = 1_000_000;

pub(in crate::centre) struct ChannelClient {
    pub(in crate::centre) touchpoint: String,
    path: String,
}

#[derive(Deserialize)]
struct Session {
    ticket: String,
}

#[derive(Serialize)]
struct NewMessage {
    id: String,
    text: String,
}

#[derive(Serialize)]
struct Receipt {
    number: i64,
    read: bool,
}

#[derive(Serialize)]
#[serde(tag = "type", rename = "typing")]
struct Typing {}

impl ChannelClient {
    pub(in crate::centre) async fn add(admin: &Caller, queue: &Queue) -> Result<Self, Fault> {
        let settings = json!({ "chats_per_minute": CHATS_PER_MINUTE });
        let kind = Kind { channel: "chat", has_inbox: false, settings, credentials: json!({}) };
        let touchpoint = add_touchpoint(admin, queue, kind).await?;
        Ok(Self { path: format!("/chat/{}", touchpoint.public_key), touchpoint: touchpoint.id })
    }

    pub(in crate::centre) async fn visit(
        &self,
        shared: &Arc<Shared>,
        stranger: Caller,
        customer: Customer,
    ) -> Result<Visitor, Fault> {
        let secret = json!({ "visitor": uuid::Uuid::now_v7() });
        let Session { ticket } = stranger.call(&format!("{}/session", self.path), secret).await?;
        let (caller, path, typing) = (stranger.bearing(&ticket), self.path.clone(), Arc::new(Notify::new()));
        let widget = Widget {
            shared: Arc::clone(shared),
            caller: caller.clone(),
            path: path.clone(),
            typing: Arc::clone(&typing),
            customer,
            ticket,
            thread: String::new(),
            after: 0,
        };
        Ok(Visitor { caller, path, typing, _widget: AbortOnDropHandle::new(tokio::spawn(widget.run())) })
    }
}

pub(in crate::centre) struct Visitor {
    caller: Caller,
    path: String,
    typing: Arc<Notify>,
    _widget: AbortOnDropHandle<()>,
}

impl Visit for Visitor {
    async fn send(&self, mark: Marker) -> Result<(), Fault> {
        self.caller
            .post(&format!("{}/send", self.path), NewMessage { id: id_of(mark), text: mark.text() })
            .await
    }

    fn show_typing(&self) {
        self.typing.notify_one();
    }
}

/// The side that listens.
struct Widget {
    shared: Arc<Shared>,
    caller: Caller,
    path: String,
    typing: Arc<Notify>,
    customer: Customer,
    ticket: String,
    thread: String,
    /// The last number that it has.
    after: i64,
}

impl Widget {
    async fn run(mut self) {
        loop {
            let Err(fault) = self.listen().await;
            self.shared.meter.note_retry(fault);
            tokio::time::sleep(PAUSE).await;
        }
    }

    async fn listen(&mut self) -> Result<Infallible, Fault> {
        let mut socket = Socket::open(&self.caller, &format!("{}/socket", self.path)).await?;
        socket.send(&json!({ "ticket": self.ticket, "thread": self.thread, "after": self.after }));
        loop {
            let news = tokio::select! {
                news = socket.next() => news?,
                () = self.typing.notified() => {
                    socket.send(&Typing {});
                    continue;
                }
            };
            if news.kind == responses::Kind::Thread {
                self.thread = news.thread;
                news.messages.iter().for_each(|message| self.show(message));
            }
        }
    }

    fn show(&mut self, Message { number, author, text }: &Message) {
        if *number <= self.after {
            return self.shared.ledger.note_repetition(text);
        }
        self.after = *number;
        self.shared.hear(self.customer, text, Some(*number));
        if author == "agent" {
            let (caller, path) = (self.caller.clone(), format!("{}/received", self.path));
            let receipt = Receipt { number: *number, read: true };
            // The widget does without a receipt that is lost.
            tokio::spawn(async move { caller.post(&path, receipt).await });
        }
    }
}
