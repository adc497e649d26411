//! The questions that a bot could not answer. Each is a reference to its encrypted message.

use crate::Write;
use crate::base::limits::PAGE;
use crate::content::message::{self, View};
use crate::conversations::threads;
use crate::{Db, Error, Result, ThreadId, Tx};
use serde::Serialize;

/// The most questions that are kept for a bot. The oldest are deleted first.
const KEPT_MAX: usize = 1_000;

record! {
    /// The place of a question.
    #[derive(ts_rs::TS)]
    #[ts(rename = "UnansweredPlace")]
    pub struct Place { pub thread: ThreadId, pub number: i64, pub asked_at: i64 }
}

/// A question with its text.
#[derive(Debug, Clone, PartialEq, Serialize, ts_rs::TS)]
#[ts(rename = "UnansweredQuestion")]
#[allow(missing_docs)]
pub struct Question {
    #[serde(flatten)]
    pub place: Place,
    /// The customer's words.
    pub text: String,
}

/// Records a customer's message as unanswered, unless the bot or the message is gone. A repeat changes nothing.
pub async fn note(tx: &mut Tx, bot_id: &str, thread: &ThreadId, number: i64) -> Result {
    let sql = "SELECT sent_at FROM message WHERE thread = $1 AND number = $2";
    let Some(asked_at) = tx.one::<i64>(sql, args![thread, number]).await? else { return Ok(()) };
    let row = values![thread, number, bot = bot_id, asked_at];
    Write::insert_select("unanswered", row, "FROM bot WHERE id = $bot").on_conflict_ignore().run(tx).await?;
    // Conversations must not wait for each other here.
    let unless_locked = tx.dialect.locking("FOR UPDATE SKIP LOCKED");
    let sql = format!(
        "DELETE FROM unanswered WHERE bot = $1 AND (thread, number) IN (
            SELECT thread, number FROM unanswered WHERE bot = $1 AND asked_at <= (
                SELECT asked_at FROM unanswered WHERE bot = $1 ORDER BY asked_at DESC LIMIT 1 OFFSET {KEPT_MAX}
            ) {unless_locked})"
    );
    tx.run(&sql, args![bot_id]).await
}

/// A page of a bot's newest questions.
pub async fn list(db: &Db, bot: &str) -> Result<Vec<Question>> {
    let columns = Place::columns("unanswered");
    let sql = format!(
        "SELECT {columns} FROM unanswered WHERE bot = $1 ORDER BY asked_at DESC, number DESC LIMIT {PAGE}"
    );
    let mut questions = Vec::new();
    for place in db.all::<Place>(&sql, args![bot]).await? {
        match text(db, &place).await {
            Ok(text) => questions.push(Question { place, text }),
            // It was erased meanwhile.
            Err(Error::Unknown(_)) => {}
            Err(error) => return Err(error),
        }
    }
    Ok(questions)
}

async fn text(db: &Db, place: &Place) -> Result<String> {
    let thread = threads::get(db, &place.thread).await?;
    Ok(message::get(db, &thread, View::Customer, place.number).await?.body.text)
}

/// Takes a question off a bot's list.
pub async fn remove(tx: &Tx, bot: &str, thread: &ThreadId, number: i64) -> Result {
    let sql = "DELETE FROM unanswered WHERE thread = $1 AND number = $2 AND bot = $3 RETURNING number";
    let was_listed = tx.any(sql, args![thread, number, bot]).await?;
    was_listed.then_some(()).ok_or(Error::Unknown("question"))
}
