//! The entries of an app's feed, as the app gets them.

use crate::message::{self, Draft, Kind, Message, View};
use crate::threads::{self, Details};
use crate::{Db, Result, Tx, conversations};

/// An entry of a feed.
#[derive(Debug, Clone)]
pub struct Entry {
    /// Its position, from 1.
    pub position: i64,
    /// The thread's id.
    pub thread: String,
    /// The conversation's context.
    pub details: Details,
    /// The message.
    pub message: Message,
}

/// Up to `count` entries after a position.
pub async fn after(db: &Db, touchpoint: &str, position: i64, count: usize) -> Result<Vec<Entry>> {
    let sql = "SELECT position, thread, number FROM feed
        WHERE touchpoint = $1 AND position > $2 ORDER BY position LIMIT $3";
    let mut entries = Vec::new();
    for (position, (thread, number)) in
        db.all::<(i64, (String, i64))>(sql, args![touchpoint, position, count as i64]).await?
    {
        let thread = threads::get(db, &thread).await?;
        let message = message::get(db, &thread, View::Customer, number).await?;
        let sealed = conversations::get(db, &message.head.conversation).await?.details;
        let details = thread.key(db)?.open_json(&thread.id, sealed)?;
        entries.push(Entry { position, details, thread: thread.id, message });
    }
    Ok(entries)
}

/// Tells the staff that a message did not reach the app, and why.
pub async fn fail(tx: &mut Tx, message: &Message, reason: &str) -> Result {
    let (thread, conversation) = conversations::lock(tx, &message.head.conversation).await?;
    let mut draft = Draft::event(Kind::Event, "undelivered", "", reason);
    draft.body.about = Some(message.head.number);
    message::append(tx, &thread, &conversation, draft).await.map(drop)
}
