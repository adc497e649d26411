//! The entries of an app's feed, as the app gets them.

use crate::base::limits::PAGE;
use crate::base::signals::Topic;
use crate::cases::undelivered;
use crate::content::message::{self, Draft, Kind, Message, View};
use crate::conversations::conversation;
use crate::conversations::threads::{self, Details};
use crate::delivery::app_feed::{Position, Recent};
use crate::{Db, Error, Result, Store, ThreadId, Tx};
use outside::Fault;

/// An entry of a feed.
#[derive(Debug, Clone)]
#[allow(missing_docs)]
pub struct Entry {
    /// Its position, from 1.
    pub position: i64,
    /// The thread's id.
    pub thread: ThreadId,
    /// The conversation's context.
    pub details: Details,
    pub message: Message,
}

/// What a feed has after a position.
#[derive(Debug)]
pub enum Updates {
    /// A page of entries, which may be empty.
    Entries(Vec<Entry>),
    /// The position is beyond this last one.
    Ahead(i64),
}

/// As [`after`], for an app that waits for signals.
pub async fn poll(store: &Store, touchpoint: &str, position: i64) -> Result<Updates> {
    let store = &store.with_cached_rows();
    let recent = Recent::of(store, touchpoint, || store.subscribe(Topic::FeedElsewhere(touchpoint)));
    if let Some(positions) = recent.after(position, PAGE) {
        match entries(store, positions).await {
            // Its thread was erased, and the store's feed no longer has it.
            Err(Error::Unknown(_)) => {}
            entries => return entries.map(Updates::Entries),
        }
    }
    let entries = after(store, touchpoint, position, PAGE).await?;
    let last = match entries.last() {
        Some(entry) => entry.position,
        None => store
            .one("SELECT last_position FROM entrance WHERE touchpoint = $1", args![touchpoint])
            .await?
            .unwrap_or(0),
    };
    if entries.len() < PAGE {
        recent.confirm(last);
    }
    Ok(if position > last { Updates::Ahead(last) } else { Updates::Entries(entries) })
}

/// Up to `count` entries after a position.
pub async fn after(db: &Db, touchpoint: &str, position: i64, count: usize) -> Result<Vec<Entry>> {
    let sql = "SELECT position, thread, number FROM feed
        WHERE touchpoint = $1 AND position > $2 ORDER BY position LIMIT $3";
    entries(db, db.all(sql, args![touchpoint, position, count as i64]).await?).await
}

async fn entries(db: &Db, positions: Vec<Position>) -> Result<Vec<Entry>> {
    let mut entries = Vec::new();
    for Position { position, thread, number } in positions {
        let thread = threads::get(db, &thread).await?;
        let message = message::get(db, &thread, View::Customer, number).await?;
        let details = conversation::get(db, &message.head.conversation).await?.details(db, &thread)?;
        entries.push(Entry { position, details, thread: thread.id, message });
    }
    Ok(entries)
}

/// A report to staff about a message's delivery to the app.
#[derive(Debug, Clone, Copy)]
pub enum Report<'a> {
    /// Attempts fail for this reason, and continue.
    Late(&'a str),
    /// It was given up for this reason.
    Failed(&'a Fault),
    /// It has arrived after all.
    Arrived,
}

/// Adds a report to a message's conversation.
pub async fn report(tx: &mut Tx, message: &Message, report: Report<'_>) -> Result {
    let (thread, conversation) = conversation::lock(tx, &message.head.conversation).await?;
    let number = Some(message.head.number);
    let (event, reason, about) = match report {
        Report::Late(reason) => ("retrying", reason, None),
        Report::Failed(fault) => ("undelivered", fault.detail.as_str(), number),
        Report::Arrived => ("redelivered", "", number),
    };
    let mut draft = Draft::event(Kind::Event, event, "", reason);
    draft.body.about = about;
    message::append(tx, &thread, &conversation, draft).await?;
    if let Report::Failed(fault) = report {
        undelivered::follow(tx, &thread, message.head.number, fault.cause.word()).await?;
    }
    Ok(())
}
