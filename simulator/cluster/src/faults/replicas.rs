//! Changes the number of replicas per shard.

use super::fault::Over;
use super::{Begun, Context};
use crate::world::Order;
use std::time::Duration;

/// What a cluster can be set to. With one, a shard does nothing while its node is away.
const CHOICE: [u8; 4] = [1, 3, 3, 5];

pub(super) fn begin(context: &mut Context<'_>, _lasts: Duration) -> Begun {
    let asked = context.up_node()?;
    let replicas = *context.draw.pick(&CHOICE);
    context.world.order(asked, Order::Replicas(replicas));
    context.done(&format!("{replicas}, asked for at {asked}"));
    Some(Box::new(Over))
}
