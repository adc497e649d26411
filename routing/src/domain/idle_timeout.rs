//! The idle timeout of agents.

use super::{AgentNo, Cx, Domain};
use crate::LogTime;
use crate::command::{By, Intent};
use crate::deadlines::Due;
use crate::presence::IDLE;
use crate::shard::PlantedBug;

impl Domain {
    /// Another idle timeout, or none: everybody has the whole of it from now on.
    pub(crate) fn follow_new_idle_timeout(&mut self, now: LogTime) {
        let after = self.settings.idle_timeout;
        self.idle_timeout_since = after.map_or(LogTime(0), |_| now);
        let everybody: Vec<AgentNo> = self.agents.iter().map(|agent| agent.no).collect();
        for no in everybody {
            if after.is_none() && self.agent(no).seen.is_some() {
                self.agent_mut(no).seen = None;
            }
            self.follow_idle(no);
        }
    }

    /// Records user activity at an agent's desk.
    pub(crate) fn note_person(&mut self, cx: &Cx<'_>, no: AgentNo) {
        if self.settings.idle_timeout.is_some() && !cx.planted(PlantedBug::PeopleUnseen) {
            self.agent_mut(no).seen = Some(cx.now);
            self.follow_idle(no);
        }
    }

    /// When an agent is idle, if it waits for work and nobody shows before then.
    fn idle_due(&self, no: AgentNo) -> Option<LogTime> {
        let (after, since) = (self.settings.idle_timeout?, self.idle_timeout_since);
        let agent = self.agent(no);
        let waits = agent.takes_offers() && agent.offers.is_empty() && agent.holdings.is_empty();
        waits.then(|| agent.idle_since.max(since).max(agent.seen.unwrap_or_default()) + after)
    }

    /// Brings an agent's idle deadline up to date with the agent.
    pub(crate) fn follow_idle(&mut self, no: AgentNo) {
        let (before, after) = (self.agent(no).index.0.idle_at, self.idle_due(no));
        if before == after {
            return;
        }
        self.agent_mut(no).index.0.idle_at = after;
        let deadlines = &mut self.index.0.deadlines;
        if let Some(at) = before {
            deadlines.remove(at, Due::Idle(no));
        }
        if let Some(at) = after {
            deadlines.add(at, Due::Idle(no));
        }
    }

    /// Nobody showed at an agent's desk for as long as the domain allows.
    pub(crate) fn idle_over(&mut self, cx: &mut Cx<'_>, no: AgentNo) {
        if cx.planted(PlantedBug::NeverIdle) {
            return;
        }
        self.agent_mut(no).index.0.idle_at = None;
        self.set_intent(cx, no, Intent::Unavailable { reason: IDLE.to_owned() }, By::System);
    }

    /// An agent that goes takes its deadline along.
    pub(crate) fn drop_idle(&mut self, no: AgentNo) {
        if let Some(at) = self.agent_mut(no).index.0.idle_at.take() {
            self.index.0.deadlines.remove(at, Due::Idle(no));
        }
    }
}
