//! A flush fails. The state of all writes since the last flush is unknown, so the node must not treat them as durable.

use super::disk_failure::DiskFailure;
use super::{Begun, Context};
use consensus::disk::{Area, Operation};
use std::time::Duration;

pub(super) fn begin(context: &mut Context<'_>, lasts: Duration) -> Begun {
    let (operation, area) = match context.draw.range(0, 9) {
        0 => (Operation::Sync, Area::Snapshots),
        1 => (Operation::SyncDir, Area::Snapshots),
        2 => (Operation::Sync, Area::Events),
        _ => (Operation::Sync, Area::Log),
    };
    DiskFailure::begin(context, lasts, operation, Some(area))
}
