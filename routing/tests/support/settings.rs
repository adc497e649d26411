//! Changes of several settings at once.

use super::draw::Draw;
use super::worlds;
use routing::Command;
use routing::command::By;
use routing::settings::{DomainSetting, QueueSetting};

pub struct Widening(Draw);

impl Widening {
    pub fn new(seed: u64) -> Self {
        Self(Draw::new(seed ^ 0x05e7_7195))
    }

    /// Some changes of one setting get further ones, which are sound, but perhaps named twice.
    pub fn widen(&mut self, command: &mut Command) {
        let draw = &mut self.0;
        match command {
            Command::ChangeDomain { settings, by: By::Supervisor(_) } if draw.chance(30) => {
                let mut others = worlds::domain(draw).each();
                others.retain(|one| {
                    !matches!(one, DomainSetting::Lease(_) | DomainSetting::Callback(_)) && draw.chance(12)
                });
                settings.extend(others);
            }
            Command::ChangeQueue { settings, by: By::Supervisor(_), .. } if draw.chance(30) => {
                let mut others = worlds::later_queue(draw).each();
                others.retain(|one| !matches!(one, QueueSetting::SimultaneousOffers(_)) && draw.chance(30));
                settings.extend(others);
            }
            _ => {}
        }
    }
}
