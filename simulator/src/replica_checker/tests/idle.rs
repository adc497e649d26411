//! Generates idle timeouts and forced statuses for a test log, from a separate random stream.

use rand::{RngExt, SeedableRng};
use rand_chacha::ChaCha8Rng;
use routing::command::{By, Desk, Intent};
use routing::settings::DomainSetting;
use routing::view::DomainView;
use routing::{Command, Span};

pub struct IdleGenerator {
    rng: ChaCha8Rng,
}

impl IdleGenerator {
    pub fn new(seed: u64) -> Self {
        Self { rng: ChaCha8Rng::seed_from_u64(seed ^ 0x1d1e_1d1e) }
    }

    pub fn chance(&mut self, percent: u32) -> bool {
        self.rng.random_ratio(percent, 100)
    }

    /// Now and then none.
    pub fn time_out(&mut self, by: By) -> Command {
        let after = Span::seconds(self.rng.random_range(10..60));
        DomainSetting::IdleTimeout((!self.chance(15)).then_some(after)).set(by)
    }

    /// User activity at a desk, or a status that is forced or released.
    pub fn command(&mut self, view: &DomainView, by: By) -> Option<Command> {
        let at = self.rng.random_range(0..view.agents.len().max(1));
        let agent = view.agents.values().nth(at)?;
        let (id, epoch) = (agent.id, agent.epoch);
        Some(match self.rng.random_range(0..10) {
            0 => Command::ForcePresence { agent: id, intent: Intent::Available, by },
            1 => Command::SetPresence { agent: id, intent: Intent::Available, by },
            _ => Command::NoteActivity { desk: Desk { agent: id, epoch } },
        })
    }
}
