//! Decides when a call ends, and with which outcome.

use super::CallSnapshot;
use super::party_states::Cause;
use super::routing::Offer;
use std::time::Duration;

/// A customer who has heard no agent for this long has probably hung up, and the PBX's BYE was lost.
pub(super) const WAIT_MAX: Duration = Duration::from_secs(2 * 3_600);
/// A call that lasts this long has probably lost its end too.
pub(super) const CALL_MAX: Duration = Duration::from_secs(8 * 3_600);

/// The reason why a call's task finishes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Ending {
    /// The store or the cluster has ended it, and knows how.
    Elsewhere,
    /// It has ended at the phones.
    Here(Outcome, Side),
    /// A callback continues without parties.
    Postponed,
    /// A callback continues after an attempt, under this offer, that has not reached the customer.
    Unreached(Offer, Cause),
}

/// The result of a call that ended at the phones.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Outcome {
    /// The customer and an agent talked.
    Completed,
    /// The customer hung up before an agent answered.
    Abandoned,
    /// The agent hung up before the customer answered.
    Cancelled,
    /// The customer's phone was busy, or declined the call.
    Busy,
    /// The customer did not pick up.
    NoAnswer,
    /// The customer's number is missing or does not exist.
    WrongNumber,
    /// The PBX or the network failed.
    Failed,
    /// The agent's phone could not be reached, and the call could not return to a queue.
    AgentUnreached,
    /// The customer's number may not be dialled.
    Refused,
    /// The call reached a time limit before an agent answered.
    Closed,
    /// The dialer was closed during the call.
    Interrupted,
}

/// The side that ended a call.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs, reason = "the names say it all")]
pub enum Side {
    System,
    Customer,
    Agent,
}

impl Cause {
    /// The outcome of a call whose customer could not be reached for this cause.
    pub fn outcome(self) -> Outcome {
        match self {
            Self::Busy | Self::Declined => Outcome::Busy,
            Self::NoAnswer | Self::HungUp => Outcome::NoAnswer,
            Self::WrongNumber | Self::NoNumber => Outcome::WrongNumber,
            Self::Forbidden => Outcome::Refused,
            Self::Refused | Self::Delayed(_) | Self::LineUnavailable | Self::Failed => Outcome::Failed,
        }
    }
}

impl CallSnapshot<'_> {
    pub(super) fn ending(&self) -> Option<Ending> {
        if self.context.is_closed || self.context.routing.is_over {
            return Some(Ending::Elsewhere);
        }
        self.of_callback()
            .or_else(|| self.by_customer())
            .or_else(|| self.by_owner())
            .or_else(|| self.by_time())
    }

    /// A callback keeps its customer's line only while the offer for which it was dialled is live.
    fn of_callback(&self) -> Option<Ending> {
        let routing = &self.context.routing;
        if !(routing.is_callback && self.context.is_booked) {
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
        let routing = &self.context.routing;
        let owner = self.owner().filter(|_| routing.offers.is_empty())?;
        let cause = self.failure(owner)?;
        let can_wait = self.party_states.has_customer() && routing.queue.is_some() && !self.context.is_stuck;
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
        (is_forgotten || self.has_passed(CALL_MAX, party_states.started_at))
            .then_some(Ending::Here(outcome, Side::System))
    }
}
