//! A rolling upgrade to the next release, during which the cluster runs two releases. Nodes that are already upgraded
//! only restart, and nodes that join later run the next release.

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
