//! The states of a call's phones, as its switchboard reports them, and its owner's hold.

use crate::accounts::cluster_config;
use crate::base::signals::Topic;
use crate::content::message::{self, Draft, Kind};
use crate::conversations::{agent_actions, conversation, lifecycle};
use crate::self_service::runs;
use crate::voice::call_record::{self, End, Outcome, State};
use crate::{ConversationId, Error, Result, Tx};
use flows::run::Input;

/// A new state of a live call.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Progress {
    /// No phone rings, and the customer talks to nobody.
    Waiting,
    /// This agent's phone rings, and the customer talks to nobody.
    RingingAgent(String),
    /// The customer's phone rings.
    RingingCustomer,
    /// The customer and this agent hear each other.
    Talking(String),
    /// The customer is on hold.
    Held,
}

impl Progress {
    /// The state that it leads to.
    #[must_use]
    pub fn state(&self) -> State {
        match self {
            Self::Waiting => State::Waiting,
            Self::RingingAgent(_) => State::RingingAgent,
            Self::RingingCustomer => State::RingingCustomer,
            Self::Talking(_) => State::Talking,
            Self::Held => State::Held,
        }
    }

    /// Its event for staff, after a previous state.
    fn event(&self, former: State) -> Option<&'static str> {
        match self {
            Self::Waiting => None,
            Self::RingingAgent(_) => Some("call_ringing"),
            Self::RingingCustomer => Some("call_dialling"),
            Self::Talking(_) if former == State::Held => Some("call_resumed"),
            Self::Talking(_) => Some("call_answered"),
            Self::Held => Some("call_held"),
        }
    }
}

/// Stores a call's new state, with its event. The same state again, or any after the end, changes nothing.
pub async fn report(tx: &mut Tx, id: &ConversationId, progress: Progress) -> Result {
    let (thread, conversation) = conversation::lock(tx, id).await?;
    let mut call = call_record::get(tx, id).await?;
    let former = call.state;
    if call.is_over() || former == progress.state() {
        return Ok(());
    }
    call.enter(tx, progress.state(), tx.now()).await?;
    call.save(tx, &conversation).await?;
    if call.is_booked {
        // A callback's phones ring while it is an offer, which its desk shows.
        let sql = "SELECT agent FROM offer WHERE conversation = $1 AND ended_at IS NULL";
        for agent in tx.all::<String>(sql, args![id]).await? {
            tx.wake(Topic::Work(&agent));
        }
    }
    let Some(event) = progress.event(former) else { return Ok(()) };
    let agent = match &progress {
        Progress::RingingAgent(agent) | Progress::Talking(agent) => agent,
        _ => &conversation.owner,
    };
    let event = Draft::event(Kind::Event, event, &cluster_config::name(tx, agent).await?, "");
    message::append(tx, &thread, &conversation, event).await.map(drop)
}

/// Ends a call and its contact. A job notifies the cluster, which starts the owner's wrap-up.
///
/// After the end it changes nothing, except for an outbound call that was provisionally recorded as cancelled. A booked
/// callback stays in its queue when the caller hangs up.
pub async fn end(tx: &mut Tx, id: &ConversationId, end: End) -> Result {
    let (mut thread, mut conversation) = conversation::lock(tx, id).await?;
    let mut call = call_record::get(tx, id).await?;
    if call.is_booked && end.outcome == Outcome::Abandoned {
        return Ok(());
    }
    if !call.is_over() {
        if runs::end_as_voicemail(tx, &mut thread, &mut conversation, end).await? {
            return Ok(());
        }
        // A call in its flow is completed only by the answer of a number to which it is forwarded.
        let answer = Input::Done(String::new());
        if end.outcome == Outcome::Completed
            && runs::finish_forwarding(tx, &mut thread, &mut conversation, answer).await?
        {
            return Ok(());
        }
        call_record::conclude(tx, id, end).await?;
        return lifecycle::abandon(tx, &mut thread, conversation, "ended").await;
    }
    if call.outcome == Outcome::Cancelled && end.outcome != Outcome::Cancelled {
        call.outcome = end.outcome;
        call.ended_by = end.by;
        call.save(tx, &conversation).await?;
        message::append(tx, &thread, &conversation, call.ending()).await?;
    }
    Ok(())
}

/// Tells staff why an attempt to call back has not reached the customer.
pub async fn note_attempt(tx: &mut Tx, id: &ConversationId, outcome: Outcome) -> Result {
    let (thread, conversation) = conversation::lock(tx, id).await?;
    let event = Draft::event(Kind::Event, "call_tried", "", outcome.word());
    message::append(tx, &thread, &conversation, event).await.map(drop)
}

/// Shows staff the PBX's response to a call that it did not put through.
pub async fn note_refusal(tx: &mut Tx, id: &ConversationId, response: &str) -> Result {
    let (thread, conversation) = conversation::lock(tx, id).await?;
    let event = Draft::event(Kind::Event, "call_refused", "", response);
    message::append(tx, &thread, &conversation, event).await.map(drop)
}

/// Records that the owner wants the customer on hold, or back. The switchboard follows.
pub async fn hold(tx: &mut Tx, id: &ConversationId, agent: &str, is_held: bool) -> Result {
    let (thread, conversation) = conversation::lock(tx, id).await?;
    agent_actions::check_serves(tx, &thread, &conversation, agent).await?;
    let mut call = call_record::get(tx, id).await?;
    if is_held && call.answered_at.is_none() {
        return Err(Error::conflict(wording!(
            "call_unanswered",
            "the customer has not answered yet: wait, or hang up"
        )));
    }
    call.is_held = is_held;
    call.save(tx, &conversation).await
}
