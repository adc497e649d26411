//! Shared logic for faults that make one disk operation fail.

use super::{Begun, Context, Fault};
use consensus::NodeId;
use consensus::disk::{Area, Operation};
use std::time::Duration;

/// Time for the operation to come, and for the node to stop.
const TIME: Duration = Duration::from_secs(10);

/// A node one of whose next operations fails. It stops by itself, or goes on: then it loses power,
/// which shows what it took for safe.
pub(super) struct DiskFailure {
    node: NodeId,
    phase: Phase,
    lasts: Duration,
}

enum Phase {
    /// The operation is to come, up to this moment.
    Armed(Duration),
    /// Without power until this moment.
    Down(Duration),
}

impl DiskFailure {
    pub(super) fn begin(
        context: &mut Context<'_>,
        lasts: Duration,
        operation: Operation,
        area: Option<Area>,
    ) -> Begun {
        let node = context.victim()?;
        context.hurt_disk(node).fail_next(operation, area);
        let of = area.map_or_else(String::new, |area| format!(" of its {area}"));
        context.done(&format!("{node}: the next {operation}{of} fails"));
        let phase = Phase::Armed(context.now() + TIME);
        Some(Box::new(DiskFailure { node, phase, lasts }))
    }

    fn over(&self, context: &mut Context<'_>) -> bool {
        context.disk_recovers(self.node);
        true
    }
}

impl Fault for DiskFailure {
    fn step(&mut self, context: &mut Context<'_>) -> bool {
        let now = context.now();
        match self.phase {
            Phase::Armed(_) if context.world.failure(self.node).is_some() => {
                context.count("stopped");
                context.world.disk(self.node).cancel_failures();
                // The process starts again on what it wrote; or the machine loses power, too.
                if context.draw.chance(0.5) {
                    context.crash(self.node);
                    context.note(&format!("{} loses power, too", self.node));
                    self.phase = Phase::Down(context.after(self.lasts));
                    return false;
                }
                self.over(context)
            }
            // Another fault has crashed it, and with the power the failure to come is gone; or it was stopped in
            // good order, and must find a sound disk when it starts.
            Phase::Armed(_) if !context.world.is_up(self.node) => {
                context.world.disk(self.node).cancel_failures();
                self.over(context)
            }
            Phase::Armed(until) if now >= until => {
                context.count("went-on");
                context.world.disk(self.node).cancel_failures();
                context.crash(self.node);
                context.note(&format!("{} runs on and loses power", self.node));
                self.phase = Phase::Down(context.after(self.lasts));
                false
            }
            Phase::Down(until) if now >= until => {
                context.release(self.node);
                self.over(context)
            }
            Phase::Armed(_) | Phase::Down(_) => false,
        }
    }
}
