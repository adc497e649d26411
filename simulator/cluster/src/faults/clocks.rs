//! Combines the clock drifts of overlapping faults.

use crate::world::World;
use consensus::NodeId;
use std::collections::BTreeMap;

/// The active clock drifts. If a clock has several, the last one applies.
#[derive(Debug, Default)]
pub(super) struct Clocks {
    drifts: BTreeMap<NodeId, Vec<i32>>,
}

impl Clocks {
    pub(super) fn drift(&mut self, world: &mut dyn World, node: NodeId, ppm: i32) {
        self.drifts.entry(node).or_default().push(ppm);
        world.clock(node).set_drift(ppm);
    }

    pub(super) fn undrift(&mut self, world: &mut dyn World, node: NodeId, ppm: i32) {
        let Some(wanted) = self.drifts.get_mut(&node) else { return };
        if let Some(place) = wanted.iter().position(|one| *one == ppm) {
            wanted.remove(place);
        }
        world.clock(node).set_drift(wanted.last().copied().unwrap_or(0));
    }

    /// Clears all drifts. The caller sets the clocks.
    pub(super) fn forget(&mut self) {
        self.drifts.clear();
    }
}
