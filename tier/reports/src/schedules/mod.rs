//! The schedules on which reports are mailed.
//!
//! A [`Schedule`] that is due makes one [`Mailing`] for its period. An instance takes that as an [`Attempt`], and stores
//! each copy as `sending` before it leaves: after a crash the copy is unclear, and is never sent twice.

mod attempt;
mod letter;
mod mailing;
mod plan;
mod rhythm;
mod schedule;
#[cfg(test)]
mod tests;

pub use attempt::{Attempt, Outcome, Setback};
pub use letter::{Letter, Order};
pub use mailing::{MailCopy, MailState, Mailing, Obstacle, mailings, queue_due, queue_trial};
pub use plan::{Attachment, Plan};
pub use rhythm::Rhythm;
pub(crate) use schedule::delete_of_report;
pub use schedule::{Draft, Schedule, delete, get, list, lock, save};
