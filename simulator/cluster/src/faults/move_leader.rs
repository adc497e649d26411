//! Transfers the leadership of one group, or of all of a node's groups, sometimes to a node that is down.

use super::fault::Over;
use super::{Begun, Context};
use crate::world::Order;
use consensus::NodeId;
use std::time::Duration;

pub(super) fn begin(context: &mut Context<'_>, _lasts: Duration) -> Begun {
    let (group, leader) = context.leader()?;
    if !context.is_up(leader) {
        return None;
    }
    let others: Vec<NodeId> = context.world.nodes().into_iter().filter(|node| *node != leader).collect();
    let groups = if context.draw.chance(0.7) {
        vec![group]
    } else {
        let seen = context.world.seen_by(leader)?;
        seen.shards.iter().filter(|shard| shard.leading).map(|shard| shard.group).collect()
    };
    let mut moved = Vec::new();
    for group in groups {
        let to = context.pick(&others)?;
        context.world.order(leader, Order::Transfer(group, to));
        moved.push(format!("{group} to {to}"));
    }
    if moved.is_empty() {
        return None;
    }
    context.done(&format!("from {leader}: {}", moved.join(", ")));
    Some(Box::new(Over))
}
