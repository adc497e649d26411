//! A disk is full. Its node stops or refuses work, and restarts when there is space again.

use super::{Begun, Context, Fault};
use consensus::NodeId;
use std::time::Duration;

/// A disk that is full.
pub(super) struct DiskFull {
    node: NodeId,
    until: Duration,
    stopped: bool,
}

pub(super) fn begin(context: &mut Context<'_>, lasts: Duration) -> Begun {
    let node = context.victim()?;
    context.hurt_disk(node);
    context.shared.disks.fill(context.world, node);
    context.done(&format!("{node}'s disk is full"));
    Some(Box::new(DiskFull { node, until: context.now() + lasts, stopped: false }))
}

impl Fault for DiskFull {
    fn step(&mut self, context: &mut Context<'_>) -> bool {
        if !self.stopped && context.world.failure(self.node).is_some() {
            self.stopped = true;
            context.count("stopped");
        }
        if context.now() < self.until {
            return false;
        }
        context.shared.disks.free(context.world, self.node);
        context.disk_recovers(self.node);
        context.note(&format!("{}'s disk has space again", self.node));
        // One that still runs may go on, or start again as the others do.
        if context.is_up(self.node) && context.draw.chance(0.5) {
            context.crash(self.node);
            context.release(self.node);
        }
        true
    }
}
