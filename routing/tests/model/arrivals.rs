//! An arrival that names its routing: as if its touchpoint had that routing for a moment.

use super::Did;
use super::config::check_accept;
use super::state::{Dom, invalid};
use routing::Priority;
use routing::command::Arrival;
use routing::settings::{RoutingMode, ToQueue};

impl Dom {
    pub fn start_as_named(&mut self, arrival: Arrival) -> Did {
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
