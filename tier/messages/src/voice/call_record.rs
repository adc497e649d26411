//! A call as it is stored: a voice conversation that the tier carries. [`crate::voice::calls`] has its lifecycle.

pub use super::call_row::{
    AudioProblem, AudioQuality, AudioSide, Call, Direction, Outcome, RecordingStatus, Side, State,
};

use crate::base::signals::Topic;
use crate::content::message::{Draft, Kind};
use crate::conversations::conversation::{self, Conversation};
use crate::reporting::facts::legs;
use crate::sql::{Statement, marks};
use crate::thread_cache::access::{self as thread_cache, Key};
use crate::{ConversationId, Db, Error, Result, Tx};
use std::collections::HashMap;

/// The end of a call.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs)]
pub struct End {
    pub outcome: Outcome,
    /// The side that has ended it.
    pub by: Side,
    /// The time at which the phone call ended.
    pub at: i64,
}

impl End {
    /// An end by neither customer nor agent.
    #[must_use]
    pub fn by_system(outcome: Outcome, at: i64) -> Self {
        Self { outcome, by: Side::System, at }
    }
}

impl Call {
    /// Changes its state at a time.
    pub(crate) async fn enter(&mut self, tx: &Tx, state: State, at: i64) -> Result {
        self.count_time(tx, at).await?;
        self.state = state;
        if matches!(state, State::Talking | State::Held) {
            self.answered_at.get_or_insert(at);
        }
        Ok(())
    }

    /// Gives the conversation's open segment the talk or the hold up to a time.
    pub(crate) async fn count_time(&mut self, tx: &Tx, at: i64) -> Result {
        let passed_ms = (at - self.counted_until.replace(at).unwrap_or(at)).max(0);
        match self.state {
            State::Talking => legs::add_talk(tx, &self.conversation, passed_ms, 0).await,
            State::Held => legs::add_talk(tx, &self.conversation, 0, passed_ms).await,
            _ => Ok(()),
        }
    }

    /// Stores it, and wakes its switchboard and the desks that show it. Its thread is locked.
    pub(crate) async fn save(&self, tx: &mut Tx, conversation: &Conversation) -> Result {
        conversation.wake(tx);
        tx.wake(Topic::Thread(&conversation.thread));
        if self.holder.is_empty() {
            tx.wake(Topic::Calls(&self.touchpoint));
        }
        change(tx, &self.conversation, |stored| *stored = self.clone()).await
    }

    /// The event of its end.
    pub(crate) fn ending(&self) -> Draft {
        Draft::event(Kind::Event, "call_ended", "", self.outcome.word())
    }

    /// The outcome of a call that ends without a report from its switchboard.
    fn plain_outcome(&self, conversation: &Conversation) -> Outcome {
        match self.direction {
            _ if self.answered_at.is_some() => Outcome::Completed,
            Direction::Outbound => Outcome::Cancelled,
            Direction::Callback if self.is_booked && self.attempts > 0 => Outcome::NoAnswer,
            _ if !conversation.owner.is_empty() => Outcome::Completed,
            Direction::Inbound | Direction::Callback => Outcome::Closed,
        }
    }
}

/// A conversation's call.
pub async fn get(db: &Db, id: &ConversationId) -> Result<Call> {
    let state = thread_cache::at_hand(db, Key::Conversation(id)).await?;
    if let Some(call) = state.as_ref().and_then(|state| state.conversation(id)?.call.as_ref()) {
        return Ok(call.clone());
    }
    let sql = format!("SELECT {} FROM call k WHERE conversation = $1", Call::columns("k"));
    db.one(&sql, args![id]).await?.ok_or(Error::Unknown("call"))
}

/// Locks a call's thread, and returns the call.
pub async fn lock(tx: &Tx, id: &ConversationId) -> Result<Call> {
    thread_cache::read_conversation(tx, id, |state| state.call.clone()).await?.ok_or(Error::Unknown("call"))
}

/// Changes a call. Its thread is locked if it is not yet.
pub(crate) async fn change<T>(
    tx: &Tx,
    id: &ConversationId,
    change: impl FnOnce(&mut Call) -> T,
) -> Result<T> {
    let changed = thread_cache::change_conversation(tx, id, |state| state.call.as_mut().map(change)).await?;
    changed.ok_or(Error::Unknown("call"))
}

/// The calls among a page of conversations.
pub(crate) async fn of_all(
    db: &Db,
    conversations: Vec<&Conversation>,
) -> Result<HashMap<ConversationId, Call>> {
    let ids: Vec<_> = conversations.iter().filter(|one| one.is_call).flat_map(|one| args![one.id]).collect();
    if ids.is_empty() {
        return Ok(HashMap::new());
    }
    let mut select = Statement::default();
    let sql =
        format!("SELECT {} FROM call k WHERE conversation IN ({})", Call::columns("k"), marks(ids.len()));
    select.push(&sql, ids);
    let calls: Vec<Call> = db.all(&select.sql, select.parameters).await?;
    Ok(calls.into_iter().map(|call| (call.conversation.clone(), call)).collect())
}

/// Makes a new conversation a call.
pub(crate) async fn insert(
    tx: &Tx,
    conversation: &mut Conversation,
    direction: Direction,
    begun_by: &str,
) -> Result {
    conversation.is_call = true;
    let call = Call {
        conversation: conversation.id.clone(),
        touchpoint: conversation.touchpoint.clone(),
        direction,
        begun_by: begun_by.to_owned(),
        ..Call::default()
    };
    conversation::change(tx, &conversation.id, |row| row.is_call = true).await?;
    thread_cache::change_conversation(tx, &conversation.id, |state| state.call = Some(call)).await
}

/// Sets the outcome of a call that is about to end. The first outcome that is set stays.
pub(crate) async fn conclude(tx: &Tx, id: &ConversationId, End { outcome, by, at }: End) -> Result {
    thread_cache::change_conversation(tx, id, |state| {
        if let Some(call) = state.call.as_mut().filter(|call| call.outcome == Outcome::Live) {
            call.outcome = outcome;
            call.ended_by = by;
            call.ended_at = Some(at);
        }
    })
    .await
}

/// Ends a call with its contact.
pub(crate) async fn close(tx: &mut Tx, conversation: &Conversation) -> Result<Call> {
    let mut call = get(tx, &conversation.id).await?;
    if call.outcome == Outcome::Live {
        call.outcome = call.plain_outcome(conversation);
    }
    let at = *call.ended_at.get_or_insert(tx.now());
    call.enter(tx, State::Ended, at).await?;
    call.offers.0.clear();
    call.is_held = false;
    call.save(tx, conversation).await?;
    // The conversation that it continues shows its outcome.
    if let Some(former) = conversation::find(tx, &conversation.continues).await? {
        tx.wake(Topic::Thread(&former.thread));
    }
    Ok(call)
}
