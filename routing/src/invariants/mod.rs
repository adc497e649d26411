//! The registry of invariants, as checks on plain views of the state. Reports and the code call an
//! invariant a promise.
//!
//! A check sees a domain before and after one entry, the entry, its outcome, its events, and the
//! [`DomainHistory`]: history that the checker keeps for itself. Checks scan; they know nothing of the
//! engine's indexes. Tests, simulation, the chaos checker and the production metric use the same
//! ids. With [`Step::touched`] they look at what the entry changed, without it at everything.

mod callback;
mod consult;
#[cfg(test)]
mod corrupted_views_test;
mod devices;
mod facts;
mod history;
mod hours;
mod offer_rate;
mod presence;
mod r01_single_owner;
mod r02_capacity;
mod r03_durability;
mod r04_valid_offers;
mod r05_derived_states;
mod r06_final_states;
mod r07_release_on_end;
mod r08_work_conservation;
mod r09_rank_order;
mod r10_waiting_age;
mod r11_bounded_wait;
mod r12_exclusions_expire;
mod r13_exactly_one_end;
mod r14_determinism;
mod r15_event_sequence;
mod r16_idempotency;
mod r17_domain_transfers;
mod r18_no_orphans;
mod r19_stale_epochs;
mod r20_isolation;
mod reoffer_backoff;
mod request_id_ages;
mod simultaneous_offers;
mod step;
mod touched;
mod waiting_rules;
mod waits;

pub use history::DomainHistory;
pub use r14_determinism::{Replayed, replay};
pub use step::Step;
pub use touched::Touched;

use std::fmt;

/// An invariant of the contract with its check.
#[derive(Debug, Clone, Copy)]
pub struct Promise {
    /// `R-1` to `R-20`: the id in documents, tests, simulation and metrics.
    pub id: &'static str,
    /// The invariant.
    pub text: &'static str,
    /// Where it is promised.
    pub source: &'static str,
    /// What goes wrong elsewhere without it.
    pub prevents: &'static str,
    /// Returns any violation. The history is as it was before the entry, except for its clocks.
    pub check: fn(&Step<'_>, &DomainHistory) -> Vec<String>,
}

/// A violated invariant.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Violation {
    /// Which invariant.
    pub id: &'static str,
    /// What was seen.
    pub seen: String,
}

impl fmt::Display for Violation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} broken: {}", self.id, self.seen)
    }
}

/// Every invariant that has a check, in the order of ids.
pub const ALL: [Promise; 20] = [
    r01_single_owner::PROMISE,
    r02_capacity::PROMISE,
    r03_durability::PROMISE,
    r04_valid_offers::PROMISE,
    r05_derived_states::PROMISE,
    r06_final_states::PROMISE,
    r07_release_on_end::PROMISE,
    r08_work_conservation::PROMISE,
    r09_rank_order::PROMISE,
    r10_waiting_age::PROMISE,
    r11_bounded_wait::PROMISE,
    r12_exclusions_expire::PROMISE,
    r13_exactly_one_end::PROMISE,
    r14_determinism::PROMISE,
    r15_event_sequence::PROMISE,
    r16_idempotency::PROMISE,
    r17_domain_transfers::PROMISE,
    r18_no_orphans::PROMISE,
    r19_stale_epochs::PROMISE,
    r20_isolation::PROMISE,
];

/// The document that defines the invariants.
const SOURCE: &str = "docs/contribute/invariants.md";

/// Checks every invariant for one domain after one entry, then adds the entry to the history.
pub fn check_all(step: &Step<'_>, history: &mut DomainHistory) -> Vec<Violation> {
    history.meet(step);
    let broken = ALL
        .iter()
        .flat_map(|promise| {
            (promise.check)(step, history).into_iter().map(|seen| Violation { id: promise.id, seen })
        })
        .collect();
    history.remember(step);
    broken
}
