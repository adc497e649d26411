//! The beginning of a conversation, and the end of the contact with its customer.

use crate::conversations::{self, Conversation, Ending, Origin, Stage};
use crate::entrances::Entrance;
use crate::message::{self, Draft, Kind};
use crate::outbox::{self, Start, Task};
use crate::threads::Thread;
use crate::{Result, Tx};

/// Begins a customer's conversation, and queues its start at the cluster.
pub(crate) async fn begin(tx: &mut Tx, entrance: &Entrance, thread: &mut Thread) -> Result<Conversation> {
    let former = conversations::find(tx, &thread.conversation).await?;
    start(tx, entrance, thread, former, None).await
}

/// The same for an agent and its epoch. It continues the given conversation, or else the thread's last.
pub(crate) async fn begin_outbound(
    tx: &mut Tx,
    entrance: &Entrance,
    thread: &mut Thread,
    desk: (String, u64),
    continues: Option<Conversation>,
) -> Result<Conversation> {
    let former = continues.or(conversations::find(tx, &thread.conversation).await?);
    let continues = former.as_ref().map(|former| former.id.clone()).unwrap_or_default();
    let conversation = start(tx, entrance, thread, former, Some(desk)).await?;
    tx.run("UPDATE conversation SET continues = $2 WHERE id = $1", args![conversation.id, continues]).await?;
    Ok(Conversation { continues, ..conversation })
}

async fn start(
    tx: &mut Tx,
    entrance: &Entrance,
    thread: &mut Thread,
    former: Option<Conversation>,
    desk: Option<(String, u64)>,
) -> Result<Conversation> {
    let former = former.filter(|former| former.domain == entrance.domain);
    let origin = if desk.is_some() { Origin::Outbound } else { Origin::Inbound };
    let conversation =
        conversations::insert(tx, thread, &entrance.domain, entrance.channel, origin, tx.now()).await?;
    let route = entrance.settings.route(&thread.details(tx)?).cloned().unwrap_or_default();
    let start = Start { continues: former.map(|former| former.routing).unwrap_or_default(), route, desk };
    outbox::push(tx, &conversation, Task::Start(start)).await?;
    Ok(conversation)
}

/// Gives a new thread a conversation that has ended already, and that the cluster never sees.
pub(crate) async fn begin_ended(tx: &mut Tx, entrance: &Entrance, thread: &mut Thread) -> Result {
    let now = tx.now();
    let begun =
        conversations::insert(tx, thread, &entrance.domain, entrance.channel, Origin::Inbound, now).await?;
    Conversation { stage: Stage::Ended, ended_at: Some(now), ending: Ending::Automatic, ..begun }
        .save(tx)
        .await?;
    thread.open = false;
    tx.run("UPDATE thread SET open = 0 WHERE id = $1", args![thread.id]).await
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
