//! The requests of a call's owner about its guests.

use super::call_line;
use crate::desk::conversations::find;
use crate::desk::dialling::AboutCall;
use messages::conversations::conversation::Conversation;
use messages::voice::conferences::{Guest, LockedCall, Role, lookups};
use messages::{ContactId, ConversationId, Error, wording};
use web_base::Caller;
use web_base::api::{Nothing, requests};
use web_base::{Problem, Result};
use web_calls::conference::reservation::Reservation;

requests! {
    pub(super) struct InviteGuest {
        conversation: ConversationId,
        /// A colleague's agent. Without it, `number` is dialled.
        agent: String,
        /// As typed.
        number: String,
        /// Whether the call is transferred as soon as the guest answers.
        takes_over: bool,
    }

    pub(super) struct AboutGuest {
        conversation: ConversationId,
        guest: String,
    }
}

/// Starts a consultation, or a transfer without one.
pub(super) async fn invite(caller: &Caller, request: InviteGuest) -> Result<Nothing> {
    let InviteGuest { conversation, agent, number, takes_over } = request;
    let conversation = find(caller, &conversation).await?;
    let line = call_line::of(caller, &conversation).await?;
    if agent.is_empty() {
        let number = line.number(caller, &number, &ContactId::default(), None).await?;
        let mut call = lock_own(caller, &conversation.id).await?;
        call.add_number(&number, takes_over).await?;
        call.commit().await?;
    } else {
        caller.check_id(&agent)?;
        let user = lookups::user_of(caller.store(), &caller.user.account, &agent).await?;
        call_line::check_reaches(caller, &line, &user).await?;
        add_colleague(caller, &conversation, Guest { takes_over, ..Guest::of_user(&user, Role::Consulted) })
            .await?;
    }
    Ok(Nothing {})
}

async fn add_colleague(caller: &Caller, conversation: &Conversation, mut guest: Guest) -> Result {
    // A request that the store refuses must not replace the cluster's current consultation.
    lock_own(caller, &conversation.id).await?.check_guest(&guest).await?;

    let reservation = Reservation::new(&caller.tier, &caller.user.account, &conversation.routing);
    let offer = reservation.begin(caller.agent(), &guest.agent).await;
    guest.offer = offer.map_err(|problem| explain_refusal(problem, &guest.name))?;
    let added = add(caller, &conversation.id, guest).await;
    if added.is_err() {
        // If this fails too, the offer runs out.
        let _ = reservation.release(caller.agent()).await;
    }
    added
}

fn explain_refusal(problem: Problem, name: &str) -> Problem {
    if !matches!(&*problem.reason, "NOT_ALLOWED" | "NO_CAPACITY") {
        return problem;
    }
    Error::conflict(wording!(
        "guest_unavailable",
        "{name} cannot take a call now: choose another colleague",
        name
    ))
    .into()
}

async fn add(caller: &Caller, id: &ConversationId, guest: Guest) -> Result {
    let mut call = LockedCall::begin_adding(caller.store(), id, &guest).await?;
    call.check_owner(caller.agent()).await?;
    call.add(guest).await?;
    Ok(call.commit().await?)
}

async fn lock(caller: &Caller, id: &ConversationId) -> Result<LockedCall> {
    let conversation = find(caller, id).await?;
    Ok(LockedCall::begin(caller.store(), &conversation.id).await?)
}

async fn lock_own(caller: &Caller, id: &ConversationId) -> Result<LockedCall> {
    let mut call = lock(caller, id).await?;
    call.check_owner(caller.agent()).await?;
    Ok(call)
}

pub(super) async fn merge(caller: &Caller, request: AboutGuest) -> Result<Nothing> {
    let mut call = lock_own(caller, &request.conversation).await?;
    call.merge(&request.guest).await?;
    call.commit().await?;
    Ok(Nothing {})
}

pub(super) async fn remove(caller: &Caller, request: AboutGuest) -> Result<Nothing> {
    let mut call = lock_own(caller, &request.conversation).await?;
    call.remove(&request.guest).await?;
    call.commit().await?;
    Ok(Nothing {})
}

pub(super) async fn transfer(caller: &Caller, request: AboutGuest) -> Result<Nothing> {
    let mut call = lock_own(caller, &request.conversation).await?;
    call.transfer(&request.guest).await?;
    call.commit().await?;
    Ok(Nothing {})
}

/// For guests too.
pub(super) async fn leave(caller: &Caller, request: AboutCall) -> Result<Nothing> {
    let mut call = lock(caller, &request.conversation).await?;
    call.leave(&caller.user.id, caller.agent()).await?;
    call.commit().await?;
    Ok(Nothing {})
}
