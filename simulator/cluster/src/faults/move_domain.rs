//! Moves a running domain to another shard, and sometimes cancels the move.

use super::fault::Over;
use super::{Begun, Context, Fault};
use crate::world::Order;
use routing::{DomainId, ShardId};
use std::time::Duration;

/// How likely a move is given up again, if it has not come too far.
const STAYS: f64 = 0.5;

/// A move that is given up at this moment.
struct CancelledMove {
    domain: DomainId,
    at: Duration,
}

pub(super) fn begin(context: &mut Context<'_>, lasts: Duration) -> Begun {
    let asked = context.up_node()?;
    let seen = context.world.seen_by(asked)?;
    let shards: Vec<u32> = seen.shards.iter().map(|shard| shard.group.0).filter(|group| *group > 0).collect();
    // They have the first numbers.
    let domains: u64 = seen.shards.iter().map(|shard| shard.domains).sum();
    if shards.len() < 2 || domains == 0 {
        return None;
    }
    let domain = DomainId(u32::try_from(context.draw.range(1, domains)).unwrap_or(1));
    let to = ShardId(context.pick(&shards)?);
    context.world.order(asked, Order::Move(domain, to));
    context.done(&format!("{domain} to {to}, asked for at {asked}"));
    if context.draw.chance(STAYS) {
        let at = context.after(lasts);
        return Some(Box::new(CancelledMove { domain, at }));
    }
    Some(Box::new(Over))
}

impl Fault for CancelledMove {
    fn step(&mut self, context: &mut Context<'_>) -> bool {
        if context.now() < self.at {
            return false;
        }
        if let Some(asked) = context.up_node() {
            context.world.order(asked, Order::Stay(self.domain));
            context.count("doubted");
            context.note(&format!("{} is to stay, asked for at {asked}", self.domain));
        }
        true
    }
}
