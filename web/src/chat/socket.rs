//! A visitor's socket. The widget sends its ticket, its thread and its last number once; then messages flow to it.

use super::{CALLS_PER_CLIENT, Ticket};
use crate::http::Request;
use crate::http::socket::{self, Heard, Socket};
use crate::{Problem, Result, Tier};
use axum::response::Response;
use futures::FutureExt;
use messages::entrances::{self, Entrance};
use messages::limits::PAGE;
use messages::message::{self, View};
use messages::signals::{Subscription, Topic};
use messages::threads;
use serde_json::{Value, json};
use tokio::sync::Semaphore;

/// Apart from the staff's, so that visitors cannot lock agents out.
static VISITORS: Semaphore = Semaphore::const_new(50_000);

pub(crate) async fn open(request: Request, key: &str) -> Result<Response> {
    request.tier.limiter.take(CALLS_PER_CLIENT, &request.client())?;
    let tier = std::sync::Arc::clone(&request.tier);
    let entrance = entrances::chat(&tier.store, key).await?;
    let slot = tier.limiter.hold(tier.config.limits.account_streams, "visitors", &entrance.account)?;
    let run = async move |mut socket: Socket| {
        let outcome = serve(&mut socket, &tier, &entrance).await;
        socket.close(outcome).await;
    };
    socket::upgrade(request, "visitor", vec![slot], &VISITORS, |socket| {
        async move { run(socket).await }.boxed()
    })
    .await
}

async fn serve(socket: &mut Socket, tier: &Tier, entrance: &Entrance) -> Result {
    let store = &tier.store;
    let Heard::Message(hello) = socket.hear().await? else {
        return Err(Problem::unavailable("no ticket came"));
    };
    let ticket = Ticket::read(store, entrance, hello.text("ticket"))?;
    let mut shown =
        Shown { thread: hello.get("thread")?, after: hello.get("after")?, since: messages::now() };
    let mut changes = store.subscribe(Topic::Thread(&ticket.handle));
    loop {
        tokio::select! {
            heard = socket.hear() => if matches!(heard?, Heard::Silence) { socket.ping().await? },
            _ = changes.changed() => {
                ticket.check(entrance)?;
                socket.send(shown.advance(tier, &ticket, &mut changes).await?).await?;
            }
        }
    }
}

/// The messages that the widget has.
struct Shown {
    thread: String,
    after: i64,
    since: i64,
}

impl Shown {
    async fn advance(&mut self, tier: &Tier, ticket: &Ticket, changes: &mut Subscription) -> Result<Value> {
        let store = &tier.store;
        let thread = threads::find(store, &ticket.handle).await?.unwrap_or_default();
        // The thread was erased, handed to a signed-in customer, or restored from a backup.
        let anew = thread.id != self.thread || thread.last_number < self.after;
        if anew {
            *self = Self { thread: thread.id.clone(), after: 0, since: self.since };
        }
        let messages = if thread.last_number > self.after {
            message::after(store, &thread, View::Customer, self.after).await?
        } else {
            Vec::new()
        };
        tier.metrics.delivered(&messages, self.since);
        self.after = messages.last().map_or(self.after, |last| last.head.number);
        if messages.len() == PAGE {
            changes.again();
        }
        Ok(json!({
            "type": "thread",
            "thread": thread.id,
            "anew": anew,
            "messages": messages,
            "open": thread.open,
            "read": thread.read_number,
        }))
    }
}
