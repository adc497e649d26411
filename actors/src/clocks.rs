//! Detects which nodes' wall clocks are wrong, and by how much.

use crate::alarms::Alarms;
use crate::meta::SharedMeta;
use consensus::env::SharedClock;
use consensus::{Consensus, NodeId};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::sync::PoisonError;

/// Clocks of nodes that differ by more than this are an alarm. Those that NTP keeps differ by milliseconds, and what pings say is
/// less than half a second old.
const DIFFER_MS_MAX: u64 = 5_000;

/// A span for people: its two largest units.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Words(pub(crate) u64);

impl fmt::Display for Words {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let seconds = (self.0 + 500) / 1_000;
        let (minutes, hours, days) = (seconds / 60, seconds / 3_600, seconds / 86_400);
        match (days, hours, minutes) {
            (0, 0, 0) => write!(f, "{seconds} s"),
            (0, 0, _) => write!(f, "{minutes} min {} s", seconds % 60),
            (0, _, _) => write!(f, "{hours} h {} min", minutes % 60),
            _ => write!(f, "{days} d {} h", hours % 24),
        }
    }
}

/// Raises an alarm for as long as clocks differ.
pub(crate) struct ClockWatch {
    raised: BTreeSet<String>,
}

impl ClockWatch {
    pub(crate) fn new() -> Self {
        Self { raised: BTreeSet::new() }
    }

    /// Compares the clocks of the nodes that have a link with this one, and the clock by which request ids are old.
    pub(crate) fn look(
        &mut self,
        this: NodeId,
        consensus: &Consensus,
        (clock, meta): (&SharedClock, &SharedMeta),
        alarms: &Alarms,
    ) {
        let mut wrong = differing(this, consensus.clocks_ahead_ms());
        let ahead_ms =
            meta.read().unwrap_or_else(PoisonError::into_inner).reference_ahead_ms(clock.wall_ms());
        if let Some(ahead_ms) = ahead_ms {
            let text = format!(
                "the cluster's clock for request ids is {} ahead of the clock of {this}, since the cluster was founded or \
                 led on a clock that was ahead: new accounts and domains are refused until requests by right clocks have \
                 come for half a minute",
                Words(ahead_ms)
            );
            wrong.insert("request ids".to_owned(), text);
        }
        for about in self.raised.iter().filter(|about| !wrong.contains_key(*about)) {
            alarms.end(about);
        }
        self.raised = wrong.keys().cloned().collect();
        wrong.into_iter().for_each(|(about, text)| alarms.hold(about, text));
    }
}

/// What there is to say of clocks, by what it is about. `ahead_ms`: by how much those of other nodes are ahead of this one's.
fn differing(this: NodeId, mut ahead_ms: BTreeMap<NodeId, i64>) -> BTreeMap<String, String> {
    ahead_ms.insert(this, 0);
    let mut sorted: Vec<i64> = ahead_ms.values().copied().collect();
    sorted.sort_unstable();
    let median_ms = sorted[sorted.len() / 2];
    let is_off = |ahead: &i64| ahead.abs_diff(median_ms) > DIFFER_MS_MAX;
    let off = sorted.iter().filter(|ahead| is_off(ahead)).count();
    if off * 2 >= sorted.len() {
        let (least, most) = (sorted[0], sorted[sorted.len() - 1]);
        let nodes: Vec<String> = ahead_ms.keys().map(ToString::to_string).collect();
        let text = format!(
            "the clocks of {} differ by up to {}: set those that are wrong, and let NTP keep them",
            nodes.join(", "),
            Words(most.abs_diff(least))
        );
        return BTreeMap::from([("nodes".to_owned(), text)]);
    }
    let wrong = ahead_ms.iter().filter(|(_, ahead)| is_off(ahead));
    let named = wrong.map(|(node, ahead)| {
        let way = if *ahead > median_ms { "ahead of" } else { "behind" };
        let by = Words(ahead.abs_diff(median_ms));
        let text = format!(
            "the clock of {node} is {by} {way} those of the other nodes: set it, and let NTP keep it"
        );
        (node.to_string(), text)
    });
    named.collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn spans_are_told_in_two_units() {
        let table = [
            (400, "0 s"),
            (59_400, "59 s"),
            (360_000, "6 min 0 s"),
            (3_599_900, "1 h 0 min"),
            (90_000_000, "1 d 1 h"),
        ];
        for (ms, words) in table {
            assert_eq!(Words(ms).to_string(), words);
        }
    }

    #[test]
    fn the_node_with_the_wrong_clock_is_named_by_all_others_and_by_itself() {
        let seen = |this: u64, ahead: &[(u64, i64)]| {
            differing(NodeId(this), ahead.iter().map(|(node, ms)| (NodeId(*node), *ms)).collect())
        };
        assert!(seen(1, &[]).is_empty() && seen(1, &[(2, 4_000), (3, -900)]).is_empty());
        let hour = 3_600_000;
        for (this, ahead) in
            [(1, [(2, hour), (3, -200)]), (2, [(1, -hour), (3, -hour)]), (3, [(1, 0), (2, hour)])]
        {
            let wrong = seen(this, &ahead);
            assert_eq!(wrong.len(), 1, "{wrong:?}");
            assert!(wrong["node_2"].contains("node_2 is 1 h 0 min ahead of those of the other"), "{wrong:?}");
        }
        let behind = seen(1, &[(2, 0), (3, -360_000)]);
        assert!(behind["node_3"].contains("node_3 is 6 min 0 s behind those"), "{behind:?}");
        // Of two nobody knows which one is right.
        for ahead in [hour, -hour] {
            let two = seen(1, &[(2, ahead)]);
            assert!(two["nodes"].contains("node_1, node_2 differ by up to 1 h 0 min"), "{two:?}");
        }
    }
}
