//! Splits the nodes into two partitions that share one node.

use super::partitions::{Cuts, between, list};
use super::{Begun, Context};
use std::time::Duration;

pub(super) fn begin(context: &mut Context<'_>, lasts: Duration) -> Begun {
    let nodes = context.node_places();
    if nodes.len() < 3 {
        return None;
    }
    let mixed = context.some(&nodes, nodes.len());
    let (bridge, rest) = mixed.split_first()?;
    let (some, others) = rest.split_at(rest.len() / 2);
    context.done(&format!("{} | {}, both see {bridge}", list(some), list(others)));
    let cuts = between(some, others);
    Cuts::begin(context, lasts, cuts)
}
