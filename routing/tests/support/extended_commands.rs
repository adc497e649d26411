//! Extends commands with optional parts: several settings at once, and arrivals that specify their routing.

use super::random::Draw;
use super::random_settings;
use routing::command::{Arrival, By};
use routing::settings::{AcceptMode, DomainSetting, QueueSetting};
use routing::{Command, Priority, QueueId, Span, TouchpointId};

pub struct ExtendedCommandGenerator(Draw);

impl ExtendedCommandGenerator {
    pub fn new(seed: u64) -> Self {
        Self(Draw::new(seed ^ 0x05e7_7195))
    }

    /// Some changes of one setting get further ones, which are sound, but perhaps named twice.
    pub fn widen(&mut self, command: &mut Command) {
        let draw = &mut self.0;
        match command {
            Command::ChangeDomain { settings, by: By::Supervisor(_) } if draw.chance(30) => {
                let mut others = random_settings::domain(draw).each();
                others.retain(|one| {
                    !matches!(one, DomainSetting::Lease(_) | DomainSetting::Callback(_)) && draw.chance(12)
                });
                settings.extend(others);
            }
            Command::ChangeQueue { settings, by: By::Supervisor(_), .. } if draw.chance(30) => {
                let mut others = random_settings::later_queue(draw).each();
                others.retain(|one| !matches!(one, QueueSetting::SimultaneousOffers(_)) && draw.chance(30));
                settings.extend(others);
            }
            Command::Start(arrival) if draw.chance(6) => {
                arrival.queues.extend(
                    draw.chance(70).then(|| QueueId::new(arrival.touchpoint.domain, draw.number(1, 4))),
                );
                arrival.accept = draw
                    .chance(50)
                    .then(|| AcceptMode::Automatic { confirm: Span::seconds(draw.number(0, 9)) });
            }
            Command::Assign { desk, .. } if draw.chance(20) => {
                let arrival =
                    Arrival::new(TouchpointId::new(desk.agent.domain, draw.number(1, 6)), "c".to_owned());
                let ignores_capacity =
                    arrival.touchpoint.number.is_multiple_of(2) && desk.agent.number.is_multiple_of(2);
                let (owner, priority) = (Some(*desk), Some(Priority(1)));
                *command = Command::Start(Arrival { owner, priority, ignores_capacity, ..arrival });
            }
            _ => {}
        }
    }
}
