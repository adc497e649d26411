//! Generates sessions on several devices for a test log, from a separate random stream.

use rand::{RngExt, SeedableRng};
use rand_chacha::ChaCha8Rng;
use routing::Command;
use routing::command::{By, Desk};
use routing::settings::DomainSetting;
use routing::view::{DomainView, Lease};

pub struct Devices {
    rng: ChaCha8Rng,
}

impl Devices {
    pub fn new(seed: u64) -> Self {
        Self { rng: ChaCha8Rng::seed_from_u64(seed ^ 0xde01_ce55) }
    }

    pub fn chance(&mut self, percent: u32) -> bool {
        self.rng.random_ratio(percent, 100)
    }

    /// A domain allows several, or one again.
    pub fn most(&mut self, by: By) -> Command {
        DomainSetting::Devices(self.rng.random_range(1..=4)).set(by)
    }

    /// An agent connects or disconnects a device.
    pub fn command(&mut self, view: &DomainView) -> Option<Command> {
        let there: Vec<_> = view.agents.values().filter(|agent| agent.lease == Lease::Live).collect();
        let agent = *there.get(self.rng.random_range(0..there.len().max(1)))?;
        if self.chance(55) {
            return Some(Command::OpenSession { agent: agent.id });
        }
        let latest = std::slice::from_ref(&agent.epoch);
        let live = if agent.devices.is_empty() { latest } else { &agent.devices };
        let desk = Desk { agent: agent.id, epoch: live[self.rng.random_range(0..live.len())] };
        Some(if self.chance(50) { Command::CloseSession { desk } } else { Command::LoseLease { desk } })
    }
}
