//! A spare node asks to join, and retries until it is accepted.

use super::fault::Over;
use super::{Begun, Context};
use crate::world::Order;
use std::time::Duration;

pub(super) fn begin(context: &mut Context<'_>, _lasts: Duration) -> Begun {
    // In order, so that machines and nodes have the same numbers.
    let spare = *context.world.spares().first()?;
    let asked = context.up_node()?;
    context.world.seen_by(asked)?;
    context.shared.asking = Some(spare);
    context.world.order(asked, Order::Join(spare));
    context.done(&format!("{spare} asks {asked}"));
    Some(Box::new(Over))
}
