//! Runs of flows. Each input is taken under its thread's lock, and its effects are rows of the same transaction.

mod active_counts;
mod answers;
mod call;
mod effects;
mod forwarding;
mod inputs;
mod locked_run;
mod outgoing_messages;
mod queries;
mod redaction;
mod reporting;
mod spoken;
mod variables;

pub use active_counts::{ActiveRuns, count_active};
pub(crate) use answers::{CustomerMessage, unless_offered};
pub(crate) use forwarding::finish_forwarding;
pub(crate) use inputs::{
    RunEvent, begin, chosen_route, has_asked_for_callback, note, receive_message, take_back,
};
pub use inputs::{TAKE_BACK_REASON, answer, finish_action, interrupt, postpone, refuse, wake_due};
pub(crate) use locked_run::start_counting;
pub use queries::{EndedRun, Pending, View, is_at_turn, language, pending, recent, variables, view};
pub(crate) use redaction::redact;
pub(crate) use spoken::end_as_voicemail;
pub use spoken::{SpokenRun, spoken};
pub use variables::{add_case, contact};
