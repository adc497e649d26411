//! A node loses power, or its process is killed, and comes back soon.

use super::{Begun, Context, Fault};
use consensus::NodeId;
use std::time::Duration;

/// Probability that the node loses power again while it starts.
const AGAIN: f64 = 0.25;

/// Probability that only the process is killed: what it wrote and had not flushed is there when it
/// starts again, and lost if the power goes before it is flushed.
const KILLED: f64 = 0.3;

/// A node that is down, or has just been started and goes down again.
pub(super) struct Crash {
    node: NodeId,
    phase: Phase,
}

enum Phase {
    /// Down until this moment.
    Down(Duration),
    /// Starting; power is lost again at this moment.
    Starting(Duration),
}

pub(super) fn begin(context: &mut Context<'_>, lasts: Duration) -> Begun {
    let node = context.victim()?;
    if context.draw.chance(KILLED) {
        context.kill(node);
        context.done(&format!("{node} is killed"));
        context.count("killed");
    } else {
        context.crash(node);
        context.done(&format!("{node} loses power"));
    }
    Some(Box::new(Crash { node, phase: Phase::Down(context.now() + lasts) }))
}

impl Fault for Crash {
    fn step(&mut self, context: &mut Context<'_>) -> bool {
        let now = context.now();
        match self.phase {
            Phase::Down(until) if now >= until => {
                context.release(self.node);
                if !context.draw.chance(AGAIN) {
                    return true;
                }
                self.phase = Phase::Starting(now + context.draw.millis(1, 300));
            }
            Phase::Starting(until) if now >= until => {
                if !context.world.is_up(self.node) {
                    return true;
                }
                context.crash(self.node);
                context.count("while-starting");
                context.note(&format!("{} loses power while it starts", self.node));
                self.phase = Phase::Down(now + context.draw.millis(1, 2_000));
            }
            Phase::Down(_) | Phase::Starting(_) => {}
        }
        false
    }
}
