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
mod r01;
mod r02;
mod r03;
mod r04;
mod r05;
mod r06;
mod r07;
mod r08;
mod r09;
mod r10;
mod r11;
mod r12;
mod r13;
mod r14;
mod r15;
mod r16;
mod r17;
mod r18;
mod r19;
mod r20;
mod reoffer_backoff;
mod request_id_ages;
mod simultaneous_offers;
mod step;
mod touched;
mod waiting_rules;
mod waits;

pub use history::DomainHistory;
pub use r14::{Replayed, replay};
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
    r01::PROMISE,
    r02::PROMISE,
    r03::PROMISE,
    r04::PROMISE,
    r05::PROMISE,
    r06::PROMISE,
    r07::PROMISE,
    r08::PROMISE,
    r09::PROMISE,
    r10::PROMISE,
    r11::PROMISE,
    r12::PROMISE,
    r13::PROMISE,
    r14::PROMISE,
    r15::PROMISE,
    r16::PROMISE,
    r17::PROMISE,
    r18::PROMISE,
    r19::PROMISE,
    r20::PROMISE,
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
