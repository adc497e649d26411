//! The cluster's decisions that matter to calls alone: the steps of an offer, and callbacks.

use super::progress;
use crate::accounts::daily_limits;
use crate::content::message::{self, Draft, Kind};
use crate::conversations::conversation::{self, Conversation};
use crate::conversations::threads::{Details, Thread};
use crate::self_service::runs::{self, RunEvent};
use crate::staff::phones;
use crate::touchpoints::touchpoint_configs;
use crate::voice::call_record::{self, Call, Direction, End, Outcome, Side, State};
use crate::{Result, Tx};
use channels::voice::{ChosenBy, Settings};

/// A decision of the cluster about a call.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Decision {
    /// An offer is accepted, and its agent is being connected.
    Connecting,
    /// The offer with this id is over.
    OfferEnded(String),
    /// The ids of its live offers, after a gap in the events.
    Offers(Vec<String>),
    /// Its customer is to be called back: at this number, or without one at that of the call.
    Booked(String),
    /// The count of failed attempts to call back.
    Tried(i64),
    /// This side ends the contact.
    EndedBy(Side),
}

/// Applies a decision to the live call with an id of the cluster, if there is one.
pub async fn follow(tx: &mut Tx, routing: &str, decision: Decision) -> Result {
    let locked =
        conversation::lock_routed(tx, routing).await?.filter(|(_, conversation)| conversation.is_call);
    let Some((mut thread, conversation)) = locked else { return Ok(()) };
    let mut call = call_record::get(tx, &conversation.id).await?;
    if let Decision::Booked(_) = decision
        && call.is_over()
    {
        // The job that ends it at the cluster must cancel the callback.
        call.is_booked = true;
        return call.save(tx, &conversation).await;
    }
    match decision {
        _ if call.is_over() => return Ok(()),
        // Its switchboard is woken, and asks the cluster.
        Decision::Connecting => {}
        Decision::OfferEnded(id) => call.offers.0.retain(|offer| *offer != id),
        Decision::Offers(offers) => call.offers.0 = offers,
        Decision::Booked(_) if call.is_booked => {}
        Decision::Booked(number) => {
            if !admit_callback(tx, &mut thread, &conversation, &number).await? {
                return refuse_callback(tx, &thread, &conversation, call).await;
            }
            book(tx, &mut thread, &conversation, &mut call, &number).await?;
        }
        Decision::Tried(attempts) => call.attempts = attempts,
        Decision::EndedBy(side) => call.ended_by = side,
    }
    call.save(tx, &conversation).await
}

/// Counts a callback that a queue's rule or a client of the cluster has booked. A flow counts its own beforehand.
async fn admit_callback(
    tx: &mut Tx,
    thread: &mut Thread,
    conversation: &Conversation,
    number: &str,
) -> Result<bool> {
    if runs::has_asked_for_callback(tx, thread, &mut conversation.clone()).await? {
        return Ok(true);
    }
    let Some(line) = touchpoint_configs::get(tx, &conversation.touchpoint).await? else { return Ok(true) };
    let own_number = thread.details(tx)?.reply_to;
    let number = phones::number(number, "").unwrap_or(own_number);
    match line.settings.own::<Settings>()?.permit(&number, ChosenBy::Setting) {
        Ok(number) => daily_limits::admit_call(tx, &line, &number).await,
        // It costs nothing: the guard refuses each attempt, and the conversation shows that.
        Err(_) => Ok(true),
    }
}

/// The cluster cannot turn a callback into a waiting call again, so the call ends, and its job cancels the callback.
async fn refuse_callback(
    tx: &mut Tx,
    thread: &Thread,
    conversation: &Conversation,
    mut call: Call,
) -> Result {
    call.is_booked = true;
    call.save(tx, conversation).await?;
    message::append(tx, thread, conversation, Draft::event(Kind::Event, "callback_limit", "", "")).await?;
    progress::end(tx, &conversation.id, End::by_system(Outcome::Refused, tx.now())).await
}

async fn book(
    tx: &mut Tx,
    thread: &mut Thread,
    conversation: &Conversation,
    call: &mut Call,
    number: &str,
) -> Result {
    runs::note(tx, thread, &mut conversation.clone(), RunEvent::Booked).await?;
    call.enter(tx, State::Waiting, tx.now()).await?;
    call.direction = Direction::Callback;
    call.is_booked = true;
    call.attempts = 0;
    call.answered_at = None;
    if let Ok(reply_to) = phones::number(number, "") {
        let details = Details { reply_to, ..thread.details(tx)? };
        thread.set_details(tx, &details).await?;
    }
    message::append(tx, thread, conversation, Draft::event(Kind::Event, "call_booked", "", ""))
        .await
        .map(drop)
}

/// Adds a live offer to a call whose thread is locked.
pub(crate) async fn note_offer(tx: &mut Tx, conversation: &Conversation, id: &str) -> Result {
    let mut call = call_record::get(tx, &conversation.id).await?;
    if call.is_over() || call.offers.iter().any(|offer| offer == id) {
        return Ok(());
    }
    call.offers.0.push(id.to_owned());
    call.save(tx, conversation).await
}

/// Records that a call has a new owner, or none. The previous owner's hold ends; with an owner, so do offers and a
/// callback.
pub(crate) async fn note_owner(tx: &mut Tx, conversation: &Conversation) -> Result {
    let mut call = call_record::get(tx, &conversation.id).await?;
    call.count_time(tx, tx.now()).await?;
    call.is_held = false;
    if !conversation.owner.is_empty() {
        call.offers.0.clear();
        call.is_booked = false;
    }
    call.save(tx, conversation).await
}
