//! Generates decline reasons for a test log, from a separate random stream.

use rand::{RngExt, SeedableRng};
use rand_chacha::ChaCha8Rng;
use routing::command::By;
use routing::decline::DeclineReason;
use routing::settings::DomainSetting;
use routing::{Command, Span};

pub struct Declines {
    rng: ChaCha8Rng,
}

impl Declines {
    pub fn new(seed: u64) -> Self {
        Self { rng: ChaCha8Rng::seed_from_u64(seed ^ 0xdec1_14e5) }
    }

    pub fn chance(&mut self, percent: u32) -> bool {
        self.rng.random_ratio(percent, 100)
    }

    /// What all who decline here say excludes for another time; now and then for that of the settings.
    pub fn reasons(&mut self, by: By) -> Command {
        let mut reasons = Vec::new();
        if !self.chance(20) {
            let excluded = Span::seconds(self.rng.random_range(0..10));
            reasons.push(DeclineReason { reason: "no".to_owned(), excluded });
        }
        DomainSetting::DeclineReasons(reasons).set(by)
    }
}
