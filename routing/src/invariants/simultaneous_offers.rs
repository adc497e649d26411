//! Checks that each queue's number of simultaneous offers matches its latest event.

use super::{DomainHistory, Step};
use crate::EventKind;

/// For R-3: queues that offer to another number of agents than was last reported.
pub(super) fn kept(step: &Step<'_>, history: &DomainHistory) -> Vec<String> {
    let differs = step.queues().filter_map(|queue| {
        let told = step.events.iter().rev().find_map(|event| match &event.kind {
            EventKind::RingChanged { queue: of, agents, .. } if *of == queue.id => Some(*agents),
            _ => None,
        });
        let told = told.or_else(|| history.rings.get(&queue.id).copied())?;
        let has = queue.settings.simultaneous_offers;
        (told != has).then(|| format!("{} was to offer to {told} at once and offers to {has}", queue.id))
    });
    differs.collect()
}
