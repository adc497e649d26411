//! Defines, evaluates and executes rules.
//!
//! A change queues a trigger event (`triggers`). Evaluating it creates rule runs and action runs
//! ([`crate::automations::rule_runs`]). An action within the product is applied in the transaction that ends the previous
//! action. A request is a job: see [`attempts`].

pub mod attempts;
mod case_actions;
pub mod context;
pub mod definitions;
pub mod dry_run;
mod enabled;
mod evaluation;
mod local_actions;
pub mod log;
pub mod log_counts;
mod log_filter;
mod log_retention;
mod loop_limits;
mod manual_control;
pub mod manual_rules;
mod metrics;
mod occurrence;
mod progress;
mod renames;
pub mod requests;
pub mod retries;
mod ticket_links;
pub mod time_triggers;
mod transcript;

pub use evaluation::{decide, run_flow_action};
pub use log_retention::expire;
pub use manual_control::{retry, run_manually, wake_action_runs};
pub(crate) use metrics::start_counting;
pub use renames::follow_rename;
pub use ticket_links::{StoredLink, links};
