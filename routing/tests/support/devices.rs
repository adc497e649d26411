//! Generates random sessions on several devices.

use super::attribution::by;
use super::random::Draw;
use crate::model::ModelDomain;
use routing::command::{By, Desk};
use routing::settings::DomainSetting;
use routing::{Command, feature_level};

/// Draws of its own, so that the rest of a run is as without it.
pub struct Devices {
    draw: Draw,
    /// Domains allow several from the beginning.
    begins: bool,
    /// How many in a thousand commands are about them.
    permille: u64,
}

impl Devices {
    pub fn new(seed: u64) -> Self {
        let mut draw = Draw::new(seed ^ 0xde01_ce55);
        let (begins, permille) = (draw.chance(50), draw.among([5, 20, 50]));
        Self { draw, begins, permille }
    }

    /// What a domain starts with, where the shard is at this level then.
    pub fn begin(&mut self, at_level: u32) -> Option<Command> {
        let begins = self.begins && at_level >= feature_level::RELEASED;
        begins.then(|| DomainSetting::Devices(self.draw.small(2, 4)).set(By::System))
    }

    /// A command about them, if it is time for one: mostly of agents who come and go on some device.
    pub fn command(&mut self, dom: &ModelDomain) -> Option<Command> {
        if self.draw.number(1, 1_000) > self.permille {
            return None;
        }
        if self.draw.chance(10) {
            let most = self.draw.among([0, 1, 2, 2, 3, 4, 5]);
            return Some(DomainSetting::Devices(most).set(by(&mut self.draw, dom)));
        }
        let people: Vec<_> = dom.people.values().filter(|person| !person.live.is_empty()).collect();
        let person = self.draw.one(&people)?;
        let agent = person.id;
        if self.draw.chance(55) {
            return Some(Command::OpenSession { agent });
        }
        let desk = Desk { agent, epoch: self.draw.one(&person.live)? };
        Some(if self.draw.chance(50) { Command::CloseSession { desk } } else { Command::LoseLease { desk } })
    }
}
