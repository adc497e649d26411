//! Checks the events of idle timeouts.

use super::Replay;
use crate::checker::model::{Event, Kind, Why};
use crate::checker::violation::Promise;
use routing::AgentId;
use std::collections::BTreeMap;

/// The timeout, and when agents were last seen to be there, as far as the record tells.
#[derive(Debug, Clone, Default)]
pub(super) struct Idling {
    /// Microseconds.
    after_us: Option<u64>,
    /// When it changed last.
    since_us: u64,
    seen_us: BTreeMap<AgentId, u64>,
}

impl Idling {
    /// Another timeout.
    pub(super) fn tell(&mut self, after_us: Option<u64>, at_us: u64) {
        (self.after_us, self.since_us) = (after_us, at_us);
    }
}

impl Replay<'_> {
    /// Notes who is there.
    pub(super) fn see(&mut self, event: &Event) {
        if let Kind::SessionOpened { agent, .. }
        | Kind::Presence { agent, available: true, .. }
        | Kind::Assigned { agent, .. }
        | Kind::Released { agent, .. } = &event.kind
        {
            self.idling.seen_us.insert(*agent, event.at_us);
        }
    }

    /// nobody is sent away from its work, or before its time.
    pub(super) fn gone(&mut self, event: &Event, agent: AgentId, why: Why) {
        if why != Why::Idle {
            return;
        }
        let who = [agent.to_string()];
        if self.agents.get(&agent).is_some_and(|known| known.work().next().is_some()) {
            self.broken(Promise::R8, &who, "is idle, with work in hand".to_owned());
        }
        let seen_us = self.idling.seen_us.get(&agent).copied().unwrap_or(0).max(self.idling.since_us);
        match self.idling.after_us {
            Some(after_us) if event.at_us < seen_us + after_us => {
                let waited_ms = event.at_us.saturating_sub(seen_us) / 1_000;
                let what = format!("is idle after {waited_ms} ms, the time-out is {} ms", after_us / 1_000);
                self.broken(Promise::R8, &who, what);
            }
            None if self.whole => self.broken(Promise::R8, &who, "is idle, without a time-out".to_owned()),
            _ => {}
        }
    }
}
