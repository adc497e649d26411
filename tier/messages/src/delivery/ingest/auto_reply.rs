//! The automatic reply to a conversation's first message.

use crate::content::message::{self, Body, Draft, Mark};
use crate::conversations::conversations;
use crate::conversations::threads::Thread;
use crate::delivery::letters;
use crate::delivery::reply_counts::{self, Limit};
use crate::touchpoints::entrances::Entrance;
use crate::{Result, Tx};
use channels::incoming::{AutoReply, Envelope};

const LIMIT: Limit = Limit { of: "", hour_max: 3, day_max: 10 };

/// Queues it, unless its recipient has had enough.
pub(super) async fn send(
    tx: &mut Tx,
    entrance: &Entrance,
    thread: &Thread,
    parent: &Envelope,
    reply: AutoReply,
) -> Result {
    if !reply_counts::admit(tx, entrance, &reply.to, &LIMIT).await?
        || !crate::accounts::daily_limits::admit_automatic(tx, entrance, &reply.to, 1).await?
    {
        return Ok(());
    }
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
