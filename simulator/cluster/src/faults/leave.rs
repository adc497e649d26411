//! Removes a node, running or not. The request is retried at other nodes until the node has left.

use super::fault::Over;
use super::{Begun, Context};
use crate::world::Order;
use consensus::NodeId;
use std::time::Duration;

/// Nodes that always stay.
const STAY: usize = 2;

pub(super) fn begin(context: &mut Context<'_>, _lasts: Duration) -> Begun {
    let nodes = context.world.nodes();
    let leaving: Vec<NodeId> =
        nodes.iter().copied().filter(|node| context.shared.outages.is_leaving(*node)).collect();
    let node = match leaving.first() {
        Some(node) => *node,
        None if nodes.len() > STAY => {
            // Clients know the founders alone; two of them stay.
            let may_go = &nodes[STAY..];
            *context.draw.pick(may_go)
        }
        None => return None,
    };
    let asked = context.up_node()?;
    context.world.seen_by(asked)?;
    context.shared.outages.leaves(node);
    context.world.order(asked, Order::Remove(node));
    context.done(&format!("{node}, asked for at {asked}"));
    Some(Box::new(Over))
}
