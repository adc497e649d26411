//! a conversation's arrival time is always the time of its first event, minus any age that it brought from
//! another domain or from a resumed queue position.

use super::case::{Case, Who};
use simulator::checker::model::Kind;
use std::collections::BTreeMap;

pub(super) fn check(case: &mut Case) {
    let arrivals: BTreeMap<_, u64> = case
        .domain_history
        .events
        .iter()
        .filter_map(|event| match &event.kind {
            Kind::Arrived { conversation, from, .. } => {
                let age_us = from.map_or(0, |(_, age_us)| age_us);
                Some((*conversation, event.at_us.saturating_sub(age_us)))
            }
            Kind::Resumed { conversation, arrived_at_us, .. } => Some((*conversation, *arrived_at_us)),
            _ => None,
        })
        .collect();
    let reads = case.domain_history.reads.iter().map(|read| &read.seen);
    for seen in reads.chain(case.domain_history.audit.iter().flat_map(|audit| &audit.conversations)) {
        if let Some(arrived) = arrivals.get(&seen.id).filter(|arrived| **arrived != seen.arrived_at_us) {
            let what =
                format!("{} is shown to have arrived at {} µs, not {arrived}", seen.id, seen.arrived_at_us);
            case.broken("R-10", 0, 0, what, &[Who::Conversation(seen.id)]);
        }
    }
}
