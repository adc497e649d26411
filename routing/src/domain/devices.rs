//! Agents with several live sessions, one on each of their devices.

use super::{Agent, AgentNo, Cx, Domain};
use crate::Epoch;
use crate::event::EventKind;
use crate::shard::PlantedBug;
use crate::view::Lease;

impl Agent {
    /// Its live sessions, the oldest first.
    pub(crate) fn live_sessions(&self) -> &[Epoch] {
        match &self.devices {
            _ if self.lease != Lease::Live => &[],
            Some(live) => live,
            None => std::slice::from_ref(&self.epoch),
        }
    }

    /// The same where they are not its latest one alone.
    pub(crate) fn on_devices(&self) -> &[Epoch] {
        self.devices.as_deref().map_or(&[], Vec::as_slice)
    }

    fn set_live_sessions(&mut self, live: Vec<Epoch>) {
        self.devices = (live != [self.epoch]).then(|| Box::new(live));
    }

    /// One more session is live; of more than so many the oldest end.
    pub(crate) fn join_session(&mut self, most: u8) {
        let mut live = self.live_sessions().to_vec();
        self.epoch.0 += 1;
        self.lease = Lease::Live;
        live.push(self.epoch);
        let over = live.len().saturating_sub(usize::from(most));
        live.drain(..over);
        self.set_live_sessions(live);
    }
}

impl Domain {
    /// A session ends; whether others of its agent go on.
    pub(crate) fn leave_session(&mut self, cx: &mut Cx<'_>, no: AgentNo, epoch: Epoch, silent: bool) -> bool {
        let agent = self.agent_mut(no);
        let mut live = agent.live_sessions().to_vec();
        if live.len() < 2 || cx.planted(PlantedBug::LastDeviceFirst) {
            return false;
        }
        live.retain(|one| *one != epoch);
        agent.set_live_sessions(live);
        let agent = no.id(self.id);
        self.emit(cx, EventKind::DeviceLeft { agent, epoch, silent });
        true
    }
}
