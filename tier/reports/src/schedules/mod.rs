//! Sends reports by e-mail on a schedule.
//!
//! A [`Schedule`] that is due creates one [`Mailing`] for its period. An instance claims it as an [`Attempt`], and marks
//! each copy as `sending` before it sends it. After a crash such a copy stays unconfirmed, and is never sent twice.

mod attempt;
mod email;
mod mailing;
mod recurrence;
mod schedule;
mod settings;
#[cfg(test)]
mod tests;

pub use attempt::{Attempt, MailingError, Outcome};
pub use email::{EmailRequest, ReportEmail};
pub use mailing::{MailCopy, MailState, Mailing, MailingFailure, mailings, queue_due, queue_test};
pub use recurrence::Recurrence;
pub(crate) use schedule::delete_of_report;
pub use schedule::{Draft, Schedule, delete, get, list, lock, save};
pub use settings::{Attachment, ScheduleSettings};
