//! Watches whether this instance can store new conversations, which fail in more ways than the probe's write does.

use crate::Tier;
use messages::Doubt;
use messages::conversations::failed_starts::{self, FailingDomain};
use std::sync::{Mutex, MutexGuard, PoisonError};

/// The domains that failed at the last look.
#[derive(Default)]
pub(crate) struct FailingDomains(Mutex<Vec<FailingDomain>>);

impl FailingDomains {
    fn list(&self) -> MutexGuard<'_, Vec<FailingDomain>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(super) fn count(&self) -> usize {
        self.list().len()
    }

    /// A domain whose data is broken fails at every instance, and must not take them all out of service.
    pub(super) fn is_own_fault(&self) -> bool {
        self.list().iter().any(|failing| failing.works_elsewhere)
    }
}

pub(super) async fn look(tier: &Tier) {
    // The probe reports a store that does not answer.
    let Ok(failing) = failed_starts::lasting(&tier.store).await else { return };
    tier.metrics.new_conversations_failing(failing.iter().map(|one| one.domain.clone()).collect());
    let mut former = tier.failing_domains.list();
    for FailingDomain { domain, works_elsewhere } in failing.iter().filter(|one| !former.contains(one)) {
        tracing::error!(
            domain,
            works_elsewhere,
            "new conversations cannot be stored: see docs/operate/alerts/CentralitaNewConversationsFailing.md"
        );
        // The cause may be in this instance's memory.
        tier.store.forget(Doubt::UnknownCommit);
    }
    *former = failing;
}
