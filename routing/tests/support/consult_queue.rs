//! Generates random consultations of queues.

use super::attribution::by;
use super::random::Draw;
use crate::model::{ModelConversation, ModelDomain};
use routing::command::{By, Desk};
use routing::view::Stage;
use routing::{AgentId, Command, QueueId};

/// Draws of its own, so that the rest of a run is as without it.
pub struct ConsultQueueGenerator {
    draw: Draw,
    /// How many in a thousand commands start one.
    permille: u64,
    /// How many in a thousand go on with one, where there is one.
    goes_on: u64,
}

impl ConsultQueueGenerator {
    pub fn new(seed: u64) -> Self {
        let mut draw = Draw::new(seed ^ 0xe9_01e5);
        let (permille, goes_on) = (draw.among([0, 5, 60, 150]), draw.among([200, 500]));
        Self { draw, permille, goes_on }
    }

    /// A command about it, if it is time for one.
    pub fn command(&mut self, dom: &ModelDomain) -> Option<Command> {
        let asking: Vec<&ModelConversation> = dom.convs.values().filter(|c| c.enquiry.is_some()).collect();
        let drawn = self.draw.number(1, 1_000);
        if let Some(c) = self.draw.one(&asking)
            && drawn <= self.goes_on
        {
            return self.go_on(dom, c);
        }
        if drawn > self.permille {
            return None;
        }
        let any = self.draw.chance(5);
        let all: Vec<&ModelConversation> =
            dom.convs.values().filter(|c| any || matches!(c.stage, Stage::Assigned(_))).collect();
        let c = self.draw.one(&all)?;
        let (owner, weight) = (c.stage.owner(), u32::from(dom.weighs(c).0));
        let free = |id: &AgentId| {
            dom.people[id].takes_offers() && Some(*id) != owner && dom.free(*id, c.channel) >= weight
        };
        let people: Vec<_> = dom.people.keys().copied().filter(free).collect();
        // Mostly where an agent is free.
        let queues: Vec<QueueId> = match self.draw.one(&people) {
            Some(one) if self.draw.chance(80) => dom.people[&one].settings.queues.clone(),
            _ => dom.queues.keys().copied().collect(),
        };
        let queue = if self.draw.chance(3) { QueueId::new(dom.id, 77) } else { self.draw.one(&queues)? };
        Some(Command::ConsultQueue { conversation: c.id, queue, by: self.by(dom, c.stage.owner()) })
    }

    fn go_on(&mut self, dom: &ModelDomain, c: &ModelConversation) -> Option<Command> {
        let conversation = c.id;
        let owner = c.stage.owner();
        let enquiry = c.enquiry.and_then(|enquiry| dom.convs.get(&enquiry))?;
        if let Some(offer) = enquiry.offer.as_ref().filter(|_| self.draw.chance(80)) {
            let epoch = dom.people.get(&offer.agent)?.present();
            let desk = Desk { agent: offer.agent, epoch };
            return Some(if offer.connecting {
                Command::Connected { desk, offer: offer.id }
            } else {
                Command::Accept { desk, offer: offer.id }
            });
        }
        let asked = enquiry.stage.owner();
        if asked.is_none() && self.draw.chance(80) {
            return None;
        }
        Some(match self.draw.number(1, 12) {
            1..=2 => Command::EndConsult { conversation, by: self.by(dom, owner) },
            3 => Command::EndConsult { conversation, by: self.by(dom, asked) },
            4..=8 => Command::CompleteConsult { conversation, by: self.by(dom, owner) },
            9 => Command::LogOut { agent: owner?, by: By::System },
            10 => Command::LogOut { agent: asked?, by: By::System },
            11 => Command::EndContact { conversation: enquiry.id, by: self.by(dom, asked) },
            _ => Command::ConsultQueue {
                conversation: enquiry.id,
                queue: *enquiry.queues.first()?,
                by: self.by(dom, asked),
            },
        })
    }

    /// Mostly this agent.
    fn by(&mut self, dom: &ModelDomain, agent: Option<AgentId>) -> By {
        let desk = agent.and_then(|agent| Some(Desk { agent, epoch: dom.people.get(&agent)?.present() }));
        match desk {
            Some(desk) if self.draw.chance(90) => By::Agent(desk),
            _ => by(&mut self.draw, dom),
        }
    }
}
