//! Lets one apply at a time change a domain's configuration. Two at once could both create the same queue.

use crate::{Error, Result, Store, Write, new_id};
use std::time::Duration;

/// The time after which the lock of a silent holder is free. One change takes at most a few calls of the cluster.
pub const EXPIRY: Duration = Duration::from_secs(15);

/// A row of the table `mark`, with the time of its last renewal, its holder and the request id of its last change.
pub struct Lock {
    name: String,
    holder: String,
    request_id: Option<String>,
}

impl Lock {
    /// Takes a domain's lock, unless another apply holds it.
    pub async fn take(store: &Store, domain: &str) -> Result<Option<Self>> {
        let name = format!("apply configuration to {domain}");
        let tx = store.begin().await?;
        tx.exclusively(&name).await?;
        tx.lock_row("mark", values![name]).await?;
        let former: Option<(i64, String)> =
            tx.one("SELECT made_at, detail FROM mark WHERE name = $1", args![name]).await?;
        let (renewed_at, detail) = former.unwrap_or_default();
        if renewed_at > tx.now() - EXPIRY.as_millis() as i64 {
            return Ok(None);
        }
        let request_id = detail.split_once(' ').map(|(_, request_id)| request_id.to_owned());
        let lock = Self { name, holder: new_id(), request_id };
        let row = values![name = lock.name, made_at = tx.now(), detail = lock.detail()];
        Write::insert("mark", row).on_conflict_update("name", &["made_at", "detail"]).run(&tx).await?;
        tx.commit().await?;
        Ok(Some(lock))
    }

    /// The request id of the last change. Before the first, it is that of an earlier apply that did not finish.
    #[must_use]
    pub fn request_id(&self) -> Option<&str> {
        self.request_id.as_deref()
    }

    /// Keeps it for longer. This fails if it has expired and another apply has taken it.
    pub async fn renew(&self, store: &Store) -> Result {
        self.renew_with(store, self.detail()).await
    }

    /// As [`Self::renew`], and records the request id of the change that follows.
    pub async fn begin_change(&mut self, store: &Store, request_id: &str) -> Result {
        self.renew_with(store, detail(&self.holder, Some(request_id))).await?;
        self.request_id = Some(request_id.to_owned());
        Ok(())
    }

    /// Frees it after an apply that has finished.
    pub async fn release(self, store: &Store) -> Result {
        store.apply(Write::delete("mark", values![name = self.name, detail = self.detail()])).await
    }

    /// Frees it after a failure. The next holder gets its request id.
    pub async fn abandon(self, store: &Store) -> Result {
        let key = values![name = self.name, detail = self.detail()];
        store.apply(Write::update("mark", key, values![made_at = 0_i64])).await
    }

    fn detail(&self) -> String {
        detail(&self.holder, self.request_id())
    }

    async fn renew_with(&self, store: &Store, detail: String) -> Result {
        let update = Write::update("mark", values![name = self.name], values![made_at = store.now(), detail])
            .only_if("detail = $former")
            .bind(values![former = self.detail()])
            .returning("name");
        if store.apply_if(update).await? {
            return Ok(());
        }
        Err(Error::conflict("another apply has taken over in this workspace: apply again when it has ended"))
    }
}

fn detail(holder: &str, request_id: Option<&str>) -> String {
    request_id.map_or_else(|| holder.to_owned(), |request_id| format!("{holder} {request_id}"))
}
