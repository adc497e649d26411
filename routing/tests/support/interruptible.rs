//! Generates random settings for interruptible work.

use super::attribution::by;
use super::random::Draw;
use crate::model::ModelDomain;
use routing::command::By;
use routing::settings::DomainSetting;
use routing::{Channel, ChannelSet, Command, feature_level};

/// Draws of its own, so that the rest of a run is as without it.
pub struct InterruptibleGenerator {
    draw: Draw,
    /// Domains say so from the beginning.
    begins: bool,
    /// How many in a thousand commands are about it.
    permille: u64,
}

impl InterruptibleGenerator {
    pub fn new(seed: u64) -> Self {
        let mut draw = Draw::new(seed ^ 0x1a1d_a51d);
        let (begins, permille) = (draw.chance(60), draw.among([2, 10, 20]));
        Self { draw, begins, permille }
    }

    /// What a domain starts with, where the shard is at this level then.
    pub fn begin(&mut self, at_level: u32) -> Option<Command> {
        let begins = self.begins && at_level >= feature_level::RELEASED;
        begins.then(|| DomainSetting::Interruptible(self.sound()).set(By::System))
    }

    /// A command about it, if it is time for one.
    pub fn command(&mut self, dom: &ModelDomain) -> Option<Command> {
        if self.draw.number(1, 1_000) > self.permille {
            return None;
        }
        let channels = match self.draw.number(1, 20) {
            1 => dom.settings.interruptible,
            2..=3 => ChannelSet::default(),
            4 => self.sound().with(Channel::Voice),
            5 => ChannelSet(0x80),
            _ => self.sound(),
        };
        Some(DomainSetting::Interruptible(channels).set(by(&mut self.draw, dom)))
    }

    fn sound(&mut self) -> ChannelSet {
        self.draw.some(&Channel::ALL[1..], 6).into_iter().collect()
    }
}
