//! Reads a shard at a time after its last entry, so that waits and remaining times are current.

use super::Shard;
use crate::domain::{ConvNo, QueueNo};
use crate::expected_wait::ExpectedWait;
use crate::view::{DeskView, QueueExplanation, WaitExplanation};
use crate::{AgentId, Channel, ConversationId, DomainId, LogTime, Priority, QueueId};

/// A shard's time-dependent views at one log time ([`Shard::at`]). Reads are outside the log, so the time comes from
/// the reader.
#[derive(Debug, Clone, Copy)]
pub struct Reading<'a> {
    shard: &'a Shard,
    now: LogTime,
}

impl Shard {
    /// The shard as it is read at this log time. One before the last entry counts as that entry's.
    #[must_use]
    pub fn at(&self, now: LogTime) -> Reading<'_> {
        Reading { shard: self, now: now.max(self.now) }
    }
}

impl Reading<'_> {
    /// The time of the reading, as a domain counts it.
    #[must_use]
    pub fn now_of(&self, domain: DomainId) -> LogTime {
        self.shard.time_in(domain, self.now)
    }

    /// What is owed to an agent's desk.
    #[must_use]
    pub fn desk(&self, agent: AgentId) -> Option<DeskView> {
        let sequence = self.shard.of(agent.domain)?.sequence;
        Some(DeskView { agent: self.shard.agent(agent)?, sequence, now: self.now_of(agent.domain) })
    }

    /// Why a conversation waits.
    #[must_use]
    pub fn explain_wait(&self, conversation: ConversationId) -> Option<WaitExplanation> {
        let domain = self.shard.of(conversation.domain)?;
        let no = ConvNo::of(conversation, domain.id)?;
        domain.explain(no, self.now_of(domain.id))
    }

    /// Why nobody of a queue gets work, or who would.
    #[must_use]
    pub fn explain_queue(&self, queue: QueueId) -> Option<QueueExplanation> {
        let domain = self.shard.of(queue.domain)?;
        let no = QueueNo::of(queue, domain.id)?;
        domain.explain_queue(no, self.now_of(domain.id))
    }

    /// How long a conversation may expect to wait, and its position.
    #[must_use]
    pub fn expected_wait(&self, conversation: ConversationId) -> Option<ExpectedWait> {
        let domain = self.shard.of(conversation.domain)?;
        let no = ConvNo::of(conversation, domain.id)?;
        domain.expected_wait(no, self.now_of(domain.id))
    }

    /// The expected wait of a customer without skill requirements who arrives at a queue now.
    #[must_use]
    pub fn expected_on_arrival(
        &self,
        queue: QueueId,
        channel: Channel,
        priority: Priority,
    ) -> Option<ExpectedWait> {
        let domain = self.shard.of(queue.domain)?;
        let no = QueueNo::of(queue, domain.id)?;
        domain.expected_on_arrival(no, channel, priority, self.now_of(domain.id))
    }
}
