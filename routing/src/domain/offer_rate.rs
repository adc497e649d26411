//! The limit on offers to one agent within a time (the setting `offer_rate_limit`).

use super::{Agent, AgentNo, Cx, Domain};
use crate::LogTime;
use crate::deadlines::Due;
use crate::offer_rate::Pace;
use crate::shard::PlantedBug;
use serde::{Deserialize, Serialize};

/// An agent's last offers.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Paced {
    /// When they were made, the oldest first: as many as the offer rate limit allows, at most.
    offers: Vec<LogTime>,
    /// It is offered nothing more until then.
    until: Option<LogTime>,
}

impl Agent {
    /// The time until which the agent gets no offers, having reached the limit.
    pub(crate) fn paced_until(&self) -> Option<LogTime> {
        self.paced.as_ref()?.until
    }
}

impl Domain {
    /// An agent was offered something.
    pub(crate) fn note_offer(&mut self, cx: &Cx<'_>, no: AgentNo) {
        if self.settings.offer_rate_limit.is_none() || cx.planted(PlantedBug::PaceForgotten) {
            return;
        }
        self.agent_mut(no).paced.get_or_insert_default().offers.push(cx.now);
        self.follow_pace(no, cx.now);
    }

    /// Updates whether an agent is rate-limited, and the state that depends on it.
    fn follow_pace(&mut self, no: AgentNo, now: LogTime) {
        let pace = self.settings.offer_rate_limit;
        let agent = self.agent_mut(no);
        let Some(paced) = &mut agent.paced else { return };
        let before = paced.until;
        if let Some(Pace { offers, per }) = pace {
            let most = usize::from(offers);
            let known = paced.offers.len();
            paced.offers.drain(..known.saturating_sub(most));
            let oldest = paced.offers.first().filter(|_| known >= most);
            paced.until = oldest.map(|oldest| *oldest + per).filter(|until| *until > now);
        } else {
            agent.paced = None;
        }
        let after = agent.paced_until();
        if before == after {
            return;
        }
        let deadlines = &mut self.index.0.deadlines;
        if let Some(until) = before {
            deadlines.remove(until, Due::Pace(no));
        }
        if let Some(until) = after {
            deadlines.add(until, Due::Pace(no));
            self.end_hold(no);
        }
        self.refresh(no);
        if after.is_none() {
            self.dirty.agent(no);
        }
    }

    /// An agent may be offered something again.
    pub(crate) fn pace_over(&mut self, cx: &Cx<'_>, no: AgentNo) {
        if cx.planted(PlantedBug::PacedForEver) {
            return;
        }
        if let Some(paced) = &mut self.agent_mut(no).paced {
            paced.until = None;
        }
        self.refresh(no);
        self.dirty.agent(no);
    }

    /// Applies a new limit immediately, counting the recent offers that are known.
    pub(crate) fn follow_new_pace(&mut self, now: LogTime) {
        let known: Vec<AgentNo> =
            self.agents.iter().filter(|agent| agent.paced.is_some()).map(|agent| agent.no).collect();
        for no in known {
            self.follow_pace(no, now);
        }
    }

    /// An agent that goes takes its deadline along.
    pub(crate) fn drop_pace(&mut self, no: AgentNo) {
        if let Some(until) = self.agent_mut(no).paced.take().and_then(|paced| paced.until) {
            self.index.0.deadlines.remove(until, Due::Pace(no));
        }
    }
}
