//! The ids that providers give to messages.

use crate::base::error_texts;
use crate::delivery::delivery_status::Delivery;
use crate::sql::Value;
use crate::{DAY_MS, Result, Store, ThreadId, Tx, Write};

/// Meta repeats a webhook for seven days.
const PAST_KEPT_MS: i64 = 14 * DAY_MS;

record! {
    /// The message that an id names.
    pub struct Place { pub(crate) thread: ThreadId, pub(crate) number: i64 }
}

/// A provider's id at one touchpoint, as it is stored.
pub(crate) struct ProviderId(String);

impl ProviderId {
    pub(crate) fn new(tx: &Tx, touchpoint: &str, id: &str) -> Self {
        Self(tx.fingerprint(&format!("{touchpoint} {id}")))
    }

    /// Locks the id against other transactions. Call it before locking a thread.
    pub(crate) async fn lock(tx: &Tx, touchpoint: &str, id: &str) -> Result<Self> {
        let id = Self::new(tx, touchpoint, id);
        tx.exclusively(&id.0).await.map(|()| id)
    }

    pub(crate) async fn find(&self, tx: &Tx) -> Result<Option<Place>> {
        tx.one("SELECT thread, number FROM provider_id WHERE id = $1", args![self.0]).await
    }

    pub(crate) async fn bind(&self, tx: &Tx, thread: &ThreadId, number: i64) -> Result {
        Write::insert("provider_id", values![id = self.0, thread, number]).on_conflict_ignore().run(tx).await
    }

    pub(crate) async fn forget(&self, tx: &Tx) -> Result {
        tx.run("DELETE FROM provider_id WHERE id = $1", args![self.0]).await
    }

    /// Whether an event that has no message comes for the first time. One without an id always does.
    pub(crate) async fn is_first(tx: &Tx, touchpoint: &str, event: &str) -> Result<bool> {
        let id = Self::new(tx, touchpoint, &format!("event {event}"));
        let insert = Write::insert("past_id", values![id = id.0, kept_since = tx.now()])
            .on_conflict_ignore()
            .returning("id");
        Ok(event.is_empty() || insert.any(tx).await?)
    }

    /// Whether it names a message, also one that was erased lately.
    pub(crate) async fn is_known(&self, tx: &Tx) -> Result<bool> {
        tx.any(
            "SELECT id FROM provider_id WHERE id = $1 UNION ALL SELECT id FROM past_id WHERE id = $1",
            args![self.0],
        )
        .await
    }

    /// Keeps a status until this id is bound.
    pub(crate) async fn keep_early(&self, tx: &Tx, status: &Delivery) -> Result {
        let detail = error_texts::encrypt(&tx.key_for(&self.0), "", &status.detail);
        let row =
            values![id = self.0, state = status.state, cause = status.cause, detail, came_at = tx.now()];
        Write::insert("early_status", row).on_conflict_ignore().run(tx).await
    }

    pub(crate) async fn take_early(&self, tx: &Tx) -> Result<Vec<Delivery>> {
        let sql = "DELETE FROM early_status WHERE id = $1 RETURNING state, cause, detail";
        let mut statuses: Vec<Delivery> = tx.all(sql, args![self.0]).await?;
        for status in &mut statuses {
            status.detail = error_texts::decrypt(&tx.key_for(&self.0), &status.detail);
        }
        Ok(statuses)
    }
}

/// Remembers the ids of the messages that are about to be deleted, so that no repeat brings one back.
pub(crate) async fn remember(tx: &Tx, condition: &str, parameters: Vec<Value>) -> Result {
    let sql = format!(
        "INSERT INTO past_id (id, kept_since) SELECT id, {} FROM provider_id WHERE {condition} AND number > 0
        ON CONFLICT DO NOTHING",
        tx.now()
    );
    tx.run(&sql, parameters).await
}

/// Forgets those that no provider repeats any more.
pub(crate) async fn expire(store: &Store) -> Result {
    store.write("DELETE FROM past_id WHERE kept_since < $1", args![store.now() - PAST_KEPT_MS]).await
}
