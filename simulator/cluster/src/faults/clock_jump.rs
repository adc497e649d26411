//! A wall clock jumps, and at times back again.

use super::{Begun, Context, Fault};
use consensus::NodeId;
use std::time::Duration;

/// A clock that jumped.
pub(super) struct ClockJump {
    node: NodeId,
    by_ms: i64,
    /// When it jumps back; `None`: it stays wrong until the cluster is healed.
    until: Option<Duration>,
}

pub(super) fn begin(context: &mut Context<'_>, lasts: Duration) -> Begun {
    let nodes = context.world.nodes();
    let node = context.pick(&nodes)?;
    let most_s: u64 = *context.draw.pick(&[5, 60, 3_600, 86_400]);
    let size = i64::try_from(context.draw.range(1_000, most_s * 1_000)).unwrap_or(1_000);
    let by_ms = if context.draw.chance(0.5) { size } else { -size };
    context.world.clock(node).jump(by_ms);
    context.done(&format!("{node} by {by_ms} ms"));
    let until = context.draw.chance(0.5).then(|| context.now() + lasts);
    Some(Box::new(ClockJump { node, by_ms, until }))
}

impl Fault for ClockJump {
    fn step(&mut self, context: &mut Context<'_>) -> bool {
        match self.until {
            None => true,
            Some(until) if context.now() >= until => {
                context.world.clock(self.node).jump(-self.by_ms);
                context.note(&format!("{} is right again", self.node));
                true
            }
            Some(_) => false,
        }
    }
}
