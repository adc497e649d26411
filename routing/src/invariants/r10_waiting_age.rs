//! waiting age survives requeue, transfer, failover and relaxation.
//!
//! A conversation keeps its age, and so its position in line. When its criteria are relaxed, its arrival time stays (as
//! does its priority, which is R-3).

use super::{DomainHistory, Promise, SOURCE, Step, callback};

/// The invariant with its check.
pub const PROMISE: Promise = Promise {
    id: "R-10",
    text: "waiting age survives requeue, transfer, failover and relaxation",
    source: SOURCE,
    prevents: "back of the line after a transfer",
    check,
};

fn check(step: &Step<'_>, history: &DomainHistory) -> Vec<String> {
    let aged = step.conversations().filter_map(|c| {
        let arrived = history.arrived.get(&c.id)?;
        (*arrived != c.arrived_at)
            .then(|| format!("{} arrived at {arrived:?} and now counts from {:?}", c.id, c.arrived_at))
    });
    aged.chain(callback::resumed(step, history)).collect()
}
