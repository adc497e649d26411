//! A read fails: in a running node, or in one that starts, which then starts again.

use super::{Begun, Context, Fault};
use consensus::NodeId;
use std::time::Duration;

/// Time for the next read to come.
const TIME: Duration = Duration::from_secs(10);

/// A read that is going to fail.
pub(super) struct DiskRead {
    node: NodeId,
    phase: Phase,
}

enum Phase {
    /// Without power until this moment; then it starts with a read that fails.
    Down(Duration),
    /// The next read fails, up to this moment.
    Waiting(Duration),
}

pub(super) fn begin(context: &mut Context<'_>, lasts: Duration) -> Begun {
    let node = context.victim()?;
    let now = context.now();
    let disk = context.hurt_disk(node);
    // A node that runs seldom reads: what it needs is in memory.
    let phase = if context.draw.chance(0.7) {
        context.crash(node);
        context.done(&format!("{node} loses power, and the first read of its next start fails"));
        Phase::Down(now + lasts)
    } else {
        disk.fail_next_read();
        context.done(&format!("the next read of {node} fails"));
        Phase::Waiting(now + TIME)
    };
    Some(Box::new(DiskRead { node, phase }))
}

impl Fault for DiskRead {
    fn step(&mut self, context: &mut Context<'_>) -> bool {
        let now = context.now();
        match self.phase {
            Phase::Down(until) if now >= until => {
                context.world.disk(self.node).fail_next_read();
                context.release(self.node);
                self.phase = Phase::Waiting(now + TIME);
            }
            Phase::Waiting(until) => {
                let failed = context.world.failure(self.node).is_some();
                if failed || now >= until {
                    if failed {
                        context.count("stopped");
                    }
                    context.world.disk(self.node).cancel_failures();
                    context.disk_recovers(self.node);
                    return true;
                }
            }
            Phase::Down(_) => {}
        }
        false
    }
}
