//! A call as it is stored: a voice conversation that the tier carries. [`crate::voice::calls`] has its lifecycle.

use crate::base::signals::Topic;
use crate::content::message::{Draft, Kind};
use crate::conversations::conversation::{self, Conversation};
use crate::reporting::facts::legs;
use crate::sql::{Json, Statement, marks};
use crate::{ConversationId, Db, Error, Result, Tx, Write};
use std::collections::HashMap;

words! {
    /// The side that has dialled.
    #[derive(ts_rs::TS)]
    #[ts(rename = "CallDirection")]
    pub enum Direction {
        Inbound = "inbound",
        Outbound = "outbound",
        /// The customer has called, and is called back.
        Callback = "callback",
    }
}

words! {
    /// The state of a call's phones.
    #[derive(ts_rs::TS)]
    #[ts(rename = "CallState")]
    pub enum State {
        Waiting = "waiting",
        RingingAgent = "ringing_agent",
        RingingCustomer = "ringing_customer",
        Talking = "talking",
        Held = "held",
        Ended = "ended",
    }
}

words! {
    /// The way in which a call has ended.
    #[derive(ts_rs::TS)]
    #[ts(rename = "CallOutcome")]
    pub enum Outcome {
        /// It has not ended.
        Live = "",
        /// Customer and agent have talked.
        Completed = "completed",
        /// The caller hung up before an answer.
        Abandoned = "abandoned",
        /// The agent hung up before an answer.
        Cancelled = "cancelled",
        Busy = "busy",
        NoAnswer = "no_answer",
        WrongNumber = "wrong_number",
        Failed = "failed",
        /// The phone of the agent who started it did not answer.
        AgentUnreached = "agent_unreached",
        /// The cluster refused its start, or the dialer its number.
        Refused = "refused",
        /// A flow, a queue's rule or a supervisor ended it before an answer.
        Closed = "closed",
        /// A flow has sent the caller a link instead.
        TextSent = "text_sent",
        /// The caller has left a message.
        Voicemail = "voicemail",
        /// Its instance or its conversation was lost.
        Interrupted = "interrupted",
    }
}

words! {
    /// The side that has ended a call.
    #[derive(ts_rs::TS)]
    #[ts(rename = "CallSide")]
    pub enum Side { System = "system", Customer = "customer", Agent = "agent" }
}

words! {
    /// Whether a call is being recorded. The owner's requests stay `Pausing` and `Resuming` until they take effect.
    #[derive(ts_rs::TS)]
    #[ts(rename = "CallRecordingStatus")]
    pub enum RecordingStatus {
        Off = "",
        Announcing = "announcing",
        Recording = "recording",
        Pausing = "pausing",
        Paused = "paused",
        Resuming = "resuming",
        /// The call has moved to a queue that is not recorded.
        Stopped = "stopped",
        /// The announcement could not be played.
        NoAnnouncement = "no_announcement",
        StorageFull = "storage_full",
        TooLong = "too_long",
    }
}

impl Outcome {
    /// Whether it says more than the ending of its conversation, and so is the outcome of the last segment.
    pub(crate) fn is_reported(self) -> bool {
        !matches!(
            self,
            Self::Live
                | Self::Completed
                | Self::Abandoned
                | Self::Refused
                | Self::Closed
                | Self::TextSent
                | Self::Voicemail
        )
    }
}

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

record! {
    /// A call.
    #[derive(ts_rs::TS)]
    pub struct Call in "call" {
        #[serde(skip)]
        pub conversation: ConversationId,
        #[serde(skip)]
        pub touchpoint: String,
        /// The switchboard that has its parties; empty: none.
        #[serde(skip)]
        pub holder: String,
        #[serde(skip)]
        pub begun_by: String,
        pub direction: Direction,
        pub state: State,
        #[serde(skip)]
        pub(crate) offers: Json<Vec<String>>,
        /// Whether its customer is to be called back, and has not been reached yet.
        pub is_booked: bool,
        pub attempts: i64,
        /// Whether its owner wants the customer on hold.
        pub is_held: bool,
        /// Whether its audio passes through a media server.
        pub has_audio: bool,
        /// Increases with each change of its guests.
        #[serde(skip)]
        pub guest_changes: i64,
        pub recording: RecordingStatus,
        #[serde(skip)]
        counted_until: Option<i64>,
        pub answered_at: Option<i64>,
        pub ended_at: Option<i64>,
        pub outcome: Outcome,
        pub ended_by: Side,
    }
}

impl Call {
    /// Whether it has ended.
    #[must_use]
    pub fn is_over(&self) -> bool {
        self.state == State::Ended
    }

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
        let changed = [
            "holder",
            "direction",
            "state",
            "offers",
            "is_booked",
            "attempts",
            "is_held",
            "counted_until",
            "answered_at",
            "ended_at",
            "outcome",
            "ended_by",
        ];
        Write::update_record(self, &["conversation"], &changed).run(tx).await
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
    let sql = format!("SELECT {} FROM call k WHERE conversation = $1", Call::columns("k"));
    db.one(&sql, args![id]).await?.ok_or(Error::Unknown("call"))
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
    conversation::change(tx, &conversation.id, |row| row.is_call = true).await?;
    let row = values![
        conversation = conversation.id,
        touchpoint = conversation.touchpoint,
        holder = "",
        direction,
        begun_by
    ];
    Write::insert("call", row).within("conversation").run(tx).await
}

/// Sets the outcome of a call that is about to end. The first outcome that is set stays.
pub(crate) async fn conclude(tx: &Tx, id: &ConversationId, End { outcome, by, at }: End) -> Result {
    let changes = values![outcome, ended_by = by, ended_at = at];
    Write::update("call", values![conversation = id], changes).only_if("outcome = ''").run(tx).await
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
