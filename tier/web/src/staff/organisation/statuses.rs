//! The endpoint that changes a domain's own statuses. Pages read them from the directory.

use crate::Result;
use crate::api::requests;
use crate::staff::Caller;
use messages::organisation::statuses::{self, Status};

requests! {
    pub(crate) struct SaveStatuses {
        /// All of them, in their order.
        pub(crate) statuses: Vec<Status>,
    }
}

/// Returns them as they are stored, each with its reason.
pub(crate) async fn save(caller: &Caller, request: SaveStatuses) -> Result<Vec<Status>> {
    let tx = caller.store().begin().await?;
    let stored = statuses::save(&tx, &caller.domain.id, request.statuses).await?;
    tx.commit().await?;
    Ok(stored)
}
