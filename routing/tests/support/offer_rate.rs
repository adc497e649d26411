//! Generates random offer rate limits.

use super::attribution::by;
use super::random::Draw;
use crate::model::ModelDomain;
use routing::command::By;
use routing::offer_rate::Pace;
use routing::settings::DomainSetting;
use routing::{Command, Span, feature_level};

/// Draws of its own, so that the rest of a run is as without it.
pub struct OfferRateGenerator {
    draw: Draw,
    /// Domains have one from the beginning.
    begins: bool,
    /// How many in a thousand commands are about it.
    permille: u64,
}

impl OfferRateGenerator {
    pub fn new(seed: u64) -> Self {
        let mut draw = Draw::new(seed ^ 0x0ace_0ace);
        let (begins, permille) = (draw.chance(30), draw.among([3, 6, 12]));
        Self { draw, begins, permille }
    }

    /// What a domain starts with, where the shard is at this level then.
    pub fn begin(&mut self, at_level: u32) -> Option<Command> {
        let begins = self.begins && at_level >= feature_level::RELEASED;
        begins.then(|| DomainSetting::OfferRateLimit(Some(self.sound())).set(By::System))
    }

    /// A command about it, if it is time for one.
    pub fn command(&mut self, dom: &ModelDomain) -> Option<Command> {
        if self.draw.number(1, 1_000) > self.permille {
            return None;
        }
        let pace = match self.draw.number(1, 12) {
            1 => dom.settings.offer_rate_limit,
            2..=5 => None,
            6 => Some(self.unsound()),
            _ => Some(self.sound()),
        };
        Some(DomainSetting::OfferRateLimit(pace).set(by(&mut self.draw, dom)))
    }

    fn sound(&mut self) -> Pace {
        let offers = self.draw.among([1, 2, 2, 3, 5, 20]);
        Pace { offers, per: Span(self.draw.among([1_000_000, 3_000_000, 3_000_000, 7_500_000, 25_000_000])) }
    }

    fn unsound(&mut self) -> Pace {
        let pace = self.sound();
        match self.draw.number(1, 4) {
            1 => Pace { offers: 0, ..pace },
            2 => Pace { offers: 21, ..pace },
            3 => Pace { per: Span(999_999), ..pace },
            _ => Pace { per: Span(3_600_000_001), ..pace },
        }
    }
}
