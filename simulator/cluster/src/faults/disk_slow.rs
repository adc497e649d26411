//! A disk is slow: every operation takes long.

use super::{Begun, Context, Fault};
use consensus::NodeId;
use std::time::Duration;

/// A disk that is slow.
pub(super) struct DiskSlow {
    node: NodeId,
    delay: (Duration, u64),
    until: Duration,
}

pub(super) fn begin(context: &mut Context<'_>, lasts: Duration) -> Begun {
    let node = context.victim()?;
    let most = *context.draw.pick(&[5, 20, 60, 200]);
    let longest = context.draw.millis(1, most);
    let delay = (longest, context.draw.bits());
    context.shared.disks.slow(context.world, node, delay);
    context.done(&format!("{node}'s disk takes up to {longest:?} for everything"));
    Some(Box::new(DiskSlow { node, delay, until: context.now() + lasts }))
}

impl Fault for DiskSlow {
    fn step(&mut self, context: &mut Context<'_>) -> bool {
        let over = context.now() >= self.until;
        if over {
            context.shared.disks.unslow(context.world, self.node, self.delay);
            context.note(&format!("{}'s disk is as fast as before", self.node));
        }
        over
    }
}
