//! The work that follows a successful send, such as an e-mail's copy for the Sent folder. It runs apart from the send's
//! job, so that it can neither delay, repeat nor fail a message.

use crate::providers::Opened;
use channels::{FollowUp, memory_budget};
use futures::FutureExt;
use messages::Store;
use messages::fair_pool::{Pool, Shares};
use messages::touchpoints::health::{self, Kind};
use messages::touchpoints::touchpoint_configs::TouchpointConfig;
use outside::{Cause, Fault};
use web_base::Tier;

/// Each follow-up takes at least one unit, which also bounds their number.
const UNIT_BYTES: usize = 64 << 10;
const UNITS_PER_MIB: usize = (1 << 20) / UNIT_BYTES;
static MEMORY: Pool = Pool::new(Shares {
    total: memory_budget::SHARES.total * UNITS_PER_MIB,
    per_account: memory_budget::SHARES.per_account * UNITS_PER_MIB,
    per_destination: memory_budget::SHARES.per_destination * UNITS_PER_MIB,
});

/// Starts the provider's follow-up, if it has one. A failure goes to the touchpoint's log.
pub(crate) fn start(tier: &Tier, touchpoint_config: &TouchpointConfig, opened: &Opened) {
    let Some(FollowUp { bytes, work }) = opened.provider.take_follow_up() else { return };
    let (store, touchpoint_config, credentials) =
        (tier.store.clone(), touchpoint_config.clone(), opened.credentials.clone());
    tier.tasks.spawn(async move {
        let units = bytes / UNIT_BYTES + 1;
        let permit = MEMORY.take(&touchpoint_config.account, &touchpoint_config.touchpoint, units).now_or_never();
        let outcome = match permit {
            Some(_held) => work.await,
            None => Err(Cause::NoSentCopy.with("too many copies are waiting")),
        };
        if let Err(fault) = outcome
            && let Err(problem) = log(&store, &touchpoint_config, &fault.redacted(&credentials)).await
        {
            tracing::warn!(touchpoint = touchpoint_config.touchpoint, %problem, "a failed follow-up was not logged");
        }
    });
}

async fn log(store: &Store, touchpoint_config: &TouchpointConfig, fault: &Fault) -> messages::Result {
    let mut tx = store.begin().await?;
    health::record(&mut tx, touchpoint_config, Kind::Send, Some(fault));
    tx.commit().await
}
