//! A write or another change to the disk fails.

use super::disk_failure::DiskFailure;
use super::{Begun, Context};
use consensus::disk::{Area, Operation};
use std::time::Duration;

pub(super) fn begin(context: &mut Context<'_>, lasts: Duration) -> Begun {
    let (operation, area) = match context.draw.range(0, 9) {
        0 => (Operation::Write, Some(Area::Snapshots)),
        1 => (Operation::Write, Some(Area::Events)),
        2 => (Operation::Create, None),
        3 => (Operation::Rename, None),
        4 => (Operation::Remove, None),
        _ => (Operation::Write, Some(Area::Log)),
    };
    DiskFailure::begin(context, lasts, operation, area)
}
