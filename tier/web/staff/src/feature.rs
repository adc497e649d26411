//! The features that list their own endpoints.

use super::endpoints::Endpoint;
use super::{calls, knowledge, planning};

/// A feature's endpoints, and how their requests are treated.
pub(super) struct Feature {
    pub(super) endpoints: &'static [Endpoint],
    /// The endpoints that stay out of the audit log, because they change nothing that others see.
    pub(super) not_audited: &'static [&'static str],
    /// The fields that the audit log shows: the start of endpoints' names, and a JSON pointer into their requests.
    pub(super) audit_subjects: &'static [(&'static str, &'static str)],
    /// The endpoints whose requests may carry a file.
    pub(super) with_large_body: &'static [&'static str],
}

pub(super) fn all() -> impl Iterator<Item = &'static Feature> + Clone {
    planning::FEATURES.iter().chain(knowledge::FEATURES).chain(calls::FEATURES)
}
