//! Pauses queues at random while agents reserve capacity for their conversations.

use super::random::Draw;
use crate::model::ModelDomain;
use routing::command::By;
use routing::event::Place;
use routing::view::Stage;
use routing::{Command, QueueId};

/// Draws of its own, so that the rest of a run is as without it.
pub struct QueuePauseGenerator {
    draw: Draw,
    /// How many commands per thousand pause a queue for which an agent reserves capacity, if there is one.
    permille: u64,
    /// Those to take up work again.
    paused: Vec<QueueId>,
}

impl QueuePauseGenerator {
    pub fn new(seed: u64) -> Self {
        let mut draw = Draw::new(seed ^ 0x5709_5709);
        let permille = draw.among([0, 50, 200]);
        Self { draw, permille, paused: Vec::new() }
    }

    /// A pause, or the end of one.
    pub fn command(&mut self, dom: &ModelDomain) -> Option<Command> {
        let by = By::Supervisor("sue".to_owned());
        if self.draw.number(1, 1_000) <= 20
            && let Some(at) = self.paused.iter().position(|queue| dom.queues.contains_key(queue))
        {
            return Some(Command::PauseQueue { queue: self.paused.remove(at), paused: false, by });
        }
        if self.draw.number(1, 1_000) > self.permille {
            return None;
        }
        let held = dom.people.values().filter_map(|person| dom.convs.get(&person.holds?.0));
        let places = held.filter_map(|conv| match &conv.stage {
            Stage::Waiting(Place::Queues(queues)) => Some(queues),
            _ => None,
        });
        let at_work = |queue: &&QueueId| dom.queues.get(queue).is_some_and(|line| !line.paused);
        let queues: Vec<_> = places.flatten().filter(at_work).copied().collect();
        let queue = self.draw.one(&queues)?;
        self.paused.push(queue);
        Some(Command::PauseQueue { queue, paused: true, by })
    }
}
