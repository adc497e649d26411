//! The error for a request id that is too old, with the clock readings that explain it.

use crate::clocks::Words;
use consensus::NodeId;
use serde::{Deserialize, Serialize};
use std::fmt;

/// A caller's clock may be ahead by this much without a word.
const AHEAD_MS: u64 = 30_000;

/// A request id was refused for its age: most often a clock is wrong.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TooOld {
    /// How long an id is good, in seconds.
    pub window_s: u64,
    /// The time that the id bears, Unix milliseconds.
    pub made_ms: u64,
    /// The wall clock of the node that was called.
    pub wall_ms: u64,
    /// That node.
    pub node: NodeId,
    /// What the clock shows by which ids are old, where the node knows it.
    pub reference_ms: Option<u64>,
}

impl fmt::Display for TooOld {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { window_s, made_ms, wall_ms, node, reference_ms } = self;
        let window_ms = window_s.saturating_mul(1_000);
        let by = |one: &u64, other: &u64| Words(one.abs_diff(*other));
        if let Some(reference_ms) = reference_ms.filter(|ms| *ms > wall_ms.saturating_add(window_ms)) {
            return write!(
                f,
                "the cluster's clock for request ids is {} ahead of the clock of {node}, since it was founded or led on a \
                 clock that was ahead. It is set back once requests by right clocks have come for half a minute: try again \
                 then, with a new id. If it is not, look at the clocks: centralita ctl cluster",
                by(&reference_ms, wall_ms)
            );
        }
        if made_ms.saturating_add(window_ms) < *wall_ms {
            return write!(
                f,
                "the request id was made {} ago by the clock of {node}, and is good for {}. If the request is new, the \
                 caller's clock is behind by as much, or that of {node} ahead: set the one that is wrong, or make ids from \
                 `wall_ms` of this error. If it is sent again, look up the result, then use a new id",
                by(wall_ms, made_ms),
                Words(window_ms)
            );
        }
        if *made_ms > wall_ms.saturating_add(AHEAD_MS) {
            return write!(
                f,
                "the request id bears a time that is {} ahead of the clock of {node}, and may have been used before the \
                 cluster's clock was set back. Set the caller's clock, or make ids from `wall_ms` of this error",
                by(made_ms, wall_ms)
            );
        }
        write!(
            f,
            "the answer to this request id is no longer known; look up the result, then use a new id. Ids are good for {}",
            Words(window_ms)
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_clock_that_is_wrong_is_named_with_by_how_much() {
        const NOW: u64 = 1_700_000_000_000;
        let table = [
            (NOW, Some(NOW + 3_600_000), "1 h 0 min ahead of the clock of node_1"),
            (
                NOW - 360_000,
                Some(NOW),
                "made 6 min 0 s ago by the clock of node_1, and is good for 5 min 0 s",
            ),
            (NOW - 360_000, None, "the caller's clock is behind by as much"),
            (NOW + 600_000, None, "10 min 0 s ahead of the clock of node_1"),
            (NOW - 1_000, Some(NOW), "no longer known"),
        ];
        for (made_ms, reference_ms, part) in table {
            let old = TooOld { window_s: 300, made_ms, wall_ms: NOW, node: NodeId(1), reference_ms };
            let text = old.to_string();
            assert!(text.contains(part), "{text}");
        }
    }
}
