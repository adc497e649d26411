//! Generates the authors of commands.

use super::random::Draw;
use crate::model::ModelDomain;
use routing::command::{By, Desk};
use routing::{Command, Epoch, feature_level};

/// A caller who usually has a supervisor's permissions.
pub fn by(draw: &mut Draw, dom: &ModelDomain) -> By {
    match draw.number(1, 20) {
        1 => By::Customer,
        2 => {
            let people: Vec<_> = dom.people.values().collect();
            let Some(person) = draw.one(&people) else { return By::System };
            let stale = draw.chance(50);
            let epoch = if stale { Epoch(person.epoch.0 + 1) } else { person.present() };
            By::Agent(Desk { agent: person.id, epoch })
        }
        3..=5 => By::System,
        _ => By::Supervisor("sue".to_owned()),
    }
}

/// Says who changes configuration, now and then: with draws of its own, so that all others are as without it.
pub struct AttributionGenerator {
    draw: Draw,
}

impl AttributionGenerator {
    pub fn new(seed: u64) -> Self {
        Self { draw: Draw::new(seed ^ 0x0005_19ed) }
    }

    /// The same command, with an author.
    pub fn signed(&mut self, command: Command, dom: &ModelDomain) -> Command {
        let known = dom.level >= feature_level::RELEASED || self.draw.chance(1);
        let percent = if command.is_configuration() { 50 } else { 1 };
        if !known || !self.draw.chance(percent) {
            return command;
        }
        Command::Configure { change: Box::new(command), by: by(&mut self.draw, dom) }
    }
}
