//! Generates random per-conversation weights.

use super::attribution::by;
use super::random::Draw;
use crate::model::{ModelConversation, ModelDomain};
use routing::command::{Arrival, By, Desk};
use routing::settings::DomainSetting;
use routing::view::Stage;
use routing::weights::{Bounds, WeightBounds};
use routing::{Channel, Command, Points, feature_level};

/// Draws of its own, so that the rest of a run is as without it.
pub struct WeightGenerator {
    draw: Draw,
    /// Domains have bounds from the beginning.
    begins: bool,
    /// How many in a hundred commands are about weights.
    percent: u64,
}

impl WeightGenerator {
    pub fn new(seed: u64) -> Self {
        let mut draw = Draw::new(seed ^ 0x3e16_4700);
        let (begins, percent) = (draw.chance(70), draw.among([2, 4, 6]));
        Self { draw, begins, percent }
    }

    /// What a domain starts with, where the shard is at this level then.
    pub fn begin(&mut self, at_level: u32) -> Option<Command> {
        let begins = self.begins && at_level >= feature_level::RELEASED;
        begins.then(|| DomainSetting::WeightBounds(self.bounds()).set(By::System))
    }

    /// A command about weights, if it is time for one.
    pub fn command(&mut self, dom: &ModelDomain) -> Option<Command> {
        if !self.draw.chance(self.percent) {
            return None;
        }
        if self.draw.chance(15) {
            let mut bounds = if self.draw.chance(10) { dom.settings.weight_bounds } else { self.bounds() };
            if self.draw.chance(20) {
                let channel = usize::from(self.draw.small(0, 6));
                bounds.own[channel] =
                    Some(Bounds { least: Points(self.draw.small(0, 1)), most: Points(101) });
            }
            return Some(DomainSetting::WeightBounds(bounds).set(by(&mut self.draw, dom)));
        }
        let (any, owned) = (self.draw.chance(5), self.draw.chance(60));
        let bounded = |c: &&ModelConversation| dom.settings.weight_bounds.own[c.channel.index()].is_some();
        let fits = |c: &&ModelConversation| {
            any || bounded(c)
                && match c.stage {
                    Stage::Waiting(_) | Stage::Offered(_) => !owned,
                    Stage::Assigned(_) => owned,
                    _ => false,
                }
        };
        let all: Vec<_> = dom.convs.values().filter(fits).collect();
        let c = self.draw.one(&all)?;
        let weight = (!self.draw.chance(20)).then(|| self.weight(dom, c.channel));
        let desk = c.stage.owner().map(|agent| Desk { agent, epoch: dom.people[&agent].present() });
        let by = match desk {
            Some(desk) if self.draw.chance(60) => By::Agent(desk),
            _ if self.draw.chance(85) => By::Supervisor("sue".to_owned()),
            _ => by(&mut self.draw, dom),
        };
        Some(Command::ChangeWeight { conversation: c.id, weight, by })
    }

    /// What arrives has a weight of its own now and then, as a rule one that it may have.
    pub fn with_weight(&mut self, command: Command, dom: &ModelDomain) -> Command {
        let bounded = |arrival: &Arrival| {
            let reached = dom.touchpoints.get(&arrival.touchpoint)?;
            dom.settings.weight_bounds.own[reached.channel.index()].map(|_| reached.channel)
        };
        let arrival = match &command {
            Command::Start(arrival) => arrival.clone(),
            _ => return command,
        };
        let channel = bounded(&arrival);
        if !self.draw.chance(if channel.is_some() { 50 } else { 1 }) {
            return command;
        }
        let weight = self.weight(dom, channel.unwrap_or(Channel::Voice));
        Command::Start(Arrival { weight: Some(weight), ..arrival })
    }

    fn bounds(&mut self) -> WeightBounds {
        let mut bounds = WeightBounds::default();
        for own in &mut bounds.own[1..] {
            let (least, more) = (self.draw.small(1, 30), self.draw.small(0, 70));
            *own =
                self.draw.chance(70).then_some(Bounds { least: Points(least), most: Points(least + more) });
        }
        bounds
    }

    fn weight(&mut self, dom: &ModelDomain, channel: Channel) -> Points {
        match dom.settings.weight_bounds.own[channel.index()] {
            Some(Bounds { least, most }) if !self.draw.chance(4) => Points(self.draw.small(least.0, most.0)),
            _ => Points(self.draw.among([0, 1, 51, 100, 101])),
        }
    }
}
