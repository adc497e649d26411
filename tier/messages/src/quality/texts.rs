//! The free text of reviews. It may quote the customer, so it is encrypted with the contact's key and erased with the
//! conversation.

use crate::content::redacted_passages::Passages;
use crate::conversations::conversation;
use crate::conversations::threads::{self, Thread};
use crate::{ConversationId, Db, Error, Result, Tx, Write};
use serde::{Deserialize, Serialize};

/// A reviewer's comment on one message.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[serde(default)]
#[ts(rename = "ReviewComment")]
pub struct Comment {
    /// The message's number in its thread.
    pub message: i64,
    /// The comment.
    pub text: String,
}

/// All that people have written in a review.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[serde(default)]
#[ts(rename = "ReviewTexts")]
pub struct Texts {
    /// The notes on the answers, in the order of the questions. There may be fewer.
    pub notes: Vec<String>,
    /// The reviewer's summary.
    pub summary: String,
    /// In the order of their messages.
    pub comments: Vec<Comment>,
    /// The agent's reason for an appeal.
    pub appeal: String,
    /// The reason for the decision on it.
    pub decision: String,
}

impl Texts {
    fn all_mut(&mut self) -> Vec<&mut String> {
        let comments = self.comments.iter_mut().map(|comment| &mut comment.text);
        let others = [&mut self.summary, &mut self.appeal, &mut self.decision];
        self.notes.iter_mut().chain(comments).chain(others).collect()
    }
}

/// Binds encrypted texts to their review.
fn place(review: &str) -> String {
    format!("review {review}")
}

/// The texts of one review. They are empty once its conversation is erased.
pub async fn read(db: &Db, conversation: &ConversationId, review: &str) -> Result<Texts> {
    let sql = "SELECT content FROM review_text WHERE review = $1";
    let Some(content) = db.one::<Vec<u8>>(sql, args![review]).await? else { return Ok(Texts::default()) };
    let Some(conversation) = conversation::find(db, conversation).await? else { return Ok(Texts::default()) };
    threads::get(db, &conversation.thread).await?.key(db)?.decrypt_json(&place(review), content)
}

/// The texts of all reviews of a conversation, by the reviews' ids.
pub async fn of_conversation(
    db: &Db,
    thread: &Thread,
    conversation: &ConversationId,
) -> Result<Vec<(String, Texts)>> {
    let sql = "SELECT review, content FROM review_text WHERE conversation = $1 ORDER BY review";
    let mut all = Vec::new();
    for (review, content) in db.all::<(String, Vec<u8>)>(sql, args![conversation]).await? {
        let texts = thread.key(db)?.decrypt_json(&place(&review), content)?;
        all.push((review, texts));
    }
    Ok(all)
}

/// Locks a conversation's thread, unless it is erased.
pub async fn lock_thread(tx: &Tx, id: &ConversationId) -> Result<Option<Thread>> {
    match conversation::lock(tx, id).await {
        Ok((thread, _)) => Ok(Some(thread)),
        Err(Error::Unknown(_)) => Ok(None),
        Err(error) => Err(error),
    }
}

/// Replaces a review's texts. The thread must be locked, so that no erasure misses them.
pub async fn write(
    tx: &Tx,
    thread: &Thread,
    conversation: &ConversationId,
    review: &str,
    texts: &Texts,
) -> Result {
    let content = thread.key(tx)?.encrypt_json(&place(review), texts);
    Write::insert("review_text", values![review, conversation, content])
        .on_conflict_update("review", &["content"])
        .run(tx)
        .await
}

/// Removes a redacted passage from the reviews that quote it.
pub(crate) async fn redact(
    tx: &Tx,
    thread: &Thread,
    conversation: &ConversationId,
    copies: &Passages,
) -> Result {
    for (review, mut texts) in of_conversation(tx, thread, conversation).await? {
        if copies.remove_from(texts.all_mut()) {
            write(tx, thread, conversation, &review, &texts).await?;
            // A form that is still open must not bring the passage back.
            tx.run("UPDATE review SET revision = revision + 1 WHERE id = $1", args![review]).await?;
        }
    }
    Ok(())
}
