//! All nodes are upgraded to the next release, one after the other; when they are, they only restart.
//! Meanwhile the cluster is of two releases. What joins from now on runs the next one.

use super::restart::Restart;
use super::{Begun, Context};
use routing::feature_level;
use std::time::Duration;

pub(super) fn begin(context: &mut Context<'_>, lasts: Duration) -> Begun {
    for spare in context.world.spares() {
        context.world.install(spare, feature_level::REHEARSAL);
    }
    let nodes = context.world.nodes();
    let next = context.some(&nodes, nodes.len());
    Some(Box::new(Restart::upgrade(context, next, lasts)))
}
