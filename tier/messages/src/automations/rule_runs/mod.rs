//! The stored runs of automations. A rule run is one execution of a rule or of a flow step, and has an action run for
//! each of its actions.
//!
//! This module has the rows, and [`crate::automations::rules`] executes them. A rule run changes under its thread's
//! lock.

mod action_run;
mod encryption;
mod flow_step;
mod idempotency_keys;
mod rule_run;
mod state;

pub use crate::automations::rule_failure::RuleFailure;
pub use action_run::ActionRun;
pub use encryption::LogCipher;
pub(crate) use encryption::forget_texts;
pub use flow_step::{Step, queue_for_flow};
pub(crate) use idempotency_keys::RequestKeys;
pub use rule_run::RuleRun;
pub(crate) use rule_run::start_counting;
pub use state::State;
