//! The steps for phones that wait to be dialled, because the line is at its limit or refuses calls.

use super::party_states::{Cause, Line, Role};
use super::routing::Offer;
use super::{CallSnapshot, DEADLINE_MARGIN, Step};

impl CallSnapshot<'_> {
    pub(super) fn redial(&self) -> Option<Step> {
        let is_due = |line: &Line| line.delayed_until().is_some_and(|until| until <= self.now);
        let is_wanted = |role: &Role| *role != Role::Customer || self.attendant().is_some();
        let (role, line) = self.party_states.lines().find(|(role, line)| is_due(line) && is_wanted(role))?;
        Some(Step::Ring { role, offer: line.offer.clone() })
    }

    /// A phone waits until just before its offer would be missed. Without an offer it waits as long as it would ring.
    pub(super) fn end_delay(&self) -> Option<Step> {
        let is_over = |line: &Line| match self.context.routing.offer(line.offer.as_ref()) {
            Some(offer) => self.is_running_out(offer),
            None => self.has_passed(self.context.ring_max, line.wanted_since),
        };
        let (role, _) = self.party_states.lines().find(|(_, line)| line.is_held_up() && is_over(line))?;
        Some(Step::GiveUp(role))
    }

    /// This withdraws all offers, so a colleague's phone that does ring gets its time first.
    pub(super) fn requeue(&self) -> Option<Step> {
        let routing = &self.context.routing;
        let is_undialled = |offer: &&Offer| self.failure(&offer.agent) == Some(Cause::LineUnavailable);
        let offer = routing.offers.iter().find(is_undialled)?;
        let is_due =
            self.is_running_out(offer) || self.party_states.phones.values().all(|line| line.party.is_err());
        routing
            .queue
            .clone()
            .filter(|_| is_due && routing.may_requeue && self.context.may_send_commands)
            .map(Step::Requeue)
    }

    fn is_running_out(&self, offer: &Offer) -> bool {
        self.now + DEADLINE_MARGIN >= offer.deadline
    }
}
