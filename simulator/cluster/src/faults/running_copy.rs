//! A node's disk is copied while it runs, and the copy is put back without a restart between.
//!
//! Only the starts that the node counts while it runs tell that copy from the node. From there on it is an
//! [old copy](super::old_copy).

use super::old_copy::{self, OldCopy};
use super::{Begun, Context};
use std::time::Duration;

pub(super) fn begin(context: &mut Context<'_>, lasts: Duration) -> Begun {
    let node = old_copy::choose(context)?;
    let copy = context.world.disk(node).fork();
    context.note(&format!("{node}'s disk is copied while it runs"));
    Some(Box::new(OldCopy::of_running(node, copy, lasts, context.now())))
}
