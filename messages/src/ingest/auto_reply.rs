//! The automatic reply to a conversation's first message.

use crate::entrances::Entrance;
use crate::message::{self, Body, Draft, Mark};
use crate::threads::Thread;
use crate::{DAY_MS, Result, Tx, consent, conversations, letters, new_id};
use channels::incoming::{AutoReply, Envelope};

/// Another help desk may answer each of ours with a new mail, so they are counted by address, over all conversations.
const HOUR_MAX: i64 = 3;
const DAY_MAX: i64 = 10;

/// Queues it, unless its recipient has had enough.
pub(super) async fn send(
    tx: &mut Tx,
    entrance: &Entrance,
    thread: &Thread,
    parent: &Envelope,
    reply: AutoReply,
) -> Result {
    let key = consent::key(tx, entrance, &reply.to.to_lowercase());
    tx.exclusively(&key).await?;
    let sql = "SELECT COUNT(*) FILTER (WHERE sent_at > $2), COUNT(*) FROM auto_reply WHERE address = $1 AND sent_at > $3";
    let counts = tx.one::<(i64, i64)>(sql, args![key, tx.now() - DAY_MS / 24, tx.now() - DAY_MS]).await?;
    if counts.is_some_and(|(in_hour, in_day)| in_hour >= HOUR_MAX || in_day >= DAY_MAX) {
        return Ok(());
    }
    tx.run(
        "INSERT INTO auto_reply (address, sent_at, id) VALUES ($1, $2, $3)",
        args![key, tx.now(), new_id()],
    )
    .await?;
    let envelope = Envelope {
        id: letters::new_id(),
        subject: letters::reply_subject(&parent.subject),
        to: vec![reply.to],
        references: letters::references_to(parent),
        ..Envelope::default()
    };
    let body =
        Body { text: reply.text, envelope: Some(envelope), marks: vec![Mark::Automatic], ..Body::default() };
    let conversation = conversations::get(tx, &thread.conversation).await?;
    message::append(tx, thread, &conversation, Draft { body, ..Draft::default() }).await.map(drop)
}
