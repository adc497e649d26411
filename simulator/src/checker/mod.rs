//! The history checker: checks the invariants of the routing contract from what clients and desks saw, apart from the
//! code it checks.
//!
//! Input is a [`History`]: the domain's event record read to its end, every attempt of every call with its outcome
//! (unknown is never absent), and what desks were shown. [`check`] replays the record on a view of its own and says
//! which invariants do not hold, and why.

mod api_events;
mod calls;
mod channel_rules;
mod core_events;
mod entities;
mod interruptible;
pub mod model;
mod replay;
#[cfg(test)]
mod tests;
mod violation;
mod waiting_lines;
mod waiting_rules;

pub use api_events::{Unreadable, from_wire};
pub use model::{Event, Facts, History};
pub use violation::{Promise, Verdict, Violation};

/// Checks one domain's history.
#[must_use]
pub fn check(history: &History) -> Verdict {
    let mut replay = replay::Replay::new(history);
    replay.run(history.first_sequence);
    calls::judge(history, &mut replay);
    replay.verdict
}
