//! The work that follows a successful send, such as a mail's copy for the Sent folder. It runs apart from the send's
//! job, so that it can neither delay, repeat nor fail a message.

use crate::Tier;
use crate::provider::Opened;
use channels::{Cause, Fault, FollowUp, memory};
use futures::FutureExt;
use messages::Store;
use messages::pool::{Pool, Shares};
use messages::touchpoints::entrances::Entrance;
use messages::touchpoints::health::{self, Kind};

/// Each follow-up takes at least one unit, which also bounds their number.
const UNIT_BYTES: usize = 64 << 10;
const UNITS_PER_MIB: usize = (1 << 20) / UNIT_BYTES;
static MEMORY: Pool = Pool::new(Shares {
    total: memory::SHARES.total * UNITS_PER_MIB,
    per_account: memory::SHARES.per_account * UNITS_PER_MIB,
    per_destination: memory::SHARES.per_destination * UNITS_PER_MIB,
});

/// Starts the provider's follow-up, if it has one. A failure goes to the touchpoint's log.
pub(crate) fn start(tier: &Tier, entrance: &Entrance, opened: &Opened) {
    let Some(FollowUp { bytes, work }) = opened.provider.take_follow_up() else { return };
    let (store, entrance, credentials) = (tier.store.clone(), entrance.clone(), opened.credentials.clone());
    tier.tasks.spawn(async move {
        let units = bytes / UNIT_BYTES + 1;
        let permit = MEMORY.take(&entrance.account, &entrance.touchpoint, units).now_or_never();
        let outcome = match permit {
            Some(_held) => work.await,
            None => Err(Cause::NoSentCopy.with("too many copies are waiting")),
        };
        if let Err(fault) = outcome
            && let Err(problem) = log(&store, &entrance, &fault.redacted(&credentials)).await
        {
            tracing::warn!(touchpoint = entrance.touchpoint, %problem, "a failed follow-up was not logged");
        }
    });
}

async fn log(store: &Store, entrance: &Entrance, fault: &Fault) -> messages::Result {
    let mut tx = store.begin().await?;
    health::record(&mut tx, entrance, Kind::Send, Some(fault));
    tx.commit().await
}
