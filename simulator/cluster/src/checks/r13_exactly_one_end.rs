//! after the cluster has healed and finished its work, every acknowledged conversation has ended exactly once.
//! This is checked only if the run reached its final snapshot.

use super::call::{Asked, Outcome};
use super::case::{Case, Who};
use simulator::checker::model::Kind;
use std::collections::{BTreeMap, BTreeSet};

pub(super) fn check(case: &mut Case) {
    let domain_history = case.domain_history;
    let mut ends: BTreeMap<_, u32> = BTreeMap::new();
    for event in &domain_history.events {
        if let Kind::Ended { conversation, .. } = &event.kind {
            *ends.entry(*conversation).or_insert(0) += 1;
        }
    }
    for (id, count) in ends.iter().filter(|(_, count)| **count > 1) {
        case.broken("R-13", 0, 0, format!("{id} ends {count} times"), &[Who::Conversation(*id)]);
    }
    if domain_history.audit.is_none() || domain_history.quarantined || domain_history.holes > 0 {
        return;
    }
    let acknowledged: BTreeSet<_> = domain_history
        .calls
        .iter()
        .filter_map(|call| match (&call.asked, &call.outcome) {
            (Asked::Start(_), Outcome::Done(answer)) => answer.conversation,
            _ => None,
        })
        .collect();
    for id in acknowledged.into_iter().filter(|id| !ends.contains_key(id)) {
        let seen = format!("{id} was acknowledged and has not ended");
        case.broken("R-13", 0, 0, seen, &[Who::Conversation(id)]);
    }
}
