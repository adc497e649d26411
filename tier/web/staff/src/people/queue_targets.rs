//! The endpoints for the service targets of a queue's channels.

use messages::accounts::channel_targets::ChannelTargets;
use messages::accounts::cluster_config;
use serde_json::json;
use std::collections::BTreeMap;
use web_base::Caller;
use web_base::api::{Nothing, requests};
use web_base::cluster::directory;
use web_base::{Problem, Result};

requests! {
    pub struct SaveChannelTargets {
        pub queue: String,
        /// They replace all that the queue has.
        pub targets: ChannelTargets,
    }
}

pub(crate) async fn list(caller: &Caller, _: Nothing) -> Result<BTreeMap<String, ChannelTargets>> {
    Ok(cluster_config::channel_targets_by_queue(caller.store(), &caller.domain.id).await?)
}

pub async fn save(caller: &Caller, request: SaveChannelTargets) -> Result<Nothing> {
    caller.check_id(&request.queue)?;
    if !request.queue.starts_with("queue_") {
        return Err(Problem::unknown("queue"));
    }
    let queue = directory::fetch_queue(&caller.admin_cluster(), &request.queue).await?;
    let queue = queue.map(directory::queue).ok_or_else(|| Problem::unknown("queue"))?;
    let tx = caller.store().begin().await?;
    caller
        .require_unchanged(&tx, async {
            Ok(json!({ "targets": cluster_config::get(&tx, &queue.id).await?.channel_targets }))
        })
        .await?;
    cluster_config::save_channel_targets(&tx, queue, request.targets).await?;
    crate::done(tx).await
}
