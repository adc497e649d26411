//! Records that name a colleague. A mention lets that user read the conversation, and add notes.

use crate::base::folding::fold;
use crate::base::signals::Topic;
use crate::cases::locking;
use crate::cases::notices::{self, NoticeKind};
use crate::content::message::{self, View};
use crate::conversations::conversation::Conversation;
use crate::conversations::threads;
use crate::staff::users::User;
use crate::{ConversationId, Db, Result, ThreadId, Tx, Write};

/// The most users that one note names.
pub const USERS_MAX: usize = 10;
const LISTED_MAX: usize = 50;
const EXCERPT_MAX: usize = 200;

/// A mention, as its user's list shows it.
#[derive(Debug, Clone, serde::Serialize, ts_rs::TS)]
#[allow(missing_docs)]
pub struct Mention {
    pub conversation: ConversationId,
    /// The number of its note.
    pub number: i64,
    /// The name of the note's author.
    pub by: String,
    /// The note's time.
    pub at: i64,
    /// Whether the user has opened it.
    pub is_seen: bool,
    /// The start of the note.
    pub excerpt: String,
}

record! {
    pub struct Stored { thread: ThreadId, number: i64, is_seen: bool }
}

/// Whether each word of a query starts a word of a user's name.
#[must_use]
pub fn is_named(user: &User, query: &str) -> bool {
    let name = fold(&user.name);
    fold(query).split_whitespace().all(|start| name.split([' ', '-']).any(|word| word.starts_with(start)))
}

/// Names a user in the stored note with this number, once.
pub async fn add(tx: &mut Tx, conversation: &Conversation, number: i64, user: &str) -> Result {
    tx.wake(Topic::Mentions(user));
    let row = values![
        staff = user,
        thread = conversation.thread,
        number,
        conversation = conversation.id,
        made_at = tx.now()
    ];
    Write::insert("mention", row).on_conflict_ignore().run(tx).await?;
    match locking::find(tx, &conversation.case_id).await? {
        Some(case) => notices::add(tx, &case, NoticeKind::Mention, &[user.to_owned()]).await,
        None => Ok(()),
    }
}

/// Whether a note of a conversation names a user.
pub async fn names(db: &Db, conversation: &Conversation, user: &str) -> Result<bool> {
    let sql = "SELECT number FROM mention WHERE thread = $1 AND conversation = $2 AND staff = $3 LIMIT 1";
    db.any(sql, args![conversation.thread, conversation.id, user]).await
}

/// Records that a user has opened a conversation's mentions.
pub async fn see(tx: &mut Tx, id: &ConversationId, user: &str) -> Result {
    tx.wake(Topic::Mentions(user));
    tx.run("UPDATE mention SET is_seen = 1 WHERE staff = $1 AND conversation = $2", args![user, id]).await
}

async fn newest(db: &Db, domain: &str, user: &str) -> Result<Vec<Stored>> {
    let sql = format!(
        "SELECT {} FROM mention m JOIN conversation c ON c.id = m.conversation
        WHERE m.staff = $1 AND c.domain = $2 ORDER BY m.made_at DESC LIMIT {LISTED_MAX}",
        Stored::columns("m")
    );
    db.all(&sql, args![user, domain]).await
}

/// The number of listed mentions that a user has not opened.
pub async fn unseen(db: &Db, domain: &str, user: &str) -> Result<usize> {
    Ok(newest(db, domain, user).await?.iter().filter(|mention| !mention.is_seen).count())
}

/// A user's newest mentions in a domain.
pub async fn list(db: &Db, domain: &str, user: &str) -> Result<Vec<Mention>> {
    let mut mentions = Vec::new();
    for Stored { thread, number, is_seen } in newest(db, domain, user).await? {
        let note = message::get(db, &threads::get(db, &thread).await?, View::All, number).await?;
        mentions.push(Mention {
            excerpt: format!("{:.EXCERPT_MAX$}", note.body.preview_text()),
            conversation: note.head.conversation,
            number,
            by: note.body.name,
            at: note.head.sent_at,
            is_seen,
        });
    }
    Ok(mentions)
}
