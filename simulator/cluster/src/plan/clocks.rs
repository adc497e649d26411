//! The wall clocks at the cluster's bootstrap.

use crate::determinism::Draw;
use consensus::NodeId;
use serde::Serialize;
use std::time::Duration;

/// Its name among the faults, on the command line and in counts.
pub const CLOCKS_AT_BIRTH: &str = "clocks-at-birth";

/// How likely a seed draws them.
const LIKELY: f64 = 0.25;

const MINUTE_MS: i64 = 60_000;

/// Founders whose wall clocks are wrong when the cluster is founded, and right later. No kind of fault: those start
/// when the cluster is there.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
pub struct ClocksAtBirth {
    /// By how much they are ahead; below 0, behind.
    pub off_ms: i64,
    /// The founders up to this one.
    pub nodes: u64,
    /// When a time server sets them right.
    pub until: Duration,
}

impl ClocksAtBirth {
    /// What a seed draws, if anything.
    #[must_use]
    pub fn draw(draw: &mut Draw, nodes: u64) -> Option<Self> {
        draw.chance(LIKELY).then(|| Self::drawn(draw, nodes))
    }

    /// Wrong clocks in any case.
    #[must_use]
    pub fn drawn(draw: &mut Draw, nodes: u64) -> Self {
        let minutes = *draw.pick(&[10, 60, 24 * 60]);
        let off_ms = if draw.chance(0.75) { minutes * MINUTE_MS } else { -minutes * MINUTE_MS };
        let nodes = if draw.chance(0.7) { nodes } else { draw.range(1, nodes) };
        Self { off_ms, nodes, until: draw.millis(2_000, 30_000) }
    }

    /// By how much the clock of a node is off at first.
    #[must_use]
    pub fn off_ms(&self, node: NodeId) -> i64 {
        if node.0 <= self.nodes { self.off_ms } else { 0 }
    }
}
