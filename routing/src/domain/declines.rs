//! Exclusion times by decline reason.

use super::Domain;
use super::reoffer_backoff::Exclusion;

impl Domain {
    /// For how long an agent that declines for this reason is excluded.
    pub(crate) fn declined_for(&self, reason: &str) -> Exclusion {
        match self.settings.decline_reasons.iter().find(|listed| listed.reason == reason) {
            Some(listed) => Exclusion { lasts: listed.excluded, kept: true },
            None => Exclusion { lasts: self.settings.exclude_rejected, kept: false },
        }
    }
}
