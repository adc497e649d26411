//! Packet loss between two locations. Connections stall for the time of a retransmission, or break.

use super::{Begun, Context, Fault};
use crate::world::Place;
use std::time::Duration;

/// Mean time between two losses.
const EVERY: Duration = Duration::from_millis(300);
/// Longest stall, in milliseconds.
const STALL_MS_MAX: u64 = 400;
/// Probability that a loss breaks the connections.
const BREAKS: f64 = 0.15;

/// Two places between which messages are lost.
pub(super) struct Loss {
    a: Place,
    b: Place,
    until: Duration,
    next: Duration,
    /// The direction that stalls, and until when.
    stalled: Option<(Place, Place, Duration)>,
}

pub(super) fn begin(context: &mut Context<'_>, lasts: Duration) -> Begun {
    let (a, b) = pair(context)?;
    context.done(&format!("messages between {a} and {b} are lost"));
    let now = context.now();
    Some(Box::new(Loss { a, b, until: now + lasts, next: now, stalled: None }))
}

/// Two nodes, or at times a node and a place of clients.
pub(super) fn pair(context: &mut Context<'_>) -> Option<(Place, Place)> {
    let nodes = context.node_places();
    let sites = context.site_places();
    let a = context.pick(&nodes)?;
    let b = if nodes.len() < 2 || (!sites.is_empty() && context.draw.chance(0.3)) {
        context.pick(&sites)?
    } else {
        let others: Vec<_> = nodes.into_iter().filter(|node| *node != a).collect();
        context.pick(&others)?
    };
    Some((a, b))
}

impl Fault for Loss {
    fn step(&mut self, context: &mut Context<'_>) -> bool {
        let now = context.now();
        if let Some((from, to, until)) = self.stalled {
            if now < until && now < self.until {
                return false;
            }
            context.repair(from, to);
            self.stalled = None;
        }
        if now >= self.until {
            context.note("messages pass again");
            return true;
        }
        if now >= self.next {
            self.next = context.after(EVERY);
            if context.draw.chance(BREAKS) {
                context.world.drop_connections(self.a, self.b);
                context.count("broken");
            } else {
                let (from, to) = if context.draw.chance(0.5) { (self.a, self.b) } else { (self.b, self.a) };
                context.cut(from, to);
                context.count("stalled");
                self.stalled = Some((from, to, now + context.draw.millis(5, STALL_MS_MAX)));
            }
        }
        false
    }
}
