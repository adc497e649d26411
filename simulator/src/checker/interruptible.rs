//! Tracks from events which channels are interruptible.

use super::entities::Agent;
use routing::Channel;

/// The channels of that work in a domain.
#[derive(Debug)]
pub(super) struct InterruptibleWork {
    /// Absent until they are reported, where the history started late.
    channels: Option<Vec<Channel>>,
}

impl InterruptibleWork {
    /// Before the first event no channel is interruptible, provided that the history is complete.
    pub(super) fn new(whole: bool) -> Self {
        Self { channels: whole.then(Vec::new) }
    }

    /// They are others from now on.
    pub(super) fn tell(&mut self, channels: &[Channel]) {
        self.channels = Some(channels.to_vec());
    }

    /// Whether there are none, as far as it was reported.
    pub(super) fn is_empty(&self) -> bool {
        self.channels.iter().flatten().next().is_none()
    }

    /// Whether work of this channel can be interrupted, as far as it was reported.
    pub(super) fn has(&self, channel: Option<Channel>) -> bool {
        channel.is_some_and(|channel| self.channels.iter().flatten().any(|one| *one == channel))
    }

    /// The points of an agent's work that stand in the way of what comes by a channel; none where that is not known.
    pub(super) fn counted(&self, agent: &Agent, channel: Option<Channel>) -> Option<u32> {
        match &self.channels {
            Some(channels) if channels.is_empty() => Some(agent.load()),
            None if agent.work().all(|work| work.channel == channel) => Some(agent.load()),
            None => None,
            Some(_) => {
                let all = self.has(Some(channel?));
                let counts = agent.work().filter(|work| all || !self.has(work.channel));
                Some(counts.map(|work| work.points).sum())
            }
        }
    }

    /// Free points for what comes by a channel; none where capacity or work are not known.
    pub(super) fn free(&self, agent: &Agent, channel: Option<Channel>) -> Option<u32> {
        let capacity = agent.facts.as_ref()?.capacity;
        Some(capacity.saturating_sub(self.counted(agent, channel)?))
    }

    /// Points above the capacity, as what comes by a channel sees it.
    pub(super) fn over(&self, agent: &Agent, channel: Option<Channel>) -> Option<u32> {
        let capacity = agent.facts.as_ref()?.capacity;
        Some(self.counted(agent, channel)?.saturating_sub(capacity))
    }
}
