//! Erases spam and deleted cases once they can no longer be restored.

use crate::base::limits::PAGE;
use crate::cases::locking;
use crate::cases::row::Removal;
use crate::maintenance::erasure;
use crate::{CaseId, DAY_MS, Error, Result, Store, Tx};

const KEPT_MS: i64 = 30 * DAY_MS;

/// Erases a page of a domain's cases that can no longer be restored. True if there may be more.
pub async fn expire(store: &Store, domain: &str) -> Result<bool> {
    let sql = format!(
        "SELECT id FROM support_case WHERE domain = $1 AND removal <> '' AND removed_at < $2 LIMIT {PAGE}"
    );
    let expired: Vec<CaseId> = store.all(&sql, args![domain, store.now() - KEPT_MS]).await?;
    for id in &expired {
        let mut tx = store.begin().await?;
        // One purge serves the whole page.
        tx.purges = expired.last() == Some(id);
        match erase(&mut tx, id).await {
            Ok(()) => tx.commit().await?,
            // Another instance is at the same work.
            Err(Error::Unknown(_)) => return Ok(false),
            Err(error) => return Err(error),
        }
    }
    Ok(expired.len() == PAGE)
}

async fn erase(tx: &mut Tx, id: &CaseId) -> Result {
    if locking::lock(tx, id).await?.removal == Removal::None {
        return Ok(());
    }
    for conversation in locking::conversations(tx, id).await?.iter().rev() {
        erasure::delete(tx, &conversation.id).await?;
    }
    Ok(())
}
