//! A node's disk is copied while it runs, and the copy is put back without a restart between.
//!
//! Only the starts that the node counts while it runs tell that copy from the node. From there on it is an
//! [old copy](super::old_copy).

use super::old_copy::{self, OldCopy};
use super::{Begun, Stage};
use std::time::Duration;

pub(super) fn begin(stage: &mut Stage<'_>, lasts: Duration) -> Begun {
    let node = old_copy::choose(stage)?;
    let copy = stage.world.disk(node).fork();
    stage.note(&format!("{node}'s disk is copied while it runs"));
    Some(Box::new(OldCopy::of_running(node, copy, lasts, stage.now())))
}
