//! Stores the status of a call's recording, which its desk shows.

use super::metrics;
use crate::shared::with_timeout;
use messages::ConversationId;
use messages::voice::recordings::live::{self, Status};
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::watch;
use tokio::time::timeout;
use web_base::{Result, Tier};

/// A change is stored again if it is still wanted after this time, since the agent may have asked for it anew.
const REPEAT_AFTER: Duration = Duration::from_secs(1);

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Change {
    pub(super) from: Status,
    pub(super) to: Status,
}

/// Its task ends when it is dropped.
pub(super) struct Reporter(watch::Sender<Option<Change>>);

impl Reporter {
    pub(super) fn start(tier: &Arc<Tier>, id: &ConversationId) -> Self {
        let (sender, changes) = watch::channel(None);
        tier.spawn(run(Arc::clone(tier), id.clone(), changes));
        Self(sender)
    }

    pub(super) fn report(&self, change: Option<Change>) {
        self.0.send_if_modified(|former| std::mem::replace(former, change) != change);
    }
}

async fn run(tier: Arc<Tier>, id: ConversationId, mut changes: watch::Receiver<Option<Change>>) {
    while let Ok(Some(change)) = changes.wait_for(Option::is_some).await.map(|change| *change) {
        if let Err(problem) = with_timeout(store(&tier, &id, change)).await {
            tracing::debug!(conversation = %id, %problem, "the status of a recording was not stored");
        }
        if let Ok(Err(_)) = timeout(REPEAT_AFTER, changes.changed()).await {
            return;
        }
    }
}

async fn store(tier: &Tier, id: &ConversationId, change: Change) -> Result {
    let mut tx = tier.store.begin().await?;
    let is_changed = live::report(&mut tx, id, change.from, change.to).await?;
    tx.commit().await?;
    if is_changed && matches!(change.from, Status::Off | Status::Announcing) {
        metrics::count_start(change.to);
    }
    Ok(())
}
