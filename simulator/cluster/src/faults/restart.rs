//! Restarts a node gracefully, or sometimes all nodes in turn, as in an upgrade.

use super::{Begun, Context, Fault};
use consensus::NodeId;
use routing::feature_level;
use std::time::Duration;

/// A node that has not stopped after this long is killed, as a Kubernetes would.
const GRACE: Duration = Duration::from_secs(10);
/// Probability of a rolling restart.
const ROLLING: f64 = 0.2;

/// A node that stops or is down, and those that follow.
pub(super) struct Restart {
    node: NodeId,
    next: Vec<NodeId>,
    lasts: Duration,
    phase: Phase,
    /// Whether they come back with the next release.
    upgrades: bool,
}

enum Phase {
    /// It was asked to stop, and is killed at this time.
    Stopping(Duration),
    /// Down until this moment.
    Down(Duration),
    /// Up again; the next one stops at this moment.
    Between(Duration),
}

pub(super) fn begin(context: &mut Context<'_>, lasts: Duration) -> Begun {
    let mut next = Vec::new();
    let node = if context.draw.chance(ROLLING) {
        let up = context.up();
        next = context.some(&up, up.len());
        next.pop()?
    } else {
        context.victim()?
    };
    // A node that is still starting cannot receive orders.
    context.world.seen_by(node)?;
    if !next.is_empty() {
        context.count("rolling");
    }
    context.stop(node);
    context.done(&format!("{node} is told to stop"));
    let phase = Phase::Stopping(context.now() + GRACE);
    Some(Box::new(Restart { node, next, lasts, phase, upgrades: false }))
}

impl Restart {
    /// Of all these, one after the other, to come back with the next release.
    pub(super) fn upgrade(context: &Context<'_>, next: Vec<NodeId>, lasts: Duration) -> Restart {
        let node = next[0];
        Restart { node, next, lasts, phase: Phase::Between(context.now()), upgrades: true }
    }

    /// Of one node, now, as far as it runs.
    pub(super) fn once(context: &Context<'_>, node: NodeId, lasts: Duration) -> Restart {
        Restart { node, next: vec![node], lasts, phase: Phase::Between(context.now()), upgrades: false }
    }

    /// The node does not run: it may be given another release.
    fn install(&self, context: &mut Context<'_>) {
        if self.upgrades {
            context.world.install(self.node, feature_level::REHEARSAL);
            context.done(&format!("{} has the next release", self.node));
        }
    }
}

impl Fault for Restart {
    fn step(&mut self, context: &mut Context<'_>) -> bool {
        let now = context.now();
        match self.phase {
            Phase::Stopping(_) if !context.world.is_up(self.node) => {
                context.note(&format!("{} has stopped", self.node));
                self.install(context);
                self.phase = Phase::Down(context.after(self.lasts));
            }
            Phase::Stopping(until) if now >= until => {
                context.count("killed");
                context.note(&format!("{} does not stop and is killed", self.node));
                context.crash(self.node);
                // Held once by the order to stop, once by the crash.
                context.release(self.node);
                self.install(context);
                self.phase = Phase::Down(context.after(self.lasts));
            }
            Phase::Down(until) if now >= until => {
                context.release(self.node);
                if self.next.is_empty() {
                    return true;
                }
                self.phase = Phase::Between(now + context.draw.millis(500, 4_000));
            }
            Phase::Between(until) if now >= until => {
                let Some(node) = self.next.pop() else { return true };
                self.node = node;
                if context.is_up(node) {
                    context.stop(node);
                    context.note(&format!("{node} is told to stop"));
                    self.phase = Phase::Stopping(now + GRACE);
                } else {
                    self.install(context);
                }
            }
            Phase::Stopping(_) | Phase::Down(_) | Phase::Between(_) => {}
        }
        false
    }
}
