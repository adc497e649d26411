//! Models interruptible work.

use super::Did;
use super::state::{ModelConversation, ModelDomain, invalid, not_allowed};
use routing::command::By;
use routing::event::Subject;
use routing::outcome::DoneWhat;
use routing::{AgentId, Channel, ChannelSet, ConversationId, EventKind};

impl ModelDomain {
    pub fn set_interruptible(&mut self, channels: ChannelSet, by: By) -> Did {
        if let By::Agent(desk) = &by {
            self.check_desk(*desk)?;
        }
        if channels.0 >= 0x80 || channels.contains(Channel::Voice) {
            return Err(invalid("channels"));
        }
        if !matches!(by, By::Supervisor(_) | By::System) {
            return Err(not_allowed());
        }
        if self.settings.interruptible != channels {
            self.settings.interruptible = channels;
            for person in self.people.values_mut() {
                person.holds = None;
            }
            self.emit(EventKind::InterruptibleChanged { channels, by });
        }
        Ok((DoneWhat::Ok, Subject::Domain(self.id)))
    }

    /// Whether both can be interrupted, or neither.
    pub fn alike(&self, one: Channel, other: Channel) -> bool {
        self.settings.interruptible.contains(one) == self.settings.interruptible.contains(other)
    }

    /// What of an agent's load stands in the way of what comes by a channel: of calls and the like, calls and the like
    /// alone; of what can be interrupted, everything.
    pub fn in_the_way(&self, agent: AgentId, channel: Channel) -> u32 {
        let all = self.settings.interruptible.contains(channel);
        let counts = |c: &&ModelConversation| all || !self.settings.interruptible.contains(c.channel);
        let points = |c: &ModelConversation| {
            let held = if c.stage.owner() == Some(agent) { u32::from(c.weight.0) } else { 0 };
            held + c.offer_to(agent).map_or(0, |offer| u32::from(offer.weight.0))
        };
        self.convs.values().filter(counts).map(points).sum()
    }

    pub fn free(&self, agent: AgentId, channel: Channel) -> u32 {
        let capacity = u32::from(self.people[&agent].settings.capacity.0);
        capacity.saturating_sub(self.in_the_way(agent, channel))
    }

    pub fn overdraft(&self, agent: AgentId, channel: Channel) -> u32 {
        let capacity = u32::from(self.people[&agent].settings.capacity.0);
        self.in_the_way(agent, channel).saturating_sub(capacity)
    }

    /// For what an agent holds those of its points that this conversation would take.
    pub fn holds_from(&self, agent: AgentId, c: &ModelConversation) -> Option<ConversationId> {
        let (held, _) = self.people[&agent].holds?;
        self.alike(self.convs[&held].channel, c.channel).then_some(held)
    }
}
