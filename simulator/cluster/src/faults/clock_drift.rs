//! A clock runs too fast or too slow.

use super::{Begun, Context, Fault};
use consensus::NodeId;
use std::time::Duration;

/// A clock that drifts.
pub(super) struct ClockDrift {
    node: NodeId,
    ppm: i32,
    until: Duration,
}

pub(super) fn begin(context: &mut Context<'_>, lasts: Duration) -> Begun {
    let nodes = context.world.nodes();
    let node = context.pick(&nodes)?;
    let most = *context.draw.pick(&[200, 2_000, 20_000, 100_000]);
    let size = i32::try_from(context.draw.range(most / 2, most)).unwrap_or(200);
    let ppm = if context.draw.chance(0.5) { size } else { -size };
    context.shared.clocks.drift(context.world, node, ppm);
    context.done(&format!("{node} by {ppm} ppm"));
    Some(Box::new(ClockDrift { node, ppm, until: context.now() + lasts }))
}

impl Fault for ClockDrift {
    fn step(&mut self, context: &mut Context<'_>) -> bool {
        let over = context.now() >= self.until;
        if over {
            context.shared.clocks.undrift(context.world, self.node, self.ppm);
            context.note(&format!("{} runs as before", self.node));
        }
        over
    }
}
