//! Runs of flows. Each input is taken under its thread's lock, and its effects are rows of the same transaction.

mod active_counts;
mod answers;
mod call;
mod effects;
mod inputs;
mod locked_run;
mod outgoing_messages;
mod queries;
mod redaction;
mod reporting;
mod variables;

pub use active_counts::{Census, census};
pub(crate) use answers::{Heard, unless_offered};
pub(crate) use inputs::{Moment, begin, former_start, has_asked_for_callback, hear, note, take_back};
pub use inputs::{TAKE_BACK_REASON, acted, answer, interrupt, postpone, refuse, wake_due};
pub(crate) use locked_run::start_counting;
pub use queries::{EndedRun, Pending, View, is_at_turn, pending, recent, variables, view};
pub(crate) use redaction::redact;
pub use variables::contact;
