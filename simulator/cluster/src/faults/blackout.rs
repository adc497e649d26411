//! Every node loses power at the same instant; they come back one by one.

use super::{Begun, Context, Fault};
use consensus::NodeId;
use std::time::Duration;

/// Nodes that are down, and when each comes back.
pub(super) struct Blackout {
    down: Vec<(NodeId, Duration)>,
}

pub(super) fn begin(context: &mut Context<'_>, lasts: Duration) -> Begun {
    if context.up().is_empty() {
        return None;
    }
    // At times the power comes back for all at the same instant, too.
    let together = context.draw.chance(0.3);
    let all = context.now() + lasts;
    let mut down = Vec::new();
    for node in context.world.nodes() {
        context.crash(node);
        let until = if together { all } else { context.after(lasts) };
        down.push((node, until));
    }
    context.done("every node loses power");
    Some(Box::new(Blackout { down }))
}

impl Fault for Blackout {
    fn step(&mut self, context: &mut Context<'_>) -> bool {
        let now = context.now();
        self.down.retain(|(node, until)| {
            let down = now < *until;
            if !down {
                context.release(*node);
            }
            down
        });
        self.down.is_empty()
    }
}
