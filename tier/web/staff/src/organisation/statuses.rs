//! The endpoint that changes a domain's own statuses. Pages read them from the directory.

use messages::organisation::statuses::{self, Status};
use serde_json::json;
use web_base::Caller;
use web_base::Result;
use web_base::api::requests;

requests! {
    pub struct SaveStatuses {
        /// All of them, in their order.
        pub statuses: Vec<Status>,
    }
}

/// Returns them as they are stored, each with its reason.
pub async fn save(caller: &Caller, request: SaveStatuses) -> Result<Vec<Status>> {
    let tx = caller.store().begin().await?;
    caller
        .require_unchanged(&tx, async {
            Ok(json!({ "statuses": statuses::list(&tx, &caller.domain.id).await? }))
        })
        .await?;
    let stored = statuses::save(&tx, &caller.domain.id, request.statuses).await?;
    tx.commit().await?;
    Ok(stored)
}
