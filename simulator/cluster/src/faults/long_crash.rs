//! A node is down for so long that the others may have purged the entries that it needs.

use super::{Begun, Context, Fault};
use consensus::NodeId;
use std::time::Duration;

/// A node that is down.
pub(super) struct LongCrash {
    node: NodeId,
    until: Duration,
}

pub(super) fn begin(context: &mut Context<'_>, lasts: Duration) -> Begun {
    let node = context.up_node()?;
    context.crash(node);
    context.done(&format!("{node} loses power for {:.1} s", lasts.as_secs_f64()));
    Some(Box::new(LongCrash { node, until: context.now() + lasts }))
}

impl Fault for LongCrash {
    fn step(&mut self, context: &mut Context<'_>) -> bool {
        let over = context.now() >= self.until;
        if over {
            context.release(self.node);
        }
        over
    }
}
