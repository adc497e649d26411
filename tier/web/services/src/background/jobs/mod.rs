//! The workers that take jobs from the store's queue, and a file for each kind of job.

pub(crate) mod admin_alerts;
pub(crate) mod app_webhooks;
pub(crate) mod assignments;
pub(crate) mod cluster_jobs;
pub(crate) mod flow_requests;
pub(crate) mod follow_ups;
pub(crate) mod incoming_webhooks;
pub(crate) mod media;
pub(crate) mod provider_requests;
pub(crate) mod retry;
pub(crate) mod rule_actions;
pub(crate) mod sends;
pub(crate) mod test_messages;
pub(crate) mod transcripts;
pub(crate) mod unread_reminders;
pub(crate) mod workers;
