//! The schedules on which reports are mailed.
//!
//! A [`Schedule`] that is due makes one [`Mailing`] for its period. An instance takes that as an [`Attempt`], and stores
//! each copy as `sending` before it leaves: after a crash the copy is unclear, and is never sent twice.

mod attempt;
mod email;
mod mailing;
mod recurrence;
mod schedule;
mod settings;
#[cfg(test)]
mod tests;

pub use attempt::{Attempt, MailingError, Outcome};
pub use email::{Order, ReportEmail};
pub use mailing::{MailCopy, MailState, Mailing, MailingFailure, mailings, queue_due, queue_trial};
pub use recurrence::Recurrence;
pub(crate) use schedule::delete_of_report;
pub use schedule::{Draft, Schedule, delete, get, list, lock, save};
pub use settings::{Attachment, Plan};
