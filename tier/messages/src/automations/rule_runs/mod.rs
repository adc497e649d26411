//! The log of automations. A firing is one run of a rule, or of a flow's step; a deed is one of its actions.
//!
//! This module has the rows, and [`crate::automations::rules`] works them off. A firing changes under its thread's lock.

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
