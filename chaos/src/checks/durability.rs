//! Detects requests that were acknowledged before they were synced to disk.
//!
//! A killed process loses nothing that it has written, synced or not. But while every sync takes a known time, a quicker
//! answer cannot have waited for one.

use crate::scenario::{Action, Fault, Layout, Member};
use simulator::centre::Timed;
use std::ops::Range;
use std::time::Duration;
use tokio::time::Instant;

/// The work whose acknowledgement must wait for a slow disk.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Work {
    Calls,
    Messages,
}

/// The kinds of work that a fault must delay, each by the delay of a sync.
pub fn delayed(fault: &Fault, layout: &Layout) -> Vec<(Work, Duration)> {
    let Action::SlowDisk { delay } = fault.action else { return Vec::new() };
    // A shard has three voters or more, unless the cluster is smaller: one quick disk makes no majority.
    let nodes = layout.nodes();
    let quick_nodes = nodes.iter().filter(|node| !fault.target.has(**node)).count();
    let calls = (quick_nodes <= usize::from(nodes.len() >= 3)).then_some(Work::Calls);
    let messages = fault.target.has(Member::Database).then_some(Work::Messages);
    calls.into_iter().chain(messages).map(|work| (work, delay.0)).collect()
}

/// The times of the requests that started and ended within a period.
pub fn within(times: &[Timed], period: &Range<Instant>) -> Vec<Duration> {
    let inside = times.iter().filter(|timed| period.contains(&timed.since) && period.contains(&timed.until));
    inside.map(|timed| timed.until - timed.since).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_disks_that_an_answer_needs_must_delay_it() {
        for (nodes, target, work) in [
            (3, "node-1", &[][..]),
            (3, "node-1, node-3", &[Work::Calls]),
            (5, "node-1, node-2, node-3", &[]),
            (1, "database", &[Work::Messages]),
            (1, "node-1, standby", &[Work::Calls]),
        ] {
            let text = format!("at = 0\nfor = 9\nkind = 'slow-disk'\ndelay = 1\ntarget = '{target}'");
            let layout = Layout((1..=nodes).map(|number| (Member::Node(number), None)).collect());
            let delayed = delayed(&toml::from_str(&text).unwrap(), &layout);
            assert_eq!(Vec::from_iter(delayed.into_iter().map(|(work, _)| work)), work, "{target}");
        }
    }
}
