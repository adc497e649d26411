//! The workers that take jobs from the store's queue, and a file for each kind of job.

pub(crate) mod admin_alerts;
pub(crate) mod app_webhooks;
pub mod assignments;
pub(crate) mod cluster_jobs;
pub(crate) mod flow_requests;
pub mod follow_ups;
pub(crate) mod incoming_webhooks;
pub(crate) mod media;
pub(crate) mod provider_requests;
pub mod retry;
pub(crate) mod rule_actions;
pub mod sends;
pub mod test_messages;
pub mod transcripts;
pub(crate) mod unread_reminders;
pub(crate) mod workers;
