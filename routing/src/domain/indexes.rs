//! Builds a domain's indexes from its stored part.

use super::sort_keys::Line;
use super::{AgentNo, ConvNo, Derived, Domain, DomainIndex, State};
use crate::deadlines::Due;
use crate::{LogTime, Points};

impl Domain {
    /// Makes a domain that was put together from pieces ready to go on.
    pub(crate) fn index_anew(&mut self) {
        let (planted, level) = (self.index.0.planted, self.index.0.level);
        self.index = Derived(DomainIndex::new(&self.settings));
        (self.index.0.planted, self.index.0.level) = (planted, level);
        let dirty = std::mem::take(&mut self.dirty);
        self.rebuild();
        self.dirty = dirty;
    }

    fn rebuild(&mut self) {
        self.index_skills();
        self.index_hours();
        let conversations: Vec<ConvNo> = self.conversations.keys().collect();
        for no in &conversations {
            if !self.conv(*no).is_terminal() {
                self.count_classes(*no, true);
            }
        }
        for no in conversations {
            self.index_conversation(no);
        }
        let agents: Vec<AgentNo> = self.agents.iter().map(|agent| agent.no).collect();
        for no in agents {
            self.join_queues(no);
            let agent = self.agent(no);
            let (hold, miss_return, paced_until) = (agent.hold, agent.miss_return, agent.paced_until());
            if let Some((_, until)) = hold {
                self.index.0.holders.insert(no);
                self.index.0.deadlines.add(until, Due::Hold(no));
            }
            if let Some(at) = miss_return {
                self.index.0.deadlines.add(at, Due::MissReturn(no));
            }
            if let Some(until) = paced_until {
                self.index.0.deadlines.add(until, Due::Pace(no));
            }
            self.refresh(no);
        }
        let queues: Vec<super::QueueNo> = self.queues.iter().map(|queue| queue.no).collect();
        for no in queues {
            self.follow_hours(no);
        }
        // They are as the last entry left them.
        self.index.0.clocks.clear();
    }

    fn index_conversation(&mut self, no: ConvNo) {
        self.list_anew(no);
        // At once, in their order: so most deadlines come after those that are there.
        self.settle_deadlines();
        let conversation = &self.conversations[&no];
        let index = &mut self.index.0;
        if !conversation.is_terminal() {
            index.live += 1;
        }
        if conversation.rests_until().is_some() {
            index.resting.insert(no);
        }
        if let Some(stand) = conversation.standing.as_deref()
            && let Some(queue) = self.queues.get_mut(stand.queue.0)
        {
            *queue.index.0.standing.entry(stand.number).or_default() += 1;
        }
        let (channel, held) = (conversation.channel.index(), conversation.weight);
        let (owner, waits) = (conversation.owner(), conversation.state == State::Waiting);
        for offer in conversation.offers() {
            index.offers.insert(offer.number, no);
            if let Some(queue) = offer.queue.and_then(|queue| self.queues.get_mut(queue.0)) {
                queue.index.0.offers.insert(offer.number, no);
                if queue.paused {
                    index.deadlines.add(LogTime(0), Due::Revoke(queue.no));
                }
            }
            if let Some(agent) = self.agents.get_mut(offer.agent.0) {
                agent.index.0.counts[channel] += 1;
                agent.index.0.busy[channel] += 1;
                agent.index.0.held[channel] += u32::from(offer.weight.0);
            }
        }
        if let Some(agent) = owner.and_then(|owner| self.agents.get_mut(owner.0)) {
            agent.index.0.counts[channel] += 1;
            agent.index.0.busy[channel] += u16::from(held > Points(0));
            agent.index.0.held[channel] += u32::from(held.0);
        }
        if waits {
            self.enter_lines(no);
        }
    }

    /// Changes the ranking and makes all lines again. Nobody holds points meanwhile. Who can take what is as before, so
    /// matching has nothing to look at.
    pub(crate) fn rerank(&mut self, change: impl FnOnce(&mut Self)) {
        let waiting = self.conversations.values().filter(|conversation| conversation.state == State::Waiting);
        let waiting: Vec<ConvNo> = waiting.map(|conversation| conversation.no).collect();
        for queue in self.queues.iter_mut() {
            let index = &mut queue.index.0;
            index.lines = Default::default();
            index.inbox = Line::default();
        }
        self.index.0.waited_by.clear();
        for agent in self.agents.iter_mut() {
            let index = &mut agent.index.0;
            index.dedicated.clear();
            index.excluded.clear();
        }
        change(self);
        for no in waiting {
            self.change_lines(no, true);
        }
    }
}
