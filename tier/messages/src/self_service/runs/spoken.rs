//! Runs on lines that carry audio: what the caller is to hear, and the end of a voicemail.

use super::locked_run::{LockedRun, Row};
use crate::cases::tracking;
use crate::conversations::conversation::{Conversation, Stage};
use crate::conversations::threads::{self, Thread};
use crate::voice::call_record::{self, End, Outcome};
use crate::{ConversationId, Db, Result, ThreadId, Tx};
use flows::check::Kind;
use flows::run::{Awaited, Input};
use flows::spoken::{Exchange, Utterance};

/// A run as the instance that has its call sees it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum SpokenRun {
    /// It waits for the result of an exchange.
    Speaking {
        /// The turn that [`super::answer`] takes with the result.
        turn: i64,
        /// The exchange.
        exchange: Exchange,
    },
    /// It waits for something else.
    Waiting(Awaited),
    /// It has nothing more to say, except perhaps a farewell.
    Ended(Option<Utterance>),
}

/// Reads a call's run. A call without one counts as ended.
pub async fn spoken(db: &Db, thread: &ThreadId, id: &ConversationId) -> Result<SpokenRun> {
    let Some(row) = Row::get(db, id).await? else { return Ok(SpokenRun::Ended(None)) };
    let run = row.open(&threads::get(db, thread).await?.key(db)?)?;
    Ok(match (run.awaited().filter(|_| row.ended_at.is_none()), run.exchange()) {
        (None, _) => SpokenRun::Ended(run.farewell().cloned()),
        (Some(_), Some(exchange)) => SpokenRun::Speaking { turn: run.turn, exchange: exchange.clone() },
        (Some(awaited), None) => SpokenRun::Waiting(awaited),
    })
}

/// Ends a call as a voicemail, if its caller was leaving one when it was hung up or lost.
pub(crate) async fn end_as_voicemail(
    tx: &mut Tx,
    thread: &mut Thread,
    conversation: &mut Conversation,
    end: End,
) -> Result<bool> {
    if conversation.stage != Stage::Flow {
        return Ok(false);
    }
    let locked = LockedRun::of(tx, thread, conversation).await?;
    let Some(mut locked) = locked.filter(|locked| locked.run.awaited() == Some(Awaited::Voicemail)) else {
        return Ok(false);
    };
    call_record::conclude(locked.tx, &locked.conversation.id, End { outcome: Outcome::Voicemail, ..end })
        .await?;
    locked.apply(Input::Done(String::new())).await
}

impl LockedRun<'_> {
    /// Ends the call, and leaves its case open in a queue.
    pub(super) async fn leave_voicemail(&mut self, queue: &str) -> Result {
        let queue = match self.find(Kind::Queue, queue).await? {
            Some(id) => Some(id),
            None => self.find(Kind::Queue, &self.compiled.program.main().fallback_queue).await?,
        };
        // The queue decides who may read the conversation.
        self.conversation.queue = queue.unwrap_or_default();
        tracking::note_voicemail(self.tx, self.conversation).await?;
        let end = End::by_system(Outcome::Voicemail, self.tx.now());
        call_record::conclude(self.tx, &self.conversation.id, end).await?;
        self.close().await
    }
}
