//! A node is drained for maintenance and undrained later. It remains a member and a voter, and is sometimes stopped in
//! between.

use super::restart::Restart;
use super::{Begun, Context, Fault};
use crate::world::Order;
use consensus::NodeId;
use std::time::Duration;

/// How likely its process is stopped and started again while it is drained.
const STOPPED: f64 = 0.3;
/// How often the node is asked what it leads: asking it has it describe the whole cluster.
const LOOKS: Duration = Duration::from_millis(200);

/// A node that is drained until this moment.
struct Drained {
    node: NodeId,
    /// When it is let lead again.
    until: Duration,
    /// When its process is asked to stop, and for how long.
    stops: Option<(Duration, Duration)>,
    /// Its process, which is stopped and started again.
    process: Option<Restart>,
    /// When it is asked next whether it leads nothing; `None` when it has been seen like that.
    look: Option<Duration>,
}

pub(super) fn begin(context: &mut Context<'_>, lasts: Duration) -> Begun {
    let node = context.victim()?;
    let asked = context.up_node()?;
    let leads = leads(context, node)?;
    context.world.order(asked, Order::Drain(node, true));
    context.done(&format!("{node}, which leads {leads} groups, asked for at {asked}"));
    let until = context.after(lasts);
    let now = context.now();
    let away = (until - now) / 2;
    let stops = context.draw.chance(STOPPED).then(|| (now + away, away));
    let look = (leads > 0).then(|| now + LOOKS);
    Some(Box::new(Drained { node, until, stops, process: None, look }))
}

/// How many groups a node leads, as it says itself; `None` while it does not run.
fn leads(context: &Context<'_>, node: NodeId) -> Option<usize> {
    let seen = context.world.seen_by(node)?;
    Some(seen.shards.iter().filter(|shard| shard.leading).count())
}

impl Fault for Drained {
    fn step(&mut self, context: &mut Context<'_>) -> bool {
        let now = context.now();
        if self.look.is_some_and(|at| now >= at) {
            self.look = Some(now + LOOKS);
            if context.is_up(self.node) && leads(context, self.node) == Some(0) {
                self.look = None;
                context.count("rested");
            }
        }
        if let Some((_, away)) = self.stops.take_if(|(at, _)| now >= *at) {
            context.count("stopped");
            self.process = Some(Restart::once(context, self.node, away));
        }
        if let Some(process) = &mut self.process {
            if !process.step(context) {
                return false;
            }
            self.process = None;
        }
        if now < self.until {
            return false;
        }
        // The operator repeats the request until a running node can receive it.
        let Some(asked) = context.up_node() else { return false };
        context.world.order(asked, Order::Drain(self.node, false));
        context.note(&format!("{} may lead again, asked for at {asked}", self.node));
        true
    }
}
