//! The beginning of a conversation, and the end of the contact with its customer.

use crate::conversations::{self, Conversation, Origin};
use crate::entrances::Entrance;
use crate::message::{self, Draft, Kind};
use crate::outbox::{self, Start, Task};
use crate::threads::Thread;
use crate::{Result, Tx};

/// Begins a conversation, and queues its start at the cluster. With an agent and its epoch it is outbound.
pub(crate) async fn begin(
    tx: &mut Tx,
    entrance: &Entrance,
    thread: &mut Thread,
    desk: Option<(String, u64)>,
) -> Result<Conversation> {
    let former = conversations::find(tx, &thread.conversation)
        .await?
        .filter(|former| former.domain == entrance.domain);
    let origin = if desk.is_some() { Origin::Outbound } else { Origin::Inbound };
    let conversation =
        conversations::insert(tx, thread, &entrance.domain, entrance.channel, origin, tx.now()).await?;
    let route = entrance.settings.route(&thread.details(tx)?).cloned().unwrap_or_default();
    let start = Start { continues: former.map(|former| former.routing).unwrap_or_default(), route, desk };
    outbox::push(tx, &conversation, Task::Start(start)).await?;
    Ok(conversation)
}

/// Ends the contact with the customer: the next message begins a new conversation.
pub(crate) async fn end_contact(
    tx: &mut Tx,
    thread: &mut Thread,
    conversation: &Conversation,
    notice: &str,
) -> Result {
    thread.open = false;
    tx.run("UPDATE thread SET open = 0 WHERE id = $1", args![thread.id]).await?;
    message::append(tx, thread, conversation, Draft::event(Kind::Notice, notice, "", "")).await.map(drop)
}
