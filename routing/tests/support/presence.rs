//! Generates random idle timeouts, user activity and forced statuses.

use super::attribution::by;
use super::random::Draw;
use crate::model::ModelDomain;
use routing::command::{By, Desk, Intent};
use routing::settings::DomainSetting;
use routing::{Command, Epoch, Span, feature_level};

/// Draws of its own, so that the rest of a run is as without it.
pub struct Presence {
    draw: Draw,
    /// Domains have a timeout from the beginning.
    begins: bool,
    /// How many in a thousand commands are about it.
    permille: u64,
}

impl Presence {
    pub fn new(seed: u64) -> Self {
        let mut draw = Draw::new(seed ^ 0x1d1e_1d1e);
        let (begins, permille) = (draw.chance(40), draw.among([10, 20, 50]));
        Self { draw, begins, permille }
    }

    /// What a domain starts with, where the shard is at this level then.
    pub fn begin(&mut self, at_level: u32) -> Option<Command> {
        let begins = self.begins && at_level >= feature_level::RELEASED;
        begins.then(|| DomainSetting::IdleTimeout(self.sound()).set(By::System))
    }

    /// A command about it, if it is time for one.
    pub fn command(&mut self, dom: &ModelDomain) -> Option<Command> {
        if self.draw.number(1, 1_000) > self.permille {
            return None;
        }
        let people: Vec<_> = dom.people.values().collect();
        let person = self.draw.one(&people)?;
        let stale = self.draw.chance(8);
        let epoch = if stale { Epoch(person.epoch.0 + 1) } else { person.present() };
        let desk = Desk { agent: person.id, epoch };
        let agent = person.id;
        Some(match self.draw.number(1, 20) {
            1..=9 => Command::NoteActivity { desk },
            10..=11 => {
                let after = match self.draw.number(1, 8) {
                    1 => None,
                    2 => dom.idle_timeout.map(|(after, _)| after),
                    3 => Some(Span(self.draw.among([9_999_999, 86_400_000_001]))),
                    _ => self.sound(),
                };
                DomainSetting::IdleTimeout(after).set(by(&mut self.draw, dom))
            }
            12..=14 => Command::ForcePresence { agent, intent: self.intent(), by: by(&mut self.draw, dom) },
            15..=16 => Command::SetPresence { agent, intent: self.intent(), by: by(&mut self.draw, dom) },
            // Those who are held to something try to leave it, and those who were idle come back.
            _ => {
                let held = people.iter().filter(|person| person.forced.is_some());
                let idle = people.iter().filter(|person| person.intent == idle());
                let some: Vec<_> = held.chain(idle).collect();
                let person = self.draw.one(&some)?;
                let desk = Desk { agent: person.id, epoch: person.present() };
                let intent = if self.draw.chance(60) { Intent::Available } else { self.intent() };
                Command::SetPresence { agent: person.id, intent, by: By::Agent(desk) }
            }
        })
    }

    fn sound(&mut self) -> Option<Span> {
        Some(Span(self.draw.among([10_000_000, 12_500_000, 40_000_000, 60_000_000, 120_000_000])))
    }

    fn intent(&mut self) -> Intent {
        match self.draw.number(1, 5) {
            1 | 2 => Intent::Available,
            3 => Intent::Unavailable { reason: "coaching".to_owned() },
            4 => Intent::Unavailable { reason: "lunch".to_owned() },
            _ => Intent::Draining { next: "coaching".to_owned() },
        }
    }
}

/// What an agent is at whose desk nobody was.
pub fn idle() -> Intent {
    Intent::Unavailable { reason: "idle".to_owned() }
}
