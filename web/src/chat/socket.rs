//! A visitor's socket. The widget sends its ticket, its thread and its last number once; then messages flow to it.

use super::{CALLS_PER_CLIENT, Ticket};
use crate::http::Request;
use crate::http::socket::{self, Heard, Socket};
use crate::{Problem, Result};
use axum::response::Response;
use futures::FutureExt;
use messages::entrances::{self, Entrance};
use messages::limits::PAGE;
use messages::message::{self, View};
use messages::signals::Topic;
use messages::{Store, threads};
use serde_json::json;
use tokio::sync::Semaphore;

/// Apart from the staff's, so that visitors cannot lock agents out.
static VISITORS: Semaphore = Semaphore::const_new(50_000);

pub(crate) async fn open(request: Request, key: &str) -> Result<Response> {
    request.tier.limiter.take(CALLS_PER_CLIENT, &request.client())?;
    let store = request.tier.store.clone();
    let entrance = entrances::chat(&store, key).await?;
    let run = async move |mut socket: Socket| {
        let outcome = serve(&mut socket, &store, &entrance).await;
        socket.close(outcome).await;
    };
    socket::upgrade(request, &VISITORS, |socket| async move { run(socket).await }.boxed()).await
}

async fn serve(socket: &mut Socket, store: &Store, entrance: &Entrance) -> Result {
    let Heard::Message(hello) = socket.hear().await? else {
        return Err(Problem::unavailable("no ticket came"));
    };
    let ticket = Ticket::read(store, entrance, hello.text("ticket"))?;
    let (mut shown, mut after): (String, i64) = (hello.get("thread")?, hello.get("after")?);
    let mut changes = store.subscribe(Topic::Thread(&ticket.handle));
    loop {
        tokio::select! {
            heard = socket.hear() => if matches!(heard?, Heard::Silence) { socket.ping().await? },
            _ = changes.changed() => {
                ticket.check(entrance)?;
                let thread = threads::find(store, &ticket.handle).await?.unwrap_or_default();
                // The thread was erased, handed to a signed-in customer, or restored from a backup.
                let anew = thread.id != shown || thread.last_number < after;
                if anew {
                    (shown, after) = (thread.id.clone(), 0);
                }
                let messages = if thread.last_number > after { message::after(store, &thread, View::Customer, after).await? } else { Vec::new() };
                after = messages.last().map_or(after, |last| last.head.number);
                if messages.len() == PAGE {
                    changes.again();
                }
                let (open, read) = (thread.open, thread.read_number);
                socket.send(json!({ "type": "thread", "thread": shown, "anew": anew, "messages": messages, "open": open, "read": read })).await?;
            }
        }
    }
}
