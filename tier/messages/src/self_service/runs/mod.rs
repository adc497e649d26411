//! Runs of flows. Each input is taken under its thread's lock, and its effects are rows of the same transaction.

mod answers;
mod call;
mod census;
mod effects;
mod facts;
mod inputs;
mod journey;
mod live;
mod reading;
mod redaction;
mod speech;

pub(crate) use answers::{Heard, unless_offered};
pub use census::{Census, census};
pub use facts::contact;
pub(crate) use inputs::{Moment, begin, former_start, has_asked_for_callback, hear, note, take_back};
pub use inputs::{TAKE_BACK_REASON, acted, answer, interrupt, postpone, refuse, wake_due};
pub(crate) use live::start_counting;
pub use reading::{Pending, Replayed, View, is_at_turn, pending, recent, variables, view};
pub(crate) use redaction::redact;
