//! Reads for metrics. They cost less than views, since they run between decisions.

use super::Shard;
use crate::domain::{ConvNo, Domain, Queue};
use crate::policy::{Minute, Target};
use crate::{ConversationId, DomainId, LogTime, QueueId};

/// The queues and times by which a conversation is counted.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ConversationFigures {
    /// The first of its queues.
    pub queue: Option<QueueId>,
    /// The queue of its last accepted offer.
    pub answered_from: Option<QueueId>,
    /// When it arrived.
    pub arrived_at: LogTime,
    /// When it was first assigned.
    pub assigned_at: Option<LogTime>,
}

/// A queue at one moment.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct QueueFigures {
    /// Its id.
    pub id: QueueId,
    /// Its name.
    pub name: String,
    /// The moment, in its domain's time.
    pub at: LogTime,
    /// Conversations that wait for an offer.
    pub waiting: u64,
    /// Conversations in its inbox.
    pub inbox: u64,
    /// The earliest arrival that waits for an offer, by [`crate::Channel::index`].
    pub longest_since: [Option<LogTime>; 7],
    /// Its agents.
    pub agents: u64,
    /// Those that take offers.
    pub available: u64,
    /// Capacity, in points, of those that take offers or have work.
    pub capacity: u64,
    /// Points of that capacity taken by work of any queue.
    pub load: u64,
    /// Its service target, if it has one.
    pub target: Option<Target>,
    /// Its service by minutes, if it has a target.
    pub minutes: Vec<Minute>,
}

impl Shard {
    /// One conversation, without allocation.
    #[must_use]
    pub fn conversation_figures(&self, id: ConversationId) -> Option<ConversationFigures> {
        let conversation = self.of(id.domain)?.conversations.get(&ConvNo::of(id, id.domain)?)?;
        Some(ConversationFigures {
            queue: conversation.queues.first().map(|queue| queue.id(id.domain)),
            answered_from: conversation.from_queue.map(|queue| queue.id(id.domain)),
            arrived_at: conversation.arrived_at,
            assigned_at: conversation.assigned_at,
        })
    }

    /// The queues of all domains in the order of ids, after `after`. Each costs a look at each of its agents.
    pub fn queue_figures(&self, after: Option<QueueId>) -> impl Iterator<Item = QueueFigures> {
        let domains = self.domains.range(after.map_or(DomainId(0), |after| after.domain)..);
        domains.flat_map(move |(id, domain)| {
            let after = after.filter(|after| after.domain == *id).map(|after| after.number);
            let queues = domain.queues.iter_from(super::reads::first_after(after));
            queues.map(|queue| figures(domain, queue, self.now_of(*id)))
        })
    }
}

fn figures(domain: &Domain, queue: &Queue, at: LogTime) -> QueueFigures {
    let index = &queue.index.0;
    let (mut capacity, mut load) = (0, 0);
    let members = index.members.iter().filter_map(|no| domain.agents.get(no.0));
    for agent in members.filter(|agent| agent.takes_offers() || agent.load > 0) {
        capacity += u64::from(agent.capacity());
        load += u64::from(agent.load.min(agent.capacity()));
    }
    let policy = queue.policies.view();
    let lines = index.lines.each_ref();
    QueueFigures {
        id: queue.no.id(domain.id),
        name: queue.settings.name.clone(),
        at,
        waiting: queue.waiting_for_offer(),
        inbox: index.inbox.len() as u64,
        longest_since: lines.map(|lines| lines.iter().filter_map(|line| Some(line.all()?.0)).min()),
        agents: index.members.len() as u64,
        available: u64::from(index.available),
        capacity,
        load,
        target: policy.policy.target,
        minutes: policy.minutes,
    }
}
