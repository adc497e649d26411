//! Models an arrival that specifies its routing, by giving its touchpoint that routing temporarily.

use super::Did;
use super::config::check_accept;
use super::state::{ModelDomain, invalid, not_allowed};
use routing::command::{Arrival, Desk};
use routing::criteria::Criteria;
use routing::event::{How, Subject};
use routing::outcome::DoneWhat;
use routing::settings::{AcceptMode, RoutingMode, ToQueue};
use routing::{Priority, Span};

impl ModelDomain {
    pub fn start_as_named(&mut self, arrival: Arrival) -> Did {
        if let Some(desk) = arrival.owner {
            return self.start_owned(desk, arrival);
        }
        let before = self.touchpoints.clone();
        if let Some(touchpoint) = self.touchpoints.get_mut(&arrival.touchpoint) {
            if arrival.queues.iter().any(|queue| !self.queues.contains_key(queue)) {
                return Err(invalid("queues"));
            }
            arrival.accept.map_or(Ok(()), check_accept)?;
            touchpoint.mode = named(touchpoint.mode.clone(), &arrival);
        }
        let did = self.start(arrival.clone(), arrival.criteria, arrival.weight);
        self.touchpoints = before;
        did
    }

    /// A call on a line that is the agent's alone, and that the agent pulls. A refusal undoes all of it.
    fn start_owned(&mut self, desk: Desk, arrival: Arrival) -> Did {
        self.check_desk(desk)?;
        let (agent, before, mut queues) = (desk.agent, self.touchpoints.clone(), Vec::new());
        if let Some(touchpoint) = self.touchpoints.get_mut(&arrival.touchpoint) {
            let accept;
            (queues, accept) = match touchpoint.mode.clone() {
                RoutingMode::Simplified { queues } => {
                    (queues, AcceptMode::Manual { ring: Span::seconds(30) })
                }
                RoutingMode::Dedicated { accept, fallback, .. } => {
                    (fallback.iter().map(|(queue, _)| *queue).collect(), accept)
                }
                RoutingMode::ToQueue(step) => (step.queues, step.accept),
            };
            touchpoint.mode = RoutingMode::Dedicated { agent, accept, fallback: None };
        }
        let (_, subject) = self.start(arrival.clone(), Some(Criteria::default()), arrival.weight)?;
        let Subject::Conversation(id) = subject else { unreachable!("it started") };
        self.touchpoints = before;
        self.c(id).queues = queues;
        if !arrival.ignores_capacity {
            if !self.people[&agent].settings.channels.contains(self.convs[&id].channel) {
                return Err(not_allowed());
            }
            self.needs_room(agent, id)?;
        }
        self.give(id, agent, How::Pull, self.weighs(&self.convs[&id]));
        Ok((DoneWhat::Assigned { conversation: id, agent }, subject))
    }
}

fn named(mode: RoutingMode, arrival: &Arrival) -> RoutingMode {
    let or = |queues| if arrival.queues.is_empty() { queues } else { arrival.queues.clone() };
    let to =
        |queues, priority, accept| RoutingMode::ToQueue(ToQueue { queues: or(queues), priority, accept });
    match (mode, arrival.accept) {
        (RoutingMode::Simplified { queues }, None) => RoutingMode::Simplified { queues: or(queues) },
        (RoutingMode::Simplified { queues }, Some(accept)) => to(queues, Priority(0), accept),
        (RoutingMode::ToQueue(step), own) => to(step.queues, step.priority, own.unwrap_or(step.accept)),
        (RoutingMode::Dedicated { agent, accept, fallback }, own) if arrival.queues.is_empty() => {
            RoutingMode::Dedicated { agent, accept: own.unwrap_or(accept), fallback }
        }
        (RoutingMode::Dedicated { accept, .. }, own) => to(Vec::new(), Priority(0), own.unwrap_or(accept)),
    }
}
