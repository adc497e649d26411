//! Cuts a client location off from all nodes, or from all but one.

use super::partitions::{Cuts, between, list};
use super::{Begun, Context};
use std::time::Duration;

pub(super) fn begin(context: &mut Context<'_>, lasts: Duration) -> Begun {
    let sites = context.site_places();
    let site = context.pick(&sites)?;
    let mut nodes = context.node_places();
    if nodes.len() > 1 && context.draw.chance(0.4) {
        let spared = context.pick(&nodes)?;
        nodes.retain(|node| *node != spared);
    }
    context.done(&format!("{site} | {}", list(&nodes)));
    Cuts::begin(context, lasts, between(&[site], &nodes))
}
