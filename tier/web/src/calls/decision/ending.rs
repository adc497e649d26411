//! The endings of a call: their conditions, and their outcomes for the store.

use super::Moment;
use crate::calls::party_states::Cause;
use crate::calls::routing::Offer;
use messages::voice::calls::{Outcome, Side};
use std::time::Duration;

/// A customer who has heard no agent for this long has probably gone, and the exchange's word of it was lost.
pub(super) const WAIT_MAX: Duration = Duration::from_secs(2 * 3_600);
/// A call that lasts this long has probably lost its end too.
pub(super) const CALL_MAX: Duration = Duration::from_secs(8 * 3_600);

#[derive(Debug, Clone, PartialEq, Eq)]
pub(in crate::calls) enum Ending {
    /// The store or the cluster has ended it, and knows how.
    Elsewhere,
    /// It has ended on the wire.
    Here(Outcome, Side),
    /// A callback goes on without parties.
    Postponed,
    /// A callback goes on after an attempt, under this offer, that has not reached the customer.
    Unreached(Offer, Cause),
}

impl Cause {
    /// The outcome of ringing a customer in vain.
    pub(in crate::calls) fn outcome(self) -> Outcome {
        match self {
            Self::Busy | Self::Declined => Outcome::Busy,
            Self::NoAnswer | Self::HungUp => Outcome::NoAnswer,
            Self::WrongNumber | Self::NoNumber => Outcome::WrongNumber,
            Self::Forbidden => Outcome::Refused,
            Self::Refused | Self::Delayed(_) | Self::LineUnavailable | Self::Failed => Outcome::Failed,
        }
    }
}

impl Moment<'_> {
    pub(super) fn ending(&self) -> Option<Ending> {
        if self.view.is_closed || self.view.routing.is_over {
            return Some(Ending::Elsewhere);
        }
        self.of_callback()
            .or_else(|| self.by_customer())
            .or_else(|| self.by_owner())
            .or_else(|| self.by_time())
    }

    /// A callback has a customer only under the offer for which that one was rung.
    fn of_callback(&self) -> Option<Ending> {
        let routing = &self.view.routing;
        if !(routing.is_callback && self.view.is_booked) {
            return None;
        }
        let Some(customer) = &self.party_states.customer else {
            return routing.offers.is_empty().then_some(Ending::Postponed);
        };
        match (routing.offer(customer.offer.as_ref()), customer.failure()) {
            (None, _) => Some(Ending::Postponed),
            (Some(offer), Some(cause)) if !self.party_states.has_talked => {
                Some(Ending::Unreached(offer.clone(), cause))
            }
            (Some(_), _) => None,
        }
    }

    fn by_customer(&self) -> Option<Ending> {
        let customer = self.party_states.customer.as_ref()?;
        Some(match customer.failure()? {
            cause if !self.party_states.is_incoming && !customer.is_answered => {
                Ending::Here(cause.outcome(), Side::System)
            }
            Cause::HungUp if self.party_states.has_talked => Ending::Here(Outcome::Completed, Side::Customer),
            Cause::HungUp => Ending::Here(Outcome::Abandoned, Side::Customer),
            _ => Ending::Here(Outcome::Failed, Side::System),
        })
    }

    /// A customer who is on the line goes back to the queue, unless the owner has talked and hung up.
    fn by_owner(&self) -> Option<Ending> {
        let routing = &self.view.routing;
        let owner = self.owner().filter(|_| routing.offers.is_empty())?;
        let cause = self.failure(owner)?;
        let can_wait = self.party_states.has_customer() && routing.queue.is_some() && !self.view.is_stuck;
        match cause {
            Cause::HungUp if self.party_states.phones[owner].was_joined => {
                Some(Ending::Here(Outcome::Completed, Side::Agent))
            }
            _ if can_wait => None,
            Cause::HungUp => Some(Ending::Here(Outcome::Cancelled, Side::Agent)),
            Cause::Refused | Cause::LineUnavailable => Some(Ending::Here(Outcome::Failed, Side::System)),
            _ => Some(Ending::Here(Outcome::AgentUnreached, Side::System)),
        }
    }

    fn by_time(&self) -> Option<Ending> {
        let party_states = self.party_states;
        let is_forgotten =
            party_states.talker().is_none() && self.has_passed(WAIT_MAX, party_states.alone_since);
        let outcome = if party_states.has_talked { Outcome::Completed } else { Outcome::Closed };
        (is_forgotten || self.has_passed(CALL_MAX, party_states.began))
            .then_some(Ending::Here(outcome, Side::System))
    }
}
