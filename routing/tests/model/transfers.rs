//! Models transfers.

use super::Did;
use super::state::{ModelDomain, invalid, not_allowed, unknown, wrong_state};
use routing::command::{By, TransferFallback, TransferTarget};
use routing::criteria::Criteria;
use routing::event::{Place, Requeued, Revoked, Subject};
use routing::outcome::{DoneWhat, Unserved};
use routing::selection_reason::{Picked, Way};
use routing::settings::limits;
use routing::view::Stage;
use routing::{Command, ConversationId, EventKind, Rejected};

impl ModelDomain {
    /// A command is done, whose events start at `first`: it may have ended a transfer, or an attempt of a callback.
    pub fn time_for_notes(&mut self, command: &Command, first: usize) {
        let mut kinds = self.events[first..].iter().map(|event| &event.kind);
        let writer = match command {
            Command::ConnectFailed { desk, .. } => {
                kinds.any(|kind| matches!(kind, EventKind::CallbackTried { .. })).then_some(desk.agent)
            }
            Command::Transfer { .. }
            | Command::Accept { .. }
            | Command::Connected { .. }
            | Command::CompleteConsult { .. } => {
                kinds.find(|kind| matches!(kind, EventKind::Released { .. })).and_then(EventKind::desk)
            }
            _ => None,
        };
        let until = self.now + self.settings.transfer_wrap_up;
        if let Some(agent) = writer.filter(|agent| until > self.now && self.people[agent].takes_offers()) {
            self.set_intent(
                agent,
                routing::command::Intent::Unavailable { reason: "wrap_up".to_owned() },
                By::System,
            );
            self.p(agent).returns_at = Some(until);
            self.stopped(agent, Revoked::Unavailable);
        }
    }

    pub fn transfer(
        &mut self,
        id: ConversationId,
        target: TransferTarget,
        fallback: TransferFallback,
        by: By,
        anew: Option<Criteria>,
    ) -> Did {
        if let By::Agent(desk) = &by {
            self.check_desk(*desk)?;
        }
        let c = self.conv(id)?;
        match target {
            TransferTarget::Agent(agent) => drop(self.person(agent)?),
            TransferTarget::Queue(q) | TransferTarget::Inbox(q) if !self.queues.contains_key(&q) => {
                return Err(unknown("queue", q));
            }
            _ => {}
        }
        if let TransferFallback::Queue(q) = fallback
            && !self.queues.contains_key(&q)
        {
            return Err(unknown("queue", q));
        }
        let owner = match c.stage {
            Stage::Assigned(owner) => Some(owner),
            Stage::Waiting(_) | Stage::Offered(_) => None,
            Stage::Wrapping(_) | Stage::Ended(_) | Stage::Transferring => return Err(wrong_state(c)),
        };
        match &by {
            By::Customer => return Err(not_allowed()),
            By::Agent(desk) if owner != Some(desk.agent) => return Err(not_allowed()),
            _ => {}
        }
        let hop = c.hops + 1;
        if hop > limits::HOPS_MAX {
            return Err(Rejected::HopLimit { limit: limits::HOPS_MAX });
        }
        if matches!(target, TransferTarget::Touchpoint(to) if to.domain == self.id) {
            return Err(invalid("target"));
        }
        if matches!(target, TransferTarget::Touchpoint(_)) && anew.is_some() {
            return Err(invalid("criteria"));
        }
        if self.is_about(id).is_some() && matches!(target, TransferTarget::Touchpoint(_)) {
            return Err(not_allowed());
        }
        if self.convs[&id].calling.is_some()
            && matches!(target, TransferTarget::Inbox(_) | TransferTarget::Touchpoint(_))
        {
            return Err(super::callback::called_back());
        }
        if let TransferTarget::Agent(agent) = target {
            if owner == Some(agent) {
                return Err(invalid("target"));
            }
            let person = &self.people[&agent];
            if !person.takes_offers() || !person.settings.channels.contains(self.convs[&id].channel) {
                return Err(not_allowed());
            }
            self.needs_room(agent, id)?;
        }
        let mut unserved = None;
        if let TransferTarget::Queue(q) = target
            && self.level >= routing::feature_level::TRANSFER_REPORTS
        {
            let staffed = self
                .people
                .values()
                .any(|p| p.lease == routing::view::Lease::Live && p.settings.queues.contains(&q));
            let line = &self.queues[&q];
            let reasons = [
                (!line.is_in_hours(), Unserved::Closed),
                (line.paused, Unserved::Paused),
                (!staffed, Unserved::Unstaffed),
            ];
            unserved = reasons.into_iter().find_map(|(holds, why)| holds.then_some(why));
        }
        if unserved.is_some() && self.settings.refuse_unserved_transfers {
            return Err(not_allowed());
        }
        if let Some(criteria) = &anew {
            self.check_criteria(criteria)?;
            self.check_classes(criteria, self.convs[&id].own_weight)?;
        }
        self.end_offers(id, Revoked::Transferred);
        self.c(id).hops = hop;
        self.emit(EventKind::TransferStarted { conversation: id, target, fallback, hop, by: by.clone() });
        let anew = anew.map(|criteria| (criteria, by));
        if !matches!(target, TransferTarget::Agent(_) | TransferTarget::Touchpoint(_))
            && let Some(wish) = &mut self.c(id).wish
        {
            (wish.step, wish.until) = (0, None);
        }
        match target {
            TransferTarget::Touchpoint(to) => self.depart(id, to, fallback),
            TransferTarget::Agent(agent) => {
                if let Some((criteria, by)) = anew {
                    self.ask(id, criteria, by);
                    self.begin_step(id);
                }
                let c = &self.convs[&id];
                let chosen = Picked::by(Way::Transfer, c.priority, c.arrived_at);
                self.make_offer(id, agent, None, Some(fallback), chosen);
                self.tell_overdraft(id, agent);
            }
            TransferTarget::Queue(q) => {
                self.c(id).queues = vec![q];
                self.release_asking(id, owner, Place::Queues(vec![q]), Requeued::Transferred, anew);
                self.exclude_former(id, owner);
            }
            TransferTarget::Inbox(q) => {
                self.c(id).queues = vec![q];
                self.release_asking(id, owner, Place::Inbox(vec![q]), Requeued::Transferred, anew);
            }
        }
        Ok((unserved.map_or(DoneWhat::Ok, DoneWhat::Unserved), Subject::Conversation(id)))
    }
}
