//! Updates the conditions of rules when a queue or touchpoint that they name is renamed.

use super::definitions::{self, StoredRule};
use crate::accounts::cluster_config::{self, Kind, Resource};
use crate::{Result, Tx};
use flows::rule::{QUEUE_NAMES, TOUCHPOINT_NAMES};

/// Lets a domain's rules follow a resource that is about to be saved.
pub async fn follow_rename(tx: &mut Tx, resource: &Resource) -> Result {
    let names = match resource.kind {
        Kind::Queue => QUEUE_NAMES,
        Kind::Touchpoint => TOUCHPOINT_NAMES,
        Kind::Agent => return Ok(()),
    };
    let former = cluster_config::name(tx, &resource.id).await?;
    if former.is_empty() || former == resource.name {
        return Ok(());
    }
    definitions::lock(tx, &resource.domain).await?;
    for StoredRule { id, mut content, .. } in definitions::list(tx, &resource.domain).await? {
        if content.0.rename(names, &former, &resource.name) {
            tx.run("UPDATE rule SET content = $2, revision = revision + 1 WHERE id = $1", args![id, content])
                .await?;
        }
    }
    Ok(())
}
