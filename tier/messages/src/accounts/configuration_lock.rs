//! Lets one apply at a time change a domain's configuration. Two at once could both create the same queue.

use crate::{Error, Result, Store, Write, new_id};
use std::time::Duration;

/// The time after which the lock of a silent holder is free. One change takes at most a few calls of the cluster.
pub const EXPIRY: Duration = Duration::from_secs(15);

/// A row of the table `mark`, with the time of its last renewal and its holder.
pub struct Lock {
    name: String,
    holder: String,
}

impl Lock {
    /// Takes a domain's lock, unless another apply holds it.
    pub async fn take(store: &Store, domain: &str) -> Result<Option<Self>> {
        let lock = Self { name: format!("apply configuration to {domain}"), holder: new_id() };
        let tx = store.begin().await?;
        tx.exclusively(&lock.name).await?;
        let held = "SELECT name FROM mark WHERE name = $1 AND made_at > $2";
        if tx.any(held, args![lock.name, tx.now() - EXPIRY.as_millis() as i64]).await? {
            return Ok(None);
        }
        let row = values![name = lock.name, made_at = tx.now(), detail = lock.holder];
        Write::insert("mark", row).on_conflict_update("name", &["made_at", "detail"]).run(&tx).await?;
        tx.commit().await?;
        Ok(Some(lock))
    }

    /// Keeps it for longer. This fails if it has expired and another apply has taken it.
    pub async fn renew(&self, store: &Store) -> Result {
        let key = values![name = self.name, detail = self.holder];
        let update = Write::update("mark", key, values![made_at = store.now()]).returning("name");
        if store.apply_if(update).await? {
            return Ok(());
        }
        Err(Error::conflict("another apply has taken over in this workspace: apply again when it has ended"))
    }

    /// Frees it.
    pub async fn release(self, store: &Store) -> Result {
        store.apply(Write::delete("mark", values![name = self.name, detail = self.holder])).await
    }
}
