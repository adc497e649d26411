//! Decides the next step for a guest. It looks only at the current state, so a successor goes on where we stopped.

use super::reservation::Routed;
use messages::voice::calls::CallState;
use messages::voice::conferences::{Guest, Outcome, Role};
use std::collections::{BTreeMap, BTreeSet};
use voice::Party;
use voice::decision::{Cause, Line};

/// The company pays for an outside party's line, and after a transfer no agent is there to hang it up.
const OUTSIDE_MS_MAX: i64 = 2 * 3_600_000;

/// The state of a guest's line.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Phone {
    /// It waits for its turn to be dialled.
    Delayed,
    Ringing(Party),
    Connected(Party),
    Down(Outcome),
}

impl Phone {
    pub(super) fn of(line: &Line) -> Self {
        match line.party {
            Ok(party) if line.is_answered => Self::Connected(party),
            Ok(party) => Self::Ringing(party),
            Err(Cause::Delayed(_)) => Self::Delayed,
            Err(_) if line.is_answered => Self::Down(Outcome::Left),
            Err(Cause::Busy | Cause::Declined) => Self::Down(Outcome::Busy),
            Err(Cause::NoAnswer | Cause::HungUp) => Self::Down(Outcome::NoAnswer),
            Err(Cause::WrongNumber | Cause::NoNumber) => Self::Down(Outcome::WrongNumber),
            Err(_) => Self::Down(Outcome::Failed),
        }
    }
}

/// What the call's task has seen. Guests are named by their ids.
#[derive(Debug, Clone, Default, PartialEq)]
pub(super) struct Observed {
    pub(super) call_state: Option<CallState>,
    pub(super) phones: Option<BTreeMap<String, Phone>>,
    pub(super) handed_over: BTreeSet<String>,
    /// The guest who is to get the customer because the owner has hung up.
    pub(super) heir: Option<String>,
    pub(super) is_finished: bool,
}

impl Observed {
    pub(super) fn phone(&self, guest: &Guest) -> Option<Phone> {
        self.phones.as_ref()?.get(&guest.id).copied().filter(|_| !self.handed_over.contains(&guest.id))
    }

    /// Whether a guest had a line and has none now. Such a guest is not rung again.
    pub(super) fn has_lost(&self, guest: &Guest) -> bool {
        let had_line = guest.answered_at.is_some() || self.handed_over.contains(&guest.id);
        had_line && self.phones.is_some() && self.phone(guest).is_none()
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Step {
    NoteAnswer,
    End(Outcome),
    MakeSuccessor,
    /// Frees the owner after a successor has the customer.
    EndConversation,
    Reserve,
    Accept,
    Release,
    Transfer,
}

/// The time at which a live guest is hung up.
pub(super) fn deadline(guest: &Guest, ring_ms_max: i64) -> Option<i64> {
    match guest.answered_at {
        None => Some(guest.started_at + ring_ms_max),
        Some(answered_at) => guest.outside_number().map(|_| answered_at + OUTSIDE_MS_MAX),
    }
}

/// A step that needs no answer from the cluster.
pub(super) fn at_store(guest: &Guest, observed: &Observed, is_overdue: bool) -> Option<Step> {
    let state = observed.call_state.as_ref().filter(|_| guest.is_live())?;
    let has_answered = guest.answered_at.is_some();
    Some(match observed.phone(guest) {
        None if observed.handed_over.contains(&guest.id) => Step::End(Outcome::TookOver),
        None if observed.has_lost(guest) => Step::End(Outcome::Left),
        Some(Phone::Down(outcome)) => Step::End(outcome),
        Some(Phone::Connected(_)) if !has_answered => Step::NoteAnswer,
        _ if is_overdue && has_answered => Step::End(Outcome::TimeLimit),
        _ if is_overdue => Step::End(Outcome::NoAnswer),
        _ if !state.is_open => return None,
        _ if guest.role == Role::Successor => Step::EndConversation,
        _ if has_answered && guest.takes_over && !guest.is_colleague() => Step::MakeSuccessor,
        _ => return None,
    })
}

/// A step that follows from the call's owner and consultation at the cluster.
pub(super) fn at_cluster(guest: &Guest, routed: &Routed) -> Option<Step> {
    let offer = routed.offer.as_ref().filter(|offer| offer.id == guest.offer);
    if !guest.is_live() {
        return offer.map(|_| Step::Release);
    }
    // The call's task is about to take the new owner's line over.
    if !guest.agent.is_empty() && guest.agent == routed.owner {
        return None;
    }
    // A consultation was the previous owner's, and a supervisor's right may not cover the next one.
    if guest.host != routed.owner && !matches!(guest.role, Role::Member | Role::Successor) {
        return Some(Step::End(Outcome::CallOver));
    }
    match (offer, guest.answered_at) {
        _ if !guest.is_colleague() => None,
        (None, None) => Some(Step::End(Outcome::NoAnswer)),
        (Some(_), None) => None,
        (Some(offer), Some(_)) if !offer.connecting => Some(Step::Accept),
        (Some(_), Some(_)) => guest.takes_over.then_some(Step::Transfer),
        (None, Some(_)) => guest.takes_over.then_some(Step::Reserve),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_outside_party_is_hung_up_two_hours_after_its_answer_even_if_the_conversation_has_ended() {
        let outside = Guest { role: Role::Successor, answered_at: Some(5_000), ..Guest::default() };
        let colleague = Guest { user: "ana".to_owned(), ..outside.clone() };
        assert_eq!(deadline(&outside, 30_000), Some(7_205_000));
        assert_eq!(deadline(&colleague, 30_000), None);

        let observed = Observed {
            call_state: Some(CallState { is_open: false, ..CallState::default() }),
            phones: Some([(outside.id.clone(), Phone::Connected(Party(1)))].into()),
            ..Observed::default()
        };
        assert_eq!(at_store(&outside, &observed, false), None);
        assert_eq!(at_store(&outside, &observed, true), Some(Step::End(Outcome::TimeLimit)));
    }
}
