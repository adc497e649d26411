//! The deletion of expired blobs, and the move of blobs from rows to the bucket.

use super::blob;
use crate::{Result, Store};

const PAGE: usize = 100;

/// Deletes a page of the blobs that have expired or were released. True if there may be more.
pub async fn sweep(store: &Store) -> Result<bool> {
    // Without the bucket, a blob that is there alone stays for an instance that has it.
    if store.bucket.is_none() {
        return sweep_page(store, "AND has_rows = 1").await;
    }
    let outcome = sweep_page(store, "").await;
    if outcome.is_err() {
        // A failing bucket must not keep erased files in the database.
        while sweep_page(store, "AND has_objects = 0").await? {}
    }
    outcome
}

async fn sweep_page(store: &Store, condition: &str) -> Result<bool> {
    let sql = format!("SELECT id FROM blob WHERE expires_at <= $1 {condition} LIMIT {PAGE}");
    let expired: Vec<String> = store.all(&sql, args![store.now()]).await?;
    for id in &expired {
        // From here on no instance can keep it, regardless of what its clock says.
        let tx = store.begin().await?;
        let is_due = tx
            .any(
                "UPDATE blob SET expires_at = 0 WHERE id = $1 AND expires_at IS NOT NULL RETURNING id",
                args![id],
            )
            .await?;
        tx.commit().await?;
        let Some(layout) = blob::layout(store, id).await?.filter(|_| is_due) else { continue };
        if let Some(bucket) = store.bucket.as_ref().filter(|_| layout.has_objects) {
            for number in 0..layout.chunks {
                bucket.delete(id, number).await?;
            }
        }
        delete_rows(store, id).await?;
        store.write("DELETE FROM blob WHERE id = $1", args![id]).await?;
    }
    Ok(expired.len() == PAGE)
}

/// One a transaction, as they were written.
async fn delete_rows(store: &Store, id: &str) -> Result {
    for number in store.all::<i64>("SELECT number FROM chunk WHERE blob = $1", args![id]).await? {
        store.write("DELETE FROM chunk WHERE blob = $1 AND number = $2", args![id, number]).await?;
    }
    Ok(())
}

/// Moves the kept blobs from rows to the bucket, while the store is in use. Returns their number. Safe to repeat.
pub async fn offload(store: &Store) -> Result<usize> {
    let bucket = store.needed_bucket()?;
    let sql = "SELECT id FROM blob WHERE id > $1 AND has_rows = 1 AND expires_at IS NULL ORDER BY id LIMIT 1";
    let (mut id, mut count) = (String::new(), 0);
    while let Some(next) = store.one(sql, args![id]).await? {
        id = next;
        store.write("UPDATE blob SET has_objects = 1 WHERE id = $1", args![id]).await?;
        // A row that is missing was moved by a run that ended halfway.
        for number in store.all::<i64>("SELECT number FROM chunk WHERE blob = $1", args![id]).await? {
            if let Some(encrypted) = blob::row(store, &id, number).await? {
                bucket.put(&id, number, encrypted).await?;
            }
        }
        delete_rows(store, &id).await?;
        store.write("UPDATE blob SET has_rows = 0 WHERE id = $1", args![id]).await?;
        count += 1;
    }
    Ok(count)
}
