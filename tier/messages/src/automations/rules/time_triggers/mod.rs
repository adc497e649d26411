//! The triggers that depend on the passing of time. Every instance checks them, and a row decides which instance fires.

mod overdue;
mod queue_thresholds;
mod time_in_state;

pub use queue_thresholds::queue_event;

use super::enabled::EnabledRule;
use crate::automations::trigger_event::Event;
use crate::{Result, Store};
use std::collections::BTreeMap;

/// Fires for the waits, the queues and the cases that have passed a threshold. A failure in one domain does not stop the others.
pub async fn look(store: &Store) -> Result {
    let mut outcome = Ok(());
    for (domain, rules) in by_domain(EnabledRule::all(store, Event::Overdue).await?) {
        outcome = outcome.and(overdue::watch(store, &domain, &rules).await);
    }
    for (domain, rules) in by_domain(EnabledRule::all(store, Event::Queue).await?) {
        outcome = outcome.and(queue_thresholds::watch(store, &domain, &rules).await);
    }
    for (domain, rules) in by_domain(EnabledRule::all(store, Event::TimePassed).await?) {
        outcome = outcome.and(time_in_state::watch(store, &domain, &rules).await);
    }
    outcome
}

fn by_domain(rules: Vec<EnabledRule>) -> BTreeMap<String, Vec<EnabledRule>> {
    let mut domains: BTreeMap<String, Vec<EnabledRule>> = BTreeMap::new();
    for rule in rules {
        domains.entry(rule.domain.clone()).or_default().push(rule);
    }
    domains
}
