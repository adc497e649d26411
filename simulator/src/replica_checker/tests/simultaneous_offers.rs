//! Generates simultaneous offers for a test log, from a separate random stream.

use rand::{RngExt, SeedableRng};
use rand_chacha::ChaCha8Rng;
use routing::command::By;
use routing::settings::QueueSetting;
use routing::{Command, QueueId};

pub struct SimultaneousOfferGenerator {
    rng: ChaCha8Rng,
}

impl SimultaneousOfferGenerator {
    pub fn new(seed: u64) -> Self {
        Self { rng: ChaCha8Rng::seed_from_u64(seed ^ 0x0417_9417) }
    }

    pub fn chance(&mut self, percent: u32) -> bool {
        self.rng.random_ratio(percent, 100)
    }

    /// A queue offers to another number of agents.
    pub fn command(&mut self, queue: QueueId, by: By) -> Command {
        QueueSetting::SimultaneousOffers(self.rng.random_range(1..5)).set(queue, by)
    }

    /// One of these.
    pub fn one(&mut self, queues: &[QueueId]) -> Option<QueueId> {
        if queues.is_empty() { None } else { Some(queues[self.rng.random_range(0..queues.len())]) }
    }
}
