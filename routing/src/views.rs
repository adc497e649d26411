//! Builds the views of a domain's entities.

mod conversation;

use crate::domain::{
    Agent, ConvNo, Conversation, Domain, LineSet, Offer, Queue, QueueHours, QueueNo, State, Touchpoint,
};
use crate::event::Ending;
use crate::shard::PlantedBug;
use crate::view::{
    AgentView, DomainSummary, DomainView, HoldingView, OfferView, QueueView, Stage, TouchpointView,
};
use crate::{LogTime, Points, feature_level};
use std::collections::BTreeSet;

impl Queue {
    /// What waits in it: for an offer, without one, and to be pulled.
    pub(crate) fn waiting(&self) -> u64 {
        self.waiting_for_offer() + self.index.0.inbox.len() as u64
    }

    pub(crate) fn waiting_for_offer(&self) -> u64 {
        self.index.0.lines.iter().flat_map(LineSet::iter).map(|line| line.len() as u64).sum()
    }
}

impl Conversation {
    /// The next moment at which something happens to it by itself.
    pub(crate) fn shown_deadline(&self) -> Option<LogTime> {
        let runs = !self.clock_stands();
        let deadlines = [
            self.offer.as_ref().map(|offer| offer.deadline),
            self.work_deadline,
            self.grace_deadline,
            self.fallback_deadline,
            self.seeking.as_ref().and_then(|seeking| seeking.until),
            self.standing.as_ref().and_then(|stand| stand.due),
            self.wait_deadline.filter(|_| runs),
            self.rests_until(),
            self.calling.as_ref().and_then(|calling| calling.due).filter(|_| runs),
            self.forget_at,
            self.departure.as_ref().and_then(|departure| departure.deadline),
        ];
        deadlines.into_iter().flatten().min()
    }
}

impl Domain {
    pub(crate) fn summary(&self, now: LogTime) -> DomainSummary {
        DomainSummary {
            id: self.id,
            account: self.account,
            version: self.version,
            settings: self.settings.clone(),
            sequence: self.sequence,
            quarantined: self.quarantined.clone(),
            pending: self.is_pending(now),
            schedules: self.schedules.clone(),
        }
    }

    pub(crate) fn view(&self, now: LogTime) -> DomainView {
        DomainView {
            summary: self.summary(now),
            now,
            level: self.index.0.level,
            queues: self.queues.iter().map(|queue| (queue.no.id(self.id), self.queue_view(queue))).collect(),
            agents: self.agents.iter().map(|agent| (agent.no.id(self.id), self.agent_view(agent))).collect(),
            touchpoints: self
                .touchpoints
                .iter()
                .map(|touchpoint| (touchpoint.no.id(self.id), self.touchpoint_view(touchpoint)))
                .collect(),
            conversations: self
                .conversations
                .keys()
                .map(|no| (no.id(self.id), self.conversation_view(no)))
                .collect(),
        }
    }

    pub(crate) fn queue_view(&self, queue: &Queue) -> QueueView {
        let (agents, staffed, waiting, inbox, longest_since) = self.queue_figures(queue);
        QueueView {
            id: queue.no.id(self.id),
            version: queue.version,
            settings: queue.settings.clone(),
            paused: queue.paused,
            agents,
            staffed,
            waiting,
            inbox,
            longest_since,
            policy: queue.policies.view(),
            hours: queue.hours.as_deref().map(QueueHours::view),
        }
    }

    /// Agents, those that take offers, waiting for an offer, in the inbox, arrival of the longest
    /// waiting.
    pub(crate) fn queue_figures(&self, queue: &Queue) -> (u64, u64, u64, u64, Option<LogTime>) {
        let index = &queue.index.0;
        let lines = index.lines.iter().flat_map(LineSet::iter).chain([&index.inbox]);
        (
            index.members.len() as u64,
            u64::from(index.available) + u64::from(self.planted(PlantedBug::FiguresDrift)),
            queue.waiting_for_offer(),
            index.inbox.len() as u64,
            lines.filter_map(|line| line.all()).map(|oldest| oldest.0).min(),
        )
    }

    pub(crate) fn touchpoint_view(&self, touchpoint: &Touchpoint) -> TouchpointView {
        TouchpointView {
            id: touchpoint.no.id(self.id),
            version: touchpoint.version,
            settings: touchpoint.settings.clone(),
            criteria: self.criteria_view(&touchpoint.criteria),
        }
    }

    pub(crate) fn agent_view(&self, agent: &Agent) -> AgentView {
        let conversation = |no: &ConvNo| self.conversations.get(no);
        AgentView {
            id: agent.no.id(self.id),
            version: agent.version,
            settings: agent.settings.clone(),
            intent: agent.intent.clone(),
            intent_by: agent.intent_by.clone(),
            lease: agent.lease,
            epoch: agent.epoch,
            load: agent.load,
            offers: agent
                .offers
                .iter()
                .filter_map(conversation)
                .filter_map(|conversation| self.offer_view(conversation, conversation.offer_to(agent.no)?))
                .collect(),
            holdings: agent
                .holdings
                .iter()
                .filter_map(conversation)
                .map(|conversation| HoldingView {
                    conversation: conversation.no.id(self.id),
                    channel: conversation.channel,
                    weight: conversation.weight,
                    wrapping: matches!(conversation.state, State::Wrapping(_)),
                    idle: conversation.handled.idle.is_some(),
                })
                .collect(),
            misses: agent.misses,
            idle_since: agent.idle_since,
            last_offer: agent.last_offer,
            held_for: agent.hold.map(|(conversation, until)| (conversation.id(self.id), until)),
            skills: self.skills_view(agent),
            paced_until: agent.paced_until(),
            idle_at: agent.index.0.idle_at,
            devices: agent.on_devices().to_vec(),
            forced: agent.forced.clone(),
            overdraft: self.shown_overdraft(agent),
            returns_at: self.shown_return(agent),
        }
    }

    /// Not before every node can read it.
    pub(crate) fn shown_overdraft(&self, agent: &Agent) -> u32 {
        if self.index.0.level < feature_level::RELEASED { 0 } else { agent.overdraft(self.pools().firm()) }
    }

    /// Not before every node can read it.
    pub(crate) fn shown_return(&self, agent: &Agent) -> Option<LogTime> {
        agent.miss_return.filter(|_| self.index.0.level >= feature_level::RELEASED)
    }

    fn offer_view(&self, conversation: &Conversation, offer: &Offer) -> Option<OfferView> {
        Some(OfferView {
            id: offer.id(self.id),
            conversation: conversation.no.id(self.id),
            agent: offer.agent.id(self.id),
            queue: offer.queue.map(|queue| queue.id(self.id)),
            weight: offer.weight,
            accept: conversation.accept,
            made_at: offer.made_at,
            deadline: offer.deadline,
            transfer: offer.transfer,
            connecting: offer.connecting,
        })
    }

    pub(crate) fn stage(&self, no: ConvNo) -> Stage {
        match &self.conv(no).state {
            State::Waiting => Stage::Waiting(self.place_view(no)),
            State::Offered => Stage::Offered(self.place_view(no)),
            State::Assigned(agent) => Stage::Assigned(agent.id(self.id)),
            State::Wrapping(agent) => Stage::Wrapping(agent.id(self.id)),
            State::Ended(ending) => Stage::Ended(Ending::clone(ending)),
            State::Transferring => Stage::Transferring,
        }
    }

    /// The points it weighs; for one that waits, what an offer made now would take.
    pub(crate) fn shown_weight(&self, conversation: &Conversation) -> Points {
        match conversation.state {
            State::Waiting | State::Offered | State::Transferring => {
                conversation.offer.as_ref().map_or_else(|| self.weighs(conversation), |offer| offer.weight)
            }
            State::Assigned(_) | State::Wrapping(_) | State::Ended(_) => conversation.weight,
        }
    }

    /// Inbox conversations of an agent's queues in rank order.
    pub(crate) fn inbox_of(&self, agent: crate::domain::AgentNo, limit: usize) -> Vec<ConvNo> {
        let Some(agent) = self.agents.get(agent.0) else { return Vec::new() };
        let mut keys = BTreeSet::new();
        for queue in &agent.settings.queues {
            let Some(queue) = QueueNo::of(*queue, self.id).and_then(|no| self.queues.get(no.0)) else {
                continue;
            };
            keys.extend(queue.index.0.inbox.keys());
        }
        let handled = |no: &ConvNo| agent.settings.channels.contains(self.conv(*no).channel);
        keys.into_iter().map(|key| key.conversation).filter(handled).take(limit).collect()
    }
}
